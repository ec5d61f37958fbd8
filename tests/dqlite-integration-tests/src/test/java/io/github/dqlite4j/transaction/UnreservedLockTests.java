package io.github.dqlite4j.transaction;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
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
class UnreservedLockTests {

	private final Logger logger = (Logger) LoggerFactory
		.getLogger("io.github.dqlite4j.jdbc.internal.transaction.Nesting");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	private Relay<Relay.Link> relay;

	private String url;

	@BeforeEach
	void start() throws IOException, SQLException {
		String direct = SharedNode.createDatabase();
		execute(direct, "CREATE TABLE t (id INTEGER PRIMARY KEY)");
		String node = DqliteUrl.parse(direct).nodes().get(0).toString();
		this.relay = new Relay<>(new InetSocketAddress("127.0.0.1", 0), () -> Relay.socketAddress(node),
				WithoutReservations::new);
		this.url = direct.replace(node, this.relay.address()) + "?allowedNodes=";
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
		this.relay.close();
	}

	@Test
	void strictRefusesTheInnerWriteAndTheOuterGoesOn() throws SQLException {
		String strict = this.url + "&strict=true";
		try (Connection outer = DriverManager.getConnection(strict)) {
			execute(outer, "BEGIN", "INSERT INTO t VALUES (1)");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(strict, "INSERT INTO t VALUES (2)"))
				.withMessageContainingAll("strict", this.relay.address())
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

	/**
	 * Clears the bit for reservations in the answer to an introduction.
	 */
	private static final class WithoutReservations implements Relay.Link {

		private static final int WORD = 8;

		private static final int TYPE = 4;

		private static final int EMPTY = 8;

		private static final int RESERVATIONS = 4;

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			client.transferTo(node);
		}

		@Override
		public void forwardResponses(InputStream node, OutputStream client) throws IOException {
			for (byte[] head = node.readNBytes(WORD); head.length == WORD; head = node.readNBytes(WORD)) {
				byte[] body = node.readNBytes(WORD * ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getInt());
				if (head[TYPE] == EMPTY) {
					body[0] &= ~RESERVATIONS;
				}
				client.write(ByteBuffer.allocate(WORD + body.length).put(head).put(body).array());
			}
		}

	}

}
