package io.github.dqlite4j.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * An archive for class data sharing between the processes of nodes. The tests start
 * hundreds of them, and loading classes is half of their start. A process that can't use
 * the archive starts without it.
 */
final class SharedClasses {

	private static final Path TARGET = Path.of("target").toAbsolutePath();

	private static final String OWN_CLASS_PATH = System.getProperty("java.class.path");

	private static final List<String> OWN_OPTIONS = ownOptions();

	private SharedClasses() {
	}

	/**
	 * Return the options of the JVM for a class path.
	 * @param classPath the class path
	 * @return the options that set it, and the archive if there is one for it
	 */
	static List<String> options(String classPath) {
		return classPath.equals(OWN_CLASS_PATH) ? OWN_OPTIONS : List.of("-cp", classPath);
	}

	private static List<String> ownOptions() {
		// only classes in jars can be shared, and no directory may come before them
		List<File> entries = Stream.of(OWN_CLASS_PATH.split(File.pathSeparator))
			.map(File::new)
			.sorted(Comparator.comparing(File::isDirectory))
			.toList();
		if (entries.stream().noneMatch((entry) -> entry.getName().matches("dqlite-node-.*\\.jar"))) {
			return List.of("-cp", OWN_CLASS_PATH);
		}
		List<String> classPath = List.of("-cp",
				String.join(File.pathSeparator, entries.stream().map(File::toString).toList()));
		int state = entries.stream().filter(File::isFile).map(File::lastModified).toList().hashCode();
		Path archive = TARGET.resolve("node-" + Integer.toHexString(state) + ".jsa");
		try {
			if (!Files.exists(archive)) {
				record(classPath, archive);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		List<String> options = new ArrayList<>(List.of("-XX:SharedArchiveFile=" + archive, "-Xlog:cds*=off"));
		options.addAll(classPath);
		return List.copyOf(options);
	}

	/**
	 * Start and stop a node. Other processes of the tests may do the same meanwhile.
	 */
	private static void record(List<String> classPath, Path archive) throws IOException {
		Path directory = Files.createTempDirectory(Files.createDirectories(TARGET), "recording");
		Path recorded = directory.resolve("node.jsa");
		List<String> program = new ArrayList<>(List.of("-Xmx64m", "-XX:ArchiveClassesAtExit=" + recorded));
		program.addAll(classPath);
		program.add(LeashedMain.class.getName());
		program.addAll(NodeProcess.Program.NODE.main());
		program.addAll(List.of("--data-dir", directory.resolve("data").toString()));
		try (JavaProcess node = JavaProcess.start(directory.resolve("log"), List.of(), program)) {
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
