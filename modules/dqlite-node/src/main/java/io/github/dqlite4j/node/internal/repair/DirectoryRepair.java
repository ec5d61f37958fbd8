package io.github.dqlite4j.node.internal.repair;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.stream.StreamSupport;

import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.disk.AtomicFile;
import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.engine.NativeNode.NativeException;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.node.internal.raft.RaftState.Step;

/**
 * Changes the files of a damaged data directory. What it takes away goes to a directory
 * below {@code set-aside}. Each change is on the disk before the next one begins.
 */
public final class DirectoryRepair {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss.SSSSSS", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	private final Path directory;

	private final Path aside;

	/**
	 * Begin a repair, which has its own folder for what it takes away.
	 */
	public DirectoryRepair(Path directory) {
		this.directory = directory;
		this.aside = directory.resolve("set-aside").resolve(TIME.format(Instant.now()));
	}

	/**
	 * Leave the engine exactly the entries that can be read, with a term and an identity.
	 */
	public void keepReadablePart(StoppedNode node) throws IOException {
		RaftState state = node.state();
		restoreIdentity(node);
		for (Step step : state.findings().steps()) {
			if (step.length() < 0) {
				setAside(step.file());
			}
			else {
				shorten(step, !state.hasAllEntries());
			}
		}
		if (!state.findings().lostVote().isEmpty()) {
			for (Map.Entry<String, byte[]> file : state.newVoteFiles().entrySet()) {
				copyAside(file.getKey());
				AtomicFile.write(this.directory.resolve(file.getKey()), file.getValue());
			}
		}
		if (!state.recorded().stopped()) {
			writeAgain();
		}
	}

	/**
	 * After a failed sync, the system may keep bytes in its cache that it will never
	 * write. A start would read them, and confirm entries or a vote that the next power
	 * failure takes away. Only these files are read back without a sync that succeeded.
	 */
	private void writeAgain() throws IOException {
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory, "{metadata[12],open-[0-9]*}")) {
			for (Path file : StreamSupport.stream(files.spliterator(), false).toList()) {
				AtomicFile.writeAgain(file);
			}
		}
	}

	/**
	 * Write the identity file again if it is damaged or missing.
	 */
	public void restoreIdentity(StoppedNode node) throws IOException {
		if (node.identityProblem().isPresent()) {
			new IdentityFile(this.directory).write(node.identity());
		}
	}

	private void shorten(Step step, boolean losesData) throws IOException {
		if (losesData) {
			copyAside(step.file());
		}
		Path file = this.directory.resolve(step.file());
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			channel.truncate(step.length()).force(true);
		}
		Files.move(file, this.directory.resolve(step.newName()), StandardCopyOption.ATOMIC_MOVE);
		sync(this.directory);
	}

	/**
	 * Take a file out of the directory, if it exists.
	 */
	public void setAside(String name) throws IOException {
		if (Files.exists(this.directory.resolve(name))) {
			Files.move(this.directory.resolve(name), placeFor(name), StandardCopyOption.ATOMIC_MOVE);
			sync(this.aside);
			sync(this.directory);
		}
	}

	/**
	 * Put a file into the directory, and keep it where it is too.
	 */
	public void takeOver(Path file) throws IOException {
		Path target = this.directory.resolve(file.getFileName());
		try {
			Files.createLink(target, file);
		}
		catch (FileSystemException | UnsupportedOperationException ex) {
			// the file system has no links
			Files.copy(file, target);
		}
		sync(target);
		sync(this.directory);
	}

	/**
	 * Keep a copy of a file, if it exists.
	 */
	public void copyAside(String name) throws IOException {
		if (Files.exists(this.directory.resolve(name))) {
			sync(Files.copy(this.directory.resolve(name), placeFor(name)));
			sync(this.aside);
		}
	}

	private Path placeFor(String name) throws IOException {
		if (!Files.exists(this.aside)) {
			Files.createDirectories(this.aside, OwnerOnly.directory(this.aside));
			sync(this.aside.resolve(".."));
			sync(this.directory);
		}
		return this.aside.resolve(name);
	}

	private static void sync(Path path) throws IOException {
		try (FileChannel channel = FileChannel.open(path)) {
			channel.force(true);
		}
	}

	/**
	 * Make a stopped node the only member in its log, with the address of an identity.
	 */
	public static void overwriteMembers(Engine engine, Path directory, NodeIdentity identity)
			throws NodeStartException {
		try (NativeNode node = NativeNode.create(engine, identity.id(), identity.address(), directory)) {
			node.refuseDamagedFiles();
			node.recoverAsOnlyMember(identity.id(), identity.address());
			RaftDirectory.correctRecoveredTerm(directory);
		}
		catch (NativeException | IOException ex) {
			throw new NodeStartException(Reason.ENGINE_FAILED,
					"The members in the log of " + directory + " can't be overwritten. " + ex.getMessage() + ".",
					"Copy the directory before anything else is tried. Check the free space and the file system; the"
							+ " engine is " + engine + ".",
					ex);
		}
	}

	/**
	 * Return a sentence, after a space, on where the files went, or nothing.
	 */
	String describe() {
		return Files.exists(this.aside) ? " The old files are in " + this.aside + ", which the node no longer needs."
				: "";
	}

}
