package io.github.dqlite4j.tool.migration;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.TemporaryDirectory;

/**
 * Runs a change log with the Liquibase of an application, and collects the problems. The
 * tool brings no Liquibase, because of its licence.
 */
final class ChangeLogCheck {

	static final Pattern FILE_NAME = Pattern.compile("(?i).*\\.(xml|ya?ml|json)");

	private static final String TRIAL = "io.github.dqlite4j.liquibase.internal.ChangeLogTrial";

	private static final String CLASSES = "BOOT-INF/classes/";

	private static final String LIBRARIES = "BOOT-INF/lib/";

	private final String classPath;

	private final Map<String, String> parameters;

	ChangeLogCheck(String classPath, Map<String, String> parameters) {
		this.classPath = classPath;
		this.parameters = parameters;
	}

	/**
	 * Run a change log.
	 * @param source a file, or a resource of the class path
	 * @param connection an empty database
	 * @return the problems, each with its file and change set
	 */
	List<Map<String, Object>> run(String source, Connection connection) throws IOException {
		Path file = Path.of(source).toAbsolutePath().normalize();
		Path root = rootOf(file);
		boolean isFile = Files.isRegularFile(file);
		Thread thread = Thread.currentThread();
		ClassLoader before = thread.getContextClassLoader();
		try (TemporaryDirectory unpacked = TemporaryDirectory.create();
				URLClassLoader loader = new URLClassLoader(urls(isFile ? List.of(root) : List.of(), unpacked.path()),
						getClass().getClassLoader())) {
			thread.setContextClassLoader(loader);
			String name = isFile ? root.relativize(file).toString().replace(File.separatorChar, '/') : source;
			return trial(loader, connection, name).stream().map((found) -> row((List<?>) found)).toList();
		}
		finally {
			thread.setContextClassLoader(before);
		}
	}

	/**
	 * Return the directory to which the names of included files refer.
	 */
	private static Path rootOf(Path file) {
		for (Path parent = file.getParent(); parent != null; parent = parent.getParent()) {
			if (parent.endsWith("resources")) {
				return parent;
			}
		}
		return file.resolveSibling("");
	}

	/**
	 * Return the class path. Liquibase refuses a file that it finds twice, so a directory
	 * of sources replaces the resources of an executable jar.
	 */
	private URL[] urls(List<Path> sources, Path unpacked) throws IOException {
		List<Path> entries = new ArrayList<>(sources);
		for (String name : this.classPath.split(File.pathSeparator)) {
			Path entry = Path.of(name);
			if (!Files.exists(entry)) {
				throw new CommandFailure(ExitStatus.USAGE, "--classpath has " + name + ", which does not exist", null);
			}
			entries.addAll(Files.isDirectory(entry) ? List.of(entry) : unpack(entry, unpacked, sources));
		}
		List<URL> urls = new ArrayList<>();
		for (Path entry : entries) {
			urls.add(entry.toUri().toURL());
		}
		return urls.toArray(URL[]::new);
	}

	private static List<Path> unpack(Path jar, Path directory, List<Path> sources) throws IOException {
		List<Path> entries = new ArrayList<>();
		try (ZipFile zip = new ZipFile(jar.toFile())) {
			for (ZipEntry entry : Collections.list(zip.entries())) {
				String name = entry.getName();
				Path target = directory.resolve(name).normalize();
				boolean isWanted = name.startsWith(LIBRARIES) || name.startsWith(CLASSES)
						&& sources.stream().noneMatch((root) -> Files.exists(root.resolve(name.replace(CLASSES, ""))));
				if (isWanted && !entry.isDirectory() && target.startsWith(directory)) {
					Files.createDirectories(target.resolveSibling(""));
					try (InputStream content = zip.getInputStream(entry)) {
						Files.copy(content, target);
					}
					entries.add(name.startsWith(LIBRARIES) ? target : directory.resolve(CLASSES));
				}
			}
		}
		return entries.isEmpty() ? List.of(jar) : entries.stream().distinct().toList();
	}

	private List<?> trial(ClassLoader loader, Connection connection, String name) {
		try {
			Callable<?> trial = (Callable<?>) loader.loadClass(TRIAL)
				.getConstructor(Connection.class, String.class, Map.class)
				.newInstance(connection, name, this.parameters);
			return (List<?>) trial.call();
		}
		catch (ReflectiveOperationException | LinkageError ex) {
			throw new CommandFailure(ExitStatus.USAGE,
					"--classpath needs Liquibase, and dqlite-liquibase in the version of this tool: " + ex, null);
		}
		catch (Exception ex) {
			throw new CommandFailure("The change log " + name + " can't be read: " + ex.getMessage());
		}
	}

	private static Map<String, Object> row(List<?> found) {
		Map<String, Object> row = new LinkedHashMap<>();
		row.put("script", found.get(0));
		row.put("subject", found.get(1));
		row.put("problem", found.get(2));
		return row;
	}

}
