package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.LockModeType;
import jakarta.persistence.LockTimeoutException;
import jakarta.persistence.PessimisticLockException;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.dialect.lock.PessimisticEntityLockException;
import org.hibernate.query.SelectionQuery;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for lock modes with row locks. Hibernate's dialect for PostgreSQL gives the same
 * results there, except that it has no {@code wait} in a clause, and that every failure
 * aborts the transaction.
 */
@ExtendWith(DqliteExtension.class)
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class RowLockingTests {

	private static final String LOCK_TIMEOUT = "jakarta.persistence.lock.timeout";

	private static final int SKIP_LOCKED = -2;

	private final List<String> statements = new CopyOnWriteArrayList<>();

	private SessionFactory factory;

	@BeforeEach
	void fill(TestDatabase database) {
		this.factory = build(database, "create", true);
		this.factory.inTransaction((session) -> {
			Team red = new Team("red");
			session.persist(red);
			session.persist(new Team("blue"));
			session.persist(new Employee("Ann", "A", 30, red));
			session.persist(new Employee("Bob", "B", 20, red));
			session.persist(new Employee("Cid", "C", 10, null));
			session.persist(new Truck());
		});
		this.statements.clear();
	}

	@ParameterizedTest
	@CsvSource({ "PESSIMISTIC_WRITE, -1, for no key update of e1_0",
			"PESSIMISTIC_WRITE, 0, for no key update of e1_0 nowait",
			"PESSIMISTIC_WRITE, -2, for no key update of e1_0 skip locked",
			"PESSIMISTIC_WRITE, 1500, for no key update of e1_0 wait 1.500", "PESSIMISTIC_READ, -1, for share of e1_0",
			"PESSIMISTIC_READ, 0, for share of e1_0 nowait", "PESSIMISTIC_READ, -2, for share of e1_0 skip locked",
			"PESSIMISTIC_READ, 1500, for share of e1_0 wait 1.500" })
	void writesTheClausesOfPostgreSql(LockModeType mode, int timeout, String clause) {
		this.factory.inTransaction((session) -> {
			session.find(Employee.class, 1L, mode, Map.of(LOCK_TIMEOUT, timeout));
			employees(session, "from Employee").setLockMode(mode).setHint(LOCK_TIMEOUT, timeout).list();
		});
		assertThat(this.statements).hasSize(2).allSatisfy((sql) -> assertThat(sql).endsWith(clause));
	}

	@ParameterizedTest
	@EnumSource(names = { "PESSIMISTIC_READ", "PESSIMISTIC_WRITE", "PESSIMISTIC_FORCE_INCREMENT" })
	void locksOnlyItsRow(LockModeType mode) {
		List<Consumer<Session>> ways = List.of((session) -> session.find(Employee.class, 1L, mode),
				(session) -> session.lock(session.find(Employee.class, 1L), mode),
				(session) -> session.refresh(session.find(Employee.class, 1L), mode),
				(session) -> employees(session, "from Employee order by salary desc").setMaxResults(1)
					.setLockMode(mode)
					.list());
		for (Consumer<Session> way : ways) {
			try (PausedWork holder = holding(way)) {
				assertThat(free("Employee")).containsExactly(2L, 3L);
				assertThat(free("Team")).containsExactly(1L, 2L);
				holder.finish();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 20 })
	void lockThatIsNotAvailableFailsTheTransaction(int millis) {
		Map<String, Object> hints = Map.of(LOCK_TIMEOUT, millis);
		LockModeType mode = LockModeType.PESSIMISTIC_WRITE;
		List<Consumer<Session>> ways = List.of((session) -> session.find(Employee.class, 1L, mode, hints),
				(session) -> session.find(Employee.class, 1L, LockModeType.PESSIMISTIC_READ, hints),
				(session) -> session.lock(session.find(Employee.class, 1L), mode, hints),
				(session) -> session.refresh(session.find(Employee.class, 1L), mode, hints),
				(session) -> employees(session, "from Employee").setLockMode(mode)
					.setHint(LOCK_TIMEOUT, millis)
					.list());
		try (PausedWork holder = holding((session) -> session.find(Employee.class, 1L, mode))) {
			for (Consumer<Session> way : ways) {
				// lock() and refresh() do not convert Hibernate's exceptions
				assertThatException().isThrownBy(() -> this.factory.inTransaction(way))
					.isInstanceOfAny(PessimisticLockException.class, PessimisticEntityLockException.class,
							org.hibernate.exception.LockTimeoutException.class);
			}
			holder.finish();
		}
	}

	@Test
	void withoutAbortOnErrorOnlyAWaitEndsTheTransaction(TestDatabase database) {
		LockModeType mode = LockModeType.PESSIMISTIC_WRITE;
		try (PausedWork holder = holding((session) -> session.find(Employee.class, 1L, mode))) {
			SessionFactory lenient = build(database, "none", false);
			assertThatExceptionOfType(PessimisticLockException.class).isThrownBy(() -> lenient
				.inTransaction((session) -> session.find(Employee.class, 1L, mode, Map.of(LOCK_TIMEOUT, 20))));
			lenient.inTransaction((session) -> {
				session.find(Employee.class, 2L, mode).salary = 21;
				session.flush();
				assertThatExceptionOfType(LockTimeoutException.class)
					.isThrownBy(() -> session.find(Employee.class, 1L, mode, Map.of(LOCK_TIMEOUT, 0)));
			});
			holder.finish();
		}
		assertThat(database.query("select salary from Employee where id = 2")).containsExactly("21");
	}

	@Test
	void nativeQueriesDoNotWait() {
		String sql = "select * from Employee order by id";
		try (PausedWork holder = holding((session) -> session.find(Employee.class, 1L, LockMode.PESSIMISTIC_WRITE))) {
			this.factory.inTransaction((session) -> assertThat(session.createNativeQuery(sql, Employee.class)
				.setHibernateLockMode(LockMode.UPGRADE_SKIPLOCKED)
				.list()).extracting((employee) -> employee.id).containsExactly(2L, 3L));
			assertThatExceptionOfType(PessimisticLockException.class)
				.isThrownBy(() -> this.factory.inTransaction((session) -> session.createNativeQuery(sql, Employee.class)
					.setHibernateLockMode(LockMode.UPGRADE_NOWAIT)
					.list()));
			holder.finish();
		}
	}

	@Test
	void readersShareALock() {
		Consumer<Session> read = (session) -> session.find(Employee.class, 1L, LockModeType.PESSIMISTIC_READ);
		try (PausedWork first = holding(read); PausedWork second = holding(read)) {
			first.finish();
			assertThat(free("Employee")).containsExactly(2L, 3L);
			second.finish();
		}
	}

	@Test
	void lockedParentCanGetAChild() {
		try (PausedWork holder = holding((session) -> session.find(Team.class, 1L, LockModeType.PESSIMISTIC_WRITE))) {
			this.factory.inTransaction(
					(session) -> session.persist(new Employee("Dan", "D", 1, session.getReference(Team.class, 1L))));
			holder.finish();
		}
	}

	@Test
	void workersSkipEachOthersRows() {
		List<String> taken = new CopyOnWriteArrayList<>();
		Consumer<Session> take = (session) -> employees(session, "from Employee order by salary").setMaxResults(1)
			.setLockMode(LockModeType.PESSIMISTIC_WRITE)
			.setHint(LOCK_TIMEOUT, SKIP_LOCKED)
			.list()
			.forEach((employee) -> taken.add(employee.firstName));
		try (PausedWork first = holding(take); PausedWork second = holding(take)) {
			this.factory.inTransaction(take);
			first.finish();
			second.finish();
		}
		assertThat(taken).containsExactly("Cid", "Bob", "Ann");
	}

	@Test
	void waiterSeesTheNewState() {
		Consumer<Session> raise = (
				session) -> session.find(Employee.class, 1L, LockModeType.PESSIMISTIC_WRITE).salary++;
		try (PausedWork holder = holding(raise)) {
			CompletableFuture<Void> waiter = CompletableFuture.runAsync(() -> this.factory.inTransaction(raise));
			Awaiting.until("the waiter asks for the lock", () -> this.statements.size() == 2);
			holder.finish();
			assertThat(waiter).succeedsWithin(Awaiting.DEADLINE);
		}
		this.factory.inSession((session) -> assertThat(session.find(Employee.class, 1L).salary).isEqualTo(32));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			select e from Employee e join e.team t where t.name = 'red'         | false | [3]       | [1, 2]
			select e from Employee e join fetch e.team                          | false | [3]       | [1, 2]
			select e, t from Employee e join e.team t where e.id = 1            | false | [2, 3]    | [2]
			select e.salary from Employee e where e.id = 2                      | false | [1, 3]    | [1, 2]
			select e from Employee e left join fetch e.team where e.id > 1      | true  | [1]       | [1, 2]
			select t from Team t left join fetch t.members where t.name = 'red' | true  | [1, 2, 3] | [2]
			select distinct e from Employee e where e.salary > 10               | true  | [3]       | [1, 2]
			""")
	void locksTheSelectedEntitiesOfAJoin(String query, boolean locksLater, String freeEmployees, String freeTeams) {
		try (PausedWork holder = holding((session) -> session.createSelectionQuery(query, Object[].class)
			.setLockMode(LockModeType.PESSIMISTIC_WRITE)
			.list())) {
			assertThat(this.statements.get(0).contains(" for no key update")).isNotEqualTo(locksLater);
			assertThat(free("Employee")).hasToString(freeEmployees);
			assertThat(free("Team")).hasToString(freeTeams);
			holder.finish();
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { Vehicle.class, Truck.class })
	void locksAnEntityWithSeveralTables(Class<?> type) {
		try (PausedWork holder = holding((session) -> session.find(type, 1L, LockModeType.PESSIMISTIC_WRITE))) {
			this.factory.inTransaction((session) -> assertThat(
					session.createNativeQuery("select id from Vehicle for update skip locked", Long.class).list())
				.isEmpty());
			assertThat(free("Team")).containsExactly(1L, 2L);
			holder.finish();
		}
	}

	@Test
	void updatesAnEntityWithSeveralTables() {
		this.factory.inTransaction((session) -> assertThat(
				session.createMutationQuery("update Truck set wheels = 6, axles = 3 where wheels = 0").executeUpdate())
			.isOne());
	}

	private SessionFactory build(TestDatabase database, String schemaAction, boolean abortOnError) {
		String url = database.url("busyTimeout=4m" + (abortOnError ? "" : "&abortOnError=false"));
		StatementInspector inspector = (sql) -> {
			this.statements.add(sql);
			return sql;
		};
		return database.build(
				schemaAction, Map.of("hibernate.connection.url", url, "hibernate.session_factory.statement_inspector",
						inspector, "hibernate.jdbc.batch_size", 50),
				Team.class, Employee.class, Vehicle.class, Truck.class);
	}

	private PausedWork holding(Consumer<Session> lock) {
		return PausedWork.start((pause) -> this.factory.inTransaction((session) -> {
			lock.accept(session);
			pause.run();
		}));
	}

	/**
	 * Return the IDs of the rows that nobody has locked.
	 */
	private List<Long> free(String entity) {
		return this.factory.fromTransaction(
				(session) -> session.createSelectionQuery("select id from " + entity + " order by id", Long.class)
					.setLockMode(LockModeType.PESSIMISTIC_WRITE)
					.setHint(LOCK_TIMEOUT, SKIP_LOCKED)
					.list());
	}

	private static SelectionQuery<Employee> employees(Session session, String query) {
		return session.createSelectionQuery(query, Employee.class);
	}

	@Entity(name = "Vehicle")
	@Inheritance(strategy = InheritanceType.JOINED)
	static class Vehicle {

		@Id
		long id = 1;

		int wheels;

	}

	@Entity(name = "Truck")
	static class Truck extends Vehicle {

		int axles;

	}

}
