package io.github.dqlite4j.node.internal.indexes;

import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class CheckedVersionTests {

	private static final String ENGINE = "1.18.7 (SQLite 3.53.4, libuv 1.44.2)";

	@Test
	void anotherPlatformMakesACheckDue(@TempDir Path directory) {
		CheckedVersion glibc = new CheckedVersion(directory, ENGINE, "linux-x86-64");
		CheckedVersion musl = new CheckedVersion(directory, ENGINE, "linux-x86-64-musl");
		glibc.setCurrent(true);
		assertThat(directory.resolve("dqlite-node.checked")).hasContent("SQLite 3.53.4");
		assertThat(musl.isCurrent()).isFalse();
		musl.setCurrent(true);
		assertThat(musl.isCurrent()).isTrue();
		assertThat(glibc.isCurrent()).isFalse();
	}

}
