package io.github.dqlite4j.libraries;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.batch.core.BatchStatus;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.partition.support.SimplePartitioner;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.core.step.tasklet.Tasklet;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * With row locks, Spring Batch does not need the whole lock, and is not stuck if its
 * steps take it.
 */
@LibraryTest({ "libraries=batch", "spring.batch.jdbc.initialize-schema=always", "spring.batch.job.enabled=false",
		"spring.datasource.dqlite.busy-timeout=20s" })
class BatchRowLockTests {

	private final SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor();

	@Autowired
	private JobOperator jobs;

	@Autowired
	private JobRepository repository;

	@Autowired
	private PlatformTransactionManager transactionManager;

	@Autowired
	private DataSource dataSource;

	@Autowired
	private JdbcTemplate jdbc;

	@BeforeEach
	void createTable() {
		this.jdbc.execute("drop table if exists counted");
		this.jdbc.execute("create table counted (id bigserial primary key)");
	}

	@Test
	void partitionsHaveOpenChunksAtTheSameTime() throws Exception {
		CyclicBarrier written = new CyclicBarrier(4);
		assertCompletes(job(4, (contribution, context) -> {
			count();
			written.await(30, TimeUnit.SECONDS);
			return RepeatStatus.continueIf(contribution.getStepExecution().getCommitCount() < 4);
		}));
		assertThat(counted()).isEqualTo(20);
	}

	@Test
	void jobsStartAndEndBesideAPausedWriter() throws Exception {
		try (Connection writer = pausedWriter()) {
			List<Future<JobExecution>> runs = new ArrayList<>();
			for (int i = 0; i < 3; i++) {
				runs.add(this.threads.submit(() -> this.jobs.start(job(2, countOnce()), new JobParameters())));
			}
			for (Future<JobExecution> run : runs) {
				assertCompleted(run.get());
			}
			writer.commit();
		}
		assertThat(counted()).isEqualTo(7);
	}

	@Test
	void jobThatIsStartedTwiceAtOnceHasOneInstance() throws Exception {
		String name = UUID.randomUUID().toString();
		CyclicBarrier ready = new CyclicBarrier(4);
		List<Future<?>> starts = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			starts.add(this.threads.submit(() -> {
				ready.await();
				return this.repository.createJobInstance(name, new JobParameters());
			}));
		}
		int refused = 0;
		for (Future<?> start : starts) {
			try {
				start.get();
			}
			catch (ExecutionException ex) {
				refused++;
			}
		}
		assertThat(refused).isEqualTo(3);
		assertThat(this.repository.countJobInstances(name)).isOne();
	}

	@Test
	void jobsThatAreCreatedAtOnceGetTheirOwnIds() throws Exception {
		List<Future<?>> creators = new ArrayList<>();
		for (int i = 0; i < 6; i++) {
			creators.add(this.threads.submit(() -> {
				for (int job = 0; job < 50; job++) {
					this.repository.createJobInstance(UUID.randomUUID().toString(), new JobParameters());
				}
			}));
		}
		assertThat(creators).allSatisfy((creator) -> assertThat(creator).succeedsWithin(2, TimeUnit.MINUTES));
	}

	/**
	 * The step that has not written must not wait for the database with the Java lock of
	 * the repository, which the other one needs for its commit.
	 */
	@Test
	void stepEndsBesideOneThatHasTheWholeLock() throws Exception {
		AtomicInteger arrivals = new AtomicInteger();
		CyclicBarrier begun = new CyclicBarrier(2);
		CountDownLatch locked = new CountDownLatch(1);
		CompletableFuture<Thread> other = new CompletableFuture<>();
		assertCompletes(job(2, (contribution, context) -> {
			begun.await(30, TimeUnit.SECONDS);
			if (arrivals.getAndIncrement() == 0) {
				this.jdbc.execute("SELECT 1 FOR UPDATE");
				count();
				locked.countDown();
				Thread ending = other.get(30, TimeUnit.SECONDS);
				Awaiting.until("the other step writes or locks", () -> isExecuting(ending));
			}
			else {
				locked.await(30, TimeUnit.SECONDS);
				other.complete(Thread.currentThread());
			}
			return RepeatStatus.FINISHED;
		}));
	}

	private static boolean isExecuting(Thread thread) {
		return Stream.of(thread.getStackTrace())
			.anyMatch((frame) -> frame.getClassName().startsWith("io.github.dqlite4j.jdbc.Dqlite")
					&& frame.getMethodName().matches("execute(Update)?"));
	}

	private Connection pausedWriter() throws SQLException {
		Connection writer = this.dataSource.getConnection();
		writer.setClientInfo(DqliteConnection.MAY_IDLE, "true");
		writer.setAutoCommit(false);
		Sql.execute(writer, "insert into counted default values");
		return writer;
	}

	private Tasklet countOnce() {
		return (contribution, context) -> {
			count();
			return RepeatStatus.FINISHED;
		};
	}

	private Job job(int partitions, Tasklet tasklet) {
		Step worker = new StepBuilder("worker", this.repository).tasklet(tasklet, this.transactionManager).build();
		return new JobBuilder(UUID.randomUUID().toString(), this.repository)
			.start(new StepBuilder("partitions", this.repository).partitioner("worker", new SimplePartitioner())
				.step(worker)
				.gridSize(partitions)
				.taskExecutor(this.threads)
				.build())
			.build();
	}

	private void assertCompletes(Job job) throws Exception {
		assertCompleted(this.jobs.start(job, new JobParameters()));
	}

	private static void assertCompleted(JobExecution execution) {
		assertThat(execution.getAllFailureExceptions()).isEmpty();
		assertThat(execution.getStatus()).isEqualTo(BatchStatus.COMPLETED);
	}

	private void count() {
		this.jdbc.update("insert into counted default values");
	}

	private int counted() {
		return this.jdbc.queryForList("select id from counted").size();
	}

	@Configuration(proxyBeanMethods = false)
	static class Application {

	}

}
