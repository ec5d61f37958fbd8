package io.github.dqlite4j.liquibase;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class AbortOnErrorTests {

	@Test
	void updateGoesOnAfterTheErrorsThatLiquibaseExpects(TestDatabase database) throws Exception {
		database.changeSet("id: 1", "- sql: create table t (id int primary key)")
			.changeSet("id: 2\nfailOnError: false", "- sql: insert into t values (1); insert into t values (1)")
			.changeSet(
					"id: 3\npreConditions:\n- onError: WARN\n- sqlCheck: {expectedResult: 0, sql: select 0 from missing}",
					"- sql: insert into t values (2)")
			.update();
		assertThatThrownBy(() -> database.apply("- sql: insert into t values (2)")).hasMessageContaining("t_pkey");
		assertThat(database.query("select id from t")).containsExactly("2");
	}

}
