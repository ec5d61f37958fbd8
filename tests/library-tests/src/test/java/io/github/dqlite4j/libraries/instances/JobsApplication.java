package io.github.dqlite4j.libraries.instances;

import java.io.PrintStream;

import javax.sql.DataSource;

import io.github.dqlite4j.testing.Awaiting;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.Scheduler;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.TriggerKey;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;

/**
 * An instance of an application with the same jobs as all other instances. It exits when
 * all jobs are done.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import({ Jobs.class, Runs.class })
class JobsApplication {

	static final int RUNS = 40;

	static final String STARTS = "starts ";

	private static final TriggerKey TRIGGER = new TriggerKey("quartz");

	private static final PrintStream OUTPUT = System.out;

	public static void main(String[] arguments) throws Exception {
		try (ConfigurableApplicationContext context = SpringApplication.run(JobsApplication.class, arguments)) {
			Jobs jobs = context.getBean(Jobs.class);
			for (int number = 0; number < RUNS; number++) {
				OUTPUT.println(STARTS + number);
				jobs.run(number);
			}
			Scheduler scheduler = context.getBean(Scheduler.class);
			Awaiting.until("Quartz has nothing left to do", () -> !scheduler.checkExists(TRIGGER));
		}
	}

	@Bean
	DefaultLockRepository lockRepository(DataSource dataSource) {
		return new DefaultLockRepository(dataSource);
	}

	@Bean
	JobDetail quartzJob() {
		return JobBuilder.newJob(QuartzJob.class).withIdentity("quartz").storeDurably().build();
	}

	@Bean
	Trigger quartzTrigger(JobDetail quartzJob) {
		return TriggerBuilder.newTrigger()
			.withIdentity(TRIGGER)
			.forJob(quartzJob)
			.withSchedule(
					SimpleScheduleBuilder.simpleSchedule().withIntervalInMilliseconds(100).withRepeatCount(RUNS - 1))
			.build();
	}

}
