package io.github.dqlite4j.natives;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each layer of our C includes only what lies below it. Only {@code hooks}
 * knows dqlite, apart from its linked list, which is a header that needs nothing else.
 */
class LayerTests {

	private static final Path ROOT = Path.of("src", "main", "c");

	private static final Pattern INCLUDE = Pattern.compile("(?m)^\\s*#\\s*include\\s*([\"<])([^\">]+)");

	// The compiler would find those of dqlite and ours between angle brackets too.
	private static final Pattern SYSTEM_HEADER = Pattern.compile("(sys/)?(assert|ctype|endian|errno|eventfd|fcntl"
			+ "|float|inttypes|limits|malloc|math|mman|pthread|sched|stat|std\\w+|string|strings|syscall|time|types"
			+ "|uio|unistd)\\.h");

	@Test
	void eachFileIsInALayer() throws IOException {
		assertThat(filesIn(ROOT)).isNotEmpty()
			.allSatisfy((file) -> assertThat(ROOT.relativize(file).getParent()).as("the folder of %s", file)
				.asString()
				.matches("base|functions|planner|rows|storage|hooks[/\\\\]\\w+"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			base;      src/lib/queue.h|sqlite3.h|uv.h|lz4frame.h
			functions; sqlite3.h
			planner;   sqlite3.h
			rows;      base/assertions.h|sqlite3.h
			storage;   base/\\w+.h|src/lib/queue.h|sqlite3.h|uv.h|lz4frame.h|xxhash.h
			""")
	void layerIncludesOnlyWhatIsBelowIt(String layer, String allowed) throws IOException {
		List<String> forbidden = new ArrayList<>();
		for (Path file : filesIn(ROOT.resolve(layer))) {
			INCLUDE.matcher(Files.readString(file)).results().forEach((include) -> {
				String header = include.group(2);
				boolean near = include.group(1).equals("<") ? SYSTEM_HEADER.matcher(header).matches()
						: !header.contains("/") && Files.exists(file.resolveSibling(header));
				if (!near && !header.matches(allowed)) {
					forbidden.add(file.getFileName() + " includes " + header);
				}
			});
		}
		assertThat(forbidden).as("Includes of %s. Move the code that needs them to hooks.", layer).isEmpty();
	}

	private static List<Path> filesIn(Path folder) throws IOException {
		try (Stream<Path> files = Files.walk(folder)) {
			return files.filter(Files::isRegularFile).toList();
		}
	}

}
