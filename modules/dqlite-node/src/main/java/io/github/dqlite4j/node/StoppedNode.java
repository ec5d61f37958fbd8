package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.github.dqlite4j.node.directory.IdentityFile;
import io.github.dqlite4j.node.directory.NodeIdentity;
import io.github.dqlite4j.node.directory.RecoveryMarker;
import io.github.dqlite4j.node.raft.LogPosition;
import io.github.dqlite4j.node.raft.RaftDirectory;
import io.github.dqlite4j.node.raft.RaftState;
import io.github.dqlite4j.protocol.NodeInfo;

/**
 * A node as described by its data directory. Reading it changes nothing. The result may
 * be outdated if the node is running.
 *
 * @param directory the directory
 * @param id the id of the node
 * @param address the address of the node
 * @param state the content of its Raft files
 * @param recovered when the members in its log were last overwritten, as an ISO 8601
 * time; empty if never
 */
public record StoppedNode(Path directory, long id, String address, RaftState state, Optional<String> recovered) {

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
		if (!Files.isDirectory(directory)) {
			throw new NotDirectoryException(directory + " is not a directory");
		}
		Path real = directory.toRealPath();
		NodeIdentity identity = new IdentityFile(real).read();
		if (identity == null) {
			throw new IOException("The directory " + real + " has no " + IdentityFile.NAME
					+ ", so it is not the data directory of a node of this library.");
		}
		RecoveryMarker marker = RecoveryMarker.read(real);
		return new StoppedNode(real, identity.id(), identity.address(), RaftDirectory.read(real),
				Optional.ofNullable(marker).filter(RecoveryMarker::done).map((done) -> done.at().toString()));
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
				(file, attributes) -> file.getFileName().toString().equals(IdentityFile.NAME))) {
			return files.map((file) -> file.toAbsolutePath().getParent()).sorted().toList();
		}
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
	boolean isAlone() {
		return members().size() == 1 && members().get(0).id() == this.id;
	}

}
