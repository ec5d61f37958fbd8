package io.github.dqlite4j.types;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Renaming a table, column or alias, or changing a word in a literal, changes neither an
 * answer nor a plan. This fails if a rule searches the text of SQL, and so takes
 * {@code 'collateral'} for a collation.
 * <p>
 * The script in {@code renaming} runs once with neutral words, and then with each word in
 * each role. The seed decides which words meet, and how conditions are combined.
 */
@Tag("slow")
class RenamingTests {

	private static final long FIRST_SEED = Long.getLong("dqlite.test.seed", 1);

	private static final int SEEDS = Integer.getInteger("dqlite.test.repetitions", 1);

	private static final int COMBINED_CONDITIONS = 3;

	private static final List<String> ROLES = List.of("t", "u", "a", "name", "code", "price", "total", "made", "doc",
			"note", "word");

	private static final Pattern ROLE = Pattern.compile("\\{(\\w+)}");

	/**
	 * The words that are written without quotes, as PostgreSQL allows.
	 */
	private static final List<String> BARE = List.of("collateral", "random_pick", "over", "a_dqlite_x", "json_doc",
			"typeof", "sum", "ignore");

	private static final List<String> QUOTED = List.of("COLLATE", "select", "random()", "round(round(", "?1", "it's",
			"x\"y`z", "x COLLATE RTRIM", "x OR y", "'now'", "x.y", "-- /*", "%s $1");

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	@Test
	void namesAndWordsChangeNeitherAnswerNorPlan() throws IOException, SQLException {
		try (Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + nodes.single().address() + "/renaming")) {
			connection.setAutoCommit(false);
			for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
				assertThat(differences(connection, new Random(seed)).values()).as("-Ddqlite.test.seed=" + seed)
					.isEmpty();
			}
		}
	}

	/**
	 * Return the first difference of each statement that has one.
	 */
	private static Map<Integer, String> differences(Connection connection, Random random)
			throws IOException, SQLException {
		List<String> script = script(random);
		List<String> neutral = new ArrayList<>();
		for (String statement : script) {
			neutral.add(outcome(connection, fill(statement, (role) -> "zz" + role + "zz")).replaceAll("zz(\\w+?)zz",
					"{$1}"));
		}
		connection.rollback();
		List<String> words = new ArrayList<>(BARE);
		words.addAll(QUOTED);
		Collections.shuffle(words, random);
		UnaryOperator<String> word = (role) -> words.get(ROLES.indexOf(role));
		Map<Integer, String> differences = new TreeMap<>();
		for (int round = 0; round < words.size(); round++) {
			for (int i = 0; i < script.size(); i++) {
				String sql = fill(script.get(i), (role) -> written(role, word.apply(role)));
				String expected = fill(neutral.get(i), word);
				try {
					String actual = outcome(connection, sql);
					if (!actual.equals(expected)) {
						differences.putIfAbsent(i, "\n" + sql + "\n gives " + actual + "\n   not " + expected);
					}
				}
				catch (SQLException ex) {
					differences.putIfAbsent(i, "\n" + sql + "\n fails " + ex);
					break;
				}
			}
			connection.rollback();
			Collections.rotate(words, 1);
		}
		return differences;
	}

	private static List<String> script(Random random) throws IOException {
		List<String> conditions = lines("conditions.txt");
		List<String> script = new ArrayList<>();
		for (String statement : lines("statements.txt")) {
			if (!statement.contains("{condition}")) {
				script.add(statement);
				continue;
			}
			if (statement.startsWith("select")) {
				conditions.forEach((condition) -> script.add(statement.replace("{condition}", condition)));
			}
			for (int i = 0; i < COMBINED_CONDITIONS; i++) {
				script.add(statement.replace("{condition}", pick(random, conditions)
						+ pick(random, List.of(" or ", " and ", " and not ")) + pick(random, conditions)));
			}
		}
		return script;
	}

	private static List<String> lines(String file) throws IOException {
		return Files.readAllLines(Path.of("src/test/resources/renaming", file));
	}

	private static String pick(Random random, List<String> choices) {
		return choices.get(random.nextInt(choices.size()));
	}

	private static String written(String role, String word) {
		if (role.equals("word")) {
			return word.replace("'", "''");
		}
		return BARE.contains(word) ? word : '"' + word.replace("\"", "\"\"") + '"';
	}

	private static String fill(String template, UnaryOperator<String> word) {
		return ROLE.matcher(template).replaceAll((role) -> Matcher.quoteReplacement(word.apply(role.group(1))));
	}

	private static String outcome(Connection connection, String sql) throws SQLException {
		// a plan has addresses in the engine's program, and hashes in the names of sort
		// indexes
		String plan = sql.matches("(create|alter|drop) .*") ? ""
				: AnswerTests.run(connection, "explain query plan " + sql)
					.replaceAll("\\d+,\\d+,\\d+,|_\\p{XDigit}{16}", "");
		return AnswerTests.run(connection, sql) + " by " + plan;
	}

}
