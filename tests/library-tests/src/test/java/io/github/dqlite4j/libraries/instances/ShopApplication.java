package io.github.dqlite4j.libraries.instances;

import java.io.IOException;
import java.io.PrintStream;
import java.security.Principal;
import java.util.UUID;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.cluster.LeaderOnly;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.LockProviderToUse;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * An instance of an application with a login and scheduled jobs. The test says when they
 * are due.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "1h")
class ShopApplication {

	private static final PrintStream OUTPUT = System.out;

	public static void main(String[] arguments) throws IOException {
		ConfigurableApplicationContext context = SpringApplication.run(ShopApplication.class, arguments);
		OUTPUT.println("port " + context.getEnvironment().getProperty("local.server.port"));
		// ends with the test
		System.in.read();
		context.close();
	}

	@Bean
	JdbcTemplateLockProvider ownTime(DataSource dataSource) {
		return new JdbcTemplateLockProvider(dataSource);
	}

	@Bean
	JdbcTemplateLockProvider databaseTime(JdbcTemplate jdbc) {
		return new JdbcTemplateLockProvider(
				JdbcTemplateLockProvider.Configuration.builder().withJdbcTemplate(jdbc).usingDbTime().build());
	}

	@RestController
	static class Pages {

		private final ScheduledTaskHolder tasks;

		Pages(ScheduledTaskHolder tasks) {
			this.tasks = tasks;
		}

		@GetMapping("/user")
		String user(Principal user) {
			return user.getName();
		}

		/**
		 * Do what the scheduler does when the jobs are due.
		 */
		@GetMapping("/due")
		void due() {
			this.tasks.getScheduledTasks().forEach((task) -> task.getTask().getRunnable().run());
		}

	}

	@Component
	static class NightlyJobs {

		private final JdbcClient jdbc;

		NightlyJobs(JdbcClient jdbc) {
			this.jdbc = jdbc;
		}

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		@LeaderOnly
		void onLeader() {
			addRun("leader");
		}

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		@SchedulerLock(name = "ownTime", lockAtLeastFor = "1h")
		@LockProviderToUse("ownTime")
		void withOwnTime() {
			addRun("ownTime");
		}

		@Scheduled(initialDelayString = "1d", fixedRateString = "1d")
		@SchedulerLock(name = "databaseTime", lockAtLeastFor = "1h")
		@LockProviderToUse("databaseTime")
		void withDatabaseTime() {
			addRun("databaseTime");
		}

		private void addRun(String job) {
			this.jdbc.sql("INSERT INTO run VALUES (?, ?, 0)").params(UUID.randomUUID().toString(), job).update();
		}

	}

}
