package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.util.List;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an event follows the innermost transaction if those of two databases are
 * open. The first database has the event log.
 */
@ParameterizedClass
@CsvSource({ "false, true", "false, false", "true, true" })
@Tag("slow")
@Tag("boot-4.0")
class EventTwoDatabasesTests {

	private static Instance instance;

	private static JdbcTemplate secondJdbc;

	private static TransactionTemplate second;

	@Parameter(0)
	boolean jpa;

	@Parameter(1)
	boolean secondManagerIsBean;

	@BeforeParameterizedClassInvocation
	static void start(boolean jpa, boolean secondManagerIsBean) {
		instance = new Instance(jpa ? List.of(Service.class, EventTransactionTests.Jpa.class) : List.of(Service.class),
				SharedNode.createDatabase(), "spring.datasource.hikari.maximum-pool-size=1")
			.ready();
		DqliteDataSource source = new DqliteDataSource();
		source.setUrl(SharedNode.createDatabase());
		secondJdbc = new JdbcTemplate(source);
		secondJdbc.execute("create table audit (n int)");
		second = new TransactionTemplate(manager(source, secondManagerIsBean));
	}

	private static PlatformTransactionManager manager(DataSource source, boolean bean) {
		JdbcTransactionManager manager = new JdbcTransactionManager(source);
		manager.setTransactionExecutionListeners(List.of());
		AutowireCapableBeanFactory beans = instance.context().getAutowireCapableBeanFactory();
		return bean ? (PlatformTransactionManager) beans.initializeBean(manager, "second") : manager;
	}

	@AfterParameterizedClassInvocation
	static void stop() {
		instance.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eventOfACommittedInnerTransactionSurvivesTheOuterRollback(boolean outerHasWritten) {
		instance.inTransaction((outer) -> {
			if (outerHasWritten) {
				instance.publish("outer");
			}
			inSecond("inner", true);
			instance.await("inner");
			outer.setRollbackOnly();
		});
		assertThat(instance.drain()).containsExactly("inner");
	}

	@Test
	void eventOfARolledBackInnerTransactionIsDiscarded() {
		instance.inTransaction((outer) -> {
			instance.publish("before");
			inSecond("rolled back", false);
			inSecond("inner", true);
			instance.publish("after");
		});
		assertThat(instance.drain()).containsExactly("inner", "before", "after");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eventWaitsForAnOuterTransactionThatCannotStepAside(boolean commits) {
		instance.jdbc().execute("create table if not exists former (n int)");
		instance.inTransaction((outer) -> {
			instance.jdbc().execute("drop table former");
			inSecond("first", true);
			inSecond("second", true);
			if (!commits) {
				outer.setRollbackOnly();
			}
		});
		assertThat(instance.drain()).containsExactly("first", "second");
	}

	@Test
	void transactionOfTheFirstDatabaseHoldsItsEventsInsideOneOfTheSecond() {
		second.executeWithoutResult((outer) -> {
			instance.inTransaction((inner) -> assertThat(isWrittenAtOnce("inner")).isTrue());
			instance.publish("outer");
			outer.setRollbackOnly();
		});
		assertThat(instance.drain()).containsExactly("inner");
	}

	@Test
	void queryOfTheSecondDatabaseChangesNothing() {
		instance.inTransaction((status) -> {
			secondJdbc.queryForList("select * from audit");
			assertThat(isWrittenAtOnce("first")).isTrue();
		});
		assertThat(instance.drain()).containsExactly("first");
	}

	@Test
	void methodThatJoinsTheOuterTransactionPublishesInIt() {
		instance.inTransaction((outer) -> second.executeWithoutResult((inner) -> {
			instance.bean(Service.class).inFirst(() -> instance.publish("joined"));
			inner.setRollbackOnly();
		}));
		instance.bean(Service.class).inFirst(() -> inSecond("rolled back", false));
		instance.inTransaction((outer) -> instance.bean(Service.class).inFirst(() -> inSecond("rolled back", false)));
		assertThat(instance.drain()).containsExactly("joined");
	}

	@Test
	void managersNeedNotBeBeans() {
		new TransactionTemplate(manager(instance.bean(DataSource.class), false)).executeWithoutResult((outer) -> {
			inSecond("inner", true);
			assertThat(isWrittenAtOnce("outer")).isTrue();
			outer.setRollbackOnly();
		});
		assertThat(instance.drain()).containsExactly("inner");
	}

	@Test
	void outerTransactionDoesNotTakeTheInvalidationsOfTheInnerOne() {
		EventLog log = instance.bean(EventLog.class);
		instance.inTransaction((outer) -> {
			second.executeWithoutResult((inner) -> assertThat(log.tryAppendInTransaction("other", "")).isFalse());
			assertThat(log.tryAppendInTransaction("other", "")).isTrue();
		});
	}

	private static boolean isWrittenAtOnce(String text) {
		long before = instance.rows();
		instance.publish(text);
		return instance.rows() == before + 1;
	}

	private static void inSecond(String text, boolean commits) {
		second.executeWithoutResult((status) -> {
			secondJdbc.update("insert into audit values (1)");
			instance.publish(text);
			if (!commits) {
				status.setRollbackOnly();
			}
		});
	}

	static class Service {

		@Transactional
		public void inFirst(Runnable work) {
			work.run();
		}

	}

}
