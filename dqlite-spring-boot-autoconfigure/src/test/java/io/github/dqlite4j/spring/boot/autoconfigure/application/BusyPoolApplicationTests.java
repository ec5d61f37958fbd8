package io.github.dqlite4j.spring.boot.autoconfigure.application;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that 50 threads can nest transactions while writers fill the pool. The timeouts
 * are longer than the test, so none of them can resolve a deadlock. The threads are
 * virtual where the JDK has them.
 */
@Tag("slow")
class BusyPoolApplicationTests {

	private static final int THREADS = 50;

	private final AtomicBoolean first = new AtomicBoolean(true);

	@ParameterizedTest
	@ValueSource(strings = { "dqlite.row-locks=false", "dqlite.versions.enabled=true dqlite.secret=${generated}",
			"type=org.apache.tomcat.jdbc.pool.DataSource tomcat.max-active=10",
			"type=org.apache.commons.dbcp2.BasicDataSource" })
	void holderOfTheLockDoesNotWaitForThePool(String properties, @TempDir Path directory) throws Exception {
		try (ConfigurableApplicationContext context = run(properties, directory);
				SimpleAsyncTaskExecutor threads = new SimpleAsyncTaskExecutor()) {
			threads.setVirtualThreads(true);
			List<CompletableFuture<Void>> writers = IntStream.range(0, THREADS)
				.mapToObj((i) -> threads.submitCompletable(() -> write(context, "outer " + i)))
				.toList();
			CompletableFuture.allOf(writers.toArray(CompletableFuture<?>[]::new)).get(4, TimeUnit.MINUTES);
			for (String text : List.of("outer %", "second", "third", "alone")) {
				assertThat(count(context.getBean(JdbcClient.class), text)).as(text).isEqualTo(THREADS);
			}
		}
	}

	private void write(ApplicationContext context, String text) {
		NoteRepository notes = context.getBean(NoteRepository.class);
		JdbcClient jdbc = context.getBean(JdbcClient.class);
		within(context, Propagation.REQUIRED, () -> {
			notes.save(new Note(text));
			if (this.first.getAndSet(false)) {
				awaitFullPool(context);
			}
			within(context, Propagation.NOT_SUPPORTED, () -> assertThat(count(jdbc, text)).isZero());
			within(context, Propagation.REQUIRES_NEW, () -> {
				jdbc.sql("insert into note (text) values ('second')").update();
				within(context, Propagation.REQUIRES_NEW, () -> notes.save(new Note("third")));
			});
			within(context, Propagation.NOT_SUPPORTED,
					() -> jdbc.sql("insert into note (text) values ('alone')").update());
		});
	}

	private static void awaitFullPool(ApplicationContext context) {
		DataSourcePoolMetadata pool = new CompositeDataSourcePoolMetadataProvider(
				context.getBeansOfType(DataSourcePoolMetadataProvider.class).values())
			.getDataSourcePoolMetadata(context.getBean(DataSource.class));
		Awaiting.until("a full pool", () -> pool.getMax().equals(pool.getActive()));
	}

	private static int count(JdbcClient jdbc, String pattern) {
		return jdbc.sql("select count(*) from note where text like ?").param(pattern).query(Integer.class).single();
	}

	private static void within(ApplicationContext context, Propagation propagation, Runnable work) {
		TransactionTemplate template = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
		template.setPropagationBehavior(propagation.value());
		template.executeWithoutResult((status) -> work.run());
	}

	private static ConfigurableApplicationContext run(String properties, Path directory) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(NoteApplication.class)
			.web(WebApplicationType.NONE)
			.properties("spring.datasource.dqlite.node.data-dir=" + directory,
					"generated=" + ClusterSecret.generate().text(), "spring.flyway.locations=classpath:db/notes",
					"spring.datasource.dqlite.busy-timeout=9m", "spring.datasource.hikari.connection-timeout=540000",
					"spring.datasource.tomcat.max-wait=540000");
		for (String property : properties.split(" ")) {
			application.properties("spring.datasource." + property);
		}
		return application.run();
	}

}
