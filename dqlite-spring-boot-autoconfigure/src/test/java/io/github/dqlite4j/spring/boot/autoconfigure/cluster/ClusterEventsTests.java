package io.github.dqlite4j.spring.boot.autoconfigure.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for cluster events and the eviction of connections, with three nodes.
 */
@Tag("slow")
class ClusterEventsTests {

	private static final Duration DEADLINE = Duration.ofSeconds(60);

	@TempDir
	private Path directory;

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class,
				DataSourceAutoConfiguration.class, DqliteClusterAutoConfiguration.class))
		.withUserConfiguration(Listening.class)
		.withPropertyValues("spring.datasource.dqlite.monitor-interval=100ms",
				"spring.datasource.hikari.maximum-pool-size=3");

	@BeforeEach
	void startNodes() throws IOException {
		for (String name : List.of("a", "b", "c")) {
			this.nodes.add(DqliteNode.builder(this.directory.resolve(name))
				.address(FreePort.address())
				.networkLatency(Duration.ofMillis(100))
				.join(this.nodes.addresses())
				.start());
		}
		this.contextRunner = this.contextRunner
			.withPropertyValues("spring.datasource.dqlite.nodes=" + this.nodes.addressList());
	}

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void publishesLeaderChangesAndEvictsConnections() {
		this.contextRunner.run((context) -> {
			HikariDataSource pool = context.getBean(HikariDataSource.class);
			Listening events = context.getBean(Listening.class);
			ClusterObserver observer = context.getBean(ClusterObserver.class);
			ClusterMonitor monitor = context.getBean(ClusterMonitor.class);
			NodeAddress former = observer.leader(DEADLINE);
			Awaiting.until("the leader is known",
					() -> monitor.view() != null && former.equals(monitor.view().leader()));
			List<Connection> idle = new ArrayList<>();
			Connection busy;
			try (Connection used = pool.getConnection()) {
				try (Connection second = pool.getConnection(); Connection third = pool.getConnection()) {
					idle.add(second.unwrap(Connection.class));
					idle.add(third.unwrap(Connection.class));
				}
				busy = used.unwrap(Connection.class);
				administration().transferLeadership(this.nodes.others(this.nodes.at(former.toString())).get(0).id());
				Awaiting.until("the change is published", () -> !events.of(LeaderChangedEvent.class).isEmpty());
				LeaderChangedEvent changed = events.of(LeaderChangedEvent.class).get(0);
				assertThat(changed.previous()).isEqualTo(former);
				assertThat(changed.leader()).isEqualTo(observer.leader(DEADLINE)).isNotEqualTo(former);
				assertThat(changed.database()).isEqualTo("app");
				Awaiting.until("idle connections are closed", DEADLINE,
						() -> idle.stream().allMatch(ClusterEventsTests::isClosed));
				assertThat(busy.isClosed()).isFalse();
			}
			Awaiting.until("the connection that was in use is closed", DEADLINE, () -> isClosed(busy));
			try (Connection connection = pool.getConnection()) {
				assertThat(connection.isValid(10)).isTrue();
			}
			assertThat(events.threads).containsOnly("dqlite-cluster-monitor");
		});
	}

	private static boolean isClosed(Connection connection) {
		try {
			return connection.isClosed();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	void publishesMembershipChanges() {
		this.contextRunner.run((context) -> {
			Listening events = context.getBean(Listening.class);
			ClusterMonitor monitor = context.getBean(ClusterMonitor.class);
			Awaiting.until("three members are known",
					() -> monitor.view() != null && monitor.view().members().size() == 3);
			administration().add(4711, new NodeAddress("127.0.0.1", 1));
			Awaiting.until("the new member is published", () -> events.of(MembershipChangedEvent.class).size() == 1);
			MembershipChangedEvent event = events.of(MembershipChangedEvent.class).get(0);
			assertThat(event.added()).containsExactly(new NodeInfo(4711, "127.0.0.1:1", NodeRole.SPARE));
			assertThat(event.members()).hasSize(4);
			administration().remove(4711);
			Awaiting.until("its removal is published", () -> events.of(MembershipChangedEvent.class).size() == 2);
			assertThat(events.of(MembershipChangedEvent.class).get(1).removed()).extracting(NodeInfo::id)
				.containsExactly(4711L);
		});
	}

	@Test
	void publishesLossAndReturnOfTheQuorum() throws Exception {
		this.contextRunner.run((context) -> {
			Listening events = context.getBean(Listening.class);
			ClusterObserver observer = context.getBean(ClusterObserver.class);
			observer.leader(DEADLINE);
			this.nodes.get(1).close();
			this.nodes.get(2).close();
			Awaiting.until("the loss is published", () -> events.of(QuorumLostEvent.class).size() == 1);
			assertThat(events.of(QuorumLostEvent.class).get(0).reason()).contains("No leader was found",
					this.nodes.get(1).address());
			this.nodes.set(1,
					DqliteNode.builder(this.directory.resolve("b")).networkLatency(Duration.ofMillis(100)).start());
			Awaiting.until("the return is published", () -> events.of(QuorumRegainedEvent.class).size() == 1);
			assertThat(events.of(QuorumRegainedEvent.class).get(0).leader()).isEqualTo(observer.leader(DEADLINE));
		});
	}

	@Test
	void zeroIntervalDisablesTheMonitor() {
		this.contextRunner.withPropertyValues("spring.datasource.dqlite.monitor-interval=0")
			.run((context) -> assertThat(context.getBean(ClusterMonitor.class).isRunning()).isFalse());
	}

	@Test
	void closedContextReceivesNoEvents() {
		Set<Thread> ofOtherContexts = monitors();
		Listening[] events = new Listening[1];
		this.contextRunner.run((context) -> {
			events[0] = context.getBean(Listening.class);
			assertThat(monitors()).hasSizeGreaterThan(ofOtherContexts.size());
		});
		int told = events[0].events.size();
		this.nodes.close();
		assertThat(events[0].events).hasSize(told);
		Awaiting.until("the monitor has ended", DEADLINE, () -> ofOtherContexts.containsAll(monitors()));
	}

	private static Set<Thread> monitors() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().equals("dqlite-cluster-monitor"))
			.collect(Collectors.toSet());
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.nodes.addressList()), DEADLINE);
	}

	/**
	 * Records the events.
	 */
	@Configuration(proxyBeanMethods = false)
	static class Listening {

		private final Queue<ClusterEvent> events = new ConcurrentLinkedQueue<>();

		private final Queue<String> threads = new ConcurrentLinkedQueue<>();

		@EventListener
		void hear(ClusterEvent event) {
			this.threads.add(Thread.currentThread().getName());
			this.events.add(event);
		}

		<T extends ClusterEvent> List<T> of(Class<T> type) {
			return this.events.stream().filter(type::isInstance).map(type::cast).toList();
		}

	}

}
