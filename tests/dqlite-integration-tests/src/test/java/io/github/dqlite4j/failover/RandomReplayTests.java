package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import java.sql.Statement;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Compares replays with a model: the same statements, run for the first time after what
 * others have written. A transaction must commit exactly if their results are equal, and
 * leave the same rows. Only a write that looks for the newest time may be refused
 * although they are equal. {@code -Dreplay.seeds} sets the number of transactions.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class RandomReplayTests extends ReplayCluster {

	private static final List<String> COUNTERS = List.of("INSERT INTO counter VALUES (%d, %d)",
			"INSERT INTO counter VALUES (%d, %d) ON CONFLICT (id) DO UPDATE SET n = counter.n + 1",
			"UPDATE counter SET n = n + 1 WHERE id IN (%d, %d)", "UPDATE counter SET n = %d WHERE n = %d",
			"UPDATE counter SET n = n - %d WHERE id = %d RETURNING n", "DELETE FROM counter WHERE id = %d AND n <> %d",
			"SELECT * FROM counter WHERE id IN (%d, %d) ORDER BY id", "SAVEPOINT s", "ROLLBACK TO s");

	private static final String UPDATE_NEWEST = "UPDATE note SET n = n + 1 WHERE at = (SELECT max(at) FROM note)";

	/**
	 * Each update raises {@code n}, so the model needs no equal times to tell whether
	 * another has changed a row.
	 */
	private static final List<String> NOTES = List.of("INSERT INTO big DEFAULT VALUES",
			"INSERT INTO note (k, at) SELECT %1$d, now() WHERE NOT EXISTS (SELECT 1 FROM note WHERE k = %1$d)",
			"INSERT INTO note (k) VALUES (%d) ON CONFLICT (k) DO UPDATE SET n = note.n + 1",
			"UPDATE note SET n = n + 1 WHERE k = %d", "UPDATE note SET n = n + 1 WHERE k = %d RETURNING id, n, at",
			"SELECT * FROM note WHERE k = %d", UPDATE_NEWEST, "SAVEPOINT s", "ROLLBACK TO s");

	/**
	 * The model gets other IDs, because none is given twice.
	 */
	private static final Pattern ID = Pattern.compile("^\\[\\d+\\|");

	private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T][\\d:.]+");

	@Test
	void replayEqualsALaterFirstRun() throws Exception {
		compare("abortOnError=false", COUNTERS, "SELECT * FROM counter ORDER BY id", "DELETE FROM part");
	}

	@Test
	void replayWithTimesAndGeneratedIdsEqualsALaterFirstRun() throws Exception {
		meanwhile(
				"""
						CREATE TABLE big (id BIGSERIAL PRIMARY KEY);
						INSERT INTO big VALUES (40000);
						CREATE TABLE note (id SERIAL PRIMARY KEY, k INT UNIQUE, n INT DEFAULT 0, at TIMESTAMPTZ);
						CREATE FUNCTION touch() RETURNS trigger AS $$ BEGIN NEW.at := now(); RETURN NEW; END $$ LANGUAGE plpgsql;
						CREATE TRIGGER touch BEFORE INSERT OR UPDATE ON note FOR EACH ROW EXECUTE FUNCTION touch()""",
				"CREATE TRIGGER idle AFTER INSERT ON item BEGIN " + UPDATE_NEWEST + "; END");
		compare("rowLocks=false", NOTES, "SELECT k, n FROM note UNION ALL SELECT -1, count(*) FROM big ORDER BY 1",
				"DELETE FROM note WHERE k = %d");
		assertThat(stored("SELECT seq < 40000 FROM sqlite_sequence WHERE name = 'note'")).containsExactly("t");
	}

	/**
	 * Compare the replays of random scripts with the model.
	 * @param all selects what must be equal at the end
	 * @param preparation runs before each script
	 */
	private void compare(String option, List<String> statements, String all, String preparation) throws Exception {
		begin(option);
		Connection model = connect(option + "&applicationName=model");
		model.setAutoCommit(false);
		for (int seed = 0; seed < Integer.getInteger("replay.seeds", 40); seed++) {
			Random random = new Random(seed);
			List<String> script = script(statements, random, 5);
			List<String> interference = script(statements, random, 3);
			meanwhile(preparation.formatted(seed % 5));
			List<String> told = results(this.connection, script);
			cutConnections();
			List<String> without = new ArrayList<>();
			List<String> with = new ArrayList<>();
			boolean equal = onOtherThread(() -> {
				results(model, interference);
				model.commit();
				without.addAll(Sql.rows(model, all));
				model.commit();
				boolean same = results(model, script).equals(told);
				with.addAll(Sql.rows(model, all));
				model.rollback();
				return same;
			});
			SQLException refusal = catchThrowableOfType(SQLTransactionRollbackException.class, this.connection::commit);
			String description = "seed " + seed + ", " + refusal + ": " + script + " after " + interference;
			if (refusal == null || !script.contains(UPDATE_NEWEST)) {
				assertThat(refusal == null).as("%s", description).isEqualTo(equal);
			}
			assertThat(stored(all)).as("%s", description).isEqualTo((refusal == null) ? with : without);
		}
		assertThat(counts().replays()).isPositive();
		assertThat(counts().refusals(Refusal.DIFFERENT_RESULT)).isPositive();
	}

	private static List<String> script(List<String> statements, Random random, int length) {
		List<String> script = new ArrayList<>(List.of("DELETE FROM part", "SAVEPOINT s"));
		for (int i = 0; i < length; i++) {
			script
				.add(statements.get(random.nextInt(statements.size())).formatted(random.nextInt(5), random.nextInt(5)));
		}
		return script;
	}

	private static String comparable(String sql, String rows) {
		return TIME.matcher(sql.contains("note") ? ID.matcher(rows).replaceFirst("[id|") : rows).replaceAll("time");
	}

	private static List<String> results(Connection connection, List<String> script) throws SQLException {
		List<String> results = new ArrayList<>();
		for (String sql : script) {
			try (Statement statement = connection.createStatement()) {
				results
					.add(sql.matches("SELECT.*|.*RETURNING.*") ? comparable(sql, Sql.rows(connection, sql).toString())
							: String.valueOf(statement.executeUpdate(sql)));
			}
			catch (SQLIntegrityConstraintViolationException ex) {
				results.add(ex.getSQLState());
			}
		}
		return results;
	}

}
