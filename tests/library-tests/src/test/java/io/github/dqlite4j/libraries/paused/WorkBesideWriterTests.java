package io.github.dqlite4j.libraries.paused;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.libraries.LibraryTest;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterWide;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.versions.Versions;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * What an application does all day must not need the whole lock. Each kind of work runs
 * in three threads at once, beside a writer that pauses until they have ended.
 */
@Tag("slow")
@LibraryTest({ "libraries=hibernate,jpa,cache,session,jackson", "spring.datasource.dqlite.busy-timeout=30s",
		"spring.datasource.dqlite.versions.enabled=true", "spring.cache.type=caffeine",
		"spring.jpa.hibernate.ddl-auto=create", "spring.session.jdbc.initialize-schema=always" })
class WorkBesideWriterTests {

	private static final int THREADS = 3;

	@Autowired
	private DataSource dataSource;

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private TransactionTemplate transactions;

	@Autowired
	private EntityManager entities;

	@BeforeEach
	void createTable() {
		this.jdbc.execute("create table if not exists note (id bigserial primary key)");
	}

	@Test
	void eventsArePublished(@Autowired ClusterEvents events) {
		assertRunsAloneAndAfterAWrite(() -> events.publish(new Noted(1)));
	}

	@Test
	void cachesAreEvicted(@Autowired CacheManager caches) {
		assertRunsAloneAndAfterAWrite(() -> Objects.requireNonNull(caches.getCache("notes")).evict(1));
	}

	@Test
	void sessionsAreSavedAndExpire(@Autowired JdbcIndexedSessionRepository sessions) {
		assertRunsAloneAndAfterAWrite(() -> {
			saveExpired(sessions);
			sessions.cleanUpExpiredSessions();
		});
	}

	private static <S extends Session> void saveExpired(SessionRepository<S> sessions) {
		S session = sessions.createSession();
		session.setAttribute("user", "ada");
		session.setLastAccessedTime(session.getCreationTime().minus(Duration.ofDays(1)));
		sessions.save(session);
	}

	@Test
	void entitiesGetTheirIds() {
		assertRuns(afterAWrite(() -> {
			this.entities.persist(new Car());
			this.entities.persist(new Part());
			this.entities.flush();
		}));
	}

	@Test
	void entitiesWithSeveralTablesAreDeletedInBulk() {
		assertRuns(afterAWrite(() -> this.entities.createQuery("delete from Car where seats = 9").executeUpdate()));
	}

	@Test
	void versionsAreRead(@Autowired VersionsTemplate versions) {
		versions.commit("Begin");
		this.jdbc.update("insert into note default values");
		assertRuns(() -> {
			versions.execute(Versions::log);
			versions.execute(Versions::branches);
			versions.execute(Versions::status);
			versions.execute((main) -> main.diff("HEAD", "WORKING"));
		});
	}

	@Test
	void branchesAreMadeAndChanged(@Autowired VersionsTemplate versions) {
		versions.commit("Begin");
		assertRuns(() -> {
			String branch = "plan-" + UUID.randomUUID();
			this.jdbc.execute("call dolt_branch('" + branch + "')");
			versions.on(branch, () -> {
				this.jdbc.update("insert into note default values");
				return versions.commit("Plan");
			});
		});
	}

	private void assertRunsAloneAndAfterAWrite(Runnable work) {
		assertRuns(work);
		assertRuns(afterAWrite(work));
	}

	/**
	 * Return the work in a transaction, which waits until those of all threads have
	 * written.
	 */
	private Runnable afterAWrite(Runnable work) {
		Phaser written = new Phaser(THREADS);
		return () -> this.transactions.executeWithoutResult((status) -> {
			try {
				this.jdbc.update("insert into note default values");
			}
			finally {
				written.arriveAndAwaitAdvance();
			}
			work.run();
		});
	}

	private void assertRuns(Runnable work) {
		assertThatNoException().isThrownBy(() -> {
			try (Connection writer = this.dataSource.getConnection()) {
				writer.setClientInfo(DqliteConnection.MAY_IDLE, "true");
				writer.setAutoCommit(false);
				Sql.execute(writer, "insert into note default values");
				runInThreads(work);
				writer.commit();
			}
		});
	}

	private static void runInThreads(Runnable work) throws Exception {
		List<Future<?>> runs = new ArrayList<>();
		for (int i = 0; i < THREADS; i++) {
			runs.add(new SimpleAsyncTaskExecutor().submit(work));
		}
		for (Future<?> run : runs) {
			run.get(1, TimeUnit.MINUTES);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableCaching
	static class Application {

		@EventListener
		void noted(Noted event) {
			// a listener makes the instance follow the events of the cluster
		}

	}

	@ClusterWide
	record Noted(long id) {
	}

	@Entity(name = "Vehicle")
	@Inheritance(strategy = InheritanceType.JOINED)
	static class Vehicle {

		@Id
		@GeneratedValue
		private @Nullable Long id;

	}

	@Entity(name = "Car")
	static class Car extends Vehicle {

		private int seats;

	}

	@Entity(name = "Part")
	static class Part {

		@Id
		@GeneratedValue(strategy = GenerationType.TABLE)
		private @Nullable Long id;

	}

}
