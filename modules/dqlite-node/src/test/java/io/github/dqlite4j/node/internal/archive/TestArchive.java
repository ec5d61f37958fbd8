package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.RunningNode;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.Seed;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An archive in a temporary directory, whose restores are read by a node that starts from
 * them.
 */
final class TestArchive {

	final Path root;

	final FailingStore store;

	final Archive archive;

	private final Path directory;

	TestArchive(Path directory) {
		this.directory = directory;
		this.root = directory.resolve("archive");
		this.root.toFile().mkdirs();
		this.store = new FailingStore(this.root);
		this.archive = new Archive(new FailingStore(this.root));
	}

	static String url(RunningNode node, String database) {
		return "jdbc:dqlite://" + node.address() + "/" + database;
	}

	static void copy(String url, String source, String target) throws Exception {
		new ClusterAdministration(new Cluster(DqliteUrl.parse(url)), Duration.ofSeconds(30))
			.copy(new DatabaseName(source), new DatabaseName(target));
	}

	DqliteNode.Builder node(String name) {
		return DqliteNode.builder(this.directory.resolve(name))
			.diskReserve(0)
			.archiveStore(this.store)
			.setting(NodeKey.ARCHIVE_INTERVAL, "100ms");
	}

	HistoryStore history() throws IOException {
		return new HistoryStore(new FailingStore(this.root), this.archive.historyIds().get(0));
	}

	Path file(Item item) throws IOException {
		return this.root.resolve(item.name(history().id()));
	}

	List<String> verify() throws IOException {
		return this.archive.verify(history().id(), Archive.Progress.NONE);
	}

	/**
	 * Run a statement, and wait until it can be restored.
	 * @return a time after its commit
	 */
	Instant commit(RunningNode node, String sql) throws SQLException {
		Instant begun = Instant.now();
		Sql.execute(url(node, "app"), sql);
		Instant committed = Instant.now();
		awaitCommitAfter(begun);
		return committed;
	}

	void awaitCommitAfter(Instant time) {
		Awaiting.until("the commit is archived",
				() -> this.archive.histories()
					.stream()
					.flatMap((history) -> history.spans().stream())
					.anyMatch((span) -> span.to().isAfter(time)));
	}

	Replayed replay(Moment moment) throws IOException {
		return this.archive.replay(null, moment, Files.createTempDirectory(this.directory, "files"),
				Archive.Progress.NONE);
	}

	/**
	 * Write the log of a history again with the times of another clock, which the engine
	 * only copies.
	 * @return the former times
	 */
	Set<Long> rewrite(HistoryStore history, LongUnaryOperator clock) throws IOException {
		Set<Long> times = new HashSet<>();
		Path file = this.directory.resolve("rewritten");
		for (Item log : history.catalog().logs()) {
			LogWriter writer = new LogWriter(Files.newOutputStream(file), log.first() - 1, 0);
			try (writer) {
				LogReader.read(log, CheckedFile.of(this.root.resolve(log.name(history.id()))), 0, (entry, pages) -> {
					times.add(entry.time());
					writer.write(new Entry(entry.index(), entry.term(), entry.kind(),
							entry.hasData() ? clock.applyAsLong(entry.time()) : 0, false, entry.database(),
							entry.source(), entry.pages(), entry.part()), pages);
					return true;
				});
			}
			history.delete(log);
			history.put(writer.item(), CheckedFile.of(file));
		}
		return times;
	}

	DqliteNode.Builder seeded(Replayed replayed) throws IOException {
		Path data = Files.createTempDirectory(this.directory, "restored");
		String address = FreePort.address();
		Seed.write(data, NodeIdentity.FOUNDER, address, replayed.files(), (bytes) -> {
		});
		new ClusterFile(data).begin(true);
		new IdentityFile(data).write(new NodeIdentity(NodeIdentity.FOUNDER, address, false, NodeIdentity.State.MEMBER));
		return DqliteNode.builder(data).address(address).diskReserve(0);
	}

	List<String> rows(Moment moment, String query) throws IOException, SQLException {
		try (DqliteNode node = seeded(replay(moment)).start()) {
			assertThat(Sql.rows(url(node, "app"), "PRAGMA integrity_check")).containsExactly("ok");
			return Sql.rows(url(node, "app"), query);
		}
	}

}
