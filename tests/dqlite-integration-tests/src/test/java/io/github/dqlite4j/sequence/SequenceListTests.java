package io.github.dqlite4j.sequence;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.SequenceState;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.sequence.Sequences.next;
import static io.github.dqlite4j.testing.Sql.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the list of sequences, which continues them after a restore.
 */
@SuppressWarnings("deprecation")
@Tag("slow")
class SequenceListTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static final AtomicInteger databases = new AtomicInteger();

	private static String cluster = "";

	private final io.github.dqlite4j.client.Deadline deadline = io.github.dqlite4j.client.Deadline
		.after(Duration.ofSeconds(60));

	private io.github.dqlite4j.client.Sequences sequences;

	private Connection connection;

	@BeforeAll
	static void startNode() {
		cluster = "jdbc:dqlite://" + nodes.single().address() + "/list";
	}

	@BeforeEach
	void connect() throws SQLException {
		String url = cluster + databases.incrementAndGet() + "?busyTimeout=100ms";
		this.connection = DriverManager.getConnection(url);
		this.sequences = new io.github.dqlite4j.client.Sequences(new Cluster(DqliteUrl.parse(url)));
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.connection.close();
	}

	@Test
	void isEmptyWithoutSequences() throws Exception {
		assertThat(this.sequences.list(this.deadline)).isEmpty();
	}

	@Test
	void statementsContinueEachSequence() throws Exception {
		execute(this.connection, "create sequence used start 5 increment 10", "create sequence \"un \"\"used\" start 3",
				"create sequence ended maxvalue 3", "create sequence ring maxvalue 3 cycle", "create sequence past");
		for (String name : List.of("used", "ended", "ring", "past")) {
			next(this.connection, name, 3);
		}
		execute(this.connection, "update dqlite_sequence set maximum_value = 2 where name = 'past'");
		List<SequenceState> states = this.sequences.list(this.deadline);
		assertThat(states).extracting(SequenceState::restartStatement)
			.containsExactly("ALTER SEQUENCE \"ended\" RESTART AFTER 3",
					"ALTER SEQUENCE \"past\" NO MAXVALUE RESTART WITH 4", "ALTER SEQUENCE \"ring\" RESTART WITH 1",
					"ALTER SEQUENCE \"un \"\"used\" RESTART WITH 3", "ALTER SEQUENCE \"used\" RESTART WITH 35");
		loseCounters();
		execute(this.connection, states.stream().map(SequenceState::restartStatement).toArray(String[]::new));
		assertThat(next(this.connection, "used")).isEqualTo(35);
		assertThat(next(this.connection, "\"un \"\"used\"")).isEqualTo(3);
		assertThat(next(this.connection, "ring")).isEqualTo(1);
		assertThat(next(this.connection, "past")).isEqualTo(4);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> next(this.connection, "ended"))
			.withMessageContaining("maximum of 3");
	}

	@Test
	void restartsASequenceWithoutItsCounter() throws Exception {
		execute(this.connection, "create sequence s minvalue 1 increment 10");
		loseCounters();
		assertThatExceptionOfType(io.github.dqlite4j.client.SequenceException.class)
			.isThrownBy(() -> this.sequences.list(this.deadline))
			.withMessageContaining("\"s\" has no counter");
		assertThat(this.sequences.restart("S", 35, this.deadline)).isTrue();
		assertThat(this.sequences.restart("other", 35, this.deadline)).isFalse();
		assertThatExceptionOfType(io.github.dqlite4j.client.EngineException.class)
			.isThrownBy(() -> this.sequences.restart("s", -1, this.deadline))
			.withMessageContaining("not -1");
		assertThat(next(this.connection, "s", 2)).containsExactly(35L, 45L);
	}

	@Test
	void restartGivesUpWhileAnotherWriterHasTheLock() throws Exception {
		execute(this.connection, "create sequence s");
		this.connection.setAutoCommit(false);
		execute(this.connection, "create table t (a)");
		assertThatExceptionOfType(TimeoutException.class)
			.isThrownBy(() -> this.sequences.restart("s", 35, this.deadline));
		assertThat(next(this.connection, "s")).isEqualTo(1);
	}

	private void loseCounters() throws SQLException {
		execute(this.connection, "update dqlite_sequence set generation = lower(hex(randomblob(16)))");
	}

}
