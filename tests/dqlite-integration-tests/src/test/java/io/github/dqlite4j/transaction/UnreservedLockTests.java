package io.github.dqlite4j.transaction;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Inner transactions on a node that does not offer to reserve the write lock.
 */
@Timeout(120)
@Tag("slow")
class UnreservedLockTests {

	private final Logger logger = (Logger) LoggerFactory
		.getLogger("io.github.dqlite4j.jdbc.internal.transaction.Nesting");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private EarlierEngineProxy proxy;

	private String url;

	@BeforeEach
	void start() throws IOException, SQLException {
		String direct = SharedNode.createDatabase();
		execute(direct, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
		String node = DqliteUrl.parse(direct).nodes().get(0).toString();
		this.proxy = EarlierEngineProxy.withoutReservations(node);
		this.url = direct.replace(node, this.proxy.address()) + "?allowedNodes=";
		this.log.start();
		this.logger.setLevel(Level.WARN);
		this.logger.setAdditive(false);
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stop() throws IOException {
		this.logger.detachAppender(this.log);
		this.logger.setAdditive(true);
		this.logger.setLevel(null);
		this.proxy.close();
	}

	@Test
	void strictRefusesTheInnerWriteAndTheOuterGoesOn() throws SQLException {
		String strict = this.url + "&strict=true";
		try (Connection outer = DriverManager.getConnection(strict)) {
			execute(outer, "BEGIN", "INSERT INTO t VALUES (1)");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(strict, "INSERT INTO t VALUES (2)"))
				.withMessageContainingAll("strict", this.proxy.address())
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25001"));
			execute(outer, "COMMIT");
			assertThat(rows(outer, "SELECT id FROM t")).containsExactly("1");
		}
		assertThat(this.log.list).isEmpty();
	}

	@Test
	void otherwiseThereIsOneWarning() throws SQLException {
		try (Connection outer = DriverManager.getConnection(this.url)) {
			for (int id : new int[] { 1, 3 }) {
				execute(outer, "BEGIN", "INSERT INTO t VALUES (" + id + ")");
				execute(this.url, "INSERT INTO t VALUES (" + (id + 1) + ")");
				execute(outer, "COMMIT");
			}
			assertThat(rows(outer, "SELECT id FROM t")).containsExactly("1", "2", "3", "4");
		}
		assertThat(this.log.list).singleElement()
			.satisfies((event) -> assertThat(event.getFormattedMessage()).contains("REQUIRES_NEW", "strict=true"));
	}

}
