package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.testing.FileDamage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link ParentStore}.
 */
class ParentStoreTests {

	private final ArchiveStore store;

	private final ParentStore child = new ParentStore("file:", this::serve);

	private boolean isDiskBad;

	ParentStoreTests(@TempDir Path directory) throws IOException {
		Files.writeString(directory.resolve("object"), "abc");
		this.store = ArchiveStore.open("file:" + directory, Map.of());
	}

	@Test
	void listingThatTheDiskChangesIsRefused() throws IOException {
		Map<String, Long> listed = new HashMap<>();
		this.child.list("", "", listed::put);
		this.child.list("empty", "", listed::put);
		this.isDiskBad = true;
		assertThatIOException().isThrownBy(() -> this.child.list("", "", listed::put))
			.withMessageContaining("Check the disk");
		assertThat(listed).isEqualTo(Map.of("object", 3L));
	}

	private void serve(Message call) {
		Message answer = ParentStore.serve(this.store, call);
		try {
			if (this.isDiskBad) {
				FileDamage.flip(Path.of(call.field(3)));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.child.take(answer);
	}

}
