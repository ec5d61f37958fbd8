package io.github.dqlite4j.libraries.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;

import javax.sql.DataSource;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterWide;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import liquibase.Scope;
import liquibase.changelog.FastCheckService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An instance in the production configuration joins, and later starts again, while
 * another one holds the whole lock. The busy timeout is longer than the test, so nothing
 * of the start may write. Beside a holder of rows, it can write at once.
 */
@Tag("slow")
class StartBesideWriterTests {

	private static final String SCRIPT = """
			create sequence ticket_seq increment by 50;
			create table ticket (id bigint primary key);
			""";

	private final String first;

	private final String secret = ClusterSecret.generate().text();

	@TempDir
	private Path directory;

	StartBesideWriterTests() throws IOException {
		this.first = FreePort.address();
	}

	@ParameterizedTest
	@ValueSource(strings = { "flyway", "liquibase" })
	void instanceWithNothingToMigrateStartsAndReads(String library) throws Exception {
		Path scripts = Files.createDirectory(this.directory.resolve("scripts"));
		Files.writeString(scripts.resolve("V1__tickets.sql"),
				"--liquibase formatted sql\n--changeset shop:1\n" + SCRIPT);
		Files.createDirectory(this.directory.resolve("archive"));
		String second = FreePort.address();
		try (ConfigurableApplicationContext running = start(library, this.first, "first");
				Connection writer = running.getBean(DataSource.class).getConnection()) {
			writer.setClientInfo(DqliteConnection.MAY_IDLE, "true");
			writer.setAutoCommit(false);
			Sql.execute(writer, "select 1 for update");
			Sql.execute(writer, "insert into ticket values (-1)");
			for (int round = 0; round < 2; round++) {
				assertThat(onSecondInstance(library, second, Tickets::count)).isZero();
			}
			writer.commit();
			Sql.execute(writer, "insert into ticket values (-2)");
			assertThat(onSecondInstance(library, second, Tickets::sell)).isPositive();
			writer.commit();
			assertThat(Sql.rows(writer, "select count(*) from spring_session, int_lock")).containsExactly("0");
		}
	}

	private long onSecondInstance(String library, String address, ToLongFunction<Tickets> work) throws Exception {
		return CompletableFuture.supplyAsync(() -> {
			try (ConfigurableApplicationContext started = start(library, address, "second")) {
				return work.applyAsLong(started.getBean(Tickets.class));
			}
		}, (task) -> new Thread(task).start()).get(100, TimeUnit.SECONDS);
	}

	private ConfigurableApplicationContext start(String library, String address, String name) {
		// what a new process would not know
		Scope.getCurrentScope().getSingleton(FastCheckService.class).clearCache();
		String dqlite = "--spring.datasource.dqlite.";
		Path scripts = this.directory.resolve("scripts");
		return SpringApplication.run(Application.class,
				"--libraries=hibernate,jpa,cache,session,integration,tomcat,servlet,jackson," + library,
				"--server.address=127.0.0.1", "--server.port=0", dqlite + "secret=" + this.secret,
				dqlite + "node.address=" + address, dqlite + "node.join=" + this.first,
				dqlite + "node.data-dir=" + this.directory.resolve(name), dqlite + "node.disk-reserve=0",
				dqlite + "node.archive=file:" + this.directory.resolve("archive"), dqlite + "versions.enabled=true",
				dqlite + "busy-timeout=9m", "--spring.cache.type=caffeine", "--spring.jpa.hibernate.ddl-auto=validate",
				"--spring.session.jdbc.initialize-schema=always", "--spring.session.jdbc.cleanup-cron=-",
				"--spring.integration.jdbc.initialize-schema=always", "--spring.flyway.locations=filesystem:" + scripts,
				"--spring.liquibase.analytics-enabled=false",
				"--spring.liquibase.change-log=file:" + scripts.resolve("V1__tickets.sql"));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		@Bean
		Tickets tickets(JdbcTemplate jdbc, ClusterEvents events) {
			return new Tickets(jdbc, events);
		}

	}

	static class Tickets {

		private final JdbcTemplate jdbc;

		private final ClusterEvents events;

		Tickets(JdbcTemplate jdbc, ClusterEvents events) {
			this.jdbc = jdbc;
			this.events = events;
		}

		@Transactional
		@CacheEvict(cacheNames = "tickets", allEntries = true)
		public long sell() {
			long id = this.jdbc
				.queryForList("insert into ticket values (nextval('ticket_seq')) returning id", Long.class)
				.get(0);
			this.events.publish(new Sold(id));
			return id;
		}

		@Cacheable("tickets")
		public long count() {
			return this.jdbc.queryForList("select id from ticket").size();
		}

		@EventListener
		public void sold(Sold event) {
			// a listener makes the instance follow the events of the cluster
		}

	}

	@ClusterWide
	record Sold(long id) {
	}

	@Entity(name = "Ticket")
	static class Ticket {

		@Id
		@GeneratedValue
		private @Nullable Long id;

	}

}
