package io.github.dqlite4j.liquibase;

import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.testing.Sql;
import liquibase.Liquibase;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the dumps of databases that 80178aee has updated. They are never written
 * again.
 */
@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
class ReleasedHistoryTests {

	private static final Path FIXTURES = Path.of("src/test/resources/80178aee");

	private static final String LATER = """
			- changeSet:
			    id: later
			    author: ada
			    changes:
			    - sql: create table later (id ${key})
			""";

	private static final String LATER_TYPE = "select lower(type) from pragma_table_info('later')";

	private final TestDatabase database;

	ReleasedHistoryTests(TestDatabase database) {
		this.database = database;
	}

	@Test
	void columnsKeepTheirTypesAndNewOnesGetThoseOfPostgreSql() throws Exception {
		restore("types.sql");
		update("types.yaml", "");
		update("types.yaml", """
				- changeSet:
				    id: more
				    author: ada
				    changes:
				    - addColumn: {tableName: item, columns: [column: {name: other, type: uuid}]}
				    - sql: {sql: insert into item (total) values (1.5), dbms: postgresql}
				    - sql: update item set other = 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11'
				""");
		assertThat(this.database.query("select id, ref, doc, total from item order by id"))
			.containsExactly("1|a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11|{\"a\": 1}|19.90", "2|null|null|1.50");
		assertThat(this.database.query("select id from item where other = ref::uuid")).containsExactly("1");
	}

	@Test
	void skippedPartsStaySkipped() throws Exception {
		restore("dbms.sql");
		update("dbms.yaml", "");
		update("dbms.yaml", LATER);
		update("dbms.yaml", LATER);
		assertThat(this.database.query("select owner from job")).containsExactly("3");
		assertThat(this.database.query(LATER_TYPE)).containsExactly("varchar(36)");
	}

	@Test
	void anotherChangeLogDoesNotDecideForTheFirst() throws Exception {
		restore("dbms.sql");
		update("types.yaml", "");
		update("dbms.yaml", LATER);
		assertThat(this.database.query("select owner from job")).containsExactly("3");
	}

	@Test
	void databaseThatHadTheParameterGoesOnWithoutIt() throws Exception {
		restore("dbms-with-parameter.sql");
		update("dbms.yaml", "");
		update("dbms.yaml", LATER);
		assertThat(this.database.query("select owner from job order by 1")).containsExactly("1", "2");
		assertThat(this.database.query(LATER_TYPE)).containsExactly("uuid");
	}

	/**
	 * Without the mark, such a change set looks like one that was skipped.
	 */
	@Test
	void markedHistoryRunsANewChangeSetForPostgreSql() throws Exception {
		restore("types.sql");
		restore("../mark-1.sql");
		update("types.yaml", """
				- changeSet:
				    id: more
				    author: ada
				    dbms: postgresql
				    changes:
				    - sql: insert into item (total) values (1.5)
				""");
		assertThat(this.database.query("select total from item order by id")).containsExactly("19.90", "1.50");
	}

	private void restore(String dump) throws Exception {
		Sql.execute(this.database.url() + "?verbatim=true", Files.readString(FIXTURES.resolve(dump)));
	}

	private void update(String file, String added) throws Exception {
		Files.writeString(this.database.directory().resolve(file), Files.readString(FIXTURES.resolve(file)) + added);
		// it would remember that the file has nothing to run
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		try (Liquibase liquibase = new Liquibase(file, new DirectoryResourceAccessor(this.database.directory()),
				new JdbcConnection(this.database.connect()))) {
			liquibase.update("");
		}
	}

}
