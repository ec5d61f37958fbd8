package io.github.dqlite4j.libraries.tables;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.ai.chat.memory.ChatMemory;
import org.springframework.ai.chat.messages.Message;
import org.springframework.ai.chat.messages.UserMessage;
import org.springframework.batch.core.ExitStatus;
import org.springframework.batch.core.configuration.annotation.EnableBatchProcessing;
import org.springframework.batch.core.configuration.annotation.EnableJdbcJobRepository;
import org.springframework.batch.core.configuration.support.JdbcDefaultBatchConfiguration;
import org.springframework.batch.core.job.JobExecution;
import org.springframework.batch.core.job.builder.JobBuilder;
import org.springframework.batch.core.job.parameters.JobParameters;
import org.springframework.batch.core.launch.JobOperator;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.batch.core.step.Step;
import org.springframework.batch.core.step.builder.StepBuilder;
import org.springframework.batch.infrastructure.repeat.RepeatStatus;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.modulith.events.CompletedEventPublications;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.session.jdbc.config.annotation.web.http.EnableJdbcHttpSession;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Libraries work on the tables that they find, whichever of their scripts has made them,
 * and need no whole lock once the tables are there.
 */
@Tag("slow")
class LibraryTablesTests {

	private static final String MODULITH = "org.springframework.modulith,jackson";

	private static final String BATCH_SCRIPT = "org/springframework/batch/core/schema-%s.sql";

	private final String url = SharedNode.createDatabase();

	@Test
	void sessionsAreSavedInTheTablesForSqlite() {
		runScript("org/springframework/session/jdbc/schema-sqlite.sql");
		try (ConfigurableApplicationContext context = start(WithSessions.class, "session")) {
			SessionRepository<?> sessions = context.getBean(JdbcIndexedSessionRepository.class);
			Session saved = save(sessions);
			assertThat(sessions.findById(saved.getId())).extracting(Session::getCreationTime)
				.isEqualTo(saved.getCreationTime().truncatedTo(ChronoUnit.MILLIS));
		}
	}

	private static <S extends Session> S save(SessionRepository<S> sessions) {
		S session = sessions.createSession();
		sessions.save(session);
		return session;
	}

