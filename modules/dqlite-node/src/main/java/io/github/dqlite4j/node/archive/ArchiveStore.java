package io.github.dqlite4j.node.archive;

import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.ObjLongConsumer;

/**
 * Holds the objects of an archive. A name consists of folders and a last part, which
 * slashes separate. Implementations are thread-safe, limit the time of each call, and
 * return their URL without secrets from {@code toString()}.
 */
public interface ArchiveStore extends Closeable {

	/**
	 * Open the store of a URL. This does not try to reach it.
	 * @param url a {@code file:} URL, or one that an {@link ArchiveStoreProvider} on the
	 * class path knows
	 * @param settings the settings of that provider
	 * @return the store, which the caller closes
	 * @throws IllegalArgumentException if the URL or a setting can't be used
	 */
	static ArchiveStore open(String url, Map<String, String> settings) {
		String scheme = url.substring(0, Math.max(0, url.indexOf(':'))).toLowerCase(Locale.ROOT);
		if (scheme.equals("file")) {
			return FileStore.of(url);
		}
		for (ArchiveStoreProvider provider : ServiceLoader.load(ArchiveStoreProvider.class,
				ArchiveStore.class.getClassLoader())) {
			if (provider.scheme().equals(scheme)) {
				try {
					return provider.open(new URI(url), settings);
				}
				catch (URISyntaxException ex) {
					// the message of the exception repeats the URL, which may have a
					// password
					throw new IllegalArgumentException("The " + scheme + ": URL of the archive is malformed: "
							+ ex.getReason() + " at position " + ex.getIndex());
				}
			}
		}
		if (scheme.equals("s3")) {
			throw new IllegalArgumentException("An archive in S3 needs the module dqlite-s3: add it as a dependency");
		}
		throw new IllegalArgumentException("The archive "
				+ (scheme.isEmpty() ? "'" + url + "' is no URL" : "has the unknown scheme '" + scheme + "'")
				+ ": write file:/DIRECTORY or s3://BUCKET/FOLDER");
	}

	/**
	 * Store an object durably. Readers see all of it or nothing.
	 * @param name its name; an object of that name is replaced
	 * @param file its content
	 * @throws IOException if it may not have been stored
	 */
	void put(String name, Path file) throws IOException;

	/**
	 * Fetch an object.
	 * @param name its name
	 * @param file the file to create or replace
	 * @throws NoSuchFileException if the store was reached, and lacks the object
	 * @throws IOException if the store can't be read
	 */
	void get(String name, Path file) throws IOException;

	/**
	 * List what is directly in a folder, in any order. A folder in it has a slash at the
	 * end of its name, and the size 0.
	 * @param folder the folder, without a slash at its end; it need not exist, and is
	 * empty for the top
	 * @param after only last parts that sort after this text are listed
	 * @param each receives the last part of each name, and the size in bytes
	 * @throws IOException if the store can't be reached, which is not the same as an
	 * empty one
	 */
	void list(String folder, String after, ObjLongConsumer<String> each) throws IOException;

	/**
	 * Delete an object if it exists.
	 * @param name its name
	 * @throws IOException if it may still exist
	 */
	void delete(String name) throws IOException;

	@Override
	default void close() throws IOException {
	}

}
