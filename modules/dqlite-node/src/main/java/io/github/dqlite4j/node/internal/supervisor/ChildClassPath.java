package io.github.dqlite4j.node.internal.supervisor;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.node.internal.libraries.LibraryDirectory;
import org.jspecify.annotations.Nullable;

/**
 * The class path for the process of a node. Contains only the libraries that a node
 * needs. The application's classes and resources, such as its logging configuration, must
 * not be used by two processes. Libraries inside an executable jar are copied to a
 * temporary directory that only this user can access.
 */
final class ChildClassPath implements AutoCloseable {

	private static final List<String> REQUIRED = List.of("io/github/dqlite4j/node/DqliteNode.class",
			"io/github/dqlite4j/client/net/NodeAddress.class",
			"io/github/dqlite4j/jdbc/internal/values/JavaFunctions.class", "com/sun/jna/Native.class",
			"org/slf4j/Logger.class");

	/**
	 * Optional, because a file with another build may be used instead.
	 */
	private static final String ENGINE = "io/github/dqlite4j/native/versions.txt";

	private final Set<Path> entries = new LinkedHashSet<>();

	private final Set<URI> nested = new LinkedHashSet<>();

	private @Nullable LibraryDirectory directory;

	private ChildClassPath() {
	}

	/**
	 * Find the libraries.
	 * @param classLoader the class loader that has loaded them
	 * @param dataDirectory a place for copies if the temporary directory will not do
	 * @return the class path, to be closed when the process has ended
	 * @throws IOException if a library is missing or can't be copied
	 */
	static ChildClassPath find(ClassLoader classLoader, Path dataDirectory) throws IOException {
		ChildClassPath classPath = new ChildClassPath();

		for (String resource : REQUIRED) {
			URL url = classLoader.getResource(resource);
			if (url == null) {
				throw new IOException("The class path does not contain " + resource);
			}
			classPath.add(resource, url);
		}
		URL engine = classLoader.getResource(ENGINE);
		if (engine != null) {
			classPath.add(ENGINE, engine);
		}
		if (!classPath.nested.isEmpty()) {
			classPath.directory = LibraryDirectory.create(LibraryDirectory.places(dataDirectory),
					classPath::copyNested);
		}
		return classPath;
	}

	/**
	 * Add the directory or library that contains a resource:
	 * {@code file:/classes/resource}, {@code jar:file:/library.jar!/resource}, or, with
	 * Spring Boot's class loader,
	 * {@code jar:nested:/application.jar/!BOOT-INF/lib/library.jar!/resource}.
	 */
	private void add(String resource, URL url) throws IOException {
		String text = url.toString();
		String root = text.substring(0, text.length() - resource.length());
		if (root.startsWith("jar:") && root.endsWith("!/")) {
			root = root.substring("jar:".length(), root.length() - "!/".length());
		}
		try {
			if (root.startsWith("file:")) {
				this.entries.add(Path.of(new URI(root)));
			}
			else {
				this.nested.add(new URI(root));
			}
		}
		catch (URISyntaxException | IllegalArgumentException ex) {
			throw new IOException("The library at " + url + " can't be used by another process", ex);
		}
	}

	private void copyNested(LibraryDirectory directory) throws IOException {
		List<Path> copies = new ArrayList<>();
		for (URI library : this.nested) {
			String path = library.toString();
			Path target = directory.path().resolve(path.substring(path.lastIndexOf('/') + 1));
			try (InputStream content = library.toURL().openStream()) {
				Files.copy(content, target);
			}
			copies.add(target);
		}
		this.entries.addAll(copies);
	}

	/**
	 * Return the directory with the copies.
	 * @return the directory, or {@code null} if nothing was copied
	 */
	@Nullable Path directory() {
		return (this.directory != null) ? this.directory.path() : null;
	}

	/**
	 * Remove the copies.
	 */
	@Override
	public void close() {
		if (this.directory != null) {
			this.directory.close();
		}
	}

	@Override
	public String toString() {
		return this.entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
	}

}
