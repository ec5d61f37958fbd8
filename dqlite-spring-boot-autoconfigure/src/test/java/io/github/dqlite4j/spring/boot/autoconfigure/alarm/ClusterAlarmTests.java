package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Raises the alarms about members and the leader.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class ClusterAlarmTests {

	private final List<NodeProcess> nodes = new ArrayList<>();

	@TempDir
	private Path directory;

	@AfterEach
	void stopNodes() {
		this.nodes.forEach(NodeProcess::close);
	}

	@Test
	void leaderHangsAndThenTheQuorumIsLost() throws Exception {
		Alarm changes = Alarm.named("DqliteFrequentLeaderChanges");
		Alarm noQuorum = Alarm.named("DqliteNoQuorum");
		start(3);
		Monitored.application("nodes=" + addresses()).run((application) -> {
			noQuorum.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
			double before = changes.value(application);
			NodeProcess first = leader();
			first.pause();
			Awaiting.until("the change is counted", () -> changes.value(application) > before);
			NodeProcess second = leader();
			second.pause();
			noQuorum.awaitFiring(application);
			Monitored.awaitHealth(application, Status.DOWN, "");
			assertThat(Monitored.gauge(application, "dqlite.cluster.leader.known")).isZero();
			assertThat(Alarm.named("DqliteNoMeters").value(application)).as("the instance still reports").isNotNaN();
			Awaiting.until("nothing is known about writes",
					() -> Double.isNaN(Monitored.gauge(application, "dqlite.cluster.stalled")));
			first.resume();
			second.resume();
			noQuorum.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
		});
	}

	@Test
	void memberFallsBehind() throws Exception {
		Alarm lagging = Alarm.named("DqliteLaggingMember");
		start(3, "--network-latency", "200ms");
		Monitored.application("nodes=" + addresses()).run((application) -> {
			JdbcTemplate jdbc = Monitored.jdbc(application);
			jdbc.execute("CREATE TABLE note (number INTEGER)");
			lagging.awaitSilence(application);
			NodeProcess follower = follower();
			follower.pause();
			for (int i = 0; i < 1010; i++) {
				jdbc.update("INSERT INTO note VALUES (?)", i);
			}
			lagging.awaitFiring(application);
			assertThat(lag(application, follower)).isGreaterThan(1000);
			assertThat(lag(application, leader())).isZero();
			follower.resume();
			Awaiting.until("it has caught up", () -> lag(application, follower) == 0);
			administration().remove(id(follower));
			Awaiting.until("its meter is gone",
					() -> application.getBean(MeterRegistry.class)
						.find("dqlite.cluster.members.lag")
						.tag("member", follower.address())
						.gauge() == null);
		});
	}

	@Test
	void leaderCannotCommit() throws Exception {
		Alarm stalled = Alarm.named("DqliteStalledCommits");
		// with this latency, the leader steps down after 30 s at the earliest
		start(2, "--network-latency", "2s");
		NodeProcess follower = follower();
		Monitored.application("nodes=" + addresses()).run((application) -> {
			JdbcTemplate jdbc = Monitored.jdbc(application);
			jdbc.execute("CREATE TABLE note (number INTEGER)");
			administration().add(99, NodeAddress.parse(FreePort.address()));
			stalled.awaitSilence(application);
			follower.pause();
			// A write only reaches the log while the lease lasts. A change of members
			// needs none.
			FutureTask<Boolean> removal = new FutureTask<>(() -> {
				administration().remove(99);
				return true;
			});
			new Thread(removal).start();
			CompletableFuture<Integer> write = CompletableFuture
				.supplyAsync(() -> jdbc.update("INSERT INTO note VALUES (1)"), (task) -> new Thread(task).start());
			stalled.awaitFiring(application);
			Monitored.awaitHealth(application, Monitored.BLOCKED, "has applied none");
			follower.resume();
			assertThat(removal).succeedsWithin(Awaiting.DEADLINE);
			assertThat(write).succeedsWithin(Awaiting.DEADLINE);
			stalled.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
		});
	}

	@Test
	void diskOfTheEmbeddedNodeFailsAndRecovers(CapturedOutput log) throws Exception {
		Alarm stopped = Alarm.named("failing disk");
		Alarm missing = Alarm.named("DqliteMissingVoter");
		start(2);
		Path data = this.directory.resolve("own");
		Monitored.application("node.data-dir=" + data, "node.join=" + addresses()).run((application) -> {
			missing.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
			lead(this.nodes.get(0));
			Path obstacle = Files.createDirectory(data.resolve("tmp-disk-probe.new"));
			for (String name : List.of("metadata1", "metadata2")) {
				// the node can't store the next term
				Files.deleteIfExists(data.resolve(name));
				Files.createDirectory(data.resolve(name));
			}
			lead(this.nodes.get(1));
			Health health = Monitored.awaitHealth(application, Monitored.WARNING, "does not respond");
			assertThat(health.getDetails()).containsKey("leader");
			assertThat(health.getDetails().get("node")).asString().contains("could not store its term and vote");
			missing.awaitFiring(application);
			assertThat(log).contains(stopped.names("has stopped replicating"));
			Files.delete(obstacle);
			missing.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
		});
	}

	@Test
	void countersOfLocksGoOnWithAnotherLeaderAndAfterItsRestart() throws Exception {
		start(3);
		String url = "jdbc:dqlite://" + addresses() + "/app";
		Sql.execute(url, "CREATE TABLE note (number INTEGER)");
		Monitored.application("nodes=" + addresses()).run((application) -> {
			MeterRegistry meters = application.getBean(MeterRegistry.class);
			Awaiting.until("locks are counted", () -> meters.find("dqlite.cluster.lock.hold").meter() != null);
			FunctionTimer holds = meters.get("dqlite.cluster.lock.hold").functionTimer();
			NodeProcess first = leader();
			write(url, 50, holds);
			lead(follower());
			write(url, 20, holds);
			first.kill();
			first.restart();
			lead(first);
			write(url, 10, holds);
			assertThat(holds.count()).isBetween(80.0, 99.0);
		});
	}

	private static void write(String url, int times, FunctionTimer holds) throws SQLException {
		double before = holds.count();
		try (Connection connection = DriverManager.getConnection(url)) {
			for (int i = 0; i < times; i++) {
				Sql.execute(connection, "INSERT INTO note VALUES (1)");
			}
		}
		Awaiting.until(times + " more are counted", () -> holds.count() >= before + times);
	}

	private void start(int count, String... arguments) throws Exception {
		for (int i = 0; i < count; i++) {
			List<String> all = new ArrayList<>(List.of(arguments));
			all.addAll(List.of("--address", FreePort.address()));
			if (i > 0) {
				all.addAll(List.of("--join", this.nodes.get(0).address()));
			}
			NodeProcess node = NodeProcess.launch(NodeProcess.Program.NODE, this.directory.resolve("node" + i), all);
			this.nodes.add(node);
			node.awaitReady();
		}
		Awaiting.until("all vote",
				() -> administration().members().stream().allMatch((member) -> member.role() == NodeRole.VOTER));
	}

	private String addresses() {
		return this.nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(this.nodes.stream().map((node) -> NodeAddress.parse(node.address())).toList(),
				Awaiting.DEADLINE);
	}

	private NodeProcess leader() throws IOException {
		String leader = administration().leader().toString();
		return this.nodes.stream().filter((node) -> node.address().equals(leader)).findFirst().orElseThrow();
	}

	private NodeProcess follower() throws IOException {
		NodeProcess leader = leader();
		return this.nodes.stream().filter((node) -> node != leader).findFirst().orElseThrow();
	}

	private long id(NodeProcess node) throws Exception {
		return administration().members()
			.stream()
			.filter((member) -> member.address().equals(node.address()))
			.findFirst()
			.orElseThrow()
			.id();
	}

	private void lead(NodeProcess node) {
		Awaiting.until(node + " leads", () -> {
			if (administration().leader().toString().equals(node.address())) {
				return true;
			}
			administration().transferLeadership(id(node));
			return false;
		});
	}

	private static double lag(ApplicationContext application, NodeProcess node) {
		return application.getBean(MeterRegistry.class)
			.get("dqlite.cluster.members.lag")
			.tag("member", node.address())
			.gauge()
			.value();
	}

}
