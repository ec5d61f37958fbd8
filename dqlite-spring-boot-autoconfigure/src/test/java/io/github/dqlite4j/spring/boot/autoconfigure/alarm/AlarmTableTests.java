package io.github.dqlite4j.spring.boot.autoconfigure.alarm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Checks that no alarm is documented without a test.
 */
class AlarmTableTests {

	private static final Pattern USE = Pattern.compile("Alarm\\.named\\(\"(.+?)\"\\)");

	@Test
	void everyAlarmHasATest() throws IOException {
		Set<String> tested = new TreeSet<>();
		try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				USE.matcher(Files.readString(file)).results().forEach((use) -> tested.add(use.group(1)));
			}
		}
		assertThat(Alarm.all()).extracting(Alarm::name)
			.as("Alert rules and further alarms. Each needs a test that gets it by its name and raises it.")
			.isNotEmpty()
			.containsExactlyInAnyOrderElementsOf(tested);
	}

	/**
	 * {@code ManualTests} checks that these pages and headings exist.
	 */
	@Test
	void everyRuleNamesTheHeadingThatSaysWhatToDo() {
		assertThat(Alarm.rules()).isNotEmpty()
			.allSatisfy((rule) -> assertThat(rule.condition()).containsPattern("runbook: docs/[\\w-]+\\.md#[\\w-]+\n"));
	}

}
