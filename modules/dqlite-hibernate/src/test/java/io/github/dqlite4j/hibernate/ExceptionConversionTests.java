package io.github.dqlite4j.hibernate;

import java.util.Map;

import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.PersistenceException;
import jakarta.persistence.QueryTimeoutException;
import org.hibernate.SessionFactory;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException.ConstraintKind;
import org.hibernate.exception.SQLGrammarException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

@ExtendWith(DqliteExtension.class)
class ExceptionConversionTests {

	@Test
	void convertsConstraintViolations(TestDatabase database) {
		SessionFactory factory = staff(database);
		assertThat(violation(factory, "insert into Team (name) values ('red')"))
			.satisfies(kind(ConstraintKind.UNIQUE, "team_name_key"));
		assertThat(violation(factory, "insert into Team (id, name) values (1, 'x')"))
			.satisfies(kind(ConstraintKind.UNIQUE, "team_pkey"));
		assertThat(violation(factory,
				"insert into Employee (version, salary, firstName, lastName) values (0, 1, 'Ann', 'A')"))
			.satisfies(kind(ConstraintKind.UNIQUE, "uk_employee"));
		assertThat(violation(factory, "insert into Team (name) values (null)"))
			.satisfies(kind(ConstraintKind.NOT_NULL, "name"));
		assertThat(violation(factory, "update Employee set salary = -1"))
			.satisfies(kind(ConstraintKind.CHECK, "salary_positive"));
		String key = String.valueOf(database.query("select lower(sql) from sqlite_schema where name = 'Employee'"))
			.replaceAll("(?s).*\"(fk\\w+)\".*", "$1");
		assertThat(violation(factory, "update Employee set team_id = 99"))
			.satisfies(kind(ConstraintKind.FOREIGN_KEY, key));
		assertThat(violation(factory, "delete from Team")).satisfies(kind(ConstraintKind.FOREIGN_KEY, key));
	}

	@Test
	void convertsConstraintViolationsOfABatch(TestDatabase database) {
		SessionFactory factory = staff(database);
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> factory.inTransaction((session) -> {
				session.createSelectionQuery("from Employee", Employee.class).list().forEach((employee) -> {
					employee.firstName = "Same";
					employee.lastName = "Same";
				});
			}))
			.satisfies(kind(ConstraintKind.UNIQUE, "uk_employee"));
	}

	@Test
	void convertsInvalidSql(TestDatabase database) {
		SessionFactory factory = staff(database);
		assertThatExceptionOfType(SQLGrammarException.class).isThrownBy(() -> factory
			.inSession((session) -> session.createNativeQuery("select nothing from nowhere", Object.class).list()));
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "", "abortOnError=false" })
	void timeoutTellsThatTheTransactionHasEnded(String keys, TestDatabase database) {
		Map<String, Object> settings = keys.isEmpty() ? Map.of()
				: Map.of("hibernate.connection.url", database.url(keys));
		database.build("create", settings, Team.class, Employee.class).inSession((session) -> {
			session.beginTransaction();
			session.persist(new Team("red"));
			String endless = "with recursive n (i) as (select 1 union all select 1 from n) select count(*) from n";
			assertThatExceptionOfType(PersistenceException.class)
				.isThrownBy(() -> session.createNativeQuery(endless, Long.class).setTimeout(1).list())
				.isNotInstanceOf(QueryTimeoutException.class)
				.withStackTraceContaining("SQLTimeoutException");
			assertThat(session.getTransaction().getRollbackOnly()).isTrue();
			session.getTransaction().rollback();
		});
	}

	@Test
	void convertsStaleVersions(TestDatabase database) {
		SessionFactory factory = staff(database);
		assertThatExceptionOfType(OptimisticLockException.class).isThrownBy(() -> factory.inTransaction((session) -> {
			Employee ann = session.find(Employee.class, 1L);
			session.createNativeMutationQuery("update Employee set version = 7").executeUpdate();
			ann.salary = 5;
		}));
	}

	private static java.util.function.Consumer<ConstraintViolationException> kind(ConstraintKind kind,
			@Nullable String name) {
		return (ex) -> {
			assertThat(ex.getKind()).isEqualTo(kind);
			assertThat(ex.getConstraintName()).isEqualTo(name);
		};
	}

	private static ConstraintViolationException violation(SessionFactory factory, String sql) {
		Throwable thrown = catchThrowable(
				() -> factory.inTransaction((session) -> session.createNativeMutationQuery(sql).executeUpdate()));
		assertThat(thrown).isInstanceOf(ConstraintViolationException.class);
		return (ConstraintViolationException) thrown;
	}

	private static SessionFactory staff(TestDatabase database) {
		SessionFactory factory = database.create(Team.class, Employee.class);
		factory.inTransaction((session) -> {
			Team red = new Team("red");
			session.persist(red);
			session.persist(new Employee("Ann", "A", 100, red));
			session.persist(new Employee("Bob", "B", 200, red));
		});
		return factory;
	}

}
