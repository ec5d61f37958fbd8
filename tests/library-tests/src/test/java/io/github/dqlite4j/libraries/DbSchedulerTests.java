package io.github.dqlite4j.libraries;

import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.RecurringTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.FixedDelay;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

@LibraryTest({ "libraries=com.github.kagkarlsson", "spring.sql.init.mode=always",
		"spring.sql.init.schema-locations=classpath:db/scheduled_tasks.sql", "db-scheduler.polling-interval=100ms" })
class DbSchedulerTests {

	private static final TaskDescriptor<String> GREET = TaskDescriptor.of("greet", String.class);

	private static final BlockingQueue<String> greeted = new LinkedBlockingQueue<>();

	private static final CountDownLatch ticks = new CountDownLatch(3);

	@Autowired
	private SchedulerClient scheduler;

	@Test
	void runsTaskOnceWithItsData() throws InterruptedException {
		this.scheduler.scheduleIfNotExists(GREET.instance("1").data("Ada").scheduledTo(Instant.now()));
		assertThat(greeted.poll(30, TimeUnit.SECONDS)).isEqualTo("Ada");
	}

	@Test
	void runsRecurringTask() throws InterruptedException {
		assertThat(ticks.await(30, TimeUnit.SECONDS)).isTrue();
	}

	@Configuration(proxyBeanMethods = false)
	static class TaskConfiguration {

		@Bean
		OneTimeTask<String> greet() {
			return Tasks.oneTime(GREET).execute((task, context) -> greeted.add(task.getData()));
		}

		@Bean
		RecurringTask<Void> tick() {
			return Tasks.recurring("tick", FixedDelay.ofMillis(10)).execute((task, context) -> ticks.countDown());
		}

	}

}
