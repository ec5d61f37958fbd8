package io.github.dqlite4j.versions;

import java.sql.SQLException;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A strict connection understands the SQL that versions write.
 */
class StrictTests {

	@Test
	void earlierViewsHaveTheTypesOfTheirTables() throws SQLException {
		String url = SharedNode.createDatabase() + "?versions=true&strict=true";
		Sql.execute(url, "create table p (id int primary key, price numeric(10, 2))", "insert into p values (1, 10)",
				"create view v as select price / 4 as part from p",
				"create view w as select part * 100 as cents from v", "call dolt_commit('-Am', 'first')",
				"delete from p");
		assertThat(Sql.number(url + "&at=HEAD", "select cents::int from w")).isEqualTo(250);
		assertThat(Sql.number(url + "&at=HEAD", "(select id from p) intersect (select 1)")).isOne();
	}

}
