package io.github.dqlite4j.benchmarks;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerBuilder;
import com.github.kagkarlsson.scheduler.jdbc.PostgreSqlJdbcCustomization;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.github.dqlite4j.spring.internal.libraries.SkipLockedStorageProvider;
import org.jobrunr.jobs.mappers.JobMapper;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.server.BackgroundJobServer;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.server.JobActivator;
import org.jobrunr.storage.StorageProvider;
import org.jobrunr.storage.StorageProviderUtils.DatabaseOptions;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;
import org.jobrunr.storage.sql.sqlite.SqLiteStorageProvider;
import org.jobrunr.utils.mapper.JsonMapper;
import org.jobrunr.utils.mapper.jackson3.Jackson3JsonMapper;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.TriggerBuilder;
import org.quartz.impl.jdbcjobstore.PostgreSQLDelegate;

import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.jdbc.store.JdbcChannelMessageStore;
import org.springframework.integration.jdbc.store.channel.PostgresChannelMessageStoreQueryProvider;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.messaging.Message;
import org.springframework.messaging.support.GenericMessage;
import org.springframework.scheduling.quartz.SchedulerFactoryBean;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.function.ThrowingConsumer;

/**
 * The queues of {@link QueueComparison}, each set up as the manual says for dqlite, and
 * as its own documentation says for PostgreSQL.
 */
enum JobQueue {

