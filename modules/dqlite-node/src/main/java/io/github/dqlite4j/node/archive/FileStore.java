package io.github.dqlite4j.node.archive;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.function.ObjLongConsumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A store in a directory. A volume that is not mounted must not pass for an empty store.
 * So the directory itself is never created. What is in it gets the directory's group and
 * mode, without the rights of others.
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

	private FileStore(Path root) {
		this.root = root.toAbsolutePath().normalize();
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
			try (OutputStream out = Files.newOutputStream(temporary)) {
				Files.copy(file, out);
			}
			setRights(temporary, FILE_RIGHTS);
			sync(temporary);
			Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
			sync(folder);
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
		if (!Files.isDirectory(folder)) {
			checkRoot();
			Files.createDirectories(folder);
			sync(parent);
		}
		// also closes a folder in which an earlier release has left readable logs
		setRights(folder, FOLDER_RIGHTS);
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

	private static void sync(Path path) throws IOException {
		try (FileChannel channel = FileChannel.open(path)) {
			channel.force(true);
		}
	}

	@Override
	public void get(String name, Path file) throws IOException {
		checkRoot();
		Path object = this.root.resolve(name);
		try {
			Files.copy(object, file, StandardCopyOption.REPLACE_EXISTING);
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
					boolean isFolder = Files.isDirectory(file);
					each.accept(isFolder ? name + "/" : name, isFolder ? 0 : file.toFile().length());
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

}
