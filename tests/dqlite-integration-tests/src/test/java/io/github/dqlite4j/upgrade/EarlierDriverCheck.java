package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs random statements in SQLite's own SQL with this driver and with the last one that
 * translated nothing, over rows that the latter has stored. A result may only differ if
 * the earlier driver gives it too, once the documented changes are spelled out for it.
 * The class name excludes it from the usual tests, because
 * {@code build/earlier-driver.sh} must build that driver first.
 */
class EarlierDriverCheck {

	private static final Logger logger = LoggerFactory.getLogger(EarlierDriverCheck.class);

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final int CASES = Integer.getInteger("dqlite.test.cases", 4000);

	private static final int ROWS = 24;

	private static final Pattern PARAMETER = Pattern.compile("\\?\\[(\\w+) ([^]]*)]");

	private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][-+]?\\d{1,3})?");

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	@Test
	void everyChangeIsDocumented() throws IOException {
		StringBuilder notes = new StringBuilder();
		try (DirectoryStream<Path> pages = Files.newDirectoryStream(Path.of("../../docs/upgrading"))) {
			for (Path page : pages) {
				notes.append(Files.readString(page));
			}
		}
		assertThat(notes.toString().replace('\n', ' '))
			.contains(new Grammar(lines("earlier-statements.txt")).changes());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void resultsDifferOnlyAsDocumented(boolean indexed) throws Exception {
		Grammar grammar = new Grammar(lines("earlier-statements.txt"));
		Random random = new Random(2 * SEED + (indexed ? 1 : 0));
		String url = "jdbc:dqlite://" + nodes.single().address() + "/earlier" + indexed;
		try (URLClassLoader loader = earlierClasses();
				Connection earlier = ((Driver) loader.loadClass(DqliteDriver.class.getName())
					.getConstructor()
					.newInstance()).connect(url, new Properties());
				Connection current = DriverManager.getConnection(url)) {
			fill(earlier, grammar, random, indexed);
			earlier.setAutoCommit(false);
			current.setAutoCommit(false);
			Map<String, Integer> counts = new TreeMap<>();
			List<String> unexplained = new ArrayList<>();
			for (int i = 0; i < CASES / 2; i++) {
				Grammar.Text text = grammar.write("case", random);
				List<String> before = outcome(earlier, text.sql());
				List<String> now = outcome(current, text.sql());
				assertThat(before).as(text.sql()).noneMatch((result) -> result.startsWith("!42"));
				if (!now.equals(before)) {
					List<String> documented = outcome(earlier, text.asToday());
					counts.merge("in all", 1, Integer::sum);
					text.changes().forEach((change) -> counts.merge(change, 1, Integer::sum));
					if (!now.equals(documented)) {
						unexplained.add("%s%n before: %s%n now: %s%n documented: %s".formatted(text.sql(), before, now,
								documented));
					}
				}
			}
			logger.info("Of {} cases, these differ and have a documented change: {}", CASES / 2, counts);
			assertThat(unexplained).as("seed " + SEED).isEmpty();
		}
	}

	private static List<String> lines(String name) throws IOException {
		return Files.readAllLines(Path.of("src/test/resources/upgrade", name));
	}

	private static URLClassLoader earlierClasses() throws IOException {
		URL[] jars = { Path.of(System.getProperty("dqlite.test.earlier-driver")).toUri().toURL(),
				Logger.class.getProtectionDomain().getCodeSource().getLocation() };
		return new URLClassLoader(jars, ClassLoader.getPlatformClassLoader());
	}

	private static void fill(Connection earlier, Grammar grammar, Random random, boolean indexed)
			throws IOException, SQLException {
		for (String sql : lines("earlier-schema.sql")) {
			run(earlier, sql);
		}
		for (String column : indexed ? List.of("price", "active", "ref", "at", "due", "epoch") : List.<String>of()) {
			run(earlier, "create index by_" + column + " on item (" + column + ")");
		}
		for (int i = 0; i < ROWS; i++) {
			run(earlier, grammar.write("row", random).sql());
		}
	}

	/**
	 * Return the result or the SQLState of each statement, and undo them.
	 */
	private static List<String> outcome(Connection connection, String statements) throws SQLException {
		List<String> results = new ArrayList<>();
		for (String sql : statements.split("; ")) {
			try {
				results.add(run(connection, sql));
			}
			catch (SQLException ex) {
				results.add("!" + ex.getSQLState());
			}
		}
		connection.rollback();
		return results;
	}

	private static String run(Connection connection, String sql) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(PARAMETER.matcher(sql).replaceAll("?"))) {
			Matcher parameter = PARAMETER.matcher(sql);
			for (int i = 1; parameter.find(); i++) {
				statement.setObject(i, value(parameter.group(1), parameter.group(2)));
			}
			if (!statement.execute()) {
				return Integer.toString(statement.getUpdateCount());
			}
			ResultSet rows = statement.getResultSet();
			StringBuilder text = new StringBuilder();
			while (rows.next()) {
				for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
					text.append((i > 1) ? "," : "; ").append(byValue(String.valueOf(rows.getString(i))));
				}
			}
			return text.toString();
		}
	}

	private static Object value(String type, String text) {
		return switch (type) {
			case "long" -> Long.valueOf(text);
			case "decimal" -> new BigDecimal(text);
			case "boolean" -> Boolean.valueOf(text);
			case "timestamp" -> Timestamp.valueOf(text);
			default -> text;
		};
	}

	/**
	 * Decimals have become exact, and keep the zeros of their scale.
	 */
	private static String byValue(String text) {
		return NUMBER.matcher(text).matches()
				? new BigDecimal(text).round(new MathContext(13)).stripTrailingZeros().toPlainString() : text;
	}

}
