package io.github.dqlite4j.liquibase;

import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import liquibase.structure.core.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * A change log that was written for PostgreSQL has the results that it has there.
 */
@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class PostgreSqlChangeLogTests {

	private final TestDatabase database;

	PostgreSqlChangeLogTests(TestDatabase database) {
		this.database = database;
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					timestamptz                            | 2024-03-01 10:00+05                  | 2024-03-01 05:00Z
					timestamp(6) with time zone            | 2024-03-01 10:00+05                  | 2024-03-01 05:00Z
					java.sql.Types.TIMESTAMP_WITH_TIMEZONE | 2024-03-01 10:00+05                  | 2024-03-01 05:00Z
					datetime(3)                            | 2024-03-01 10:00:00.1236             | 2024-03-01 10:00:00.124
					uuid                                   | A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11 | a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11
					jsonb                                  | {"a": 1, "b": 2}                     | {"b":2,"a":1}
					json                                   | 19.90                                | 19.9
					""")
	void aColumnKeepsItsType(String type, String stored, String equal) throws Exception {
		this.database.apply("- createTable: {tableName: t, columns: [column: {name: c, type: '" + type + "'}]}");
		this.database.execute("insert into t values ('" + stored + "')");
		assertThat(this.database.query("select count(*) from t where c = '" + equal + "'")).containsExactly("1");
	}

	@ParameterizedTest
	@ValueSource(strings = { "decimal(21,2)", "numeric", "numeric(38,2)", "number(38,2)", "currency",
			"java.sql.Types.NUMERIC" })
	void aDecimalKeepsAllDigits(String type) throws Exception {
		this.database.apply("- createTable: {tableName: t, columns: [column: {name: c, type: '" + type + "'}]}");
		this.database.execute("insert into t values (1234567890123456789.10), (9)");
		assertThat(this.database.query("select max(c) from t")).containsExactly("1234567890123456789.10");
	}

	@Test
	void aBlockHasVariables() throws Exception {
		this.database.execute("create table t (id int primary key)", "insert into t values (1), (2)");
		this.database
			.apply("""
					- sql: {splitStatements: false, sql: 'do $$ declare r record; c int; begin select count(*) into c from t;
					    for r in select id from t loop insert into t values (r.id + c); end loop; end $$'}
					""");
		assertThat(this.database.query("select id from t order by id")).containsExactly("1", "2", "3", "4");
	}

	@Test
	void valuesComeFromSequences() throws Exception {
		this.database
			.apply("""
					- createSequence: {sequenceName: s, startValue: 5}
					- createTable: {tableName: t, columns: [column: {name: n, type: bigint}, column: {name: id, type: bigint,
					    defaultValueSequenceNext: s, constraints: {primaryKey: true}}]}
					- insert: {tableName: t, columns: [column: {name: n, valueNumeric: 0}]}
					- update: {tableName: t, columns: [column: {name: n, valueSequenceCurrent: s}]}
					- insert: {tableName: t, columns: [column: {name: id, valueSequenceNext: s}, column: {name: n, valueNumeric: 0}]}
					""");
		assertThat(this.database.query("select id, n from t order by id")).containsExactly("5|5", "6|0");
	}

	@Test
	void aPreconditionMissesTheTableOfAnotherSchema() throws Exception {
		this.database.execute("create schema a", "create table a.item (n int)");
		this.database.changeSet("id: 1\npreConditions: [{tableExists: {schemaName: a, tableName: item}}, "
				+ "{not: [tableExists: {tableName: item}]}, {not: [tableExists: {schemaName: public, tableName: item}]}]",
				"- sql: insert into a.item values (1)")
			.update();
		assertThat(this.database.query("select n from a.item")).containsExactly("1");
	}

	@ParameterizedTest
	@CsvSource({ "a, public", "a, b", "public, a", "c, a" })
	void aChangeLogIsRefusedForASecondSchema(String first, String second) throws Exception {
		this.database.execute("create schema a", "create schema b");
		this.database.changeSet("id: 1", "- sql: create schema if not exists c; create table item (n int)");
		updateIn(first);
		updateIn(first);
		assertThat(this.database.query("select count(*) from " + first + ".item")).containsExactly("0");
		assertThatException().isThrownBy(() -> updateIn(second))
			.withMessageContaining("has run in the schema " + first);
	}

	/**
	 * Set the default schema as {@code SpringLiquibase} does.
	 */
	private void updateIn(String schema) throws Exception {
		try (Liquibase liquibase = new Liquibase(TestDatabase.CHANGE_LOG,
				new DirectoryResourceAccessor(this.database.directory()),
				new JdbcConnection(this.database.connect()))) {
			if (liquibase.getDatabase().supports(Schema.class) && !schema.equals("public")) {
				liquibase.getDatabase().setDefaultSchemaName(schema);
			}
			liquibase.update("");
		}
	}

	@Test
	void aTableMayExist() throws Exception {
		this.database.execute("create table t (n int)");
		this.database
			.apply("- createTable: {tableName: t, ifNotExists: true, columns: [column: {name: c, type: int}]}");
		assertThat(this.database.query("select count(n) from t")).containsExactly("0");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			uniqueConstraintExists: {tableName: t, constraintName: pair}    | 1
			uniqueConstraintExists: {tableName: t, constraintName: t_a_key} | 1
			uniqueConstraintExists: {tableName: t, columnNames: "a, b"}     | 1
			uniqueConstraintExists: {tableName: t, columnNames: b}          | 0
			uniqueConstraintExists: {tableName: u, constraintName: pair}    | 0
			sqlCheck: {expectedResult: t, sql: select count(*) = 0 from t;} | 1
			not: [sqlCheck: {expectedResult: f, sql: select 1 = 2}]         | 0
			""")
	void aPreconditionDecides(String precondition, String rows) throws Exception {
		this.database.execute("create table t (a int unique, b int)");
		this.database.apply("- addUniqueConstraint: {tableName: t, columnNames: 'a, b', constraintName: pair}");
		this.database
			.changeSet("id: fill\npreConditions: [{onFail: MARK_RAN}, {" + precondition + "}]",
					"- sql: insert into t values (1, 2)")
			.update();
		assertThat(this.database.query("select count(*) from t")).containsExactly(rows);
	}

}
