package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import javax.sql.DataSource;

import io.github.dqlite4j.example.events.PriceApplication;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.spring.internal.events.EventDispatcher;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link DqliteEventsAutoConfiguration}.
 */
@Tag("slow")
@Tag("boot-4.0")
class DqliteEventsAutoConfigurationTests {

	private final String url = SharedNode.createDatabase();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, DqliteEventsAutoConfiguration.class))
		.withPropertyValues("spring.datasource.url=" + this.url);

	@Test
	void applicationWithoutEventsPaysNothing() {
		Set<Thread> before = threads();
		this.runner.withClassLoader(new FilteredClassLoader("tools.jackson")).run((context) -> {
			assertThat(context.getBean(EventLog.class).isActive()).isFalse();
			assertThat(threads()).isSubsetOf(before);
			assertThat(
					new JdbcTemplate(context.getBean(DataSource.class)).queryForList("select name from sqlite_schema"))
				.isEmpty();
		});
	}

	@Test
	void annotatedRecordThatWasNotFoundIsNeverLocal() {
		PriceApplication.PriceChanged event = new PriceApplication.PriceChanged(1, BigDecimal.ONE);
		this.runner.run((context) -> {
			assertThatIllegalArgumentException().isThrownBy(() -> context.publishEvent(event));
			assertThatIllegalArgumentException().isThrownBy(() -> context.getBean(ClusterEvents.class).publish(event))
				.withMessageContaining("@ImportClusterEvents");
		});
	}

	@Test
	void declaredEventsNeedJackson() {
		this.runner.withClassLoader(new FilteredClassLoader("tools.jackson"))
			.withUserConfiguration(Declaring.class)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("Jackson 3 is not on the class path"));
	}

	@Test
	void lazyApplicationGetsEvents() {
		try (Instance instance = new Instance(this.url, "spring.main.lazy-initialization=true").ready()) {
			instance.publish("lazy");
			assertThat(instance.drain()).containsExactly("lazy");
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void applicationStartsAndStopsQuietlyWithoutALeader(CapturedOutput output) throws IOException {
		Set<Thread> before = threads();
		try (Instance instance = new Instance("jdbc:dqlite://" + FreePort.address() + "/app",
				"spring.datasource.dqlite.slow-query-threshold=1ms")) {
			assertThat(instance.bean(EventLog.class).isActive()).isTrue();
		}
		Awaiting.until("its threads end", () -> before.containsAll(threads()));
		assertThat(output.getAll().lines().filter((line) -> line.contains("event-poller"))).hasSizeLessThan(2);
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void missedEventsAreAWarningOnlyAfterTheStart(CapturedOutput output) {
		List<Object> heard = new CopyOnWriteArrayList<>();
		this.runner.withUserConfiguration(Declaring.class).withInitializer((context) -> {
			context.addApplicationListener(ApplicationListener.forPayload(heard::add));
			SmartInitializingSingleton early = () -> context.getBean(EventDispatcher.class).missed("it is early");
			((GenericApplicationContext) context).registerBean(SmartInitializingSingleton.class, () -> early);
		}).run((context) -> {
			context.getBean(EventDispatcher.class).missed("it is late");
			Awaiting.until("the listener hears of both", () -> heard
				.containsAll(List.of(new ClusterEventsMissed("it is early"), new ClusterEventsMissed("it is late"))));
			assertThat(output).containsPattern("WARN.*it is late").doesNotContainPattern("WARN.*it is early");
		});
	}

	@ParameterizedTest
	@ValueSource(classes = { Slice.class, DevelopmentSlice.class })
	void sliceFindsTheRecordsOfItsApplication(Class<?> slice) {
		TestContext test = new TestContextManager(slice).getTestContext();
		try {
			ApplicationContext context = test.getApplicationContext();
			JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
			jdbc.execute("create table product (id bigint primary key, price numeric(9, 2))");
			Awaiting.until("the log is read", () -> !jdbc.queryForList("select * from vc_dqlite_event").isEmpty());
			PriceApplication.Prices prices = context.getBean(PriceApplication.Prices.class);
			prices.setPrice(7, BigDecimal.TEN);
			Awaiting.until("the event arrives", () -> prices.board().equals(Map.of(7L, BigDecimal.TEN)));
			assertThat(jdbc.queryForList("select type from vc_dqlite_event", String.class))
				.contains("event:price-changed");
		}
		finally {
			test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
		}
	}

	private static Set<Thread> threads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("dqlite-event"))
			.collect(Collectors.toSet());
	}

	@ImportClusterEvents(Instance.Note.class)
	static class Declaring {

	}

	@JdbcTest(properties = "spring.flyway.enabled=false")
	@ContextConfiguration(classes = PriceApplication.class)
	@Import(PriceApplication.Prices.class)
	static class Slice {

	}

	@TestPropertySource(properties = "spring.datasource.dqlite.node.engine=development")
	static class DevelopmentSlice extends Slice {

	}

}
