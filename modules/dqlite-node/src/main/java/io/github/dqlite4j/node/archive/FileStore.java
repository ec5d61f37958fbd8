package io.github.dqlite4j.node.archive;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ObjLongConsumer;
import java.util.zip.CheckedOutputStream;

import io.github.dqlite4j.client.backup.internal.PacedOutput;
import io.github.dqlite4j.node.archive.internal.NameChecksum;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in a directory. A volume that is not mounted must not pass for an empty store.
 * So the directory itself is never created. What is in it gets the directory's group and
 * mode, without the rights of others.
 * <p>
 * If the sync of a folder fails, its new name is visible, but may be gone after a power
 * failure. A second sync can succeed without writing anything. So such an object is
 * written again before it is listed, and such a folder is created again.
 */
final class FileStore implements ArchiveStore {

	private static final String UNFINISHED = ".unfinished";

	private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

	private static final int OWNER_RIGHTS = 0700;

	private static final int FILE_RIGHTS = 0660;

	/** Includes the bit with which a folder passes its group on. */
	private static final int FOLDER_RIGHTS = 02770;

	private static final Logger logger = LoggerFactory.getLogger(FileStore.class);

	private final Path root;

	private final Sync sync;

	/** The objects and folders whose names may not be on the disk. */
	private final Set<Path> unsynced = ConcurrentHashMap.newKeySet();

	private FileStore(Path root) {
		this(root, FileStore::force);
	}

	FileStore(Path root, Sync sync) {
		this.root = root.toAbsolutePath().normalize();
		this.sync = sync;
	}

	static FileStore of(String url) {
		String path = url.substring("file:".length());
		if (path.isBlank() || path.startsWith("~") || path.startsWith("//") && !path.startsWith("///")
				|| path.contains("?")) {
			throw new IllegalArgumentException("The archive '" + url
					+ "' names no directory of this machine: write file:/DIRECTORY, without a host, '~' or '?'");
		}
		try {
			return new FileStore(Path.of(new URI(url.replace("#", "%23")).getSchemeSpecificPart()));
		}
		catch (URISyntaxException ex) {
			// a path as it is typed, such as one with spaces
			return new FileStore(Path.of(path));
		}
	}

	@Override
	public void put(String name, Path file) throws IOException {
		checkRoot();
		Path target = this.root.resolve(name);
		Path folder = target.resolveSibling("");
		Path unfinished = this.root.resolve(UNFINISHED);
		create(folder);
		create(unfinished);
		removeAbandoned(unfinished);
		Path temporary = Files.createTempFile(unfinished, "", "");
		try {
			NameChecksum checksum = new NameChecksum(name);
			try (OutputStream out = new PacedOutput(Files.newOutputStream(temporary), () -> this.sync.run(temporary))) {
				Files.copy(file, new CheckedOutputStream(out, checksum.content()));
			}
			checksum.verify(file);
			setRights(temporary, FILE_RIGHTS);
			this.sync.run(temporary);
			Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
			syncName(target);
		}
		finally {
			Files.deleteIfExists(temporary);
		}
	}

	private void create(Path folder) throws IOException {
		Path parent = folder.getParent();
		if (parent == null || folder.equals(this.root)) {
			return;
		}
		create(parent);
		if (this.unsynced.contains(folder)) {
			removeIfEmpty(folder);
		}
		if (!Files.isDirectory(folder) || this.unsynced.contains(folder)) {
			checkRoot();
			Files.createDirectories(folder);
			syncName(folder);
		}
		// also closes a folder in which an earlier release has left readable logs
		setRights(folder, FOLDER_RIGHTS);
	}

	private static void removeIfEmpty(Path folder) throws IOException {
		try {
			Files.deleteIfExists(folder);
		}
		catch (DirectoryNotEmptyException ex) {
			logger.trace("Another node already uses {}", folder, ex);
		}
	}

	private void syncName(Path path) throws IOException {
		try {
			this.sync.run(path.resolveSibling(""));
			this.unsynced.remove(path);
		}
		catch (IOException ex) {
			this.unsynced.add(path);
			throw ex;
		}
	}

