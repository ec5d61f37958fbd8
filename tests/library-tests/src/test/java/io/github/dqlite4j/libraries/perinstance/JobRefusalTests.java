package io.github.dqlite4j.libraries.perinstance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.example.library.Housekeeping;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * With {@code join}, an application does not start while a job of its own would run on
 * every instance.
 */
@Tag("slow")
class JobRefusalTests {

	private static final String MARKS = "spring.datasource.dqlite.per-instance=";

	private static final String JOBS = Jobs.class.getName() + ".";

	private static final String OWN = JobRefusalTests.class.getName() + ".";

	private final AtomicInteger runs = new AtomicInteger();

	@TempDir
	private Path directory;

	private String address;

	@BeforeEach
	void chooseAddress() throws IOException {
		this.address = FreePort.address();
	}

	@Test
	void methodIsRefusedBeforeAnyFileAndTheLineLetsItStart() throws Exception {
		DqliteConfigurationException refusal = refusal(Jobs.Plain.class, MARKS + "stomp-broker");
		assertThat(this.directory).isEmptyDirectory();
		assertThat(lastLine(refusal)).isEqualTo(MARKS + "stomp-broker," + JOBS + "Plain.report");
		assertThat(Files.readString(Path.of("../../docs/three-instances.md")))
			.contains((refusal.problem() + "\n" + refusal.remedy()).replace(JOBS + "Plain", "shop.Orders")
				.replace("stomp-broker,", ""));
		start(Jobs.Plain.class, lastLine(refusal)).close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void findsMethodsHoweverTheyAreDeclared(boolean lazy) {
		DqliteConfigurationException refusal = refusal(Jobs.Unlocked.class, "spring.main.lazy-initialization=" + lazy);
		assertThat(this.directory).isEmptyDirectory();
		assertThat(lastLine(refusal).replace(JOBS + "Unlocked.", ""))
			.isEqualTo(MARKS + "notEnabled,notIntercepted,proxied,reactive,repeated,report");
		assertThat(refusal.remedy()).contains("notEnabled: Add @EnableSchedulerLock");
		assertThat(refusal(Jobs.Unlocked.class, lastLine(refusal)).problem()).endsWith(JOBS + "Unlocked.lambda.");
	}

	@Test
	void lazyBeanIsRefused() {
		assertThat(lastLine(refusal(WithLazyBean.class))).isEqualTo(MARKS + OWN + "Bill.run");
	}

	@Test
	void whatDefinitionsHideIsRefusedBeforeItRuns() {
		String line = lastLine(refusal(Hidden.class));
		assertThat(line).isEqualTo(MARKS + OWN + "Bill.run," + OWN + "Hidden.lambda");
		assertThat(this.runs).hasValue(0);
		try (ConfigurableApplicationContext started = start(Hidden.class, line)) {
			Awaiting.until("the jobs of " + started.getId() + " run", () -> this.runs.get() >= 2);
		}
	}

	@Test
	void lockedMethodsAndThoseOfLibrariesNeedNothing() {
		try (ConfigurableApplicationContext started = start(Jobs.Locked.class,
				"libraries=org.springframework.modulith.moments")) {
			assertThat(started.getBean(ScheduledTaskHolder.class).getScheduledTasks().toString()).contains("Moments",
					".locked", ".onLeader");
		}
		try (ConfigurableApplicationContext started = start(WithLibrary.class)) {
			assertThat(started.getBean(ScheduledTaskHolder.class).getScheduledTasks().toString())
				.contains("org.example.library.Housekeeping");
		}
	}

	@Test
	void methodNeedsNothingWithoutSchedulingOrJoin() {
		start(Bill.class).close();
		assertThat(this.runs).hasValue(0);
		try (ConfigurableApplicationContext alone = start(Hidden.class, "spring.datasource.dqlite.node.join=")) {
			Awaiting.until("the jobs of " + alone.getId() + " run", () -> this.runs.get() >= 2);
		}
	}

	@Test
	void triggersInTheMemoryOfQuartzAreRefused() {
		DqliteConfigurationException refusal = refusal(WithQuartz.class, "libraries=quartz");
		assertThat(this.directory).isEmptyDirectory();
		assertThat(refusal.remedy()).contains("spring.quartz.job-store-type=jdbc").endsWith(MARKS + "quartz");
		start(WithQuartz.class, "libraries=quartz", lastLine(refusal)).close();
		start(WithQuartz.class, "libraries=quartz", "spring.quartz.job-store-type=jdbc",
				"spring.quartz.jdbc.initialize-schema=always")
			.close();
	}

	private static String lastLine(DqliteConfigurationException refusal) {
		return refusal.remedy().substring(refusal.remedy().lastIndexOf('\n') + 1);
	}

	private DqliteConfigurationException refusal(Class<?> jobs, String... settings) {
		return assertThatExceptionOfType(DqliteConfigurationException.class)
			.isThrownBy(() -> start(jobs, settings).close())
			.actual();
	}

	private ConfigurableApplicationContext start(Class<?> jobs, String... settings) {
		String node = "spring.datasource.dqlite.node.";
		return new SpringApplicationBuilder(jobs, Application.class)
			.initializers((context) -> context.getBeanFactory().registerSingleton("runs", this.runs))
			.properties("libraries=jdbc", "spring.main.web-application-type=none", "spring.main.banner-mode=off",
					node + "address=" + this.address, node + "join=" + this.address,
					node + "data-dir=" + this.directory.resolve("data"))
			.properties(settings)
			.run();
	}

	@EnableAutoConfiguration
	static class Application {

	}

	record Bill(AtomicInteger runs) implements Runnable {

		@Override
		@Scheduled(initialDelay = 0)
		public void run() {
			this.runs.incrementAndGet();
		}

	}

	@EnableScheduling
	static class WithLazyBean {

		@Bean
		@Lazy
		Bill bill(AtomicInteger runs) {
			return new Bill(runs);
		}

	}

	@EnableScheduling
	static class Hidden {

		@Bean
		Runnable bill(AtomicInteger runs) {
			return new Bill(runs);
		}

		@Bean
		SchedulingConfigurer configurer(AtomicInteger runs) {
			return (tasks) -> tasks.addFixedDelayTask(runs::incrementAndGet, Duration.ofDays(1));
		}

	}

	@EnableScheduling
	static class WithLibrary {

		@Bean
		Housekeeping housekeeping() {
			return new Housekeeping();
		}

	}

	static class WithQuartz {

		@Bean
		JobDetail job() {
			return JobBuilder.newJob(Idle.class).storeDurably().build();
		}

		@Bean
		Trigger trigger(JobDetail job) {
			return TriggerBuilder.newTrigger().forJob(job).build();
		}

	}

	static class Idle implements Job {

		@Override
		public void execute(JobExecutionContext context) {
		}

	}

}
