package io.github.dqlite4j.libraries;

import java.math.BigDecimal;

import javax.sql.DataSource;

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
import org.springframework.batch.infrastructure.item.database.JdbcBatchItemWriter;
import org.springframework.batch.infrastructure.item.database.JdbcCursorItemReader;
import org.springframework.batch.infrastructure.item.database.builder.JdbcBatchItemWriterBuilder;
import org.springframework.batch.infrastructure.item.database.builder.JdbcCursorItemReaderBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Spring Batch: a cursor stays open while chunks are written, a failed job continues
 * behind its last chunk, and partitions do not block each other under the one lock.
 */
@LibraryTest({ "libraries=batch", "spring.batch.jdbc.initialize-schema=always", "spring.batch.job.enabled=false",
		"spring.datasource.dqlite.row-locks=false" })
class BatchTests {

	@Autowired
	private JobOperator jobs;

	@Autowired
	private Job billing;

	@Autowired
	private Job counting;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void failedJobContinuesBehindItsLastChunk() throws Exception {
		this.jdbc.sql("create table purchase (id integer primary key, price decimal(10, 2) not null)").update();
		this.jdbc.sql("create table invoice (purchase integer primary key, total decimal(10, 2) check (total < 25))")
			.update();
		this.jdbc
			.sql("with recursive n (i) as (values (1) union all select i + 1 from n where i < 35)"
					+ " insert into purchase select i, i from n")
			.update();
		JobExecution failed = this.jobs.start(this.billing, new JobParameters());
		assertThat(failed.getStatus()).isEqualTo(BatchStatus.FAILED);
		assertThat(invoices()).isEqualTo(20);
		this.jdbc.sql("update purchase set price = 1 where id > 20").update();
		assertThat(this.jobs.restart(failed).getStatus()).isEqualTo(BatchStatus.COMPLETED);
		assertThat(invoices()).isEqualTo(35);
	}

	@Test
	void partitionsWriteInTurns() throws Exception {
		this.jdbc.sql("create table counted (id integer primary key autoincrement)").update();
		JobExecution done = this.jobs.start(this.counting, new JobParameters());
		assertThat(done.getAllFailureExceptions()).isEmpty();
		assertThat(done.getStatus()).isEqualTo(BatchStatus.COMPLETED);
		assertThat(this.jdbc.sql("select count(*) from counted").query(Integer.class).single()).isEqualTo(40);
	}

	private int invoices() {
		return this.jdbc.sql("select count(*) from invoice").query(Integer.class).single();
	}

	@Configuration(proxyBeanMethods = false)
	static class Billing {

		@Bean
		Job billing(JobRepository repository, PlatformTransactionManager transactionManager, DataSource dataSource) {
			JdbcCursorItemReader<Purchase> reader = new JdbcCursorItemReaderBuilder<Purchase>().name("purchases")
				.dataSource(dataSource)
				.sql("select id, price from purchase order by id")
				.dataRowMapper(Purchase.class)
				.build();
			JdbcBatchItemWriter<Purchase> writer = new JdbcBatchItemWriterBuilder<Purchase>().dataSource(dataSource)
				.sql("insert into invoice values (?, ?)")
				.itemPreparedStatementSetter((purchase, insert) -> {
					insert.setInt(1, purchase.id());
					insert.setBigDecimal(2, purchase.price());
				})
				.build();
			writer.afterPropertiesSet();
			return new JobBuilder("billing", repository)
				.start(new StepBuilder("invoices", repository).<Purchase, Purchase>chunk(10)
					.transactionManager(transactionManager)
					.reader(reader)
					.writer(writer)
					.build())
				.build();
		}

		@Bean
		Job counting(JobRepository repository, PlatformTransactionManager transactionManager, JdbcClient jdbc) {
			Step worker = new StepBuilder("worker", repository).tasklet((contribution, context) -> {
				jdbc.sql("insert into counted default values").update();
				return RepeatStatus.continueIf(contribution.getStepExecution().getCommitCount() < 9);
			}, transactionManager).build();
			return new JobBuilder("counting", repository)
				.start(new StepBuilder("partitions", repository).partitioner("worker", new SimplePartitioner())
					.step(worker)
					.gridSize(4)
					.taskExecutor(new SimpleAsyncTaskExecutor())
					.build())
				.build();
		}

	}

	record Purchase(int id, BigDecimal price) {

	}

}
