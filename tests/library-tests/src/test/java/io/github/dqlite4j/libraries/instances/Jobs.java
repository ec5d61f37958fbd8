package io.github.dqlite4j.libraries.instances;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.Lock;

import javax.sql.DataSource;

import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.batch.core.job.Job;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParametersBuilder;
import org.springframework.batch.core.launch.JobExecutionAlreadyRunningException;
import org.springframework.batch.core.launch.JobInstanceAlreadyCompleteException;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.jdbc.lock.LockRepository;
import org.springframework.transaction.PlatformTransactionManager;

/**
 * Jobs that each instance starts, but only one may run.
 */
class Jobs {

	private static final Logger logger = LoggerFactory.getLogger(Jobs.class);

	private final Runs runs;

	private final LockingTaskExecutor shedLock;

	private final JdbcLockRegistry locks;

	private final JobOperator batch;

	private final Job batchJob;

	Jobs(Runs runs, DataSource dataSource, LockRepository locks, JobOperator batch, JobRepository repository,
			PlatformTransactionManager transactionManager) {
		this.runs = runs;
		this.shedLock = new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(dataSource));
		this.locks = new JdbcLockRegistry(locks);
		this.batch = batch;
		Step step = new StepBuilder("step", repository).tasklet((contribution, context) -> {
			Object number = context.getStepContext().getJobParameters().get("number");
			runs.addInTransaction("batch", ((Long) number).intValue());
			return RepeatStatus.FINISHED;
		}, transactionManager).build();
		this.batchJob = new JobBuilder("batch", repository).start(step).build();
	}

	void run(int number) {
		attempt(() -> withShedLock(number));
		attempt(() -> withLockOfSpringIntegration(number));
		attempt(() -> withSpringBatch(number));
	}

	/**
	 * A run is skipped if the leader fails at that moment.
	 */
	private static void attempt(Attempt attempt) {
		try {
			attempt.run();
		}
		catch (Exception ex) {
			logger.warn("Not run", ex);
		}
	}

	private void withShedLock(int number) {
		this.shedLock.executeWithLock((Runnable) () -> this.runs.add("shedlock", number),
				new LockConfiguration(Instant.now(), "job" + number, Duration.ofHours(1), Duration.ofHours(1)));
	}

	private void withLockOfSpringIntegration(int number) throws InterruptedException {
		Lock lock = this.locks.obtain("job");
		lock.lock();
		try {
			if (!this.runs.contains("integration", number)) {
				this.runs.add("integration", number);
			}
		}
		finally {
			lock.unlock();
		}
	}

	private void withSpringBatch(int number) throws Exception {
		try {
			this.batch.start(this.batchJob,
					new JobParametersBuilder().addLong("number", (long) number).toJobParameters());
		}
		catch (JobExecutionAlreadyRunningException | JobInstanceAlreadyCompleteException ex) {
			logger.info("Another instance was first: {}", ex.getMessage());
		}
	}

	private interface Attempt {

		void run() throws Exception;

	}

}
