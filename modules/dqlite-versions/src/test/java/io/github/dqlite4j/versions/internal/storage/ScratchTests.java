package io.github.dqlite4j.versions.internal.storage;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.RowChange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Scratch}, against the collections of the JDK.
 */
@Tag("slow")
class ScratchTests {

	@TempDir
	Path directory;

	@ParameterizedTest
	@ValueSource(longs = { 0, 20_000, Long.MAX_VALUE })
	void mapsThatShareAFileActLikeOrderedOnes(long room) {
		Random random = new Random(room);
		try (Scratch scratch = new Scratch(room, this.directory)) {
			List<Map<List<Object>, RowChange>> maps = List.of(scratch.map(), scratch.map());
			List<Map<List<Object>, RowChange>> models = List.of(new LinkedHashMap<>(), new LinkedHashMap<>());
			for (int i = 0; i < 20_000; i++) {
				Map<List<Object>, RowChange> map = maps.get(i % 2);
				Map<List<Object>, RowChange> model = models.get(i % 2);
				List<Object> key = RowChanges.values(List.of("a", "b"),
						Map.of("a", random.nextLong(200), "b", Objects.requireNonNullElse(value(random), 1)));
				RowChange change = new RowChange("t", row(random), row(random));
				switch (random.nextInt(4)) {
					case 0 -> assertThat(text(map.remove(key))).isEqualTo(text(model.remove(key)));
					case 1 -> assertThat(text(map.get(key))).isEqualTo(text(model.get(key)));
					default -> assertThat(text(map.put(key, change))).isEqualTo(text(model.put(key, change)));
				}
				assertThat(map.size()).isEqualTo(model.size());
			}
			for (int i = 0; i < 2; i++) {
				assertThat(List.copyOf(maps.get(i).keySet())).isEqualTo(List.copyOf(models.get(i).keySet()));
				assertThat(maps.get(i).values().stream().map(ScratchTests::text).toList())
					.isEqualTo(models.get(i).values().stream().map(ScratchTests::text).toList());
			}
			assertThat(this.directory).isEmptyDirectory();
		}
	}

	@Test
	void rowsStayInTheHeapIfNoFileCanBeCreated() {
		try (Scratch scratch = new Scratch(0, this.directory.resolve("missing"))) {
			List<String> list = scratch.list();
			list.addAll(List.of("a", "b", "a"));
			assertThat(list).containsExactly("a", "b", "a");
		}
	}

	@Test
	@EnabledOnOs(OS.LINUX)
	void fileThatHasLostAWriteGivesNoOlderValue() throws IOException {
		try (Scratch scratch = new Scratch(0, this.directory)) {
			Map<String, String> map = scratch.map();
			map.put("key", "old");
			byte[] earlier = Files.readAllBytes(openFile());
			map.put("key", "new");
			Files.write(openFile(), earlier, StandardOpenOption.WRITE);
			assertThatExceptionOfType(ScratchException.class).isThrownBy(() -> map.get("key"))
				.withMessageContaining("Check the disk");
		}
	}

	/**
	 * The file has no name, so only its descriptor leads to it.
	 */
	private Path openFile() throws IOException {
		try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
			for (Path each : descriptors) {
				if (Files.isRegularFile(each) && Files.readSymbolicLink(each).startsWith(this.directory.toRealPath())) {
					return each;
				}
			}
		}
		throw new AssertionError("No file is open in " + this.directory);
	}

	private static Map<String, Object> row(Random random) {
		Map<String, Object> row = new LinkedHashMap<>();
		Stream.of("c", "a", "b")
			.filter((column) -> random.nextInt(4) > 0)
			.forEach((column) -> row.put(column, value(random)));
		return (random.nextInt(5) > 0) ? row : null;
	}

	private static Object value(Random random) {
		Object[] values = { null, 1L, 1.0, 0.0, -0.0, Long.MIN_VALUE, "1", "", "é\0😀", new byte[0],
				new byte[] { '1' } };
		return values[random.nextInt(values.length)];
	}

	private static String text(RowChange change) {
		return (change != null) ? change.table() + text(change.from()) + text(change.to()) : null;
	}

	private static String text(Map<String, Object> row) {
		StringBuilder text = new StringBuilder((row != null) ? "row" : "none");
		Objects.requireNonNullElse(row, Map.<String, Object>of())
			.forEach((column, value) -> text.append(" " + column + Arrays.deepToString(new Object[] { value })
					+ ((value != null) ? value.getClass() : "")));
		return text.toString();
	}

}
