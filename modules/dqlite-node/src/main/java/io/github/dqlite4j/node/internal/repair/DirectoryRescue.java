package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.NativeException;
import io.github.dqlite4j.node.internal.membership.Membership;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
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
public final class DirectoryRescue {

	private static final Logger logger = LoggerFactory.getLogger(DirectoryRescue.class);

	private final DataDirectory directory;

	private final NodeIdentity identity;

	private final NativeNode engine;

	private final Membership membership;

	/** Whether the path leads to another directory than the one in which it has run. */
	private boolean isReplaced;

	/**
	 * Prepare the rescue of a node that has started, for when it is suspended.
	 */
	public DirectoryRescue(DataDirectory directory, NodeIdentity identity, NativeNode engine, Membership membership) {
		this.directory = directory;
		this.identity = identity;
		this.engine = engine;
		this.membership = membership;
	}

	/**
	 * Make sure that the directory exists and is locked.
	 * @throws IOException if the node must wait; the message says for what
	 */
	public void findDirectory() throws IOException {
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
		return (found == null || found.id() == this.identity.id())
				&& (cluster == null || cluster.equals(this.membership.cluster().identity()));
	}

	/**
	 * Write what the directory lacks, and then free the memory of the engine.
	 */
	public void run() throws IOException {
		restoreOwnFiles();
		long stored = this.engine.storedIndex();
		if (stored >= 0 && (this.isReplaced || !hasAll(stored)) && this.engine.hasAllPages()) {
			rewrite(stored);
		}
		this.engine.releaseMemory();
	}

	/**
	 * Do the same for a node that is being closed, and can't wait for its disk.
	 */
	public void runForTheLastTime() {
		try {
			if (this.engine.storedIndex() >= 0) {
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
			this.engine.releaseMemory();
		}
	}

	private void restoreOwnFiles() throws IOException {
		Path path = this.directory.path();
		ClusterIdentity cluster = this.membership.cluster().identity();
		if (cluster != null && Files.notExists(path.resolve(ClusterFile.NAME))) {
			new ClusterFile(path).write(new ClusterFile.Content(cluster, true));
		}
		if (Files.notExists(path.resolve(MembersFile.NAME))) {
			this.directory.membersFile().write(this.membership.members());
		}
		if (Files.notExists(path.resolve(IdentityFile.NAME))) {
			this.directory.writeIdentity(this.identity.in(NodeIdentity.State.MEMBER));
		}
	}

	private boolean hasAll(long stored) throws IOException {
		StoppedNode files = StoppedNode.read(this.directory.path());
		return files.isWhole() && !files.hasDamagedPages() && files.last().index() >= stored;
	}

	/**
	 * The record of the progress stays, so that a start notices if this was cut short.
	 */
	private void rewrite(long stored) throws IOException {
		DirectoryRepair repair = new DirectoryRepair(this.directory.path());
		for (Path file : this.directory.engineFiles()) {
			if (!file.endsWith(RaftDirectory.PROGRESS)) {
				repair.setAside(file.getFileName().toString());
			}
		}
		try {
			this.engine.rescue();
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
	public interface Step {

		/**
		 * Take the step with the rescue of the suspended node.
		 */
		void run(DirectoryRescue rescue) throws IOException;

	}

}
