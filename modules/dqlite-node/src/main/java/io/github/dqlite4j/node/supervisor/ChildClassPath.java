package io.github.dqlite4j.node.supervisor;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * The class path for the process of a node. Contains only the libraries that a node
 * needs. The application's classes and resources, such as its logging configuration, must
 * not be used by two processes. Libraries inside an executable jar are copied to a
 * temporary directory that only this user can access.
 */
final class ChildClassPath implements AutoCloseable {

	private static final List<String> REQUIRED = List.of("io/github/dqlite4j/node/DqliteNode.class",
			"io/github/dqlite4j/client/net/NodeAddress.class", "com/sun/jna/Native.class", "org/slf4j/Logger.class");

	/**
	 * Optional, because the engine of the operating system may be used instead.
	 */
	private static final String ENGINE = "io/github/dqlite4j/native/versions.txt";

	private final Set<Path> entries = new LinkedHashSet<>();

	private @Nullable Path directory;

	private ChildClassPath() {
	}

	/**
	 * Find the libraries.
	 * @param classLoader the class loader that has loaded them
	 * @return the class path, to be closed when the process has ended
	 * @throws IOException if a library is missing or can't be copied
	 */
	static ChildClassPath find(ClassLoader classLoader) throws IOException {
		ChildClassPath classPath = new ChildClassPath();
		boolean complete = false;
		try {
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
			complete = true;
			return classPath;
		}
		finally {
			if (!complete) {
				classPath.close();
			}
		}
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
			this.entries.add(root.startsWith("file:") ? Path.of(new URI(root)) : copy(new URI(root).toURL()));
		}
		catch (URISyntaxException | IllegalArgumentException ex) {
			throw new IOException("The library at " + url + " can't be used by another process", ex);
		}
	}

	private Path copy(URL library) throws IOException {
		if (this.directory == null) {
			this.directory = Files.createTempDirectory("dqlite-node-");
		}
		String path = library.toString();
		Path target = this.directory.resolve(path.substring(path.lastIndexOf('/') + 1));
		if (!Files.exists(target)) {
			try (InputStream content = library.openStream()) {
				Files.copy(content, target);
			}
		}
		return target;
	}

	/**
	 * Return the directory with the copies.
	 * @return the directory, or {@code null} if nothing was copied
	 */
	@Nullable Path directory() {
		return this.directory;
	}

	/**
	 * Remove the copies.
	 * @throws IOException if they can't be removed
	 */
	@Override
	public void close() throws IOException {
		if (this.directory != null) {
			remove(this.directory);
		}
	}

	/**
	 * Remove a directory with copies. Does nothing if it does not exist.
	 * @param directory the directory
	 * @throws IOException if it can't be removed
	 */
	static void remove(Path directory) throws IOException {
		if (Files.isDirectory(directory)) {
			List<Path> files;
			try (var list = Files.list(directory)) {
				files = list.toList();
			}
			for (Path file : files) {
				Files.deleteIfExists(file);
			}
			Files.deleteIfExists(directory);
		}
	}

	@Override
	public String toString() {
		return this.entries.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
	}

}
