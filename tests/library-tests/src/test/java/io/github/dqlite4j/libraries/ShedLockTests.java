package io.github.dqlite4j.libraries;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

@LibraryTest({ "libraries=net.javacrumbs.shedlock", "spring.sql.init.mode=always",
		"spring.sql.init.schema-locations=classpath:db/shedlock.sql" })
class ShedLockTests {

	@Autowired
	private Report report;

	@Autowired
	private LockProvider locks;

	@Test
	void runsUnlessAnotherInstanceDoes() {
		LockConfiguration configuration = new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(1),
				Duration.ZERO);
		SimpleLock lock = this.locks.lock(configuration).orElseThrow();
		this.report.write();
		assertThat(Report.written).hasValue(0);
		lock.unlock();
		this.report.write();
		this.report.write();
		assertThat(Report.written).hasValue(2);
	}

	@Test
	void databaseTimeHoldsAndFreesLocks(@Autowired @Qualifier("databaseTime") LockProvider provider,
			@Autowired JdbcTemplate jdbc) {
		Duration hour = Duration.ofHours(1);
		Instant wrongClock = Instant.now().plus(Duration.ofDays(9));
		LockConfiguration brief = new LockConfiguration(wrongClock, "timed", hour, Duration.ZERO);
		String hours = "select round((julianday(lock_until) - julianday(locked_at)) * 24) from shedlock"
				+ " where name = 'timed' and abs(julianday(locked_at) - julianday('now')) < 1.0 / 24";
		SimpleLock lock = provider.lock(brief).orElseThrow();
		assertThat(jdbc.queryForObject(hours, Integer.class)).isOne();
		assertThat(provider.lock(brief)).isEmpty();
		lock = lock.extend(hour.multipliedBy(3), Duration.ZERO).orElseThrow();
		assertThat(jdbc.queryForObject(hours, Integer.class)).isEqualTo(3);
		lock.unlock();
		provider.lock(new LockConfiguration(wrongClock, "timed", hour.multipliedBy(3), hour)).orElseThrow().unlock();
		assertThat(provider.lock(brief)).as("it is held for its least time").isEmpty();
		jdbc.update("update shedlock set lock_until = '2020-01-01 00:00:00' where name = 'timed'");
		assertThat(provider.lock(brief)).isPresent();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	@Import(Report.class)
	static class LockConfigurationOfApplication {

		@Bean
		LockProvider databaseTime(DataSource dataSource) {
			return new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
				.withJdbcTemplate(new JdbcTemplate(dataSource))
				.usingDbTime()
				.build());
		}

		@Bean
		@Primary
		LockProvider lockProvider(DataSource dataSource) {
			return new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
				.withJdbcTemplate(new JdbcTemplate(dataSource))
				.build());
		}

	}

	static class Report {

		static final AtomicInteger written = new AtomicInteger();

		@SchedulerLock(name = "report")
		public void write() {
			written.incrementAndGet();
		}

	}

}