	JOBRUNR("JobRunr") {

		@Override
		Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) {
			StorageProvider storage = switch (locking) {
				case ONE_LOCK -> new SqLiteStorageProvider(pool);
				case ROW_LOCKS -> new SkipLockedStorageProvider(pool, DatabaseOptions.CREATE);
				case POSTGRESQL -> new PostgresStorageProvider(pool);
			};
			JsonMapper json = new Jackson3JsonMapper();
			storage.setJobMapper(new JobMapper(json));
			JobActivator activator = new JobActivator() {

				@Override
				public <T> T activateJob(Class<T> type) {
					return type.cast(mails);
				}

			};
			BackgroundJobServer server = new BackgroundJobServer(storage, json, activator,
					BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
						.andWorkerCount(THREADS)
						.andPollIntervalInSeconds(5));
			JobScheduler scheduler = new JobScheduler(storage);
			return new Instance((id) -> scheduler.<QueueComparison.Mails>enqueue((job) -> job.send(id)), server::start,
					() -> {
						server.stop();
						storage.close();
					});
		}

	},

	DB_SCHEDULER("db-scheduler") {

		@Override
		void createTables(DataSource pool, Locking locking) {
			new JdbcTemplate(pool).execute("""
					DROP TABLE IF EXISTS scheduled_tasks;
					CREATE TABLE scheduled_tasks (task_name TEXT NOT NULL, task_instance TEXT NOT NULL, task_data BYTEA,
						execution_time TIMESTAMPTZ NOT NULL, picked BOOLEAN NOT NULL, picked_by TEXT,
						last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT,
						last_heartbeat TIMESTAMPTZ, version BIGINT NOT NULL, priority SMALLINT,
						PRIMARY KEY (task_name, task_instance));
					CREATE INDEX execution_time_idx ON scheduled_tasks (execution_time)""");
		}

		@Override
		Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) {
			return dbScheduler(pool, mails, (builder) -> builder.pollUsingFetch(0.5, 3));
		}

	},

	DB_SCHEDULER_LOCKING("db-scheduler, `lock-and-fetch`") {

		@Override
		void createTables(DataSource pool, Locking locking) {
			DB_SCHEDULER.createTables(pool, locking);
		}

		@Override
		Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) {
			return dbScheduler(pool, mails, (builder) -> {
				builder.pollUsingLockAndFetch(0.5, 3);
				if (locking != Locking.POSTGRESQL) {
					builder.jdbcCustomization(new PostgreSqlJdbcCustomization(false, true));
				}
			});
		}

	},

	QUARTZ("Quartz") {

		@Override
		void createTables(DataSource pool, Locking locking) {
			run(pool,
					"org/quartz/impl/jdbcjobstore/tables_" + ((locking == Locking.POSTGRESQL) ? "postgres" : "sqlite"));
		}

		@Override
		Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) throws Exception {
			Properties settings = new Properties();
			settings.put("org.quartz.threadPool.threadCount", String.valueOf(THREADS));
			settings.put("org.quartz.jobStore.isClustered", "true");
			settings.put("org.quartz.jobStore.acquireTriggersWithinLock", "true");
			settings.put("org.quartz.scheduler.instanceId", "AUTO");
			if (locking == Locking.POSTGRESQL) {
				settings.put("org.quartz.jobStore.driverDelegateClass", PostgreSQLDelegate.class.getName());
			}
			SchedulerFactoryBean factory = new SchedulerFactoryBean();
			factory.setSchedulerName("benchmark");
			factory.setDataSource(pool);
			factory.setQuartzProperties(settings);
			factory.setWaitForJobsToCompleteOnShutdown(true);
			factory.setJobFactory(
					(fired, scheduler) -> (context) -> mails.send(context.getJobDetail().getKey().getName()));
			factory.afterPropertiesSet();
			return new Instance(ThrowingConsumer.of((id) -> factory.getScheduler()
				.scheduleJob(JobBuilder.newJob(Job.class).withIdentity(id).build(),
						TriggerBuilder.newTrigger().build())),
					factory::start, factory::destroy);
		}

	},

	SPRING_INTEGRATION("Spring Integration") {

		@Override
		void createTables(DataSource pool, Locking locking) {
			run(pool, "org/springframework/integration/jdbc/schema-"
					+ ((locking == Locking.POSTGRESQL) ? "postgresql" : "sqlite"));
		}

		@Override
		Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) {
			JdbcChannelMessageStore store = new JdbcChannelMessageStore(pool);
			store.setChannelMessageStoreQueryProvider(new PostgresChannelMessageStoreQueryProvider());
			store.afterPropertiesSet();
			return polling(pool, mails, (id) -> store.addMessageToGroup("mails", new GenericMessage<>(id)), () -> {
				Message<?> message = store.pollMessageFromGroup("mails");
				if (message != null) {
					mails.send((String) message.getPayload());
				}
				return message != null;
			});
		}

	},

	OUTBOX("an outbox") {

		@Override
		void createTables(DataSource pool, Locking locking) {
			new JdbcTemplate(pool).execute("CREATE TABLE outbox "
					+ "(id BIGINT GENERATED BY DEFAULT AS IDENTITY PRIMARY KEY, mail TEXT NOT NULL UNIQUE)");
		}

		@Override
		Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) {
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			return polling(pool, mails, (id) -> jdbc.update("INSERT INTO outbox (mail) VALUES (?)", id), () -> {
				List<String> next = jdbc
					.queryForList("SELECT mail FROM outbox ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED", String.class)
					.stream()
					.map(String::valueOf)
					.toList();
				for (String id : next) {
					mails.send(id);
					jdbc.update("DELETE FROM outbox WHERE mail = ?", id);
				}
				return !next.isEmpty();
			});
		}

	};

	/**
	 * The workers of an instance.
	 */
	static final int THREADS = 2;

	private final String title;

	JobQueue(String title) {
		this.title = title;
	}

	String title() {
		return this.title;
	}

	/**
	 * Create the tables, unless the library does so itself.
	 */
	void createTables(DataSource pool, Locking locking) {
	}

	abstract Instance open(DataSource pool, Locking locking, QueueComparison.Mails mails) throws Exception;

	private static void run(DataSource pool, String script) {
		new ResourceDatabasePopulator(new ClassPathResource(script + ".sql")).execute(pool);
	}

	private static Instance dbScheduler(DataSource pool, QueueComparison.Mails mails,
			Consumer<SchedulerBuilder> strategy) {
		OneTimeTask<Void> task = Tasks.oneTime("send").execute((job, context) -> mails.send(job.getId()));
		SchedulerBuilder builder = Scheduler.create(pool, task).threads(THREADS).pollingInterval(Duration.ofSeconds(1));
		strategy.accept(builder);
		Scheduler scheduler = builder.build();
		return new Instance((id) -> scheduler.scheduleIfNotExists(task.instance(id), Instant.now()), scheduler::start,
				scheduler::stop);
	}

	/**
	 * Return workers that take a job and do it in one transaction, until they find none.
	 */
	private static Instance polling(DataSource pool, QueueComparison.Mails mails, Consumer<String> add,
			BooleanSupplier work) {
		TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(pool));
		ExecutorService threads = Executors.newFixedThreadPool(THREADS);
		Runnable worker = () -> {
			for (boolean found = true; found && !threads.isShutdown();) {
				try {
					found = Boolean.TRUE.equals(transaction.execute((status) -> work.getAsBoolean()));
				}
				catch (RuntimeException ex) {
					mails.failed(ex);
				}
			}
		};
		return new Instance(add, () -> {
			for (int i = 0; i < THREADS; i++) {
				threads.execute(worker);
			}
		}, () -> {
			threads.shutdown();
			threads.awaitTermination(1, TimeUnit.MINUTES);
		});
	}

	/**
	 * A queue in one instance of an application.
	 *
	 * @param add adds a job with an ID
	 * @param start starts the workers
	 * @param stop waits for the running jobs, and ends the workers
	 */
	record Instance(Consumer<String> add, Runnable start, AutoCloseable stop) {

	}

}
