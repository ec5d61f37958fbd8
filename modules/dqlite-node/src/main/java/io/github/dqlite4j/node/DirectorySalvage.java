package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.databases.DamagedDatabases;
import io.github.dqlite4j.node.internal.databases.DamagedDatabases.Database;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.raft.PagedSeed;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.repair.DirectoryRepair;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.node.internal.salvage.Completion;
import io.github.dqlite4j.node.internal.salvage.DatabaseSalvage;
import io.github.dqlite4j.node.internal.salvage.Outcome;
import io.github.dqlite4j.node.internal.transport.LocalAddress;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.node.internal.transport.PlainTransport;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * Replaces the files of a node that has damaged pages by those of an only member with all
 * rows that can be read. These are first made in the folder {@code salvage}, so the
 * losses are known before anything is changed.
 * <p>
 * The replacement begins with the record of the progress. The new one names a later entry
 * than the old files have, so the node can't start until all new files are there. As long
 * as the directory has the same record as the folder, the replacement can be repeated.
 */
final class DirectorySalvage {

	private static final String FOLDER = "salvage";

	/** Enough to index or check any database. */
	private static final Duration STATEMENT_TIMEOUT = Duration.ofDays(7);

	private final Path directory;

	private final Path folder;

	private final Path result;

	DirectorySalvage(Path directory) {
		this.directory = directory;
		this.folder = directory.resolve(FOLDER);
		this.result = this.folder.resolve("result");
	}

	/**
	 * Make the new files.
	 * @param others other members, which may have the pages
	 * @return what has become of each database
	 */
	List<Outcome> prepare(Engine engine, StoppedNode node, List<StoppedNode> others) throws IOException {
		delete(this.folder);
		Files.createDirectory(this.folder,
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
		List<DamagedDatabases> members = new ArrayList<>();
		try (DamagedDatabases own = open(node)) {
			for (StoppedNode other : others) {
				String snapshot = other.state().sources().snapshot();
				if (snapshot == null || RaftDirectory.isPaged(other.directory().resolve(snapshot))) {
					members.add(open(other));
					members.get(members.size() - 1).load(List.of());
				}
			}
			own.load(members);
			return save(engine, node, own.byName());
		}
		finally {
			for (DamagedDatabases member : members) {
				member.close();
			}
		}
	}

	private DamagedDatabases open(StoppedNode node) throws IOException {
		return new DamagedDatabases(node.directory(), node.state(), Files.createTempDirectory(this.folder, "log"));
	}

	/**
	 * Guessed pages can contradict the others, as by a unique value in two rows. Their
	 * database is then saved again without them.
	 */
	private List<Outcome> save(Engine engine, StoppedNode node, Map<String, Database> databases) throws IOException {
		Set<String> withoutGuesses = new HashSet<>();
		while (true) {
			List<Outcome> outcomes = write(node, databases, withoutGuesses);
			if (complete(engine, node, outcomes, withoutGuesses)) {
				requireSoundResult();
				return outcomes;
			}
		}
	}

	private void requireSoundResult() throws IOException {
		List<String> problems = RaftDirectory.read(this.result).problems();
		if (!problems.isEmpty()) {
			throw new IOException("The disk has damaged the new files in " + this.result + ". "
					+ String.join(" ", problems) + " Copy " + this.directory
					+ " to a sound disk, and recover the copy. Nothing was changed.");
		}
	}

	private List<Outcome> write(StoppedNode node, Map<String, Database> databases, Set<String> withoutGuesses)
			throws IOException {
		delete(this.result);
		List<Outcome> outcomes = new ArrayList<>();
		try (PagedSeed seed = new PagedSeed(Files.createDirectory(this.result))) {
			for (Map.Entry<String, Database> each : databases.entrySet()) {
				outcomes.add(DatabaseSalvage.copy(each.getKey(), each.getValue(),
						!withoutGuesses.contains(each.getKey()), seed));
			}
			RaftState state = node.state();
			seed.finish(node.id(), node.address(), new LogPosition(Math.max(state.term(), state.recorded().term()),
					Math.max(state.last().index(), state.recorded().last()) + 1));
		}
		return outcomes;
	}

	/**
	 * Run the engine on the new files, on a socket that only this process can use.
	 * @return {@code false} if a database was added to those without guesses
	 */
	private boolean complete(Engine engine, StoppedNode node, List<Outcome> outcomes, Set<String> withoutGuesses)
			throws IOException {
		LocalAddress address = new LocalAddress("dqlite4j-" + UUID.randomUUID());
		NodeOptions settings = NodeOptions.of(this.result).with(NodeKey.DISK_RESERVE, "0");
		NativeNode running = new NodeLauncher(engine, settings, new PlainTransport()).launch(this.result,
				node.identity().in(NodeIdentity.State.MEMBER), address);
		try (running) {
			for (Outcome outcome : outcomes.stream().filter(Outcome::isRebuilt).toList()) {
				try (NodeSession session = new NodeSession(address, STATEMENT_TIMEOUT)) {
					session.open(new DatabaseName(outcome.database()));
					new Completion(session, outcome).run();
				}
				catch (RefusedException | IllegalArgumentException ex) {
					if (withoutGuesses.add(outcome.database())) {
						return false;
					}
					throw new IOException("The indexes of the database " + outcome.database() + " can't be rebuilt. "
							+ ex.getMessage() + ". Check the free space in " + this.directory
							+ ", or restore a backup. Nothing was changed.", ex);
				}
			}
			for (Outcome outcome : outcomes.stream().filter(Outcome::isRebuilt).toList()) {
				try (NodeSession session = new NodeSession(address, STATEMENT_TIMEOUT)) {
					new Completion(session, outcome).nameBranch();
				}
			}
		}
		return true;
	}

	/**
	 * Return whether a replacement has begun, and may not have ended.
	 */
	boolean isReplacing() throws IOException {
		Path own = this.directory.resolve(RaftDirectory.PROGRESS);
		Path prepared = this.result.resolve(RaftDirectory.PROGRESS);
		return Files.exists(prepared) && Files.exists(own) && Files.mismatch(own, prepared) < 0;
	}

	/**
	 * Set the old files aside, and put the new ones in their place. The cluster gets its
	 * new identity before the node can start, so that no archive continues with other
	 * data.
	 */
	void replace() throws IOException {
		DirectoryRepair repair = new DirectoryRepair(this.directory);
		Path record = this.result.resolve(RaftDirectory.PROGRESS);
		repair.copyAside(RaftDirectory.PROGRESS);
		AtomicFile.write(this.directory.resolve(RaftDirectory.PROGRESS), Files.readAllBytes(record));
		ClusterFile cluster = new ClusterFile(this.directory);
		ClusterFile.Content content = cluster.read();
		if (content == null || content.replicated()) {
			cluster.renew(cluster.identity());
		}
		for (String name : RaftDirectory.files(this.directory)) {
			repair.setAside(name);
		}
		// in the order of their names, the snapshots come last
		for (String name : RaftDirectory.files(this.result)) {
			repair.takeOver(this.result.resolve(name));
		}
		Files.delete(record);
	}

	/**
	 * Delete the folder, unless an unfinished replacement needs it.
	 */
	void discard() throws IOException {
		if (!isReplacing()) {
			delete(this.folder);
		}
	}

	private static void delete(Path tree) throws IOException {
		if (Files.exists(tree)) {
			try (Stream<Path> files = Files.walk(tree)) {
				for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
					Files.delete(file);
				}
			}
		}
	}

}
