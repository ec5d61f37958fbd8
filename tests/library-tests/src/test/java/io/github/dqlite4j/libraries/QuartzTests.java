package io.github.dqlite4j.libraries;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import org.junit.jupiter.api.Test;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.springframework.beans.factory.annotation.Autowired;

import static org.assertj.core.api.Assertions.assertThat;

@LibraryTest({ "libraries=quartz", "spring.quartz.job-store-type=jdbc", "spring.quartz.jdbc.initialize-schema=always" })
class QuartzTests {

	private static final BlockingQueue<String> greeted = new LinkedBlockingQueue<>();

	@Autowired
	private Scheduler scheduler;

	@Test
	void runsJobRepeatedly() throws SchedulerException, InterruptedException {
		assertThat(this.scheduler.getMetaData().isJobStoreClustered()).isTrue();
		assertThat(this.scheduler.getSchedulerInstanceId()).isNotEqualTo("NON_CLUSTERED");
		Trigger trigger = TriggerBuilder.newTrigger()
			.withSchedule(SimpleScheduleBuilder.simpleSchedule().withIntervalInMilliseconds(50).withRepeatCount(2))
			.build();
		this.scheduler.scheduleJob(JobBuilder.newJob(Greeting.class).usingJobData("name", "Ada").build(), trigger);
		for (int i = 0; i < 3; i++) {
			assertThat(greeted.poll(30, TimeUnit.SECONDS)).isEqualTo("Ada");
		}
	}

	static class Greeting implements Job {

		@Override
		public void execute(JobExecutionContext context) {
			greeted.add(context.getMergedJobDataMap().getString("name"));
		}

	}

}
