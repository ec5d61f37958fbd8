package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code build/old-files.txt} and the files that it does not list.
 */
class NewFilesTests {

	private static final Path ROOT = Path.of("../..");

	/**
	 * The length of the list. It only goes down.
	 */
	private static final int MOST_OLD_FILES = 1276;

	private static final Pattern PUBLIC_TYPE = Pattern.compile("(?m)^public ");

	private static final Set<String> oldFiles = new HashSet<>();

	/**
	 * The Java files of all modules, by their paths in the project.
	 */
	private static final Map<String, Path> files = new TreeMap<>();

	@BeforeAll
	static void read() throws IOException {
		Files.readAllLines(ROOT.resolve("build/old-files.txt"))
			.stream()
			.filter((line) -> !line.startsWith("#"))
			.forEach(oldFiles::add);
		for (Path module : modules()) {
			try (Stream<Path> sources = Files.walk(module.resolve("src"))) {
				sources.filter((file) -> file.toString().endsWith(".java"))
					.forEach((file) -> files.put(ROOT.relativize(file).toString(), file));
			}
		}
	}

	static List<Path> modules() throws IOException {
		return Pattern.compile("<module>(.*)</module>")
			.matcher(Files.readString(ROOT.resolve("pom.xml")))
			.results()
			.map((match) -> ROOT.resolve(match.group(1)))
			.filter((module) -> Files.exists(module.resolve("src")))
			.toList();
	}

	private static String nameOf(String path) {
		return path.replaceAll("^(modules|tests)/|\\.java$", "").replace('/', '.');
	}

	@Test
	void listOfOldFilesOnlyShrinks() {
		assertThat(oldFiles.size()).as("Entries of build/old-files.txt. Mend a new file instead of listing it.")
			.isLessThanOrEqualTo(MOST_OLD_FILES);
		assertThat(oldFiles.stream().filter((name) -> !files.containsKey(name)))
			.as("Entries of build/old-files.txt without a file. Remove them, and lower MOST_OLD_FILES.")
			.isEmpty();
	}

	@Test
	void newPublicTypeIsApiOrInternal() throws IOException {
		ApiPage page = ApiPage.read();
		Set<String> undecided = new TreeSet<>();
		for (Map.Entry<String, Path> file : files.entrySet()) {
			String name = nameOf(file.getKey());
			boolean released = name.matches("dqlite-(?!test-support)[a-z-]+\\.src\\.main\\.java\\..*");
			if (released && !oldFiles.contains(file.getKey()) && !name.contains(".internal.")
					&& !page.hasType(name.substring(name.indexOf(ApiPage.BASE)))
					&& PUBLIC_TYPE.matcher(Files.readString(file.getValue())).find()) {
				undecided.add(name);
			}
		}
		assertThat(undecided).as("New public types. List them in docs/api.md, or move them to a package 'internal'.")
			.isEmpty();
	}

}
