package io.github.dqlite4j.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * An archive for class data sharing between the processes of nodes and of the tool. The
 * tests start hundreds of them, and loading classes is half of their start. A process
 * that can't use the archive starts without it.
 */
public final class SharedClasses {

	private static final Path TARGET = Path.of("target").toAbsolutePath();

	private static final String OWN_CLASS_PATH = System.getProperty("java.class.path");

	private static final String TOOL = "io.github.dqlite4j.tool.DqliteTool";

	/**
	 * By default, a third of such a start is spent on compiling methods that only the
	 * start calls.
	 */
	private static final String COMPILE_LATER = "-XX:CompileThresholdScaling=5";

	private static final List<String> OWN_OPTIONS = ownOptions();

	private SharedClasses() {
	}

	/**
	 * Return the options of the JVM for a class path.
	 * @param classPath the class path
	 * @return the options that set it, and the archive if there is one for it
	 */
	public static List<String> options(String classPath) {
		return classPath.equals(OWN_CLASS_PATH) ? OWN_OPTIONS : List.of(COMPILE_LATER, "-cp", classPath);
	}

	private static List<String> ownOptions() {
		List<String> main = has(TOOL) ? List.of(TOOL, "server") : NodeProcess.Program.NODE.main();
		if (!has(main.get(0))) {
			return List.of(COMPILE_LATER, "-cp", OWN_CLASS_PATH);
		}
		List<Path> entries = Stream.of(OWN_CLASS_PATH.split(File.pathSeparator))
			.filter((entry) -> !entry.isEmpty())
			.map(Path::of)
			.filter(Files::exists)
			.toList();
		try {
			Path directory = Files.createDirectories(TARGET.resolve("shared-classes-" + state(entries)));
			Path archive = directory.resolve("classes.jsa");
			// the first process of the tests makes the files, and the others wait for it
			try (FileChannel lock = FileChannel.open(directory.resolve("lock"), StandardOpenOption.CREATE,
					StandardOpenOption.WRITE)) {
				lock.lock();
				String classPath = pack(entries, directory);
				if (!Files.exists(archive)) {
					record(classPath, main, archive);
				}
				return List.of(COMPILE_LATER, "-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off", "-cp", classPath);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean has(String className) {
		return ClassLoader.getSystemResource(className.replace('.', '/') + ".class") != null;
	}

	/**
	 * The classes of tests stay in their directory, and are not shared.
	 */
	private static boolean isShared(Path entry) {
		return !entry.endsWith("test-classes");
	}

	/**
	 * Return a name that changes with each file that is shared.
	 */
	private static String state(List<Path> entries) throws IOException {
		long state = entries.hashCode();
		for (Path entry : entries.stream().filter(SharedClasses::isShared).toList()) {
			try (Stream<Path> files = Files.walk(entry)) {
				for (Path file : files.sorted().toList()) {
					state = 31 * (31 * state + file.hashCode()) + file.toFile().lastModified();
				}
			}
		}
		return Long.toHexString(state);
	}

	/**
	 * Only classes in jars can be shared, and no directory may come before them.
	 * @return the class path
	 */
	private static String pack(List<Path> entries, Path directory) throws IOException {
		List<Path> packed = new ArrayList<>();
		for (Path entry : entries) {
			boolean packs = Files.isDirectory(entry) && isShared(entry);
			packed.add(packs ? jar(entry, directory.resolve(packed.size() + ".jar")) : entry);
		}
		packed.sort(Comparator.comparing(Files::isDirectory));
		return String.join(File.pathSeparator, packed.stream().map(Path::toString).toList());
	}

	private static Path jar(Path classes, Path jar) throws IOException {
		if (!Files.exists(jar)) {
			Path part = jar.resolveSibling("part.jar");
			ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
			if (tool.run(System.out, System.err, "-c0f", part.toString(), "-C", classes.toString(), ".") != 0) {
				throw new IOException(classes + " can't be packed into " + part);
			}
			Files.move(part, jar, StandardCopyOption.ATOMIC_MOVE);
		}
		return jar;
	}

	/**
	 * Start and stop a node.
	 */
	private static void record(String classPath, List<String> main, Path archive) throws IOException {
		Path directory = Files.createTempDirectory(archive.getParent(), "recording");
		Path recorded = directory.resolve("node.jsa");
		List<String> program = new ArrayList<>(List.of("-Xmx64m", COMPILE_LATER, "-XX:ArchiveClassesAtExit=" + recorded,
				"-cp", classPath, LeashedMain.class.getName()));
		program.addAll(main);
		program.addAll(List.of("--data-dir", directory.resolve("data").toString(), "--address", FreePort.address()));
		// AddressSanitizer reports the JVM itself while that writes the archive
		List<String> unsanitized = (System.getenv("ASAN_OPTIONS") != null)
				? List.of("env", "-u", "LD_PRELOAD", "-u", "JDK_JAVA_OPTIONS") : List.of();
		try (JavaProcess node = JavaProcess.start(directory.resolve("log"), unsanitized, program)) {
			// without an engine it ends, and the test that needs one says why
			Awaiting.until("the node is ready or has ended", () -> !node.isAlive() || node.output().contains("ready "));
			node.terminate();
			node.awaitEnd();
			if (Files.exists(recorded)) {
				Files.move(recorded, archive, StandardCopyOption.ATOMIC_MOVE);
			}
		}
		finally {
			TemporaryDirectory.remove(directory);
		}
	}

}
