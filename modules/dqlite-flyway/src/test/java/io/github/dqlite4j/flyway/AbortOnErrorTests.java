package io.github.dqlite4j.flyway;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@ExtendWith(TestDatabaseExtension.class)
class AbortOnErrorTests {

	@Test
	void failedMigrationReportsItsOwnErrorAndCanBeCorrected(TestDatabase database) throws Exception {
		database.script("V1__table.sql", "create table t (id int primary key);")
			.script("V2__rows.sql", "insert into t values (1); insert into t values (1);");
		assertThatThrownBy(database.flyway()::migrate).hasMessageContaining("t_pkey").hasMessageNotContaining("25P02");
		database.script("V2__rows.sql", "insert into t values (2);").flyway().migrate();
		assertThat(database.query("select id from t")).containsExactly("2");
		database.flyway().clean();
		assertThat(database.objects()).isEmpty();
	}

}
