package io.github.dqlite4j.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A file with cases of SQL. An empty line separates the cases. Each has a title and a
 * step on each line, which continues on lines that begin with a tab.
 *
 * @param name the path below the resources, such as {@code answers/times.txt}
 * @param cases the cases
 */
public record CaseFile(String name, List<Case> cases) {

	/**
	 * Read all files of a directory.
	 * @param directory its name in the resources
	 */
	public static List<CaseFile> in(String directory) throws IOException {
		List<CaseFile> files = new ArrayList<>();
		try (Stream<Path> paths = Files.list(Path.of("src", "test", "resources", directory))) {
			for (Path path : paths.filter((each) -> each.toString().endsWith(".txt")).sorted().toList()) {
				files.add(new CaseFile(directory + "/" + path.getFileName(),
						Stream.of(Files.readString(path).split("\n\n")).map(CaseFile::parse).toList()));
			}
		}
		return files;
	}

	private static Case parse(String text) {
		List<String> lines = List.of(text.strip().split("\n(?!\t)"));
		return new Case(lines.get(0), lines.subList(1, lines.size()));
	}

	@Override
	public String toString() {
		return this.name;
	}

	/**
	 * A case.
	 *
	 * @param title the first line, with the options
	 * @param steps the statements, with what they must answer
	 */
	public record Case(String title, List<String> steps) {

	}

}
