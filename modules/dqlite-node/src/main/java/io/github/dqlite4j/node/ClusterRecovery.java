package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.DirectoryLock;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.directory.RecoveryMarker;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.repair.DirectoryRepair;
import io.github.dqlite4j.node.internal.repair.Rejoin;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.node.internal.salvage.Outcome;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;

/**
 * Recovers a cluster that has permanently lost more than half of its voters. The node
 * with the most advanced of the remaining data directories becomes the only member. The
 * others then join it with empty directories. A damaged directory counts with the part of
 * its log that can be read, so an only member can be recovered too. If it has damaged
 * pages, all rows on the other pages are {@linkplain #salvage(Path) saved}.
 * <p>
 * The recovered cluster has a new identity, which names the previous one.
 * <p>
 * All directories stay locked until {@link #close()}. To prevent a split cluster,
 * recovery is refused if a node is running, was recovered before, was removed from the
 * cluster, or belongs to another one.
 */
public final class ClusterRecovery implements AutoCloseable {

	private final List<DirectoryLock> locks = new ArrayList<>();

	private final List<StoppedNode> nodes = new ArrayList<>();

	private @Nullable List<Outcome> salvaged;

	private boolean changed;

	private ClusterRecovery() {
	}

	/**
	 * Lock and read the remaining data directories. Changes nothing except the lock
	 * files, unless it finishes a recovery that was interrupted.
	 * @param directories the remaining data directories of one cluster, at least one
	 * @return the recovery, which must be closed
	 * @throws NodeStartException if a node is running or its directory can't be written
	 * @throws IOException if a directory can't be read or the cluster must not be
	 * recovered; the message says why and what to do
	 */
	public static ClusterRecovery of(List<Path> directories) throws IOException {
		if (directories.isEmpty()) {
			throw new IOException("No data directory was found. Name the data directories of the remaining nodes.");
		}
		ClusterRecovery recovery = new ClusterRecovery();
		boolean usable = false;
		try {
			for (Path directory : directories) {
				// read the identity first, so that other directories get no lock file
				Path path = StoppedNode.readForRecovery(directory).directory();
				recovery.locks.add(DirectoryLock.acquire(path));
				finishReplacement(path);
				recovery.nodes.add(StoppedNode.readForRecovery(path));
			}
			recovery.nodes.sort(Comparator.comparing(StoppedNode::last)
				.thenComparing((node) -> !node.hasDamagedPages())
				.thenComparing(StoppedNode::isWhole)
				.reversed());
			recovery.check();
			usable = true;
			return recovery;
		}
		finally {
			if (!usable) {
				recovery.close();
			}
		}
	}

	/**
	 * Finish what a recovery that was confirmed has begun.
	 */
	private static void finishReplacement(Path directory) throws IOException {
		DirectorySalvage salvage = new DirectorySalvage(directory);
		if (salvage.isReplacing()) {
			salvage.replace();
			salvage.discard();
		}
	}

	/**
	 * Return the remaining nodes.
	 * @return the nodes, the most advanced one first
	 */
	public List<StoppedNode> nodes() {
		return List.copyOf(this.nodes);
	}

	/**
	 * Return the node that will be the only member.
	 * @return the most advanced node
	 */
	public StoppedNode survivor() {
		return this.nodes.get(0);
	}

	/**
	 * Return the voters whose data directories were not given, or have lost entries.
	 * @return the voters, according to the survivor
	 */
	public List<NodeInfo> missingVoters() {
		Set<Long> here = this.nodes.stream()
			.filter(StoppedNode::hasAllEntries)
			.map(StoppedNode::id)
			.collect(Collectors.toSet());
		return voters().stream().filter((voter) -> !here.contains(voter.id())).toList();
	}

	/**
	 * Return whether more than half of the voters remain. In that case the survivor has
	 * all acknowledged writes, and starting these nodes is enough.
	 * @return {@code true} if the remaining voters have a quorum
	 */
	public boolean hasQuorum() {
		return 2 * missingVoters().size() < voters().size();
	}

