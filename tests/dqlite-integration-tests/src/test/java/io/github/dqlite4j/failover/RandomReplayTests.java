package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import java.sql.Statement;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Compares replays with a model: the same statements, run for the first time after what
 * others have written. A transaction must commit exactly if their results are equal, and
 * leave the same rows. {@code -Dreplay.seeds} sets the number of transactions.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class RandomReplayTests extends ReplayCluster {

	private static final String ALL = "SELECT * FROM counter ORDER BY id";

	private static final List<String> STATEMENTS = List.of("INSERT INTO counter VALUES (%d, %d)",
			"INSERT INTO counter VALUES (%d, %d) ON CONFLICT (id) DO UPDATE SET n = counter.n + 1",
			"UPDATE counter SET n = n + 1 WHERE id IN (%d, %d)", "UPDATE counter SET n = %d WHERE n = %d",
			"UPDATE counter SET n = n - %d WHERE id = %d RETURNING n", "DELETE FROM counter WHERE id = %d AND n <> %d",
			"SELECT * FROM counter WHERE id IN (%d, %d) ORDER BY id", "SAVEPOINT s", "ROLLBACK TO s");

	@Test
	void replayEqualsALaterFirstRun() throws Exception {
		Connection model = connect("applicationName=model");
		model.setAutoCommit(false);
		for (int seed = 0; seed < Integer.getInteger("replay.seeds", 40); seed++) {
			Random random = new Random(seed);
			List<String> script = script(random, 5);
			List<String> interference = script(random, 3);
			List<String> told = results(this.connection, script);
			cutConnections();
			List<String> expected = new ArrayList<>();
			boolean equal = onOtherThread(() -> {
				results(model, interference);
				model.commit();
				boolean same = results(model, script).equals(told);
				if (!same) {
					model.rollback();
				}
				expected.addAll(Sql.rows(model, ALL));
				model.rollback();
				return same;
			});
			if (equal) {
				this.connection.commit();
			}
			else {
				assertThatExceptionOfType(SQLTransactionRollbackException.class).as("seed %d", seed)
					.isThrownBy(this.connection::commit);
			}
			assertThat(stored(ALL)).as("seed %d", seed).isEqualTo(expected);
		}
		assertThat(counts().replays()).isPositive();
		assertThat(counts().refusals(Refusal.DIFFERENT_RESULT)).isPositive();
	}

	private static List<String> script(Random random, int length) {
		List<String> script = new ArrayList<>(List.of("DELETE FROM part", "SAVEPOINT s"));
		for (int i = 0; i < length; i++) {
			script
				.add(STATEMENTS.get(random.nextInt(STATEMENTS.size())).formatted(random.nextInt(5), random.nextInt(5)));
		}
		return script;
	}

	private static List<String> results(Connection connection, List<String> script) throws SQLException {
		List<String> results = new ArrayList<>();
		for (String sql : script) {
			try (Statement statement = connection.createStatement()) {
				results.add(sql.matches("SELECT.*|.*RETURNING.*") ? Sql.rows(connection, sql).toString()
						: String.valueOf(statement.executeUpdate(sql)));
			}
			catch (SQLIntegrityConstraintViolationException ex) {
				results.add(ex.getSQLState());
			}
		}
		return results;
	}

}
