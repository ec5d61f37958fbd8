package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.directory.DataDirectory;
import io.github.dqlite4j.node.directory.IdentityFile;
import io.github.dqlite4j.node.directory.MembersFile;
import io.github.dqlite4j.node.directory.NodeIdentity;
import io.github.dqlite4j.node.engine.NativeNode;
import io.github.dqlite4j.node.engine.NativeNode.NativeException;
import io.github.dqlite4j.node.internal.cluster.ClusterFile;
import io.github.dqlite4j.node.raft.RaftDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a suspended node a data directory from which it can start. An engine that has
 * stopped after a fault keeps its memory until the files are known to have all of it. If
 * they were deleted or damaged meanwhile, it writes them again.
 * <p>
 * A directory that still exists elsewhere is awaited instead. If the node wrote into the
 * mount point of a missing volume, the volume would hide those commits when it returns.
 */
final class DirectoryRescue {

	private static final Logger logger = LoggerFactory.getLogger(DirectoryRescue.class);

	private final DataDirectory directory;

	private final NodeService stopped;

	/** Whether the path leads to another directory than the one in which it has run. */
	private boolean isReplaced;

	DirectoryRescue(DataDirectory directory, NodeService stopped) {
		this.directory = directory;
		this.stopped = stopped;
	}

	/**
	 * Make sure that the directory exists and is locked.
	 * @throws IOException if the node must wait; the message says for what
	 */
	void findDirectory() throws IOException {
		if (this.directory.isInPlace()) {
			return;
		}
		Path path = this.directory.path();
		boolean hasNode = DataDirectory.holdsNode(path);
		if (!hasNode && this.directory.existsElsewhere()) {
			throw new IOException("The data directory " + path + " was moved or unmounted. Put it back. If it is not to"
					+ " return, delete it where it is now: the node then writes its data again from memory.");
		}
		if (hasNode && !isOwn()) {
			throw new IOException("The data directory " + path + " now has the files of another node. Move them away.");
		}
		this.isReplaced = true;
		this.directory.lockAgain();
	}

	private boolean isOwn() throws IOException {
		NodeIdentity found = this.directory.readIdentity();
		ClusterIdentity cluster = new ClusterFile(this.directory.path()).identity();
		return (found == null || found.id() == this.stopped.identity().id())
				&& (cluster == null || cluster.equals(this.stopped.membership().cluster().identity()));
	}

	/**
	 * Write what the directory lacks, and then free the memory of the engine.
	 */
	void run() throws IOException {
		restoreOwnFiles();
		NativeNode engine = this.stopped.engine();
		long stored = engine.storedIndex();
		if (stored >= 0 && (this.isReplaced || !hasAll(stored)) && engine.hasAllPages()) {
			rewrite(engine, stored);
		}
		engine.releaseMemory();
	}

	/**
	 * Do the same for a node that is being closed, and can't wait for its disk.
	 */
	void runForTheLastTime() {
		NativeNode engine = this.stopped.engine();
		try {
			if (engine.storedIndex() >= 0) {
				findDirectory();
				this.directory.probe();
				run();
			}
		}
		catch (IOException ex) {
			logger.error("The dqlite node is closed, and could not make sure that {} has all its data. Its next start"
					+ " checks the files. The cause: {}", this.directory.path(), ex.toString());
		}
		finally {
			engine.releaseMemory();
		}
	}

	private void restoreOwnFiles() throws IOException {
		Path path = this.directory.path();
		ClusterIdentity cluster = this.stopped.membership().cluster().identity();
		if (cluster != null && Files.notExists(path.resolve(ClusterFile.NAME))) {
			new ClusterFile(path).write(new ClusterFile.Content(cluster, true));
		}
		if (Files.notExists(path.resolve(MembersFile.NAME))) {
			this.directory.membersFile().write(this.stopped.membership().members());
		}
		if (Files.notExists(path.resolve(IdentityFile.NAME))) {
			this.directory.writeIdentity(this.stopped.identity().in(NodeIdentity.State.MEMBER));
		}
	}

	private boolean hasAll(long stored) throws IOException {
		StoppedNode files = StoppedNode.read(this.directory.path());
		return files.isWhole() && !files.hasDamagedPages() && files.last().index() >= stored;
	}

	/**
	 * The record of the progress stays, so that a start notices if this was cut short.
	 */
	private void rewrite(NativeNode engine, long stored) throws IOException {
		DirectoryRepair repair = new DirectoryRepair(this.directory.path());
		for (Path file : this.directory.engineFiles()) {
			if (!file.endsWith(RaftDirectory.PROGRESS)) {
				repair.setAside(file.getFileName().toString());
			}
		}
		try {
			engine.rescue();
		}
		catch (NativeException ex) {
			throw new IOException(ex.getMessage(), ex);
		}
		if (!hasAll(stored)) {
			throw new IOException("The files that were written into " + this.directory.path() + " are lost again.");
		}
		logger
			.warn("The data directory {} had lost files. The dqlite node has written all its data again from memory.{}"
					+ " Find out what has deleted or damaged them.", this.directory.path(), repair.describe());
	}

	/**
	 * A step on the way to the next start.
	 */
	@FunctionalInterface
	interface Step {

		void run(DirectoryRescue rescue) throws IOException;

	}

}
