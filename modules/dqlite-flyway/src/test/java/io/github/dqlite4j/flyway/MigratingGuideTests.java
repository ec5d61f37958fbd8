package io.github.dqlite4j.flyway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the examples in {@code docs/migrating.md} and {@code docs/definitions.md}.
 */
@ExtendWith(TestDatabaseExtension.class)
class MigratingGuideTests {

	private static final Pattern SCRIPT = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL);

	private static final Pattern ROW = Pattern.compile("^\\| `(.+?)` \\| (.+) \\|$", Pattern.MULTILINE);

	private static String page(String name) {
		try {
			return Files.readString(Path.of("..", "..", "docs", name));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static List<String> scripts() {
		return SCRIPT.matcher(page("migrating.md")).results().map((match) -> match.group(1)).toList();
	}

	private static Stream<MatchResult> rows() {
		return ROW.matcher(definitions("Examples of replacements")).results();
	}

	private static String definitions(String heading) {
		return page("definitions.md").split("# " + heading + "\n")[1].split("\n#")[0];
	}

	static List<String> unsupportedSql() {
		return rows().map((row) -> row.group(1)).toList();
	}

	static List<String> suggestedSql() {
		return rows().map((row) -> row.group(2))
			.filter((here) -> here.startsWith("`"))
			.map((here) -> here.substring(1, here.length() - 1))
			.toList();
	}

	@ParameterizedTest
	@MethodSource("unsupportedSql")
	void unsupportedSqlIsRejectedWithAdvice(String sql, TestDatabase database) throws SQLException {
		database.script("V1__guide.sql", "CREATE TABLE t (a INTEGER PRIMARY KEY, b TEXT);\n" + sql);
		assertThatExceptionOfType(FlywayException.class).isThrownBy(() -> database.flyway().migrate())
			.withMessageContaining("V1__guide.sql")
			.withMessageContaining("Line       : 2")
			.withMessageMatching("(?s).*is not supported\\. \\w.*");
		assertThat(database.objects()).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("suggestedSql")
	void suggestedSqlRuns(String sql, TestDatabase database) throws SQLException {
		prepare(database);
		database.execute(sql);
	}

	private static void prepare(TestDatabase database) throws SQLException {
		database.execute("CREATE TABLE t (a INTEGER PRIMARY KEY, b TEXT); CREATE TABLE u (a INTEGER PRIMARY KEY)");
	}

	@Test
	void declarationsBehaveAsDocumented(TestDatabase database) throws SQLException {
		database.script("V1__guide.sql", scripts().get(0)).flyway().migrate();
		database.execute("INSERT INTO invoice (customer_id) VALUES (1), (1); DELETE FROM invoice WHERE id = 2; "
				+ "INSERT INTO invoice (customer_id) VALUES (1)");
		assertThat(database.query("SELECT id, state FROM invoice")).as("IDs start at 1 and are never reused")
			.containsExactly("1|open", "3|open");
		assertThat(database.query("SELECT length(ref::text), credit FROM customer WHERE created_at <= now()"))
			.containsExactly("36|1.24");
		for (String refused : List.of("INSERT INTO invoice (customer_id) VALUES (99)",
				"INSERT INTO customer (email) VALUES ('ada@example.org')", "UPDATE invoice SET state = 'lost'")) {
			assertThatExceptionOfType(SQLIntegrityConstraintViolationException.class)
				.isThrownBy(() -> database.execute(refused));
		}
	}

	@Test
	void actionsOfAlterTableRunInTheOrderOfTheirTable(TestDatabase database) throws SQLException {
		database.execute("CREATE TABLE t (id BIGINT NOT NULL); INSERT INTO t VALUES (7); "
				+ "CREATE TABLE u (a INTEGER PRIMARY KEY); INSERT INTO u VALUES (0)");
		Matcher action = Pattern.compile("`([^`]+)`")
			.matcher(definitions("ALTER TABLE").split("---\\|\n")[1].split("\n\n")[0]);
		while (action.find()) {
			database.execute("ALTER TABLE t " + action.group(1));
		}
		assertThat(database.query("SELECT * FROM renamed")).containsExactly("7");
	}

	@Test
	void scriptsOfTheReferenceRun(TestDatabase database) throws SQLException {
		List<String> scripts = SCRIPT.matcher(page("definitions.md")).results().map((match) -> match.group(1)).toList();
		database.script("V1__reference.sql",
				"CREATE TABLE orders (id BIGINT); INSERT INTO orders VALUES (5000); CREATE TABLE setting (value JSON);\n"
						+ String.join("", scripts))
			.flyway()
			.migrate();
		assertThat(database.query("SELECT nextval('order_seq')")).containsExactly("5001");
	}

	@Test
	void typesKeepTexts(TestDatabase database) throws SQLException {
		database.execute("CREATE TABLE t (a STRING, b JSON, c VARCHAR(9), d UUID, e TEXT)");
		database.execute("INSERT INTO t VALUES ('007', '5', '007', '123e4567-e89b-12d3-a456-426614174000', '007')");
		assertThat(database.query("SELECT typeof(a), a, typeof(b), c, typeof(d), e FROM t"))
			.containsExactly("text|007|text|007|text|007");
	}

	@Test
	void primaryKeyIsNeverNull(TestDatabase database) throws SQLException {
		database.execute("CREATE TABLE t (id BIGINT PRIMARY KEY, a TEXT)");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> database.execute("INSERT INTO t (a) VALUES ('x')"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23502"));
	}

}
