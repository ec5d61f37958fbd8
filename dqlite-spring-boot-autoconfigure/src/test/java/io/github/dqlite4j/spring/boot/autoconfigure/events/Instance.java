package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.Order;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * An instance of an application that notes the events it gets.
 */
final class Instance implements AutoCloseable {

	static final String MISSED = "missed";

	private final ConfigurableApplicationContext context;

	Instance(String url, String... properties) {
		this(List.of(), url, properties);
	}

	Instance(List<Class<?>> sources, String url, String... properties) {
		this.context = new SpringApplicationBuilder(Application.class).sources(sources.toArray(Class<?>[]::new))
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.logStartupInfo(false)
			.properties("spring.datasource.url=" + url, "spring.datasource.dqlite.leader-timeout=4m",
					"spring.datasource.dqlite.busy-timeout=4m", "spring.datasource.hikari.minimum-idle=1")
			.properties(properties)
			.run();
	}

	/**
	 * Wait for the first poll, which can come after the start on a busy machine.
	 */
	Instance ready() {
		awaitPoll();
		Awaiting.until("the table has a row", () -> rows() > 0);
		drain();
		return this;
	}

	void awaitPoll() {
		long now = System.nanoTime();
		Probe probe = probe();
		Awaiting.until("a poll has caught up", () -> probe.caughtUp - now > 0);
	}

	Probe probe() {
		Probe probe = new Probe();
		bean(EventLog.class).subscribe(probe);
		return probe;
	}

	ConfigurableApplicationContext context() {
		return this.context;
	}

	<T> T bean(Class<T> type) {
		return this.context.getBean(type);
	}

	JdbcTemplate jdbc() {
		return new JdbcTemplate(bean(DataSource.class));
	}

	long rows() {
		return jdbc().queryForObject("select count(*) from " + EventTable.NAME, Long.class);
	}

	void publish(String text) {
		bean(ClusterEvents.class).publish(new Note(text));
	}

	TransactionTemplate transactions() {
		return new TransactionTemplate(bean(PlatformTransactionManager.class));
	}

	void inTransaction(Consumer<TransactionStatus> work) {
		transactions().executeWithoutResult(work);
	}

	void onNote(Consumer<String> action) {
		bean(Application.class).action = action;
	}

	List<String> await(String text) {
		Queue<String> received = bean(Application.class).received;
		Awaiting.until("'" + text + "' arrives", () -> received.contains(text));
		return List.copyOf(received);
	}

	/**
	 * Return all that was committed since the last call, by waiting for a further event.
	 */
	List<String> drain() {
		String end = "end " + UUID.randomUUID();
		publish(end);
		List<String> received = await(end);
		bean(Application.class).received.clear();
		return received.stream().filter((text) -> !text.startsWith("end ")).toList();
	}

	double meter(String name) {
		MeterRegistry registry = new SimpleMeterRegistry();
		this.context.getBean("dqliteEventMetrics", MeterBinder.class).bindTo(registry);
		return registry.get("dqlite.events." + name).functionCounter().count();
	}

	@Override
	public void close() {
		this.context.close();
	}

	record Note(String text) {
	}

	static class Probe implements EventLog.Subscriber {

		final Queue<String> seen = new ConcurrentLinkedQueue<>();

		volatile long caughtUp = System.nanoTime() - Duration.ofDays(1).toNanos();

		@Override
		public void entry(String type, String text, boolean own) {
			this.seen.add(type + (own ? " own" : ""));
		}

		@Override
		public void missed(String reason) {
			this.seen.add(MISSED);
		}

		@Override
		public void caughtUp(long nanoTime) {
			this.caughtUp = nanoTime;
		}

	}

	@ImportAutoConfiguration({ DqliteDataSourceAutoConfiguration.class, DataSourceAutoConfiguration.class,
			DataSourceTransactionManagerAutoConfiguration.class, TransactionAutoConfiguration.class,
			DqliteVersionsAutoConfiguration.class, DqliteEventsAutoConfiguration.class })
	@ImportClusterEvents(Note.class)
	static class Application {

		final Queue<String> received = new ConcurrentLinkedQueue<>();

		volatile Consumer<String> action = (text) -> {
		};

		@EventListener
		@Order(1)
		void act(Note note) {
			this.action.accept(note.text());
		}

		@EventListener
		@Order(2)
		void note(Note note) {
			this.received.add(String.valueOf(note.text()).strip());
		}

		@EventListener(ClusterEventsMissed.class)
		void missed() {
			this.received.add(MISSED);
		}

		@TransactionalEventListener
		void afterCommit(Runnable work) {
			work.run();
		}

	}

}
