package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.SharedNode;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that Flyway and Liquibase agree with the schema after merges, reverts and resets.
 * Their tables do not have the usual names.
 */
@Tag("slow")
class MergedMigrationTests {

	private static final String FIRST = "V1__item: CREATE TABLE item (id SERIAL PRIMARY KEY, name TEXT, at TIMESTAMP DEFAULT now())";

	private static final String B = "V2__b: CREATE TABLE b (id INT PRIMARY KEY)";

	private static final String C = "V3__c: CREATE TABLE c (id INT PRIMARY KEY)";

	private static final String D = "V4__d: CREATE TABLE d (id INT PRIMARY KEY)";

	private final String url = SharedNode.createDatabase();

	private final String main = this.url + (this.url.contains("?") ? "&" : "?") + "versions=true";

	private final String branch = this.main + "&branch=f";

	@TempDir
	Path directory;

	private boolean flyway;

	@BeforeAll
	static void keepLiquibaseOffTheNetwork() {
		System.setProperty("liquibase.analytics.enabled", "false");
	}

	private void begin(String library, String... scripts) throws Exception {
		this.flyway = library.equals("Flyway");
		migrate(this.main, scripts);
		execute(this.main, "CALL dolt_branch('f')");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Flyway", "Liquibase" })
	void historyFollowsMergesOutOfOrderRevertsAndResets(String library) throws Exception {
		begin(library);
		migrate(this.branch, B);
		execute(this.branch, "CALL dolt_tag('b')");
		migrate(this.main, C);
		execute(this.main, "CALL dolt_tag('c')", "CALL dolt_merge('f')");
		assertThat(migrate(this.main, B, C)).containsExactly("1", "3", "2");
		migrate(this.branch, B, D);
		execute(this.branch, "CALL dolt_merge('main')");
		assertThat(migrate(this.branch, B, C, D)).containsExactly("1", "2", "4", "3");
		execute(this.main, "CALL dolt_revert('b')");
		assertThat(migrate(this.main, C)).containsExactly("1", "3");
		execute(this.main, "CALL dolt_merge('f')");
		assertThat(migrate(this.main, C, D)).containsExactly("1", "3", "4");
		assertThat(rows(this.main, "SHOW TABLES LIKE '_'")).containsExactly("c", "d");
		execute(this.main, "CALL dolt_reset('--hard', 'c')");
		assertThat(migrate(this.main, C)).containsExactly("1", "3");
		assertThat(migrate(this.main, C, D)).containsExactly("1", "3", "4");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Flyway", "Liquibase" })
	void scriptOfBothSidesIsRecordedOnceAndDoublesNoRows(String library) throws Exception {
		String seed = "V5__seed: INSERT INTO item (name) VALUES ('tea')";
		begin(library);
		migrate(this.branch, B, C, seed);
		migrate(this.main, C, seed);
		execute(this.branch, "INSERT INTO item (name) VALUES ('rum')", "CALL dolt_commit('-am', 'Rum')");
		execute(this.main, "CALL dolt_merge('f')");
		assertThat(migrate(this.main, B, C, seed)).containsExactly("1", "3", "5", "2");
		assertThat(rows(this.main, "SELECT name FROM item")).containsExactlyInAnyOrder("tea", "rum");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Flyway", "Liquibase" })
	void libraryWithoutVersionsDestroysNoHistory(String library) throws Exception {
		begin(library);
		execute(this.main, "CREATE VIEW all_items AS SELECT * FROM item", "INSERT INTO item (name) VALUES ('tea')",
				"CALL dolt_commit('-Am', 'tea')");
		String objects = "SELECT name FROM sqlite_schema ORDER BY name";
		List<String> before = rows(this.main, objects);
		assertThatThrownBy(() -> migrate(this.url, "V2__drop: DROP TABLE item CASCADE"))
			.hasStackTraceContaining("versions=true");
		assertThatThrownBy(() -> dropAll(this.url)).hasStackTraceContaining("versions=true");
		assertThat(rows(this.main, objects)).isEqualTo(before);
		assertThat(rows(this.main, "SELECT name FROM item AS OF 'HEAD'")).containsExactly("tea");
	}

	private void dropAll(String database) throws Exception {
		if (this.flyway) {
			Flyway.configure()
				.dataSource(new DriverManagerDataSource(database))
				.table("applied")
				.cleanDisabled(false)
				.load()
				.clean();
			return;
		}
		try (Liquibase liquibase = new Liquibase("log.sql", new DirectoryResourceAccessor(this.directory),
				new JdbcConnection(DriverManager.getConnection(database)))) {
			liquibase.getDatabase().setDatabaseChangeLogTableName("applied");
			liquibase.dropAll();
		}
	}

	@Test
	void doubledRowsOfScriptsWithoutARecordAreRefused() throws Exception {
		begin("Flyway");
		for (String side : List.of(this.branch, this.main)) {
			migrate(side, "V2__seed: INSERT INTO item (name) VALUES ('tea')");
			execute(side, "DROP TABLE vc_alteration");
		}
		assertThatThrownBy(() -> execute(this.main, "CALL dolt_merge('f')")).hasMessageContainingAll("item", "twice",
				"tea");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Flyway", "Liquibase" })
	void backfillIsRunAndNotMerged(String library) throws Exception {
		String seed = "V2__seed: INSERT INTO item (name) VALUES ('tea')";
		String names = "V4__names: CREATE TABLE label (name TEXT PRIMARY KEY); INSERT INTO label SELECT upper(name) FROM item";
		begin(library, seed);
		migrate(this.branch, seed, C, names);
		execute(this.main, "UPDATE item SET name = 'rum'");
		assertThatThrownBy(() -> execute(this.main, "CALL dolt_merge('f')")).hasMessageContainingAll(
				this.flyway ? "V4__names.sql" : "log.sql::4::shop", "rows of item", "Run the script on main");
		migrate(this.main, seed, C, names);
		execute(this.main, "CALL dolt_merge('f')");
		assertThat(rows(this.main, "SELECT * FROM label")).containsExactly("RUM");
		assertThat(migrate(this.main, seed, C, names)).containsExactly("1", "2", "3", "4");
	}

	@Test
	void queriesAndParametersOfAJavaMigrationCount() throws Exception {
		begin("Flyway", "V2__seed: INSERT INTO item (name) VALUES ('tea'), ('gin')");
		Flyway.configure()
			.dataSource(new DriverManagerDataSource(this.branch))
			.table("applied")
			.locations("filesystem:" + this.directory)
			.javaMigrations(new V3__Shout())
			.load()
			.migrate();
		execute(this.branch, "CALL dolt_commit('-Am', 'Shout')");
		execute(this.main, "INSERT INTO item (name) VALUES ('tonic')");
		assertThatThrownBy(() -> execute(this.main, "CALL dolt_merge('f')")).hasMessageContainingAll("V3__Shout",
				"tonic");
		execute(this.main, "UPDATE item SET name = 'rum' WHERE id = 3", "CALL dolt_merge('f')");
		assertThat(rows(this.main, "SELECT name FROM item ORDER BY id")).containsExactly("tea!", "gin", "rum");
	}

	@ParameterizedTest
	@ValueSource(strings = { "V2__c", "V02.0__c", "V2__b" })
	void twoScriptsWithOneVersionAreAConflict(String name) throws Exception {
		String other = name + ": CREATE TABLE c (id INT PRIMARY KEY)";
		begin("Flyway");
		migrate(this.branch, B);
		migrate(this.main, other);
		for (String call : List.of("dolt_merge('f')", "dolt_merge('f', '--theirs')", "dolt_cherry_pick('f')")) {
			assertThatThrownBy(() -> execute(this.main, "CALL " + call)).hasMessageContainingAll("version 2",
					"V2__b.sql", name + ".sql");
		}
		assertThat(rows(this.main, "SELECT \"table\" FROM dolt_preview_merge_conflicts_summary('main', 'f')"))
			.containsExactly("applied");
		execute(this.branch, "CALL dolt_revert('HEAD')");
		migrate(this.branch, B.replace("V2", "V3"));
		execute(this.main, "CALL dolt_merge('f')");
		assertThat(migrate(this.main, other, B.replace("V2", "V3"))).hasSize(3);
	}

	@Test
	void twoChangeSetsWithOneIdAreAConflict() throws Exception {
		begin("Liquibase");
		migrate(this.branch, B);
		migrate(this.main, C.replace("V3", "V2"));
		String checksum = "SELECT md5sum FROM applied WHERE id = '2'";
		assertThatThrownBy(() -> execute(this.main, "CALL dolt_merge('f')")).hasMessageContainingAll("log.sql::2::shop",
				rows(this.main, checksum).get(0), rows(this.branch, checksum).get(0));
	}

	@ParameterizedTest
	@ValueSource(strings = { "Flyway", "Liquibase" })
	void repeatableScriptHasTheChecksumOfTheMergedView(String library) throws Exception {
		String view = "R__view: DROP VIEW IF EXISTS v; CREATE VIEW v AS SELECT ";
		begin(library, view + 1);
		migrate(this.branch, view + 2);
		migrate(this.main, B, view + 1);
		execute(this.main, "CALL dolt_merge('f')");
		List<String> merged = rows(this.main, "SELECT * FROM applied");
		migrate(this.main, B, view + 2);
		assertThat(rows(this.main, "SELECT * FROM applied")).isEqualTo(merged);
		execute(this.main, "CALL dolt_revert('f')");
		List<String> reverted = rows(this.main, "SELECT * FROM applied");
		migrate(this.main, B, view + 1);
		assertThat(rows(this.main, "SELECT * FROM applied")).isEqualTo(reverted);
		assertThat(rows(this.main, "SELECT * FROM v")).containsExactly("1");
	}

	/**
	 * Validate, migrate and commit.
	 * @param scripts those after the first one, each with its name in front
	 * @return the versions or IDs of the history, in its order
	 */
	private List<String> migrate(String database, String... scripts) throws Exception {
		Path files = Files.createTempDirectory(this.directory, "scripts");
		StringBuilder log = new StringBuilder("--liquibase formatted sql\n");
		for (String script : Stream.concat(Stream.of(FIRST), Stream.of(scripts)).toList()) {
			String[] parts = script.split(": ", 2);
			Files.writeString(files.resolve(parts[0] + ".sql"), parts[1]);
			log.append("--changeset shop:%s\n%s;\n"
				.formatted(script.startsWith("R") ? "view runOnChange:true" : script.charAt(1), parts[1]));
		}
		if (this.flyway) {
			Flyway.configure()
				.dataSource(new DriverManagerDataSource(database))
				.table("applied")
				.locations("filesystem:" + files)
				.ignoreMigrationPatterns(new String[0])
				.load()
				.migrate();
		}
		else {
			Files.writeString(files.resolve("log.sql"), log);
			// as after a restart: Liquibase remembers which change logs were up to date
			Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
			try (Liquibase liquibase = new Liquibase("log.sql", new DirectoryResourceAccessor(files),
					new JdbcConnection(DriverManager.getConnection(database)))) {
				liquibase.getDatabase().setDatabaseChangeLogTableName("applied");
				liquibase.update();
			}
		}
		execute(database, "CALL dolt_commit('-Am', 'Migrations', '--skip-empty')");
		return rows(database, this.flyway ? "SELECT version FROM applied ORDER BY installed_rank"
				: "SELECT id FROM applied ORDER BY orderexecuted");
	}

	static class V3__Shout extends BaseJavaMigration {

		@Override
		public void migrate(Context context) {
			JdbcTemplate jdbc = new JdbcTemplate(new SingleConnectionDataSource(context.getConnection(), true));
			jdbc.batchUpdate("UPDATE item SET name = ? WHERE id = ?",
					jdbc.query("SELECT name, id FROM item WHERE name LIKE ?",
							(row, number) -> new Object[] { row.getString(1) + "!", row.getInt(2) }, "t%"));
		}

	}

}
