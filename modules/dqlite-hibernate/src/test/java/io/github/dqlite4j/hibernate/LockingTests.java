package io.github.dqlite4j.hibernate;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.github.dqlite4j.testing.Sql;
import jakarta.persistence.LockModeType;
import jakarta.persistence.TypedQuery;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for lock modes with {@code rowLocks=false}.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class LockingTests {

	private static final String LOCK_TIMEOUT = "jakarta.persistence.lock.timeout";

	@ParameterizedTest
	@EnumSource(LockModeType.class)
	void acceptsAllLockModes(LockModeType mode, TestDatabase database) {
		SessionFactory factory = staff(database);
		factory.inTransaction((session) -> {
			Employee ann = session.find(Employee.class, 1L, mode);
			assertThat(ann.firstName).isEqualTo("Ann");
			session.lock(ann, mode);
			assertThat(session.createQuery("from Employee", Employee.class).setLockMode(mode).list()).hasSize(1);
		});
		boolean increments = mode.name().endsWith("FORCE_INCREMENT") || mode == LockModeType.WRITE;
		int version = factory.fromSession((session) -> session.find(Employee.class, 1L).version);
		assertThat(version > 0).isEqualTo(increments);
	}

	@Test
	void acceptsNativeLockModes(TestDatabase database) {
		SessionFactory factory = staff(database);
		factory.inTransaction((session) -> {
			assertThat(session.find(Employee.class, 1L, LockMode.UPGRADE_NOWAIT)).isNotNull();
			assertThat(session.find(Employee.class, 1L, LockMode.UPGRADE_SKIPLOCKED)).isNotNull();
		});
	}

	@ParameterizedTest
	@CsvSource({ "-2, true", "0, true", "-1, false", "500, false" })
	void warnsIfALockShouldNotWait(int timeout, boolean warns, TestDatabase database) {
		SessionFactory factory = staff(database);
		assertThat(Logged.by("io.github.dqlite4j.differences", () -> factory.inTransaction((session) -> {
			session.find(Employee.class, 1L, LockModeType.PESSIMISTIC_WRITE, Map.of(LOCK_TIMEOUT, timeout));
			session.createQuery("from Employee", Employee.class)
				.setLockMode(LockModeType.PESSIMISTIC_WRITE)
				.setHint(LOCK_TIMEOUT, timeout)
				.list();
		}))).filteredOn((line) -> line.contains("SKIP LOCKED")).hasSize(warns ? 2 : 0);
	}

	@Test
	void locksBeforeItReadsAnOuterJoin(TestDatabase database) {
		SessionFactory factory = staff(database);
		assertThat(
				Logged.by("org.hibernate.SQL",
						() -> factory.inTransaction((session) -> session
							.createQuery("from Employee e left join fetch e.team", Employee.class)
							.setLockMode(LockModeType.PESSIMISTIC_WRITE)
							.list())))
			.singleElement()
			.asString()
			.contains(" for no key update");
	}

	@Test
	void pessimisticLockPreventsLostUpdates(TestDatabase database) throws Exception {
		SessionFactory factory = staff(database);
		ExecutorService executor = Executors.newFixedThreadPool(4);
		try {
			Callable<Void> raise = () -> {
				for (int i = 0; i < 25; i++) {
					factory.inTransaction((session) -> {
						int salary = session.createSelectionQuery("select salary from Employee", Integer.class)
							.setLockMode(LockModeType.PESSIMISTIC_WRITE)
							.getSingleResult();
						session.createMutationQuery("update Employee set salary = :salary")
							.setParameter("salary", salary + 1)
							.executeUpdate();
					});
				}
				return null;
			};
			for (Future<Void> done : executor.invokeAll(Collections.nCopies(4, raise), 2, TimeUnit.MINUTES)) {
				done.get();
			}
		}
		finally {
			executor.shutdownNow();
		}
		assertThat(database.query("select salary from Employee")).containsExactly("101");
	}

	@Test
	void obeysTheLockTimeoutForOneLock(TestDatabase database) throws SQLException {
		SessionFactory factory = staff(database);
		List<BiConsumer<Session, Map<String, Object>>> locks = List.of(
				(session, hints) -> session.find(Employee.class, 1L, LockModeType.PESSIMISTIC_WRITE, hints),
				(session, hints) -> session.lock(session.find(Employee.class, 1L), LockModeType.PESSIMISTIC_WRITE,
						hints),
				(session, hints) -> session.refresh(session.find(Employee.class, 1L), LockModeType.PESSIMISTIC_WRITE,
						hints),
				(session, hints) -> session.find(Employee.class, 1L, LockModeType.PESSIMISTIC_READ, hints),
				(session, hints) -> lockingQuery(session, hints).getResultList(),
				(session, hints) -> lockingQuery(session, hints).getResultStream().forEach(Employee::hashCode));
		for (BiConsumer<Session, Map<String, Object>> lock : locks) {
			try (Connection holder = DriverManager.getConnection(database.url() + "?busyTimeout=1m")) {
				Sql.execute(holder, "begin immediate");
				for (int millis : List.of(20, 30)) {
					withSession(factory,
							(session) -> assertThatException()
								.isThrownBy(() -> lock.accept(session, Map.of(LOCK_TIMEOUT, millis)))
								.withStackTraceContaining("busyTimeout of " + millis + " ms"));
				}
				Sql.execute(holder, "rollback");
			}
			withSession(factory, (session) -> lock.accept(session, Map.of(LOCK_TIMEOUT, 20_000)));
		}
	}

	private static TypedQuery<Employee> lockingQuery(Session session, Map<String, Object> hints) {
		return session.createQuery("from Employee", Employee.class)
			.setLockMode(LockModeType.PESSIMISTIC_WRITE)
			.setHint(LOCK_TIMEOUT, hints.get(LOCK_TIMEOUT));
	}

	private static void withSession(SessionFactory factory, Consumer<Session> work) {
		factory.inSession((session) -> {
			session.beginTransaction();
			work.accept(session);
			session.doWork((connection) -> assertThat(Sql.number(connection, "pragma busy_timeout")).isEqualTo(5000));
			session.getTransaction().rollback();
		});
	}

	private static SessionFactory staff(TestDatabase database) {
		SessionFactory factory = database.build("create",
				Map.of("hibernate.connection.url", database.url("rowLocks=false")), Team.class, Employee.class);
		factory.inTransaction((session) -> session.persist(new Employee("Ann", "A", 1, null)));
		return factory;
	}

}
