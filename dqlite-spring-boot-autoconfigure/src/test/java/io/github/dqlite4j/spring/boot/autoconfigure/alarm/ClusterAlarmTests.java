package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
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

	private final ClusterProcesses nodes = new ClusterProcesses();

	@TempDir
	private Path directory;

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void leaderHangsAndThenTheQuorumIsLost() throws Exception {
		Alarm changes = Alarm.named("DqliteFrequentLeaderChanges");
		Alarm noQuorum = Alarm.named("DqliteNoQuorum");
		start(3);
		Monitored.application("nodes=" + this.nodes.addressList()).run((application) -> {
			noQuorum.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
			double before = changes.value(application);
			NodeProcess first = this.nodes.leader();
			first.pause();
			Awaiting.until("the change is counted", () -> changes.value(application) > before);
			NodeProcess second = this.nodes.leader();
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
		Monitored.application("nodes=" + this.nodes.addressList()).run((application) -> {
			JdbcTemplate jdbc = Monitored.jdbc(application);
			jdbc.execute("CREATE TABLE note (number INTEGER)");
			lagging.awaitSilence(application);
			NodeProcess follower = this.nodes.followers().get(0);
			follower.pause();
			for (int i = 0; i < 1010; i++) {
				jdbc.update("INSERT INTO note VALUES (?)", i);
			}
			lagging.awaitFiring(application);
			assertThat(lag(application, follower)).isGreaterThan(1000);
			assertThat(lag(application, this.nodes.leader())).isZero();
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
		NodeProcess follower = this.nodes.followers().get(0);
		Monitored.application("nodes=" + this.nodes.addressList()).run((application) -> {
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
		Monitored.application("node.data-dir=" + data, "node.join=" + this.nodes.addressList()).run((application) -> {
			missing.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
			this.nodes.transferLeadershipTo(this.nodes.get(0));
			Path obstacle = Files.createDirectory(data.resolve("tmp-disk-probe.new"));
			for (String name : List.of("metadata1", "metadata2")) {
				// the node can't store the next term
				Files.deleteIfExists(data.resolve(name));
				Files.createDirectory(data.resolve(name));
			}
			this.nodes.transferLeadershipTo(this.nodes.get(1));
			Health health = Monitored.awaitHealth(application, Monitored.WARNING, "does not respond");
			assertThat(health.getDetails()).containsKey("leader");
			assertThat(health.getDetails().get("node")).asString().contains("could not store its term and vote");
			missing.awaitFiring(application);
			assertThat(log).contains(stopped.names("has stopped replicating"));
			Files.delete(data.resolve("metadata1"));
			Files.delete(data.resolve("metadata2"));
			Files.delete(obstacle);
			missing.awaitSilence(application);
			Monitored.awaitHealth(application, Status.UP, "");
		});
	}

	@Test
	void countersOfLocksGoOnWithAnotherLeaderAndAfterItsRestart() throws Exception {
		start(3);
		String url = "jdbc:dqlite://" + this.nodes.addressList() + "/app";
		Sql.execute(url, "CREATE TABLE note (number INTEGER)");
		Monitored.application("nodes=" + this.nodes.addressList()).run((application) -> {
			MeterRegistry meters = application.getBean(MeterRegistry.class);
			Awaiting.until("locks are counted", () -> meters.find("dqlite.cluster.lock.hold").meter() != null);
			FunctionTimer holds = meters.get("dqlite.cluster.lock.hold").functionTimer();
			NodeProcess first = this.nodes.leader();
			write(url, 50, holds);
			this.nodes.transferLeadershipTo(this.nodes.followers().get(0));
			write(url, 20, holds);
			first.kill();
			first.restart();
			this.nodes.transferLeadershipTo(first);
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
		this.nodes.start(count, this.directory, arguments);
		this.nodes.awaitVoters();
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.nodes.addressList()), Awaiting.DEADLINE);
	}

	private long id(NodeProcess node) throws Exception {
		return administration().members()
			.stream()
			.filter((member) -> member.address().equals(node.address()))
			.findFirst()
			.orElseThrow()
			.id();
	}

	private static double lag(ApplicationContext application, NodeProcess node) {
		return application.getBean(MeterRegistry.class)
			.get("dqlite.cluster.members.lag")
			.tag("member", node.address())
			.gauge()
			.value();
	}

}
