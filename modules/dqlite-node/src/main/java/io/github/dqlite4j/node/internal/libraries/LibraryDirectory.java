package io.github.dqlite4j.node.internal.libraries;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A temporary directory for libraries, which only this user can access. A hardened
 * {@code /tmp} may be read-only or mounted {@code noexec}, so several places are tried.
 *
 * @param path the directory
 */
public record LibraryDirectory(Path path) implements AutoCloseable {

	/**
	 * The remedy if no place will do.
	 */
	public static final String REMEDY = "Set the system property java.io.tmpdir to a writable directory that is"
			+ " not mounted noexec and has 10 MB free.";

	private static final String PREFIX = "dqlite-libraries-";

	private static final Logger logger = LoggerFactory.getLogger(LibraryDirectory.class);

	/**
	 * Return the temporary directory, the data directory and the user's home. A data
	 * directory that does not exist yet is represented by its nearest parent that does.
	 */
	public static List<Path> places(@Nullable Path dataDirectory) {
		Path data = (dataDirectory != null) ? dataDirectory.toAbsolutePath().normalize() : null;
		while (data != null && !Files.exists(data)) {
			data = data.getParent();
		}
		// the home of a user without an entry in /etc/passwd is "?"
		Path home = Path.of(System.getProperty("user.home"));
		return Stream.of(Path.of(System.getProperty("java.io.tmpdir")), data, home.isAbsolute() ? home : null)
			.filter(Objects::nonNull)
			.distinct()
			.toList();
	}

	/**
	 * Create the directory in the first place that takes the content. Places in which
	 * another user could rename it come last, and are used with a warning: a container
	 * may have no others.
	 * @throws IOException with the reason for each place, if none will do
	 */
	public static LibraryDirectory create(List<Path> places, Content content) throws IOException {
		List<String> reasons = new ArrayList<>();
		Comparator<Path> privateFirst = Comparator.comparing((place) -> OtherUsers.findWritable(place) != null);
		for (Path place : places.stream().sorted(privateFirst).toList()) {
			try {
				return createIn(place.toRealPath(), content);
			}
			catch (IOException ex) {
				reasons.add(place + " (" + reason(ex) + ")");
			}
		}
		throw new IOException("no directory can hold the libraries: " + String.join(", ", reasons));
	}

	private static LibraryDirectory createIn(Path place, Content content) throws IOException {
		LibraryDirectory directory = new LibraryDirectory(Files.createTempDirectory(place, PREFIX));
		try {
			content.unpackInto(directory);
		}
		catch (IOException | RuntimeException ex) {
			directory.close();
			throw ex;
		}
		OtherUsers.warnIfWritable(directory.path);
		return directory;
	}

	private static String reason(IOException ex) {
		if (ex instanceof NoSuchFileException) {
			return "does not exist";
		}
		if (ex instanceof AccessDeniedException) {
			return "permission denied";
		}
		return String.valueOf((ex instanceof FileSystemException failure) ? failure.getReason() : ex.getMessage());
	}

	/**
	 * Remove the directories that killed processes have left in a data directory, whose
	 * lock the caller holds.
	 */
	public static void removeLeftovers(Path dataDirectory) {
		try (DirectoryStream<Path> directories = Files.newDirectoryStream(dataDirectory, PREFIX + "*")) {
			for (Path directory : directories) {
				// an isolated node may be running from one
				if (!System.getProperty("java.class.path", "").contains(directory.toString())) {
					new LibraryDirectory(directory).close();
				}
			}
		}
		catch (IOException ex) {
			logger.warn("Old libraries could not be removed from {}", dataDirectory, ex);
		}
	}

	/**
	 * Make sure that native code can be loaded from here. JNA has only one attempt, so
	 * this must be known beforehand.
	 */
	public void requireExecutable() throws IOException {
		Path probe = Files.createFile(this.path.resolve("probe"),
				PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
		if (!Files.isExecutable(probe)) {
			throw new IOException("mounted noexec");
		}
	}

	/**
	 * Remove the directory with its files, if it still exists.
	 */
	@Override
	public void close() {
		if (!Files.isDirectory(this.path, LinkOption.NOFOLLOW_LINKS)) {
			return;
		}
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.path)) {
			for (Path file : files) {
				Files.deleteIfExists(file);
			}
			Files.deleteIfExists(this.path);
		}
		catch (IOException ex) {
			logger.warn("The unpacked libraries in {} could not be removed", this.path, ex);
		}
	}

	/**
	 * What a directory is created for.
	 */
	@FunctionalInterface
	public interface Content {

		/**
		 * Fill a new directory. If that fails, as on a full disk, the next place is
		 * tried.
		 */
		void unpackInto(LibraryDirectory directory) throws IOException;

	}

}
