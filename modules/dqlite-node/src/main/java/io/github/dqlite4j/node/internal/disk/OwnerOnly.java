package io.github.dqlite4j.node.internal.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files of a node from the other users of the machine.
 */
public final class OwnerOnly {

	private static final Logger logger = LoggerFactory.getLogger(OwnerOnly.class);

	/**
	 * What a node or a development node has in its directory.
	 */
	private static final Pattern OF_NODE = Pattern.compile("dqlite-(node\\.|members\\.|lock|libraries-|download-).*"
			+ "|metadata[12](\\.new)?|open-\\d+|\\d{16}-\\d{16}|pages|(snapshot|tmp|corrupt)-.*"
			+ "|archive-spool|restoring|salvage|set-aside|development-node\\.lock|.*\\.sqlite(-wal|-shm)?|dump\\d+\\.tmp");

	private static final Set<PosixFilePermission> OF_OWNER = PosixFilePermissions.fromString("rwx------");

	private static final int STICKY = 01000;

	private OwnerOnly() {
	}

	/**
	 * Return the attributes with which to create a file.
	 * @param file the file
	 * @return none on Windows, where it inherits from its {@linkplain #closeDataDirectory
	 * directory}
	 */
	public static FileAttribute<?>[] file(Path file) {
		return attributes(file, "rw-------");
	}

	/**
	 * Return the attributes with which to create a directory.
	 * @param directory the directory
	 * @return none on Windows
	 */
	public static FileAttribute<?>[] directory(Path directory) {
		return attributes(directory, "rwx------");
	}

	private static FileAttribute<?>[] attributes(Path path, String mode) {
		return isPosix(path)
				? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(mode)) }
				: new FileAttribute<?>[0];
	}

	/**
	 * Close the files of a node that are open to others, and then their directory. A
	 * directory that also serves something else, such as the working directory or
	 * {@code /tmp}, keeps its mode.
	 * @param directory the data directory
	 */
	public static void closeDataDirectory(Path directory) {
		try (Stream<Path> files = Files.list(directory)) {
			boolean isShared = isPosix(directory)
					&& ((Integer) Files.getAttribute(directory, "unix:mode") & STICKY) != 0;
			for (Path file : files.toList()) {
				if (!OF_NODE.matcher(file.getFileName().toString()).matches()) {
					isShared |= !file.endsWith("lost+found");
				}
				else if (!Files.isSymbolicLink(file)) {
					close(file);
				}
			}
			if (!isShared) {
				close(directory);
			}
		}
		catch (IOException | UncheckedIOException ex) {
			logger.warn("The files in {} can't be listed, and may be open to other users", directory, ex);
		}
	}

	/**
	 * Take all permissions from others, as far as this user may. The top of a volume
	 * often belongs to root, and some file systems have no permissions.
	 * @param path a file or directory
	 */
	public static void close(Path path) {
		try {
			if (isPosix(path)) {
				Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
				if (permissions.retainAll(OF_OWNER)) {
					Files.setPosixFilePermissions(path, permissions);
				}
			}
			else {
				Files.getFileAttributeView(path, AclFileAttributeView.class).setAcl(List.of(allowThisUser(path)));
			}
		}
		catch (IOException ex) {
			logger.debug("The permissions of {} stay as they are", path, ex);
		}
	}

	/**
	 * The owner would not do: on Windows, that can be the group of administrators.
	 */
	private static AclEntry allowThisUser(Path path) throws IOException {
		return AclEntry.newBuilder()
			.setType(AclEntryType.ALLOW)
			.setPrincipal(path.getFileSystem()
				.getUserPrincipalLookupService()
				.lookupPrincipalByName(System.getProperty("user.name")))
			.setPermissions(AclEntryPermission.values())
			.setFlags(Files.isDirectory(path) ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
					: Set.of())
			.build();
	}

	private static boolean isPosix(Path path) {
		return path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

}
