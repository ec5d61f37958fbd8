package io.github.dqlite4j.libraries.perinstance;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.spring.boot.autoconfigure.endpoint.DqliteEndpoint;
import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterEvents;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.instances.PerInstanceItem;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.messaging.SubscribableChannel;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application with several instances is told what assumes a single one, and each fix
 * ends the warning. Most applications here share one node of a cluster of two. It has no
 * {@code join}, with which their jobs would be refused and their caches be kept right.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class PerInstanceCheckTests {

	private static final String WARNING = "parts of it assume a single one";

	private static final String DQLITE = " spring.datasource.dqlite.";

	private static final String JOBS = Jobs.class.getName() + ".";

	private static final String SERVLET = "spring.main.web-application-type=servlet libraries=tomcat,servlet,webmvc,http";

	private static final String WEBFLUX = "spring.main.web-application-type=reactive libraries=tomcat,webflux";

	@TempDir
	private static Path directory;

	private static String address;

	private static String member;

	private static ConfigurableApplicationContext keepsTheNode;

	private static DqliteNode second;

	private ConfigurableApplicationContext application;

	@BeforeAll
	static void formCluster() throws Exception {
		address = FreePort.address();
		// the only voter, so that it stays the leader
		member = node("member", address) + DQLITE + "node.voters=1";
		keepsTheNode = run(member);
		second = DqliteNode.builder(directory.resolve("second"))
			.voters(1)
			.address(FreePort.address())
			.join(List.of(address))
			.start();
	}

	@AfterEach
	void stop() {
		if (this.application != null) {
			this.application.close();
		}
	}

	@AfterAll
	static void stopCluster() {
		second.close();
		keepsTheNode.close();
	}

	@Test
	void singleInstanceIsSilentUntilAnotherJoins(CapturedOutput output) throws Exception {
		String alone = FreePort.address();
		this.application = run(node("alone", alone) + " libraries=cache", Jobs.Plain.class, Parts.Caching.class);
		assertThat(names()).isEmpty();
		assertThat(output).doesNotContain(WARNING);
		try (DqliteNode another = DqliteNode.builder(directory.resolve("another"))
			.address(FreePort.address())
			.join(List.of(alone))
			.start()) {
			Awaiting.until("the join of " + another + " is noticed", () -> !items().isEmpty());
			assertThat(names()).containsExactly("cacheManager", "Plain.report");
			assertThat(items()).allSatisfy(
					(item) -> assertThat(output).contains(item.name() + ": " + item.problem() + " " + item.fix()));
			String example = Files.readString(Path.of("../../docs/three-instances.md")).split("## The warning")[1]
				.split("```")[1].strip();
			assertThat(output).containsOnlyOnce(WARNING).contains(example.replace("shop.Orders", JOBS + "Plain"));
		}
	}

	@Test
	void clientIsToldOnceAnotherProcessOfTheApplicationConnects() throws Exception {
		String url = "jdbc:dqlite://" + address + "/clients?applicationName=";
		this.application = run("spring.datasource.url=" + url + "shop", Jobs.Plain.class);
		this.application.getBean(JdbcClient.class).sql("SELECT 1").query().singleValue();
		try (JavaProcess other = JavaProcess.start(Client.class, url + "reports")) {
			other.awaitLine("connected");
			assertThat(names()).isEmpty();
		}
		try (JavaProcess same = JavaProcess.start(Client.class, url + "shop")) {
			same.awaitLine("connected");
			Awaiting.until("the process is noticed", () -> !items().isEmpty());
			assertThat(items()).extracting(PerInstanceItem::fix).containsExactly("Add ShedLock's @SchedulerLock.");
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void findsTasksHoweverTheyAreDeclared(boolean lazy) {
		start("spring.main.lazy-initialization=" + lazy, Jobs.Unlocked.class);
		assertThat(names()).containsExactly("Unlocked.lambda", "Unlocked.notEnabled", "Unlocked.notIntercepted",
				"Unlocked.proxied", "Unlocked.reactive", "Unlocked.repeated", "Unlocked.report");
		assertThat(items().get(1).fix()).contains("@EnableSchedulerLock");
	}

	@Test
	void lockedTasksAndHousekeepingAreNoItems(CapturedOutput output) {
		start("libraries=org.springframework.modulith.moments", Jobs.Locked.class);
		assertThat(this.application.getBean(ScheduledTaskHolder.class).getScheduledTasks().toString())
			.contains("Moments", ".reactive", "LeaderTask");
		assertThat(names()).isEmpty();
		assertThat(output).doesNotContain(WARNING, "may be incomplete");
	}

	@Test
	void leaderOnlyAlsoHoldsBehindAnInterface() throws IOException {
		this.application = run(follower() + " spring.aop.proxy-target-class=false", Jobs.LeaderTask.class,
				AtomicInteger.class);
		this.application.getBean(Runnable.class).run();
		assertThat(this.application.getBean(AtomicInteger.class)).as("runs on a follower").hasValue(0);
	}

	@Test
	void marksHideItemsAndAMistypedOneIsNoticed(CapturedOutput output) {
		start(DQLITE + "per-instance=" + JOBS + "Plain.report," + JOBS
				+ "Unused.report,http-sessions,late,composite,transactional,lsited", Jobs.Plain.class,
				Jobs.Unused.class, Parts.OwnCaches.class);
		assertThat(names()).containsExactly("listed", "lsited");
		assertThat(output).contains("lsited: It is marked as intended, but no such item was found");
	}

	@ParameterizedTest
	@ValueSource(strings = { "simple", "caffeine", "jcache" })
	void findsTheCachesOfBoot(String type) {
		String settings = "spring.main.lazy-initialization=true libraries=cache spring.cache.type=" + type;
		start(settings, Parts.Caching.class);
		assertThat(names()).containsExactly("cacheManager");
		start(settings + propertiesOfTheFix(), Parts.Caching.class);
		assertThat(names()).isEmpty();
	}

	@Test
	void findsWrappedCachesAndLeavesLazyOnesUntilTheyExist(CapturedOutput output) {
		start("", Parts.OwnCaches.class);
		assertThat(names()).containsExactly("composite", "listed", "transactional");
		this.application.getBean("late");
		assertThat(names()).contains("late");
		assertThat(output).containsOnlyOnce("  late: ").containsOnlyOnce("  listed: ");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void findsTheCacheOfHibernate(boolean queries, CapturedOutput output) {
		String settings = "libraries=hibernate spring.jpa.properties.hibernate.cache.use_query_cache=" + queries;
		start(settings + DQLITE + "cache.enabled=true");
		assertThat(names()).containsExactly("hibernate-cache");
		start(settings + propertiesOfTheFix());
		assertThat(names()).isEmpty();
		assertThat(output).doesNotContain("may be incomplete");
	}

	@Test
	void cachesNeedNothingWithJoin() throws IOException {
		this.application = run(follower() + " libraries=cache,hibernate spring.cache.type=simple"
				+ " spring.jpa.properties.hibernate.cache.use_query_cache=true", Parts.Caching.class);
		assertThat(names()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "spring.main.lazy-initialization=true", "spring.main.lazy-initialization=false" })
	void servletSessionsCountOnceOneIsMade(String setting) {
		start(SERVLET + " " + setting, Parts.ServletPages.class);
		assertThat(namesAfterRequest(false)).isEmpty();
		assertThat(namesAfterRequest(true)).containsExactly("http-sessions");
		start(SERVLET + ",session " + setting + propertiesOfTheFix(), Parts.ServletPages.class, Jobs.Locked.class);
		assertThat(namesAfterRequest(true)).isEmpty();
	}

	@Test
	void webFluxSessionsCountOnceOneIsStored() {
		start(WEBFLUX, Parts.ReactivePages.class);
		assertThat(namesAfterRequest(false)).isEmpty();
		assertThat(namesAfterRequest(true)).containsExactly("http-sessions");
		start(WEBFLUX, Parts.ReactivePages.class, Parts.SharedReactiveSessions.class);
		assertThat(namesAfterRequest(true)).isEmpty();
	}

	@Test
	void findsTheSimpleBrokerButNoRelay() {
		start(SERVLET, Parts.Broker.class);
		assertThat(names()).containsExactly("stomp-broker");
		start(SERVLET, Parts.BrokerRelay.class);
		assertThat(names()).isEmpty();
	}

	@Test
	void listenerOfAnEventReachesTheBrokerOfAnotherInstance() {
		String settings = SERVLET + DQLITE + "database=chat" + DQLITE + "per-instance=stomp-broker";
		start(settings, Parts.Broker.class, Parts.Chat.class);
		List<Object> sent = new CopyOnWriteArrayList<>();
		this.application.getBean("brokerChannel", SubscribableChannel.class)
			.subscribe((message) -> sent.add(message.getPayload()));
		try (ConfigurableApplicationContext other = run(member + " " + settings, Parts.Broker.class,
				Parts.Chat.class)) {
			other.getBean(ClusterEvents.class).publish(new Parts.Said("hello"));
			Awaiting.until("the message arrives", () -> !sent.isEmpty());
		}
		assertThat(sent).containsExactly("hello".getBytes(StandardCharsets.UTF_8));
		assertThat(names()).isEmpty();
	}

	@Test
	void failureIsLoggedOnceAndHidesNoOtherKind(CapturedOutput output) {
		start("libraries=cache", Jobs.Broken.class, Parts.Caching.class);
		assertThat(names()).containsExactly("cacheManager");
		assertThat(output).containsOnlyOnce("may be incomplete, because ScheduledTaskDetector failed");
	}

	private String propertiesOfTheFix() {
		return Pattern.compile(" \\S+=\\w+")
			.matcher(items().get(0).fix())
			.results()
			.map(MatchResult::group)
			.collect(Collectors.joining());
	}

	private List<String> namesAfterRequest(boolean stateful) {
		String port = this.application.getEnvironment().getProperty("local.server.port");
		assertThat(RestClient.create()
			.get()
			.uri("http://127.0.0.1:" + port + "/" + stateful)
			.retrieve()
			.body(String.class)).isEqualTo(String.valueOf(stateful));
		return names();
	}

	private List<String> names() {
		return items().stream().map((item) -> item.name().replace(JOBS, "")).toList();
	}

	/**
	 * Return Actuator's list after a check that has begun after this call.
	 */
	private List<PerInstanceItem> items() {
		AtomicInteger checks = new AtomicInteger();
		this.application.getBean(ClusterMonitor.class)
			.afterEachCheck((condition, connections) -> checks.incrementAndGet());
		Awaiting.until("the cluster is checked twice", () -> checks.get() >= 2);
		return this.application.getBean(DqliteEndpoint.class).cluster().perInstance();
	}

	private void start(String settings, Class<?>... beans) {
		stop();
		this.application = run(member + DQLITE + "database=" + UUID.randomUUID() + " " + settings, beans);
	}

	private static String follower() throws IOException {
		return node(UUID.randomUUID().toString(), FreePort.address()) + DQLITE + "node.join=" + address + DQLITE
				+ "node.voters=1";
	}

	private static String node(String name, String listening) {
		return DQLITE + "node.data-dir=${directory}/" + name + DQLITE + "node.address=" + listening;
	}

	private static ConfigurableApplicationContext run(String settings, Class<?>... beans) {
		return new SpringApplicationBuilder(beans).sources(Application.class)
			.properties("directory=" + directory, "libraries=jdbc", "spring.main.web-application-type=none",
					"spring.main.banner-mode=off", "server.address=127.0.0.1", "server.port=0",
					"management.endpoints.web.exposure.include=dqlite",
					"spring.datasource.dqlite.monitor-interval=50ms")
			.properties(settings.strip().split(" +"))
			.run();
	}

	@EnableAutoConfiguration
	static class Application {

	}

	static final class Client {

		private static final PrintStream OUTPUT = System.out;

		private Client() {
		}

		public static void main(String[] arguments) throws Exception {
			try (Connection connection = DriverManager.getConnection(arguments[0])) {
				OUTPUT.println("connected " + Sql.number(connection, "SELECT 1"));
				System.in.read();
			}
		}

	}

}
