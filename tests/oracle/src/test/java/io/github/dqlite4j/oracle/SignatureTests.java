package io.github.dqlite4j.oracle;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.regex.Matcher;

import io.github.dqlite4j.jdbc.internal.functions.Resolution;
import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares the signatures and the engine with PostgreSQL, for each combination of operand
 * types. What deviates must be listed in {@code src/test/record/signatures.txt}.
 */
@RestoresTimeZone
@TestMethodOrder(MethodOrderer.MethodName.class)
@Tag("slow")
class SignatureTests {

	private static final Path DEVIATIONS = Path.of("src", "test", "record", "signatures.txt");

	private final Map<String, StringJoiner> deviations = new TreeMap<>();

	@BeforeEach
	void enterUtc() {
		TimeZone.setDefault(TimeZone.getTimeZone("UTC"));
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void theRecordIsThatOfPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql();
				Database database = server.createDatabase();
				Connection connection = withSample(database)) {
			List<String> lines = SignatureRecord.ask(connection);
			if (Boolean.getBoolean("oracle.record")) {
				Files.write(SignatureRecord.FILE, lines);
			}
			assertThat(lines).containsAll(Files.readAllLines(SignatureRecord.FILE));
		}
	}

	@Test
	void typesAndValuesAreTheRecordedOnes() throws Exception {
		Map<String, Map<String, String>> record = SignatureRecord.read();
		try (Database database = new Database(SharedNode.createDatabase());
				Connection connection = withSample(database);
				Statement statement = connection.createStatement()) {
			for (CallForm form : CallForm.all()) {
				assertThat(record.keySet()).as("record a new entry with -Poracle -Doracle.record")
					.contains(form.text());
				for (String letters : form.combinations()) {
					String deviation = compare(statement, form.sql(letters), form.resolve(letters),
							record.get(form.text()).get(letters));
					if (deviation != null) {
						this.deviations
							.computeIfAbsent(
									deviation.replaceFirst(":|$", ": " + Matcher.quoteReplacement(form.text()) + " "),
									(key) -> new StringJoiner(",", key + " ", ""))
							.add(letters);
					}
				}
			}
		}
		List<String> lines = this.deviations.values().stream().map(StringJoiner::toString).toList();
		if (Boolean.getBoolean("sql.record")) {
			Files.write(DEVIATIONS, lines);
		}
		assertThat(lines).containsExactlyElementsOf(Files.readAllLines(DEVIATIONS));
	}

	private static Connection withSample(Database database) throws SQLException {
		Connection connection = database.connect();
		connection.setAutoCommit(true);
		try (Statement statement = connection.createStatement()) {
			for (String sql : Sample.script()) {
				statement.execute(sql);
			}
		}
		return connection;
	}

	/**
	 * Return how an expression deviates, or {@code null}.
	 * @param recorded PostgreSQL's type and value, or {@code null} if it refuses the
	 * operands
	 */
	private static @Nullable String compare(Statement statement, String sql, Resolution resolution,
			@Nullable String recorded) {
		if (recorded == null) {
			return (resolution.match() != Match.NONE && !ask(statement, sql).startsWith("! ")) ? "no warning" : null;
		}
		String type = recorded.substring(0, recorded.indexOf(' '));
		String expected = recorded.substring(type.length() + 1);
		String actual = ask(statement, sql);
		if (type.equals("!")) {
			return (actual.startsWith("! ") || resolution.match() == Match.NONE) ? null : "no error: " + expected;
		}
		if (actual.startsWith("! ")) {
			return "refused";
		}
		if (!isSame(type, expected, actual)) {
			return "value: " + actual + " for " + expected;
		}
		if (resolution.match() != Match.POSTGRESQL) {
			return "no signature";
		}
		if (!isSame(type, resolution.type())) {
			return "type: " + resolution.type().kind() + " for " + type;
		}
		return (resolution.type().kind().isNumber() && Answer.isNumber(expected))
				? inUse(statement, sql, type, expected) : null;
	}

	/**
	 * The type of a number shows when it is divided, or compared with a literal in
	 * quotes.
	 */
	private static @Nullable String inUse(Statement statement, String sql, String type, String value) {
		String quarter = type.startsWith("int") ? Long.toString(Long.parseLong(value) / 4)
				: Double.toString(Double.parseDouble(value) / 4);
		String actual = ask(statement, "case when (%1$s) > '-999999999' then (%1$s) / 4 end".formatted(sql));
		return actual.startsWith("! ") ? "refused in use"
				: isSame("float8", quarter, actual) ? null : "quarter: " + actual + " for " + quarter;
	}

	private static String ask(Statement statement, String expression) {
		try (ResultSet rows = statement.executeQuery("select " + expression + " from sample")) {
			Object value = rows.next() ? rows.getObject(1) : "! 02000";
			return SignatureRecord.printable(
					(value instanceof byte[] bytes) ? "\\x" + HexFormat.of().formatHex(bytes) : String.valueOf(value));
		}
		catch (SQLException ex) {
			return "! " + ex.getSQLState();
		}
	}

	private static boolean isSame(String type, SqlType ours) {
		SqlType theirs = type.startsWith("_") ? SqlType.of(Kind.ARRAY)
				: type.equals("interval") ? SqlType.of(Kind.INTERVAL) : SqlType.declared(type);
		return theirs.kind() == ours.kind() && (ours.kind() != Kind.INTEGER || theirs.size() == ours.size());
	}

	/**
	 * Compare values without the last digits of doubles, the blanks of a json and the
	 * zone of instants.
	 */
	private static boolean isSame(String type, String expected, String actual) {
		if ((type.equals("float8") || type.equals("numeric"))
				&& Answer.isNumber(expected.replace("e+", "E").replace('e', 'E')) && Answer.isNumber(actual)) {
			return Math.abs(Double.parseDouble(expected) - Double.parseDouble(actual)) <= Math
				.abs(Double.parseDouble(expected)) * 1e-13;
		}
		String ignored = type.equals("json") ? " " : type.startsWith("timestamp") ? "(\\.0|\\+00)$" : "^$";
		return expected.replaceAll(ignored, "").equals(actual.replaceAll(ignored, ""));
	}

}