	/**
	 * Return whether the name of an object is on the disk, if need be by writing it
	 * again. An object for which that fails is not listed, so its writer repeats it and
	 * hears of the error. The listing goes on, because a full store needs it for pruning.
	 */
	private boolean isDurable(Path object) {
		try {
			if (this.unsynced.contains(object)) {
				put(this.root.relativize(object).toString(), object);
			}
			return true;
		}
		catch (IOException ex) {
			logger.debug("{} can't be written again", object, ex);
			return false;
		}
	}

	private void setRights(Path path, int most) {
		try {
			int mode = ((int) Files.getAttribute(this.root, "unix:mode") | OWNER_RIGHTS) & most;
			Object group = Files.getAttribute(this.root, "unix:gid");
			if (!group.equals(Files.getAttribute(path, "unix:gid"))) {
				Files.setAttribute(path, "unix:mode", mode & OWNER_RIGHTS);
				Files.setAttribute(path, "unix:gid", group);
			}
			Files.setAttribute(path, "unix:mode", mode);
		}
		catch (IOException | UnsupportedOperationException ex) {
			// some mounts have fixed rights, and only a member can give a file to a group
			logger.trace("{} does not get the mode or group of {}", path, this.root, ex);
		}
	}

	private IOException denied(AccessDeniedException ex) {
		return new IOException("The user " + System.getProperty("user.name") + " may not read " + ex.getFile()
				+ ". Run as the user of the nodes, or as a member of the group of " + this.root, ex);
	}

	private static void removeAbandoned(Path unfinished) throws IOException {
		long limit = System.currentTimeMillis() - ABANDONED_AFTER.toMillis();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(unfinished)) {
			for (Path file : files) {
				if (file.toFile().lastModified() < limit) {
					Files.deleteIfExists(file);
				}
			}
		}
	}

	private static void force(Path path) throws IOException {
		try (FileChannel channel = FileChannel.open(path)) {
			channel.force(true);
		}
	}

	@Override
	public void get(String name, Path file) throws IOException {
		checkRoot();
		Path object = this.root.resolve(name);
		try (InputStream in = Files.newInputStream(object); OutputStream out = Files.newOutputStream(file)) {
			in.transferTo(out);
		}
		catch (AccessDeniedException ex) {
			throw Files.isReadable(object) ? ex : denied(ex);
		}
	}

	@Override
	public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
		checkRoot();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.root.resolve(folder))) {
			for (Path file : files) {
				String name = file.getFileName().toString();
				if (name.compareTo(after) > 0) {
					describe(file, name, each);
				}
			}
		}
		catch (NoSuchFileException ex) {
			checkRoot();
		}
		catch (AccessDeniedException ex) {
			throw denied(ex);
		}
		catch (DirectoryIteratorException ex) {
			throw new IOException("The folder " + folder + " of " + this + " can't be listed", ex);
		}
	}

	private void describe(Path file, String name, ObjLongConsumer<String> each) throws IOException {
		try {
			BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
			if (attributes.isDirectory()) {
				each.accept(name + "/", 0);
			}
			else if (isDurable(file)) {
				each.accept(name, attributes.size());
			}
		}
		catch (NoSuchFileException ex) {
			logger.trace("{} was deleted during the listing", file, ex);
		}
	}

	@Override
	public void delete(String name) throws IOException {
		checkRoot();
		Files.deleteIfExists(this.root.resolve(name));
	}

	private void checkRoot() throws IOException {
		if (Files.isRegularFile(this.root)) {
			throw new IOException(this.root + " is a file. Name a directory for the archive");
		}
		if (!Files.isDirectory(this.root)) {
			throw new IOException("The directory " + this.root + " does not exist. Mount its volume, or create it");
		}
	}

	@Override
	public String toString() {
		return "file:" + this.root;
	}

	/**
	 * Forces a file or folder to the disk.
	 */
	@FunctionalInterface
	interface Sync {

		void run(Path path) throws IOException;

	}

}
