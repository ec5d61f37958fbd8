package io.github.dqlite4j.liquibase;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * An update is one transaction here, but what a change set sets for its transaction ends
 * with it.
 */
@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
class LocalSettingTests {

	private static final String TABLES = "- sql: create table p (id int primary key); create table c (p int references p deferrable)";

	private static final String DEFERRED = "- sql: set constraints all deferred; insert into c values (%1$d); insert into p values (%1$d)";

	@Test
	void eachChangeSetCanDeferKeys(TestDatabase database) throws Exception {
		database.changeSet("id: 1", TABLES)
			.changeSet("id: 2", DEFERRED.formatted(1))
			.changeSet("id: 3", DEFERRED.formatted(2))
			.update();
		assertThat(database.query("select p from c order by p")).containsExactly("1", "2");
	}

	@Test
	void nextChangeSetChecksKeysAtOnce(TestDatabase database) throws Exception {
		database.changeSet("id: 1", TABLES)
			.changeSet("id: 2", "- sql: set constraints all deferred")
			.changeSet("id: 3", "- sql: insert into c values (1); insert into p values (1)");
		assertThatThrownBy(database::update).hasMessageContaining("c_p_fkey");
	}

	@Test
	void localTimeoutEndsWithItsChangeSet(TestDatabase database) throws Exception {
		database.changeSet("id: 1", "- sql: set local statement_timeout = 1")
			.changeSet("id: 2", "- sql: create table t as select count(*) n from generate_series(1, 200000)")
			.update();
		assertThat(database.query("select n from t")).containsExactly("200000");
	}

}
