package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.directory.RecoveryMarker;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.jspecify.annotations.Nullable;

/**
 * A node as described by its data directory. Reading it changes nothing. The result may
 * be outdated if the node is running.
 *
 * @param directory the directory
 * @param identity the identity of the node
 * @param identityProblem what is wrong with the identity file, if the identity comes from
 * other files
 * @param lacksLog whether the node must have had a log, and has left no trace of it
 * @param state the content of its Raft files
 * @param recovered when the members in its log were last overwritten, as an ISO 8601
 * time; empty if never
 * @param cluster the identity of its cluster; empty if it knows none
 */
public record StoppedNode(Path directory, NodeIdentity identity, Optional<String> identityProblem, boolean lacksLog,
		RaftState state, Optional<String> recovered, Optional<ClusterIdentity> cluster) {

	/**
	 * How deep to search for data directories.
	 */
	private static final int DEPTH = 4;

	/**
	 * Read a data directory.
	 * @param directory the directory
	 * @return the node
	 * @throws IOException if it can't be read, or is not a data directory of this library
	 */
	public static StoppedNode read(Path directory) throws IOException {
		return read(directory, null, true);
	}

	/**
	 * Read a data directory whose node has a configured address.
	 * @param readsAllPages whether to check each page, however large the data is
	 */
	public static StoppedNode read(Path directory, @Nullable String address, boolean readsAllPages) throws IOException {
		return read(directory, address, readsAllPages ? RaftDirectory::read : RaftDirectory::readQuickly);
	}

	/**
	 * Read a data directory to save what can be saved.
	 */
	public static StoppedNode readForRecovery(Path directory) throws IOException {
		return read(directory, null, RaftDirectory::readForRecovery);
	}

	private static StoppedNode read(Path directory, @Nullable String address, Reader reader) throws IOException {
		if (!Files.isDirectory(directory)) {
			throw new NotDirectoryException(directory + " is not a directory");
		}
		Path real = directory.toRealPath();
		RaftState state = reader.read(real);
		NodeIdentity identity = null;
		String problem = "The file " + IdentityFile.NAME + " is missing.";
		try {
			identity = new IdentityFile(real).read();
		}
		catch (IdentityFile.MalformedIdentityException ex) {
			problem = "The file " + IdentityFile.NAME + " is damaged: " + ex.getMessage() + ".";
		}
		Optional<String> identityProblem = Optional.empty();
		if (identity == null) {
			identity = LostIdentity.rebuild(real, state, address, problem);
			identityProblem = Optional.of(problem);
		}
		RecoveryMarker marker = RecoveryMarker.read(real);
		return new StoppedNode(real, identity, identityProblem, lacksLog(real, identity, state), state,
				Optional.ofNullable(marker).filter(RecoveryMarker::done).map((done) -> done.at().toString()),
				Optional.ofNullable(new ClusterFile(real).identity()));
	}

	/**
	 * Without a record of its progress, only a spare and a new node may have no log.
	 */
	private static boolean lacksLog(Path directory, NodeIdentity identity, RaftState state) {
		return state.last().index() == 0 && state.hasAllEntries() && state.recorded().node() == 0
				&& identity.state() != NodeIdentity.State.CREATED
				&& (identity.id() == NodeIdentity.FOUNDER || new MembersFile(directory).read()
					.stream()
					.noneMatch((member) -> member.id() == identity.id() && member.role() == NodeRole.SPARE));
	}

	/**
	 * Find the data directories in a directory.
	 * @param root the directory, which may be one itself
	 * @return the data directories, sorted
	 * @throws IOException if it can't be read
	 */
	public static List<Path> find(Path root) throws IOException {
		if (!Files.isDirectory(root)) {
			throw new NotDirectoryException(root + " is not a directory");
		}
		try (Stream<Path> files = Files.find(root, DEPTH + 1,
				(file, attributes) -> file.endsWith(IdentityFile.NAME) || file.endsWith(MembersFile.NAME))) {
			return files.map((file) -> file.toAbsolutePath().getParent()).distinct().sorted().toList();
		}
	}

	/**
	 * Return the id of the node.
	 * @return the id
	 */
	public long id() {
		return this.identity.id();
	}

	/**
	 * Return the address of the node.
	 * @return the address
	 */
	public String address() {
		return this.identity.address();
	}

	/**
	 * Return a sentence for each damaged or missing file.
	 * @return the sentences; empty if there are none
	 */
	public List<String> problems() {
		List<String> problems = new ArrayList<>(this.state.problems());
		if (this.lacksLog) {
			problems.add("The log is missing: there is no segment and no snapshot.");
		}
		this.identityProblem.ifPresent(problems::add);
		return problems;
	}

	/**
	 * Return whether all entries that the node has written can be read.
	 * @return {@code true} also if files are damaged that others make up for
	 */
	public boolean hasAllEntries() {
		return this.state.hasAllEntries() && !this.lacksLog;
	}

	/**
	 * Return whether the node can start with its own files. Its vote only matters if
	 * there are other members.
	 * @return {@code true} also if files are damaged that others make up for
	 */
	public boolean isWhole() {
		return hasAllEntries() && (this.state.findings().lostVote().isEmpty() || isAlone());
	}

	/**
	 * Return whether the snapshot that a start uses has damaged pages, as far as they
	 * were read. They do not keep the node from starting, and no other file has their
	 * content.
	 * @return {@code false} also if an older snapshot and the log make up for them
	 */
	public boolean hasDamagedPages() {
		return !this.state.findings().damagedPages().isEmpty();
	}

	/**
	 * Return the end of the log.
	 * @return the position of the last entry
	 */
	public LogPosition last() {
		return this.state.last();
	}

	/**
	 * Return the members of the cluster as this node knows them.
	 * @return the members; empty if the node has joined no cluster
	 */
	public List<NodeInfo> members() {
		return this.state.configuration().members();
	}

	/**
	 * Return whether this node is the only one in its own list of members.
	 */
	public boolean isAlone() {
		return members().size() == 1 && members().get(0).id() == id();
	}

	@FunctionalInterface
	private interface Reader {

		RaftState read(Path directory) throws IOException;

	}

}
