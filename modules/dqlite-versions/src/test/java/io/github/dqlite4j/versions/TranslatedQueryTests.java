package io.github.dqlite4j.versions;

import java.sql.SQLException;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the driver understands the SQL that versions write.
 */
@Tag("slow")
class TranslatedQueryTests {

	@Test
	void earlierViewsHaveTheTypesOfTheirTables() throws SQLException {
		String url = SharedNode.createDatabase() + "?versions=true";
		Sql.execute(url, "create table p (id int primary key, price numeric(10, 2))", "insert into p values (1, 10)",
				"create view v as select price / 4 as part from p",
				"create view w as select part * 100 as cents from v", "call dolt_commit('-Am', 'first')",
				"delete from p");
		assertThat(Sql.number(url + "&at=HEAD", "select cents::int from w")).isEqualTo(250);
		assertThat(Sql.number(url + "&at=HEAD", "(select id from p) intersect (select 1)")).isOne();
	}

	@Test
	void changesOfArraysAndDocumentsCanBeRead() throws SQLException {
		String url = SharedNode.createDatabase() + "?versions=true";
		Sql.execute(url, "create table t (id int primary key, r int[], d numeric[], doc jsonb)",
				"insert into t values (1, '{1}', '{1.5}', '{}')", "call dolt_commit('-Am', 'first')",
				"update t set r = r || 2", "call dolt_commit('-Am', 'second')", "update t set r = r || 3");
		assertThat(Sql.number(url, "select sum(cardinality(to_r)) from dolt_diff_t")).isEqualTo(6);
		assertThat(Sql.number(url, "select max(r[2]) from dolt_history_t")).isEqualTo(2);
		assertThat(Sql.number(url, "select count(*) from dolt_blame_t")).isOne();
	}

}
