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
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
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

	@Configuration(proxyBeanMethods = false)
	@EnableSchedulerLock(defaultLockAtMostFor = "10m")
	@Import(Report.class)
	static class LockConfigurationOfApplication {

		@Bean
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
