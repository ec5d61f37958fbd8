package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@Tag("slow")
class AbortOnErrorTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void abortedTransactionLeavesNothingInTheHistory() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE t (id SERIAL PRIMARY KEY, a INT REFERENCES t, b INT REFERENCES t)",
				"CALL dolt_commit('-Am', 'table')");
		run(main, "BEGIN", "INSERT INTO t (id) VALUES (1)", "SAVEPOINT s");
		assertThatThrownBy(() -> run(main, "INSERT INTO t (a, b) VALUES (1, 99)")).hasMessageContaining("\"t_b_fkey\"");
		assertThatThrownBy(() -> run(main, "CALL dolt_commit('-am', 'half')"))
			.hasMessageContaining("must be rolled back");
		run(main, "ROLLBACK TO s", "COMMIT", "CALL dolt_commit('-am', 'row')");
		assertThat(query(main, "SELECT id FROM dolt_history_t")).containsExactly("1");
	}

	@Test
	void mergeStillFindsTheRowsThatViolateAConstraint() throws SQLException {
		run(node.connectWithPeople(), "CALL dolt_commit('-Am', 'people')", "CALL dolt_branch('f')");
		Connection main = node.connect("?versions=true");
		run(main, "INSERT INTO person VALUES (4, 'd', 'Di')", "CALL dolt_commit('-am', 'ours')");
		run(node.connect("?branch=f"), "INSERT INTO person VALUES (5, 'd', 'Do')", "CALL dolt_commit('-am', 'theirs')");
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('f')")).isInstanceOf(ConstraintViolationException.class);
		assertThatThrownBy(() -> main.unwrap(Versions.class).merge("f", MergeOptions.DEFAULT))
			.isInstanceOf(ConstraintViolationException.class);
	}

}
