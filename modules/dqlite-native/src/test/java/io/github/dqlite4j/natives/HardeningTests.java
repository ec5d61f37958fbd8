package io.github.dqlite4j.natives;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the libraries are built with the stack protector and with
 * {@code _FORTIFY_SOURCE}. Each makes them import a function of the C library. musl has
 * only the first.
 */
class HardeningTests {

	@Test
	void librariesCheckTheirStacksAndBuffers() throws IOException {
		List<Path> libraries;
		try (Stream<Path> files = Files.walk(Path.of("target", "classes"))) {
			libraries = files.filter((file) -> file.endsWith("libdqlite.so.0")).toList();
		}
		assertThat(libraries).isNotEmpty();
		for (Path library : libraries) {
			String content = Files.readString(library, StandardCharsets.ISO_8859_1);
			Stream<String> checks = library.getParent().toString().endsWith("-musl") ? Stream.of("__stack_chk_fail")
					: Stream.of("__stack_chk_fail", "__snprintf_chk");
			assertThat(checks.filter((name) -> !content.contains(name))).as("the functions that %s lacks", library)
				.isEmpty();
		}
	}

}
