package io.github.dqlite4j.node;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.JoinNotice;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the setting {@code restore}, and for founders beside an archive.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class RestoreAtStartTests {

	@TempDir
	private Path directory;

	private Instant afterThree;

	private Path backup;

	@BeforeEach
	void loseACluster() throws Exception {
		Files.createDirectory(this.directory.resolve("archive"));
		Files.createDirectory(this.directory.resolve("empty"));
		try (DqliteNode node = builder("lost", "").start()) {
			Ledger.create(node.address());
			Ledger.pay(node.address(), 3);
			this.afterThree = Instant.now();
			this.backup = new DatabaseBackup(
					new Cluster(DqliteUrl.parse("jdbc:dqlite://" + node.address() + "/ledger")), BackupListener.NONE)
				.run(this.directory.resolve("backup.db"))
				.file();
			Ledger.pay(node.address(), 2);
		}
	}

	@Test
	void restoredClusterWritesANewHistoryAndKeepsTheOld() throws Exception {
		assertStartsWith(5, "second", "latest");
		assertStartsWith(6, "third", "LATEST");
		assertStartsWith(3, "fourth", this.afterThree.atOffset(ZoneOffset.ofHours(2)).toString().replace('T', ' '));
		assertStartsWith(4, "fifth", "latest");
	}

	@Test
	void forgottenSettingDoesNotTakeTheClusterBackAgain() throws Exception {
		assertStartsWith(3, "second", this.afterThree.toString());
		assertRefused(builder("new", this.afterThree.toString()), "has already started from");
		assertStartsWith(3, "third", "ledger=" + this.backup);
		assertRefused(builder("new", "ledger=" + this.backup), "has already started from");
		assertStartsWith(3, "fourth", this.afterThree.plusNanos(1000).toString());
	}

	@Test
	void closedClusterIsArchivedAndRestoredWithoutItsReaders() throws Exception {
		ClusterSecret secret = ClusterSecret.generate();
		for (int run = 1; run <= 2; run++) {
			try (DqliteNode node = builder("closed" + run, "latest").tls(secret.forNode(null)).start();
					Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app", "",
							secret.text())) {
				ReaderId reader = ReaderId.random("reader" + run);
				assertThat(new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE,
						new ClientTls(secret.forClient(null)))
					.readersAfter(ReaderTable.add(reader))).containsExactly(reader);
				Sql.execute(connection, "create table if not exists t (n integer)", "insert into t values (1)");
				assertThat(Sql.number(connection, "select count(*) from t")).isEqualTo(run);
			}
		}
	}

	@Test
	void joinerWaitsForARestoreBeyondItsTimeout() throws Exception {
		String address = FreePort.address();
		CompletableFuture<DqliteNode> joiner = new CompletableFuture<>();
		ArchiveStore archive = ArchiveStore.open(archive("archive"), Map.of());
		Thread joining = new Thread(() -> {
			try {
				joiner.complete(DqliteNode.builder(this.directory.resolve("joiner"))
					.join(List.of(address))
					.joinTimeout(Duration.ofSeconds(1))
					.start());
			}
			catch (IOException ex) {
				joiner.completeExceptionally(ex);
			}
		});
		ArchiveStore slow = (ArchiveStore) Proxy.newProxyInstance(getClass().getClassLoader(),
				new Class<?>[] { ArchiveStore.class }, (proxy, method, arguments) -> {
					if (Files.exists(this.directory.resolve("new/restoring"))
							&& joining.getState() == Thread.State.NEW) {
						joining.start();
						joining.join(4000);
					}
					try {
						return method.invoke(archive, arguments);
					}
					catch (InvocationTargetException ex) {
						throw ex.getCause();
					}
				});
		try (DqliteNode founder = builder("new", "latest").setting(NodeKey.ARCHIVE, "")
			.archiveStore(slow)
			.address(address)
			.start(); DqliteNode joined = joiner.get()) {
			assertThat(WireProbe.leaderAt(joined.address())).isEqualTo(founder.address());
			NodeClient leader = new NodeClient(TcpAddress.resolve(address), Awaiting.DEADLINE);
			Awaiting.until("the log has the newest format", () -> leader.logFormat().current() == LogFormat.BUNDLED);
		}
	}

	@Test
	void existingDataStays() throws Exception {
		assertStartsWith(5, "lost", this.afterThree.toString());
		assertStartsWith(6, "lost", "ledger=" + this.backup);
	}

	@Test
	void foundsNothingInDoubt() {
		assertRefused(builder("new", ""), "set restore");
		assertRefused(builder("new", "2001-01-01T00:00Z"), "a time that can be reached");
		assertRefused(builder("new", "2026-01-01 10:00:00"), "with its offset");
		assertRefused(builder("new", "newest"), "write latest");
		assertRefused(builder("new", "latest").setting(NodeKey.ARCHIVE, ""), "has no archive");
		assertRefused(builder("new", this.afterThree.toString()).setting(NodeKey.ARCHIVE, archive("empty")),
				"Check the URL");
		assertRefused(builder("new", "latest").setting(NodeKey.ARCHIVE, archive("empty")), "remove restore");
		for (String restore : List.of("", "latest")) {
			assertRefused(builder("new", restore).setting(NodeKey.ARCHIVE, archive("unmounted")), "can't be read");
		}
	}

	@Test
	void takesOnlyASoundBackup() throws Exception {
		byte[] bytes = Files.readAllBytes(this.backup);
		bytes[bytes.length / 2] ^= 1;
		assertRefused(builder("new", "ledger=" + Files.write(this.backup, bytes)), "does not match its checksum");
		assertRefused(builder("new", "ledger=" + Files.writeString(this.backup, "text")), "no backup with a checksum");
		assertRefused(builder("new", "ledger=" + this.backup + "x"), "There is no file");
	}

	@Test
	void interruptedRestoreBeginsAgain() throws Exception {
		Path data = this.directory.resolve("killed");
		Files.writeString(Files.createDirectories(data.resolve("restoring")).resolve("half"), "x");
		NodeIdentity founder = new NodeIdentity(NodeIdentity.FOUNDER, FreePort.address(), true,
				NodeIdentity.State.CREATED);
		new IdentityFile(data).write(founder);
		Seed.write(data, founder.id(), founder.address(), Map.of("ledger", this.backup));
		Files.delete(data.resolve("metadata1"));
		assertRefused(builder("killed", ""), "set restore");
		assertStartsWith(5, "killed", "latest");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	void threeEmptyNodesComeBackAsOneCluster(boolean afterRehearsal) throws Exception {
		String history = new Archive(ArchiveStore.open(archive("archive"), Map.of())).historyIds().get(0);
		String restore = afterRehearsal ? "latest@" + history : "latest";
		if (afterRehearsal) {
			try (DqliteNode production = builder("lost", "latest").start()) {
				assertStartsWith(5, "staging", "latest");
				assertThat(Ledger.payments(production.address())).isEqualTo(5);
			}
			assertRefused(builder("new", "latest"), "is ambiguous");
		}
		List<String> addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
		ExecutorService threads = Executors.newCachedThreadPool();
		List<Future<DqliteNode>> starts = addresses.stream()
			.map((address) -> threads
				.submit(() -> builder("node" + addresses.indexOf(address), restore).address(address)
					.join(addresses)
					.start()))
			.toList();
		threads.shutdown();
		try (DqliteNode a = starts.get(0).get();
				DqliteNode b = starts.get(1).get();
				DqliteNode c = starts.get(2).get()) {
			List<DqliteNode> founders = Stream.of(a, b, c).filter((node) -> node.id() == NodeIdentity.FOUNDER).toList();
			assertThat(founders).hasSize(1);
			founders.get(0).close();
			Ledger.pay(String.join(",", addresses), 1);
			assertThat(Ledger.payments(String.join(",", addresses))).isEqualTo(6);
		}
		assertStartsWith(6, "again", "latest");
	}

	@Test
	@Tag("slow")
	void memberWithoutJoinRestoresNoSecondCluster() throws Exception {
		try (DqliteNode first = builder("lost", "latest").start();
				DqliteNode second = builder("second", "latest").join(List.of(first.address())).start();
				ArchiveStore store = ArchiveStore.open(archive("archive"), Map.of())) {
			Awaiting.until("the archive knows of " + second,
					() -> JoinNotice.isIn(store, new Archive(store).historyIds().get(0)));
		}
		assertRefused(builder("new", "latest"), "Set join");
		String address = FreePort.address();
		try (DqliteNode alone = builder("new", "latest").address(address).join(List.of(address)).start()) {
			assertThat(Ledger.payments(alone.address())).isEqualTo(5);
		}
	}

	/**
	 * Also adds a payment.
	 */
	private void assertStartsWith(int payments, String name, String restore) throws Exception {
		try (DqliteNode node = builder(name, restore).start()) {
			assertThat(Ledger.payments(node.address())).isEqualTo(payments);
			Ledger.pay(node.address(), 1);
		}
	}

	private void assertRefused(DqliteNode.Builder builder, String message) {
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> builder.start().close())
			.withMessageContaining(message);
		assertThat(this.directory.resolve("new")).doesNotExist();
	}

	private DqliteNode.Builder builder(String name, String restore) {
		return DqliteNode.builder(this.directory.resolve(name))
			.diskReserve(0)
			.setting(NodeKey.ARCHIVE, archive("archive"))
			.setting(NodeKey.RESTORE, restore);
	}

	private String archive(String name) {
		return "file:" + this.directory.resolve(name);
	}

}