	/**
	 * Return whether acknowledged entries of the log may be lost. In a cluster of two,
	 * both voters have each of them, so one sound directory is enough if the other is not
	 * ahead.
	 * @return {@code false} if the survivor is known to have them all
	 */
	public boolean mayLoseData() {
		StoppedNode survivor = survivor();
		boolean isPair = voters().size() == 2 && survivor.members().equals(voters()) && this.nodes.size() == 2
				&& this.nodes.get(1).members().equals(survivor.members());
		return !hasQuorum() && !(isPair && survivor.hasAllEntries() && lastWritten() == survivor.last().index());
	}

	/**
	 * Return how far the longest log went before it was damaged.
	 * @return an index; greater than the survivor's last one if entries are known to be
	 * lost
	 */
	public long lastWritten() {
		return this.nodes.stream()
			.filter((node) -> !node.hasAllEntries())
			.mapToLong((node) -> node.state().recorded().last())
			.reduce(survivor().last().index(), Math::max);
	}

	private List<NodeInfo> voters() {
		return survivor().members().stream().filter((member) -> member.role() == NodeRole.VOTER).toList();
	}

	private void check() throws IOException {
		StoppedNode survivor = survivor();
		for (StoppedNode node : this.nodes) {
			checkMarker(node);
		}
		requireOneIdentity();
		Set<Long> ids = new HashSet<>();
		for (StoppedNode node : this.nodes) {
			if (!ids.add(node.id())) {
				throw new IOException("Two of the directories belong to the node " + Long.toUnsignedString(node.id())
						+ ", one of them is a copy. Name only the one that the node used last.");
			}
		}
		if (!survivor.hasAllEntries() && survivor.last().index() == 0) {
			throw new IOException("No part of the log in " + survivor.directory() + " can be read. "
					+ String.join(" ", survivor.problems())
					+ " Restore a backup into a node with an empty directory. Nothing was changed.");
		}
		if (survivor.members().isEmpty()) {
			throw new IOException("The node in " + survivor.directory()
					+ " has not joined a cluster: there is nothing in" + " its log to recover.");
		}
		if (survivor.isAlone() && survivor.isWhole() && !survivor.hasDamagedPages()) {
			throw new IOException("The node in " + survivor.directory() + " is the only member of its cluster already:"
					+ " there is nothing to recover. Start it."
					+ (survivor.problems().isEmpty() ? "" : " " + String.join(" ", survivor.problems())
							+ " The other files have all data, and the start repairs this."));
		}
		for (StoppedNode node : this.nodes) {
			if (survivor.members().stream().noneMatch((member) -> member.id() == node.id())) {
				throw new IOException(
						"The node in " + node.directory() + " is no member of the cluster that the node in "
								+ survivor.directory() + " belongs to. Name only directories of one cluster.");
			}
		}
	}

	private List<ClusterIdentity> identities() {
		return this.nodes.stream().flatMap((node) -> node.cluster().stream()).distinct().toList();
	}

	/**
	 * The members do not always tell: all founders have the same id, and a recovered node
	 * keeps its own.
	 */
	private void requireOneIdentity() throws IOException {
		if (identities().size() > 1) {
			throw new IOException("The directories belong to different clusters: " + this.nodes.stream()
				.flatMap((node) -> node.cluster().map((cluster) -> node.directory() + " to " + cluster).stream())
				.collect(Collectors.joining(", ")) + ". Name only directories of one cluster.");
		}
	}

	/**
	 * Reject a node that was recovered before, unless other nodes have joined it or its
	 * files were damaged since.
	 */
	private static void checkMarker(StoppedNode node) throws IOException {
		RecoveryMarker marker = RecoveryMarker.read(node.directory());
		if (marker == null || !node.isAlone() || !node.problems().isEmpty()) {
			return;
		}
		if (!marker.done()) {
			ClusterFile file = new ClusterFile(node.directory());
			ClusterFile.Content content = file.read();
			if (content == null || content.replicated()) {
				file.renew(file.identity());
			}
			new RecoveryMarker(marker.at(), marker.index(), true).write(node.directory());
		}
		throw new IOException("The node in " + node.directory() + " was recovered at " + marker.at() + " and no other"
				+ " node has joined it since: a second recovery would split the cluster. Start this node, and let the"
				+ " others join it with empty data directories.");
	}

