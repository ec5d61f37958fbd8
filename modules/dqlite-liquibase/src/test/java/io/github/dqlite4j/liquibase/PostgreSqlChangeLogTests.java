package io.github.dqlite4j.liquibase;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A change log that was written for PostgreSQL has the results that it has there.
 */
@ExtendWith(TestDatabaseExtension.class)
class PostgreSqlChangeLogTests {

	private final TestDatabase database;

	PostgreSqlChangeLogTests(TestDatabase database) {
		this.database = new TestDatabase(database.url() + "?strict=true", database.directory());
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
					""")
	void aColumnKeepsItsType(String type, String stored, String equal) throws Exception {
		this.database.apply("- createTable: {tableName: t, columns: [column: {name: c, type: '" + type + "'}]}");
		this.database.execute("insert into t values ('" + stored + "')");
		assertThat(this.database.query("select count(*) from t where c = '" + equal + "'")).containsExactly("1");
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
