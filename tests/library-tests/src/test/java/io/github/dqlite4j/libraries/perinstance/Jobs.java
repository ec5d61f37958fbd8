package io.github.dqlite4j.libraries.perinstance;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.boot.autoconfigure.cluster.LeaderOnly;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.transaction.annotation.Transactional;

/**
 * Scheduled tasks in the ways that applications declare them. None is due during a test.
 */
final class Jobs {

	private static final long DAY = 86_400_000;

	private Jobs() {
	}

	@Retention(RetentionPolicy.RUNTIME)
	@Scheduled(initialDelay = DAY, fixedDelay = DAY)
	@interface Daily {

	}

	@EnableScheduling
	static class Plain {

		@Daily
		void report() {
		}

	}

	static class Unlocked extends Plain implements SchedulingConfigurer {

		@Daily
		@Transactional
		public void proxied() {
		}

		@Scheduled(initialDelay = DAY)
		@Scheduled(initialDelay = 2 * DAY)
		void repeated() {
		}

		@Daily
		Mono<Void> reactive() {
			return Mono.empty();
		}

		@Daily
		@SchedulerLock(name = "notEnabled")
		void notEnabled() {
		}

		@Daily
		@LeaderOnly
		final void notIntercepted() {
		}

		@Scheduled(cron = "${unset:-}")
		void disabled() {
		}

		@Override
		public void configureTasks(ScheduledTaskRegistrar tasks) {
			tasks.addOneTimeTask(this::report, Duration.ofDays(1));
		}

	}

	@EnableScheduling
	@EnableSchedulerLock(defaultLockAtMostFor = "1m")
	@Import(LeaderTask.class)
	static class Locked {

		@Bean
		static JdbcTemplateLockProvider lockProvider(DataSource dataSource) {
			return new JdbcTemplateLockProvider(dataSource);
		}

		@Bean
		static SchedulingConfigurer configurer(LeaderTask task) {
			return (tasks) -> tasks.addOneTimeTask(task, Duration.ofDays(1));
		}

		@Daily
		@LeaderOnly
		void onLeader() {
		}

		@Daily
		@LeaderOnly
		Mono<Void> reactive() {
			return Mono.empty();
		}

		@Daily
		@SchedulerLock(name = "locked")
		void locked() {
		}

	}

	static class LeaderTask implements Runnable {

		private final AtomicInteger runs;

		LeaderTask(ObjectProvider<AtomicInteger> runs) {
			this.runs = runs.getIfAvailable(AtomicInteger::new);
		}

		@Override
		@LeaderOnly
		public void run() {
			this.runs.incrementAndGet();
		}

	}

	@Lazy
	static class Unused {

		@Daily
		void report() {
		}

	}

	static class Broken implements ScheduledTaskHolder {

		@Override
		public Set<ScheduledTask> getScheduledTasks() {
			throw new NoClassDefFoundError("of a library");
		}

	}

}