	@Test
	@SuppressWarnings("removal") // Spring AI still has this table
	void chatGoesOnInTheTableForSqlite() {
		runScript("org/springframework/ai/chat/memory/repository/jdbc/schema-sqlite.sql");
		String id = "longer than the table for PostgreSQL allows";
		new JdbcTemplate(new DriverManagerDataSource(this.url)).update(
				SqlParser.VERBATIM + "insert into spring_ai_chat_memory values (?, 'before', 'USER', ?, 0)", id,
				Timestamp.valueOf("2026-03-04 05:06:07.123"));
		try (ConfigurableApplicationContext context = start(Plain.class, "org.springframework.ai",
				"spring.ai.chat.memory.repository.jdbc.initialize-schema=always")) {
			ChatMemory memory = context.getBean(ChatMemory.class);
			memory.add(id, new UserMessage("after"));
			assertThat(memory.get(id)).extracting(Message::getText).containsExactly("before", "after");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void longEventIsStored(boolean hasTableForMySql) throws SQLException {
		if (hasTableForMySql) {
			runScript("org/springframework/modulith/events/jdbc/schemas/v2/schema-mysql.sql");
		}
		Ordered event = new Ordered("x".repeat(5000));
		try (ConfigurableApplicationContext context = start(WithListener.class, MODULITH)) {
			context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> context.publishEvent(event));
			assertThat(context.getBean(CompletedEventPublications.class).findAll()).singleElement()
				.satisfies((publication) -> assertThat(publication.getEvent()).isEqualTo(event));
		}
		assertThat(Sql.rows(this.url,
				"select data_type from information_schema.columns"
						+ " where lower(table_name) = 'event_publication' and lower(column_name) = 'id'"))
			.containsExactly(hasTableForMySql ? "character varying" : "uuid");
	}

	@ParameterizedTest
	@ValueSource(strings = { "sqlite", "postgresql" })
	void jobEndsWithALongExitCode(String platform) throws Exception {
		runScript(BATCH_SCRIPT.formatted(platform));
		try (ConfigurableApplicationContext context = start(Plain.class, "batch")) {
			assertJobEnds(context, "X".repeat(128));
		}
	}

	@ParameterizedTest
	@ValueSource(classes = { WithBatchAnnotations.class, WithBatchSubclass.class })
	void jobRunsBesideAWriter(Class<?> application) throws Exception {
		runScript(BATCH_SCRIPT.formatted("sqlite"));
		try (ConfigurableApplicationContext context = start(application, "batch"); Connection writer = openWriter()) {
			// on the writer's thread, the job would count as its inner transaction
			FutureTask<Boolean> job = new FutureTask<>(() -> {
				assertJobEnds(context, "DONE");
				return true;
			});
			new Thread(job).start();
			assertThat(job).succeedsWithin(Awaiting.DEADLINE);
			writer.commit();
		}
	}

	@Test
	void secondStartWithModulithNeedsNoWholeLock() throws SQLException {
		assertStartsAgainBesideAWriter(MODULITH);
	}

	@Test
	void secondStartWithTheApplicationsScriptNeedsNoWholeLock(@TempDir Path directory) throws Exception {
		Path script = Files.writeString(directory.resolve("schema.sql"), """
				create table if not exists note (id bigint primary key, text varchar(20));
				create index if not exists note_text on note (text);
				""");
		assertStartsAgainBesideAWriter("sql", "spring.sql.init.mode=always",
				"spring.sql.init.schema-locations=file:" + script);
	}

	/**
	 * The writer stays open, so a start that asks for the whole lock fails.
	 */
	private void assertStartsAgainBesideAWriter(String libraries, String... settings) throws SQLException {
		start(Plain.class, libraries, settings).close();
		try (Connection writer = openWriter()) {
			start(Plain.class, libraries, settings).close();
			writer.commit();
		}
		assertThat(Sql.rows(this.url, "select id from unrelated")).containsExactly("1");
	}

	private static void assertJobEnds(ConfigurableApplicationContext context, String exitCode) throws Exception {
		JobRepository repository = context.getBean(JobRepository.class);
		Step step = new StepBuilder("step", repository).tasklet((contribution, chunk) -> {
			contribution.setExitStatus(new ExitStatus(exitCode));
			return RepeatStatus.FINISHED;
		}, context.getBean(PlatformTransactionManager.class)).build();
		JobExecution execution = context.getBean(JobOperator.class)
			.start(new JobBuilder("job", repository).start(step).build(), new JobParameters());
		assertThat(execution.getAllFailureExceptions()).isEmpty();
		assertThat(
				context.getBean(JdbcTemplate.class)
					.queryForList("select exit_code from batch_job_execution union all"
							+ " select exit_code from batch_step_execution", String.class))
			.containsExactly(exitCode, exitCode);
	}

	private Connection openWriter() throws SQLException {
		Sql.execute(this.url, "create table unrelated (id int primary key)");
		Connection writer = DriverManager.getConnection(this.url);
		writer.setClientInfo(DqliteConnection.MAY_IDLE, "true");
		writer.setAutoCommit(false);
		Sql.execute(writer, "insert into unrelated values (1)");
		return writer;
	}

	private void runScript(String name) {
		new ResourceDatabasePopulator(new ClassPathResource(name)).execute(new DriverManagerDataSource(this.url));
	}

	/**
	 * The start has a thread of its own, or it would count as part of the writer's work.
	 */
	private ConfigurableApplicationContext start(Class<?> application, String libraries, String... settings) {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(application).web(WebApplicationType.NONE)
			.properties("libraries=" + libraries, "spring.datasource.url=" + this.url, "spring.batch.job.enabled=false",
					"spring.autoconfigure.exclude="
							+ "org.springframework.modulith.events.jpa.JpaEventPublicationAutoConfiguration,"
							+ "org.springframework.modulith.events.jpa.archiving.ArchivingAutoConfiguration")
			.properties(settings);
		return CompletableFuture.supplyAsync(builder::run, (task) -> new Thread(task).start()).join();
	}

	record Ordered(String item) {
	}

	@EnableAutoConfiguration
	static class Plain {

	}

	@EnableAutoConfiguration
	@EnableJdbcHttpSession
	static class WithSessions {

	}

	@EnableAutoConfiguration
	static class WithListener {

		@Bean
		Listener listener() {
			return new Listener();
		}

	}

	static class Listener {

		@TransactionalEventListener
		void on(Ordered order) {
			// the registry only stores events that have a listener
		}

	}

	@EnableAutoConfiguration
	@EnableBatchProcessing
	@EnableJdbcJobRepository
	static class WithBatchAnnotations {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class WithBatchSubclass extends JdbcDefaultBatchConfiguration {

	}

}
