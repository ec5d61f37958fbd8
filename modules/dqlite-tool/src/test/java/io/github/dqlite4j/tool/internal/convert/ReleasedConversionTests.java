package io.github.dqlite4j.tool.internal.convert;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.ReleasedData;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the data of all releases means the same after a conversion.
 */
@Tag("slow")
class ReleasedConversionTests {

	private static final String TABLES = """
			SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'table'
			AND name NOT GLOB 'sqlite_*' AND name NOT GLOB 'dqlite_*' AND name NOT GLOB 'vc_*' AND name NOT GLOB 'dolt_*'""";

	@TempDir
	private Path directory;

	private DqliteNode start(String release, String fixture) throws IOException {
		Path data = Fixtures.unpack(release, fixture, this.directory);
		return DqliteNode.builder(Files.exists(data.resolve("node")) ? data.resolve("node") : data)
			.diskReserve(0)
			.start();
	}

	private static String url(DqliteNode node, String database) {
		return "jdbc:dqlite://" + node.address() + "/" + database;
	}

	private static Tool convert(String url, String... options) {
		return Tool.run(
				Stream
					.concat(Stream.of("convert", url, "--time-zone", "UTC", "--hibernate-time-zone", "none"),
							Stream.of(options))
					.toArray(String[]::new));
	}

	private static void convertAndCompare(String url) throws SQLException {
		List<String> before = meaning(url);
		convert(url).ok();
		assertThat(meaning(url)).isEqualTo(before);
		assertThat(convert(url, "--apply").ok().out()).contains("Converted");
		List<String> after = meaning(url);
		assertThat(after).hasSameSizeAs(before).isNotEmpty().filteredOn((row) -> !before.contains(row)).isEmpty();
		assertThat(convert(url).ok().out()).contains("There is nothing to convert.");
		assertThat(Sql.rows(url, "PRAGMA integrity_check")).containsExactly("ok");
		assertThat(Sql.rows(url, "PRAGMA foreign_key_check")).isEmpty();
	}

	/**
	 * Return what an application reads in all tables, as far as PostgreSQL would tell it
	 * apart.
	 */
	private static List<String> meaning(String url) throws SQLException {
		List<String> lines = new ArrayList<>();
		try (Connection connection = DriverManager.getConnection(url);
				Statement statement = connection.createStatement()) {
			for (String table : Sql.rows(connection, SqlParser.verbatim(TABLES))) {
				try (ResultSet row = statement.executeQuery("SELECT * FROM main." + Quoting.name(table))) {
					while (row.next()) {
						StringJoiner line = new StringJoiner("|", table + ": ", "");
						for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
							line.add(meaning(row, i));
						}
						lines.add(line.toString());
					}
				}
			}
		}
		return lines.stream().sorted().toList();
	}

	private static String meaning(ResultSet row, int column) throws SQLException {
		return switch (row.getObject(column)) {
			case null -> "null";
			case Timestamp time -> time.toInstant().plusNanos(500).truncatedTo(ChronoUnit.MICROS).toString();
			case Number number -> number.toString();
			// a generated column now prints a double as PostgreSQL does
			default -> row.getString(column).replace("0.33333333333333332 m", "0.3333333333333333 m");
		};
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	void convertsTheApplication(String release) throws Exception {
		try (DqliteNode node = start(release, "stopped")) {
			String url = url(node, "app");
			convertAndCompare(url);
			assertThat(Sql.rows(url, "SELECT shown FROM label ORDER BY id")).containsExactly("0.5 m",
					"0.3333333333333333 m", "0.30000000000000004 m");
			ReleasedData.verifyConvertedApp(release, url(node, "app"));
		}
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	void convertsTheSample(String release) throws Exception {
		try (DqliteNode node = start(release, "sample")) {
			convertAndCompare(url(node, "app"));
		}
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#laterReleases")
	void historyAndTagsStayReadable(String release) throws Exception {
		try (DqliteNode node = start(release, "versions")) {
			String url = url(node, "shop");
			convert(url).failed(ExitStatus.FAILED, "has a merge that is not finished");
			Sql.execute(url + "?versions=true", "CALL dolt_merge('--abort')");
			Map<String, List<String>> states = new HashMap<>();
			for (String commit : Sql.rows(url + "?versions=true",
					"SELECT commit_hash FROM dolt_log UNION SELECT tag_name FROM dolt_tags")) {
				states.put(commit, earlier(url, commit));
			}
			convertAndCompare(url);
			assertThat(states).hasSizeGreaterThan(2);
			for (Map.Entry<String, List<String>> state : states.entrySet()) {
				assertThat(earlier(url, state.getKey())).as(state.getKey()).isEqualTo(state.getValue());
			}
		}
	}

	private static List<String> earlier(String url, String commit) throws SQLException {
		List<String> rows = new ArrayList<>();
		for (String table : Sql.rows(url, SqlParser.verbatim(TABLES))) {
			try {
				rows.addAll(Sql.rows(url + "?at=" + commit, "SELECT * FROM " + Quoting.name(table)));
			}
			catch (SQLSyntaxErrorException ex) {
				assertThat(ex.getMessage()).contains("no such table");
			}
		}
		return rows.stream().sorted().toList();
	}

	@Test
	void convertsTheStoreOfProduction() throws Exception {
		try (DqliteNode node = start(Fixtures.SEVENTH_RELEASE, "production")) {
			convertAndCompare(url(node, "store"));
			convertAndCompare(url(node, "catalog"));
		}
	}

	/**
	 * Its definitions have the rules of SQLite, and let in what PostgreSQL refuses.
	 */
	@Test
	void namesWhatTheOldDefaultHasLetIn() throws Exception {
		try (DqliteNode node = start(Fixtures.SEVENTH_RELEASE, "defaults")) {
			String url = url(node, "store");
			assertThat(convert(url, "--apply").failed(ExitStatus.FAILED, "Nothing was changed").out()).contains(
					"the constraint known_domain would refuse 1 row", "id=3: (mail) = ('CY@EXAMPLE.COM')",
					"the constraint cheap_pieces can't be calculated for 1 row", "The value '{broken' of loose.a_json");
			ReleasedData.verifyStoreOfDefaults(url);
			Sql.execute(url, "UPDATE customer SET mail = lower(mail)", "DELETE FROM loose WHERE code = 'invalid'",
					"UPDATE purchase SET total = 50, pieces = 5 WHERE id = 3");
			convert(url, "--apply").ok();
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(url, "INSERT INTO customer (name, mail) VALUES ('Ed', 'ED@EXAMPLE.COM')"))
				.withMessageContaining("known_domain");
		}
	}

}
