package io.github.dqlite4j.libraries.queues;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.TaskDescriptor;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.github.dqlite4j.libraries.LibraryTest;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import org.jobrunr.jobs.Job;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.server.BackgroundJobServer;
import org.jobrunr.storage.Paging;
import org.jobrunr.storage.StorageProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quartz.JobBuilder;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.TriggerBuilder;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.integration.channel.QueueChannel;
import org.springframework.integration.jdbc.store.JdbcChannelMessageStore;
import org.springframework.integration.jdbc.store.channel.ChannelMessageStoreQueryProvider;
import org.springframework.integration.jdbc.store.channel.MySqlChannelMessageStoreQueryProvider;
import org.springframework.integration.jdbc.store.channel.PostgresChannelMessageStoreQueryProvider;
import org.springframework.integration.store.MessageGroupQueue;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Queues with four workers and row locks, set up as the manual says. The busy timeout is
 * as long as the patience of the tests, so it can't resolve a wait.
 */
@LibraryTest({ "libraries=quartz,integration,org.jobrunr,com.github.kagkarlsson",
		"spring.datasource.dqlite.busy-timeout=4m", "spring.sql.init.mode=always",
		"spring.sql.init.schema-locations=classpath:db/scheduled_tasks.sql,classpath:db/outbox.sql",
		"spring.integration.jdbc.initialize-schema=always", "db-scheduler.threads=4",
		"db-scheduler.polling-interval=100ms", "db-scheduler.polling-strategy=lock-and-fetch",
		"jobrunr.background-job-server.enabled=true", "jobrunr.background-job-server.worker-count=4",
		"jobrunr.background-job-server.poll-interval-in-seconds=5", "spring.quartz.job-store-type=jdbc",
		"spring.quartz.jdbc.initialize-schema=always", "spring.quartz.properties.org.quartz.threadPool.threadCount=4" })
@DirtiesContext
@Tag("slow")
class QueueTests {

	private static final TaskDescriptor<String> SEND = TaskDescriptor.of("send", String.class);

	@Autowired
	private Mails mails;

	@Autowired
	private JdbcTemplate jdbc;

	@Autowired
	private TransactionTemplate transaction;

	@Test
	void jobRunr(@Autowired JobScheduler scheduler) {
		this.mails
			.assertAreSentInParallelAndOnce((recipient) -> scheduler.<Mails>enqueue((mails) -> mails.send(recipient)));
	}

	@Test
	void jobRunrSkipsTheJobThatAnotherInstanceIsTaking(@Autowired JobScheduler scheduler,
			@Autowired BackgroundJobServer server, @Autowired StorageProvider storage) {
		Awaiting.until("the server runs", server::isRunning);
		server.stop();
		List<String> jobs = Stream.generate(() -> scheduler.<Mails>enqueue((mails) -> mails.send("nobody")).toString())
			.limit(2)
			.toList();
		try (PausedWork other = PausedWork.start((pause) -> this.transaction.executeWithoutResult((status) -> {
			this.jdbc.update("update jobrunr_jobs set version = version + 1 where id = ?", jobs.get(0));
			pause.run();
		}))) {
			assertThat(CompletableFuture
				.supplyAsync(() -> storage.getJobsToProcess(server, Paging.AmountBasedList.ascOnUpdatedAt(2)))
				.thenApply((taken) -> taken.stream().map(Job::getId).map(String::valueOf).toList()))
				.succeedsWithin(Awaiting.DEADLINE)
				.isEqualTo(jobs.subList(1, 2));
			other.finish();
		}
		finally {
			this.jdbc.update("delete from jobrunr_jobs where id in (?, ?)", jobs.toArray());
			server.start();
		}
	}

	@Test
	void dbScheduler(@Autowired SchedulerClient scheduler) {
		this.mails.assertAreSentInParallelAndOnce((recipient) -> scheduler
			.scheduleIfNotExists(SEND.instance(recipient).data(recipient).scheduledTo(Instant.now())));
	}

	@Test
	void quartz(@Autowired Scheduler scheduler) {
		this.mails.assertAreSentInParallelAndOnce(ThrowingConsumer.of((recipient) -> scheduler.scheduleJob(
				JobBuilder.newJob(QuartzMail.class).withIdentity(recipient).build(),
				TriggerBuilder.newTrigger().build())));
	}

	@ParameterizedTest
	@ValueSource(
			classes = { PostgresChannelMessageStoreQueryProvider.class, MySqlChannelMessageStoreQueryProvider.class })
	void springIntegration(Class<? extends ChannelMessageStoreQueryProvider> queries,
			@Autowired DataSource dataSource) {
		JdbcChannelMessageStore store = new JdbcChannelMessageStore(dataSource);
		store.setChannelMessageStoreQueryProvider(BeanUtils.instantiateClass(queries));
		store.afterPropertiesSet();
		QueueChannel outgoing = new QueueChannel(new MessageGroupQueue(store, "outgoing"));
		poll((recipient) -> outgoing.send(new GenericMessage<>(recipient)),
				() -> Optional.ofNullable(outgoing.receive(0))
					.ifPresent((message) -> this.mails.send((String) message.getPayload())));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void outbox(boolean deletesFirst) {
		String next = "select id from outbox order by id limit 1 for update skip locked";
		Runnable sendThenDelete = () -> this.jdbc.queryForList(next, Long.class).forEach((id) -> {
			this.mails.send(this.jdbc.queryForObject("select recipient from outbox where id = ?", String.class, id));
			this.jdbc.update("delete from outbox where id = ?", id);
		});
		Runnable deleteThenSend = () -> this.jdbc
			.queryForList("delete from outbox where id = (" + next + ") returning recipient", String.class)
			.forEach(this.mails::send);
		poll((recipient) -> this.jdbc.update("insert into outbox (recipient) values (?)", recipient),
				deletesFirst ? deleteThenSend : sendThenDelete);
	}

	/**
	 * Run workers that take a job and do it in one transaction.
	 */
	private void poll(Consumer<String> queue, Runnable work) {
		AtomicBoolean isOver = new AtomicBoolean();
		Runnable worker = () -> Awaiting.until("the test is over", () -> {
			try {
				this.transaction.executeWithoutResult((status) -> work.run());
				return isOver.get();
			}
			catch (RuntimeException ex) {
				throw new AssertionError("A worker failed", ex);
			}
		});
		List<CompletableFuture<Void>> workers = Stream
			.generate(() -> CompletableFuture.runAsync(worker, (task) -> new Thread(task).start()))
			.limit(Mails.WORKERS)
			.toList();
		try {
			this.mails.assertAreSentInParallelAndOnce(queue);
		}
		finally {
			isOver.set(true);
			workers.forEach(CompletableFuture::join);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Mails.class)
	static class Queues {

		@Bean
		OneTimeTask<String> send(Mails mails) {
			return Tasks.oneTime(SEND).execute((task, context) -> mails.send(task.getData()));
		}

	}

	record QuartzMail(Mails mails) implements org.quartz.Job {

		@Override
		public void execute(JobExecutionContext context) {
			this.mails.send(context.getJobDetail().getKey().getName());
		}

	}

}
