package io.github.dqlite4j.compatibility.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.stream.Stream;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.testing.RestoresTimeZone;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Each statement that a release has accepted is accepted today, unless
 * {@code sql-corrections.txt} has its wrong result.
 */
@RestoresTimeZone
class ReleasedSqlTests {

	private static final Path DIRECTORY = Path.of("src/test/resources/released");

	private static final int TIMEOUT_SECONDS = 120;

	/** Chooses scripts by a part of their names, such as {@code bc6fa852 flyway}. */
	private static final String ONLY = System.getProperty("released.sql", "");

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j");

	@BeforeEach
	void silenceWarnings() {
		this.logger.setLevel(Level.ERROR);
	}

	@AfterEach
	void restoreWarnings() {
		this.logger.setLevel(null);
	}

	@Test
	void eachReleaseHasARecord() throws IOException {
		assertThat(releases()).isNotEmpty()
			.allSatisfy((release) -> assertThat(recordOf(release)).as("run build/record-sql.sh " + release)
				.isNotEmptyFile());
	}

	@Test
	@Tag("slow")
	void acceptedStatementsAreStillAccepted() throws Exception {
		TimeZone.setDefault(Replay.ZONE);
		Set<String> corrections = corrections();
		Map<String, String> refused = new LinkedHashMap<>();
		Repetitions repetitions = new Repetitions();
		List<Script> scripts = new ArrayList<>();
		for (String release : releases()) {
			for (Script script : Script.read(recordOf(release))) {
				scripts.add(repetitions
					.removeFrom(new Script(release + " " + script.test(), script.options(), script.steps())));
			}
		}
		scripts.removeIf((script) -> script.steps().isEmpty() || !script.test().contains(ONLY));
		assertThat(scripts).as("the scripts to replay").isNotEmpty();
		List<Map<Integer, Exception>> failures = Replay.sideBySide(scripts,
				new Replay(new DqliteDriver(), TIMEOUT_SECONDS)::run);
		for (int i = 0; i < scripts.size(); i++) {
			Script script = scripts.get(i);
			failures.get(i)
				.forEach((index, failure) -> refused.putIfAbsent(line(script, index), script.test() + ": " + failure));
		}
		List<String> breaks = refused.keySet()
			.stream()
			.filter((line) -> !corrections.contains(line))
			.map((line) -> line + "\n    " + refused.get(line))
			.toList();
		assertThat(breaks).withFailMessage(
				"A release has accepted these statements. Let them run, or add them to sql-corrections.txt with their wrong results:%n%s",
				String.join("\n", breaks))
			.isEmpty();
		if (ONLY.isEmpty()) {
			corrections.removeAll(refused.keySet());
			assertThat(corrections).as("the lines to remove from sql-corrections.txt, because they run").isEmpty();
		}
	}

	private static String line(Script script, int index) {
		Script.Step step = script.steps().get(index);
		return ((script.options().contains("strict=true") ? "strict: " : "plain: ")
				+ Script.escape(step.sql().isEmpty() ? step.kind() + " in " + script.test()
						: step.sql() + (step.bindings().isEmpty() ? "" : " " + step.bindings())))
			.strip();
	}

	private static Set<String> corrections() throws IOException {
		Set<String> lines = new HashSet<>();
		for (String entry : Files.readString(DIRECTORY.resolve("sql-corrections.txt")).split("\n\n")) {
			if (lines.addAll(entry.lines().filter((line) -> !line.startsWith("#")).toList())) {
				assertThat(entry).startsWith("# Wrong result: ");
			}
		}
		return lines;
	}

	private static List<String> releases() throws IOException {
		try (Stream<Path> files = Files.list(DIRECTORY)) {
			return files.map((file) -> file.getFileName().toString())
				.filter((name) -> name.matches("api-\\w+\\.jar"))
				.map((name) -> name.split("[-.]")[1])
				.sorted()
				.toList();
		}
	}

	private static Path recordOf(String release) {
		return DIRECTORY.resolve("sql-" + release + ".gz");
	}

}
