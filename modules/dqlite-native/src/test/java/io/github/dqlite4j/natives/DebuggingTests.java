package io.github.dqlite4j.natives;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests what the build leaves for a debugger and an editor.
 */
class DebuggingTests {

	private static final Path ENGINES = Path.of("target/classes/io/github/dqlite4j/native");

	@Test
	void eachEngineHasItsLinesOutsideOfTheJar() throws IOException {
		for (Path engine : engines()) {
			assertThat(engine.getParent().toFile().list()).containsExactlyInAnyOrder("libdqlite.so.0", "needs.txt");
			assertThat(hasLines(engine)).as("lines in %s", engine).isFalse();
			assertThat(hasLines(symbolsOf(engine))).as("lines in %s", symbolsOf(engine)).isTrue();
		}
	}

	@Test
	void addressInAnEngineLeadsToItsLine() throws Exception {
		assumeTrue(!run("command -v addr2line").isEmpty(), "needs binutils");
		List<String> source = Files.readAllLines(Path.of("src/main/c/storage/page_file.c"));
		for (Path engine : engines()) {
			String address = run("readelf -sW " + engine + " | awk '$8 == \"page_file_sync\" { print $2 }'");
			String place = run("addr2line -i -e " + symbolsOf(engine) + " " + address + " | tail -n 1");
			assertThat(place).startsWith("./dqlite/src/dqlite4j/storage/page_file.c:");
			int line = Integer.parseInt(place.replaceAll(".*:(\\d+).*", "$1"));
			assertThat(source.subList(line - 2, line)).anyMatch((text) -> text.startsWith("int page_file_sync("));
			assertThat(run("readelf -n " + symbolsOf(engine) + " | grep 'Build ID'")).isNotEmpty()
				.isEqualTo(run("readelf -n " + engine + " | grep 'Build ID'"));
		}
	}

	@Test
	void editorFindsEachOfOurFilesWhereItIsEdited() throws IOException {
		String commands = Files.readString(Path.of("target/compile_commands.json"));
		try (Stream<Path> files = Files.walk(Path.of("src/main/c"))) {
			assertThat(files.map(Path::toString).filter((file) -> file.endsWith(".c"))).isNotEmpty()
				.filteredOn((file) -> !commands.contains(File.separator + file + "\", \"arguments\""))
				.isEmpty();
		}
		assertThat(Path.of("target/compiled-source/dqlite/src/server.h")).content().contains("dqlite4j/");
	}

	private static List<Path> engines() throws IOException {
		try (Stream<Path> files = Files.walk(ENGINES)) {
			List<Path> engines = files.filter((file) -> file.endsWith("libdqlite.so.0")).toList();
			assertThat(engines).isNotEmpty();
			return engines;
		}
	}

	private static Path symbolsOf(Path engine) {
		return Path.of("target/debug-symbols").resolve(ENGINES.relativize(engine) + ".debug");
	}

	private static boolean hasLines(Path library) throws IOException {
		return Files.readString(library, StandardCharsets.ISO_8859_1).contains(".debug_line");
	}

	private static String run(String command) throws Exception {
		Process process = new ProcessBuilder("sh", "-c", command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		process.waitFor();
		return output.strip();
	}

}