	/**
	 * Find out what the damaged pages of the survivor cost. This writes the saved rows to
	 * a folder in its directory, which needs room for the data and is deleted by
	 * {@link #close()}. Nothing else is changed.
	 * @param library the file of the engine, or {@code null} to look it up
	 * @return the losses; none if the survivor has no damaged pages
	 * @throws IOException if the engine can't be loaded, or the rows can't be written
	 */
	public Salvage salvage(@Nullable Path library) throws IOException {
		StoppedNode survivor = survivor();
		List<Outcome> outcomes = this.salvaged;
		if (outcomes == null) {
			outcomes = survivor.hasDamagedPages() ? new DirectorySalvage(survivor.directory()).prepare(
					EngineLoader.shared().load(library, survivor.directory()), survivor,
					this.nodes.subList(1, this.nodes.size())) : List.of();
			this.salvaged = outcomes;
		}
		Map<String, List<String>> tables = new TreeMap<>();
		outcomes.forEach((outcome) -> tables.put(outcome.database(), outcome.tables()));
		tables.values().removeIf(List::isEmpty);
		return new Salvage(tables, outcomes.stream().flatMap((outcome) -> outcome.losses().stream()).toList(),
				outcomes.stream().flatMap((outcome) -> outcome.remarks().stream()).toList());
	}

	/**
	 * Overwrite the list of members in the survivor's log. If it has damaged pages,
	 * replace its files by the {@linkplain #salvage(Path) saved rows}.
	 * @param library the file of the engine, or {@code null} to look it up
	 * @throws NodeStartException if the engine can't be loaded or reports an error
	 * @throws IOException if the directory can't be written
	 */
	public void run(@Nullable Path library) throws IOException {
		if (this.changed) {
			throw new IllegalStateException("The recovery has already been run");
		}
		StoppedNode survivor = survivor();
		Engine engine = EngineLoader.shared().load(library, survivor.directory());
		salvage(library);
		RecoveryMarker marker = new RecoveryMarker(Instant.now().truncatedTo(ChronoUnit.SECONDS),
				survivor.last().index(), false);
		marker.write(survivor.directory());
		this.changed = true;
		DirectoryRepair repair = new DirectoryRepair(survivor.directory());
		if (survivor.hasDamagedPages()) {
			repair.restoreIdentity(survivor);
			DirectorySalvage salvage = new DirectorySalvage(survivor.directory());
			salvage.replace();
			salvage.discard();
		}
		else {
			repair.keepReadablePart(survivor);
			DirectoryRepair.overwriteMembers(engine, survivor.directory(), survivor.identity());
			if (!survivor.hasAllEntries()) {
				// until now, it has kept the node from starting with its shortened log
				repair.setAside(RaftDirectory.PROGRESS);
			}
		}
		StoppedNode recovered = StoppedNode.read(survivor.directory(), null, false);
		if (!recovered.isAlone()) {
			throw new IOException("The engine did not change the members in " + survivor.directory() + ": they are "
					+ recovered.members() + ". Repeat the recovery.");
		}
		new ClusterFile(survivor.directory()).renew(identities().stream().findFirst().orElse(null));
		new MembersFile(survivor.directory()).write(recovered.members());
		Files.deleteIfExists(survivor.directory().resolve(Rejoin.MARKER));
		new RecoveryMarker(marker.at(), marker.index(), true).write(survivor.directory());
	}

	/**
	 * Unlock the directories.
	 */
	@Override
	public void close() throws IOException {
		IOException failure = null;
		try {
			if (!this.locks.isEmpty() && !this.nodes.isEmpty() && survivor().hasDamagedPages()) {
				new DirectorySalvage(survivor().directory()).discard();
			}
		}
		catch (IOException ex) {
			failure = ex;
		}
		for (DirectoryLock lock : this.locks) {
			try {
				lock.discard();
			}
			catch (IOException ex) {
				failure = ex;
			}
		}
		this.locks.clear();
		if (failure != null) {
			throw failure;
		}
	}

	/**
	 * What damaged pages cost.
	 *
	 * @param tables the tables that have lost rows or may have, by their database;
	 * {@code sqlite_schema} stands for definitions
	 * @param losses a sentence for each of them
	 * @param remarks sentences on what else to check, such as foreign keys
	 */
	public record Salvage(Map<String, List<String>> tables, List<String> losses, List<String> remarks) {

	}

}
