package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.regex.Pattern;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The spellings of other databases, where one statement in one transaction does not show
 * them. The others are in {@link AnswerTests}.
 */
class SpellingTests {

	private static final List<String> ATOMS = List.of("a", "b", "-", "\\.", ".", "[ab]", "[^a]", "[^.-]", "[a^-]",
			"[]a]", "\\d", "\\S", "[*?\\[]", "(a|b-)", "(ab)", "[ab]+(-[ab]+)*");

	private static final List<String> REPETITIONS = List.of("", "", "", "?", "*", "+", "{2}", "{1,2}", "{2,}");

	private static final String CHARACTERS = "aaabb--.1 ]^*[A";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void startNode() {
		url = "jdbc:dqlite://" + nodes.single().address() + "/";
	}

	@Test
	void eachExecutionOfABatchFindsItsOwnSpelling() throws SQLException {
		String id = "A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11";
		try (Connection connection = connect("mixed")) {
			execute(connection, "create table t (id uuid primary key); insert into t values ('" + id + "')");
			try (PreparedStatement insert = connection.prepareStatement("insert or ignore into t values (?)")) {
				for (String each : List.of("b0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", id, id.replace("-", ""))) {
					insert.setString(1, each);
					insert.addBatch();
				}
				assertThat(insert.executeBatch()).containsExactly(1, 0, 0);
			}
		}
	}

	private static Connection connect(String database) throws SQLException {
		return DriverManager.getConnection(url + database);
	}

	private static void execute(Connection connection, String script) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(script);
		}
	}

	private static List<String> query(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			return texts(statement.executeQuery(sql));
		}
	}

	private static List<String> texts(ResultSet rows) throws SQLException {
		List<String> texts = new ArrayList<>();
		while (rows.next()) {
			texts.add(rows.getString(1));
		}
		return texts;
	}

	/**
	 * {@code -Dspelling.patterns} sets the number of patterns.
	 */
	@Test
	void aRegularExpressionFindsWhatJavaFindsOrIsRefused() throws SQLException {
		SplittableRandom random = new SplittableRandom(7);
		int patterns = Integer.getInteger("spelling.patterns", 200);
		int refused = 0;
		try (Connection connection = connect("patterns")) {
			List<String> texts = fillWithTexts(connection, random);
			for (int i = 0; i < patterns; i++) {
				String pattern = pattern(random);
				boolean folds = i % 4 == 0;
				try {
					assertThat(query(connection,
							"select a from t where a " + (folds ? "~* '" : "~ '") + pattern + "' order by rowid"))
						.as(pattern)
						.isEqualTo(texts.stream()
							.filter(Pattern.compile(pattern, folds ? Pattern.CASE_INSENSITIVE : 0).asPredicate())
							.toList());
				}
				catch (SQLFeatureNotSupportedException ex) {
					refused++;
				}
			}
		}
		assertThat(refused).isLessThan(patterns / 2);
	}

	private static List<String> fillWithTexts(Connection connection, SplittableRandom random) throws SQLException {
		List<String> texts = new ArrayList<>();
		while (texts.size() < 400) {
			StringBuilder text = new StringBuilder();
			random.ints(random.nextInt(7), 0, (texts.size() % 2 == 0) ? 8 : CHARACTERS.length())
				.forEach((index) -> text.append(CHARACTERS.charAt(index)));
			texts.add(text.toString());
		}
		execute(connection, "create table t (a text); insert into t values ('" + String.join("'), ('", texts) + "')");
		return texts;
	}

	private static String pattern(SplittableRandom random) {
		StringBuilder pattern = new StringBuilder((random.nextInt(4) > 0) ? "^" : "");
		for (int pieces = random.nextInt(1, 5); pieces > 0; pieces--) {
			String atom = ATOMS.get(random.nextInt(ATOMS.size()));
			pattern.append(atom).append(atom.endsWith("*") ? "" : REPETITIONS.get(random.nextInt(REPETITIONS.size())));
		}
		return pattern + ((random.nextInt(4) > 0) ? "$" : "");
	}

	@Test
	void generatedKeysAreThoseOfTheSequenceOrTheDefault() throws SQLException {
		try (Connection connection = connect("keys")) {
			execute(connection,
					"create sequence s start with 100; create table t (id bigint primary key default nextval('s'), n integer); create table u (id uuid primary key default gen_random_uuid(), n integer)");
			assertThat(keys(connection, "insert into t (n) values (?)", 1)).containsExactly("100");
			assertThat(keys(connection, "insert into t values (nextval('s'), ?), (default, 0)", 1))
				.containsExactly("101", "102");
			assertThat(keys(connection, "insert into t (n) values (?)", 3)).containsExactly("103", "104", "105");
			// the second execution also copies the row of the first
			assertThat(keys(connection, "insert into t (n) select ? from t where id > 104", 2)).containsExactly("106",
					"107", "108");
			UUID key = UUID.fromString(keys(connection, "insert into u (n) values (?)", 1).get(0));
			assertThat(key.version()).isEqualTo(4);
			assertThat(query(connection, "select id from u")).containsExactly(key.toString());
		}
	}

	private static List<String> keys(Connection connection, String sql, int executions) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
			statement.setInt(1, 1);
			if (executions == 1) {
				statement.executeUpdate();
			}
			else {
				for (int i = 0; i < executions; i++) {
					statement.addBatch();
				}
				statement.executeBatch();
			}
			return texts(statement.getGeneratedKeys());
		}
	}

	@Test
	void currvalIsThatOfTheConnectionWithAutoCommit() throws SQLException {
		try (Connection first = connect("current"); Connection second = connect("current")) {
			execute(first, "create table t (id serial primary key, n integer); insert into t (n) values (1)");
			execute(second, "insert into t (n) values (2)");
			assertThat(query(first, "select currval('t_id_seq')")).containsExactly("1");
			assertThat(query(first, "select nextval('t_id_seq')")).containsExactly("3");
			assertThat(query(second, "insert into t select nextval('t_id_seq'), n from t returning id"))
				.containsExactly("4", "5");
			assertThat(query(second, "select setval('t_id_seq', max(id) + 10) from t")).containsExactly("15");
			assertThat(query(first, "insert into t (n) values (3) returning id")).containsExactly("16");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> query(first, "select currval('t_id_seq')"))
				.withMessageContaining("only known in the transaction");
		}
	}

	@Test
	void resultsHaveTheNamesAndValuesOfPostgreSql() throws SQLException {
		try (Connection connection = connect("names"); Statement statement = connection.createStatement()) {
			statement.execute("create table t (n integer, at time); insert into t values (1, '24:00:00')");
			ResultSet row = statement
				.executeQuery("select at, n::text, now(), extract(hour from at), count(*)::int from t group by at, n");
			assertThat(row.next()).isTrue();
			assertThat(row.getObject("at", LocalTime.class)).isEqualTo(LocalTime.MAX);
			assertThat(List.of(row.findColumn("n"), row.findColumn("now"), row.findColumn("extract"),
					row.findColumn("count")))
				.containsExactly(2, 3, 4, 5);
		}
	}

}
