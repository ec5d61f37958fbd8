package io.github.dqlite4j.liquibase;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.liquibase.internal.ChangeLogTrial;
import liquibase.Liquibase;
import liquibase.command.CommandScope;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.LiquibaseException;
import liquibase.resource.ClassLoaderResourceAccessor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a change log with the most common changes.
 */
@ExtendWith(TestDatabaseExtension.class)
class ChangeLogTests {

	private final TestDatabase database;

	ChangeLogTests(TestDatabase database) {
		this.database = database;
	}

	private void run(Command command) throws Exception {
		try (Liquibase liquibase = new Liquibase("db/changelog/shop.xml", new ClassLoaderResourceAccessor(),
				new JdbcConnection(this.database.connect()))) {
			command.run(liquibase);
		}
	}

	@Test
	void updatesRollsBackAndUpdatesAgain() throws Exception {
		run((liquibase) -> liquibase.update("test"));
		List<String> schema = schema();
		assertThat(this.database.query("select id, name, price, amount, listed, built, details, supplier from product"))
			.containsExactly("1000|Bob's pen|1.50|5|f|2026-01-31|1.10|unknown");
		assertThat(this.database.query("/* verbatim */ select trim(added) from product"))
			.containsExactly("2026-03-01 10:15:30.000000000");
		assertThat(this.database.query("select code, name from category order by code")).containsExactly("INK|Inks",
				"PAP|Paper", "PEN|Pens");
		assertThat(this.database.query("select nextval('invoice_seq')")).containsExactly("100");
		assertThat(this.database.query("select name from cheap")).containsExactly("Bob's pen");
		run((liquibase) -> liquibase.rollback("1.0", "test"));
		assertThat(this.database.query("select name from pragma_table_info('product')")).contains("weight")
			.doesNotContain("supplier");
		run((liquibase) -> liquibase.update("test"));
		assertThat(schema()).isEqualTo(schema);
	}

	@Test
	void dropsAllObjects() throws Exception {
		run((liquibase) -> liquibase.update("test"));
		run(Liquibase::dropAll);
		assertThat(schema()).containsExactly("sqlite_sequence|CREATE TABLE sqlite_sequence(name,seq)");
		run((liquibase) -> liquibase.update("production"));
		assertThat(this.database.query("select count(*) from product")).containsExactly("0");
	}

	@Test
	void generatesAChangeLog(TestDatabase copy) throws Exception {
		run((liquibase) -> liquibase.update("test"));
		Path file = copy.directory().resolve(TestDatabase.CHANGE_LOG);
		run((liquibase) -> new CommandScope("generateChangelog").addArgumentValue("database", liquibase.getDatabase())
			.addArgumentValue("changelogFile", file.toString())
			.execute());
		copy.update();
		assertThat(copy.query("select minimum_value, maximum_value, cycles from dqlite_sequence order by name"))
			.containsExactly(Long.MIN_VALUE + "|" + Long.MAX_VALUE + "|0", "10|99|1");
		for (String details : List.of("name, \"notnull\", pk from pragma_table_info('product')",
				"\"table\", \"from\", \"to\", on_delete from pragma_foreign_key_list('product') order by 1",
				"name, \"unique\" from pragma_index_list('product') order by 1")) {
			assertThat(copy.query("select " + details)).isEqualTo(this.database.query("select " + details));
		}
	}

	@Test
	void aTrialReadsTheSourcesBeforeTheirCompiledCopy() throws Exception {
		List<URL> roots = new ArrayList<>();
		for (String name : List.of("sources", "classes")) {
			Path root = Files.createDirectories(this.database.directory().resolve(name).resolve("parts")).getParent();
			Files.writeString(root.resolve("log.yaml"), "databaseChangeLog: [includeAll: {path: parts}]");
			Files.writeString(root.resolve("parts/1.sql"), "create table " + name + " (n int)");
			roots.add(root.toUri().toURL());
		}
		ClassLoader before = Thread.currentThread().getContextClassLoader();
		try (URLClassLoader loader = new URLClassLoader(roots.toArray(URL[]::new), before);
				Connection connection = this.database.connect()) {
			Thread.currentThread().setContextClassLoader(loader);
			assertThat(new ChangeLogTrial(connection, "log.yaml", Map.of()).call()).isEmpty();
		}
		finally {
			Thread.currentThread().setContextClassLoader(before);
		}
		assertThat(this.database.query("select name from sqlite_schema")).contains("sources").doesNotContain("classes");
	}

	private List<String> schema() throws SQLException {
		return this.database.query("select name, sql from sqlite_schema order by name");
	}

	/**
	 * Runs a Liquibase command.
	 */
	private interface Command {

		void run(Liquibase liquibase) throws LiquibaseException;

	}

}
