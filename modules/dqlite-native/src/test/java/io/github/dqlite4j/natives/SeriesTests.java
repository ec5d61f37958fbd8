package io.github.dqlite4j.natives;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that each edit in {@code edits/series} has a test and a description. The script
 * that applies the edits can't do this: it does not run when the engine is cached, and
 * the published source of the engine has no tests.
 */
class SeriesTests {

	private static final Path PROJECT = Path.of("..", "..");

	private static final Pattern TEST_METHOD = Pattern
		.compile("(?sm)^\t@(?:Parameterized|Repeated)?Test\\b.*?^\tvoid (\\w+)\\(");

	private static final Pattern TEST_IN_C = Pattern.compile("(?m)^(?:NODE_)?TEST\\((\\w+)\\)");

	@Test
	void eachEditNamesTestMethodsThatExist() throws IOException {
		Set<String> tests = testMethods();
		assertThat(series()).isNotEmpty()
			.filteredOn((line) -> line.size() < 2 || !tests.containsAll(line.subList(1, line.size())))
			.as("edits without a test. Write one that fails without the edit, and name it in edits/series as Class#method")
			.isEmpty();
	}

	@Test
	void eachEditBeginsWithItsCommitMessage() throws IOException {
		for (List<String> line : series()) {
			assertThat(Files.readString(Path.of("src/build/edits", line.get(0) + ".pl")))
				.as("%s, which must first say what it does and why", line.get(0))
				.startsWith("# ");
		}
	}

	@Test
	void manualDescribesEachEditOnce() throws IOException {
		String page = Files.readString(PROJECT.resolve("docs/project/engine.md"));
		int start = page.indexOf("\n## Our edits");
		List<String> described = Pattern.compile("(?m)^\\| `([a-z-]+)` \\|")
			.matcher(page.substring(start, page.indexOf("\n## ", start + 1)))
			.results()
			.map((row) -> row.group(1))
			.toList();
		assertThat(described).as("the edits in docs/project/engine.md")
			.containsExactlyInAnyOrderElementsOf(series().stream().map((line) -> line.get(0)).toList());
	}

	private static List<List<String>> series() throws IOException {
		return Files.readAllLines(Path.of("src/build/edits/series"))
			.stream()
			.filter((line) -> !line.isBlank() && !line.startsWith("#"))
			.map((line) -> List.of(line.split("[\\s,]+")))
			.toList();
	}

	private static Set<String> testMethods() throws IOException {
		Set<String> names = new HashSet<>();
		Files.walkFileTree(PROJECT.toRealPath(), new SimpleFileVisitor<>() {

			@Override
			public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
				// other modules are built meanwhile
				return (directory.endsWith("target") || directory.endsWith(".git")) ? FileVisitResult.SKIP_SUBTREE
						: FileVisitResult.CONTINUE;
			}

			@Override
			public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
				String name = file.getFileName().toString();
				if (name.endsWith("Tests.java") || name.endsWith("_tests.c")) {
					(name.endsWith(".c") ? TEST_IN_C : TEST_METHOD).matcher(Files.readString(file))
						.results()
						.forEach((method) -> names.add(name.replaceFirst("\\.\\w+$", "#") + method.group(1)));
				}
				return FileVisitResult.CONTINUE;
			}

		});
		return names;
	}

}
