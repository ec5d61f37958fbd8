package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailoverCluster;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests events on three nodes with a secret and an archive, and without retries.
 */
@Tag("slow")
@Timeout(600)
class EventFailoverTests {

	private static final ClusterSecret SECRET = ClusterSecret.generate();

	private static final ClientTls TLS = new ClientTls(SECRET.forClient(null));

	private static final long SEED = Long.getLong("dqlite.test.seed", 1);

	private static final List<Instance> instances = new ArrayList<>();

	private static FailoverCluster cluster;

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		cluster = new FailoverCluster(directory, SECRET.text());
		for (int i = 0; i < 3; i++) {
			instances.add(instance(SECRET.text()).ready());
		}
		instances.get(0)
			.jdbc()
			.execute(
					"create table journal (id int primary key, texts text); insert into journal values (1, ''); create table item (id bigserial primary key, n int)");
	}

	private static ClusterAdministration administration(String nodes) {
		return new ClusterAdministration(NodeAddress.parseList(nodes), Duration.ofSeconds(30), TLS);
	}

	private static Instance instance(String secret) {
		return new Instance(
				"jdbc:dqlite://" + cluster.relays() + "/app?allowedNodes=&applicationName=instance" + instances.size(),
				"spring.datasource.dqlite.secret=" + secret);
	}

	@AfterAll
	static void stop() throws IOException {
		instances.forEach(Instance::close);
		instances.clear();
		cluster.close();
	}

	@BeforeEach
	void heal() {
		cluster.heal();
		instances.forEach(Instance::drain);
	}

	/**
	 * Each transaction also appends its text to one row, which thus has the order of
	 * commits.
	 */
	@Test
	void everyInstanceGetsEachCommitOnceAndInOrder() throws Exception {
		Queue<String> committed = new ConcurrentLinkedQueue<>();
		AtomicBoolean stop = new AtomicBoolean();
		ExecutorService threads = Executors.newCachedThreadPool();
		try {
			List<Future<?>> writers = new ArrayList<>();
			IntStream.range(0, 6)
				.forEach((writer) -> writers.add(threads.submit(() -> write(writer, stop, committed))));
			for (int round = 0; round < 3; round++) {
				int goal = committed.size() + 60;
				Awaiting.until("the writers go on",
						() -> committed.size() > goal || writers.stream().anyMatch(Future::isDone));
				if (round < 2) {
					cluster.heal();
					cluster.killLeader();
				}
			}
			stop.set(true);
			for (Future<?> writer : writers) {
				writer.get();
			}
		}
		finally {
			stop.set(true);
			threads.shutdown();
		}
		List<String> order = List
			.of(instances.get(0).jdbc().queryForObject("select texts from journal", String.class).split(" "));
		assertThat(order).containsExactlyInAnyOrderElementsOf(committed);
		instances.forEach((instance) -> assertThat(instance.drain()).as("seed %d", SEED).isEqualTo(order));
	}

	private static void write(int writer, AtomicBoolean stop, Queue<String> committed) {
		Random random = new Random(SEED * 100 + writer);
		Instance instance = instances.get(writer % 3);
		for (int i = 0; !stop.get(); i++) {
			String text = writer + "." + i;
			int choice = random.nextInt(6);
			instance.inTransaction((status) -> {
				instance.publish(text);
				instance.jdbc().update("update journal set texts = texts || ?", text + " ");
				if (choice == 0) {
					status.setRollbackOnly();
				}
				else if (choice == 1) {
					Object savepoint = status.createSavepoint();
					instance.publish("undone");
					status.rollbackToSavepoint(savepoint);
				}
			});
			if (choice != 0) {
				committed.add(text);
			}
		}
	}

	/**
	 * The replay finds the first of its old positions free, but behind the readers, and
	 * the second one taken. Its {@code lastval} makes the driver keep the IDs of other
	 * tables.
	 */
	@Test
	void replayedEventsComeAfterThoseThatCommittedMeanwhile() throws SQLException {
		Instance instance = instances.get(0);
		try (Connection other = cluster.connect("app")) {
			instance.inTransaction((status) -> {
				instance.publish("first");
				instance.publish("second");
				instance.jdbc().update("insert into item (n) values (1)");
				instance.jdbc().queryForObject("select lastval()", Long.class);
				cluster.killLeaderAndRun(other, SqlParser.verbatim(
						"insert into vc_dqlite_event (rowid, token, origin, type, payload) select max(rowid) + 2, 1, 1, type, json_object('text', 'meanwhile') from vc_dqlite_event"));
				instances.get(1).await("meanwhile");
			});
		}
		assertThat(instances.get(1).drain()).containsExactly("meanwhile", "first", "second");
	}

	@Test
	void instanceWithAReadersTokenListensButCannotPublish() throws Exception {
		ReaderId id = ReaderId.random("dashboard");
		administration(cluster.nodes()).readersAfter(ReaderTable.add(id));
		try (Instance reader = instance(TLS.tokenOf(id))) {
			reader.awaitPoll();
			assertThatThrownBy(() -> reader.publish("refused")).hasStackTraceContaining("can only query");
			instances.get(0).publish("heard");
			assertThat(reader.await("heard")).doesNotContain("refused");
		}
	}

	/**
	 * A recovered cluster may lack commits that had no event, so its log looks untouched.
	 */
	@Test
	void recoveryIsReportedButARestartIsNot(@TempDir Path directory) throws IOException {
		try (NodeProcess node = NodeProcess.launch(directory.resolve("node"), "--address", FreePort.address())
			.awaitReady(); Instance instance = new Instance("jdbc:dqlite://" + node.address() + "/app").ready()) {
			node.stop();
			node.restart();
			assertThat(instance.drain()).isEmpty();
			node.stop();
			// what a recovery does to the node that survives
			ClusterFile file = new ClusterFile(node.directory());
			file.renew(file.identity());
			node.restart();
			instance.awaitPoll();
			assertThat(instance.drain()).containsExactly(Instance.MISSED);
		}
	}

}
