package io.github.dqlite4j.s3.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.testing.S3Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for {@link S3Store} on a real server.
 */
@Tag("s3")
class S3StoreTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(ints = { 0, 300_000, S3Store.PART_SIZE, 2 * S3Store.PART_SIZE + 1 })
	void returnsWhatWasStored(int size) throws IOException {
		byte[] content = new byte[size];
		new Random(size).nextBytes(content);
		Path file = Files.write(this.directory.resolve("in"), content);
		try (S3Client client = FaultyServerTests.client(S3Server.endpoint());
				ArchiveStore own = open(S3Server.newArchive(), S3Server.SECRET_KEY)) {
			for (ArchiveStore store : List.of(own, S3StoreProvider.open(S3Server.newArchive(), client))) {
				Path copy = Files.writeString(this.directory.resolve("out"), "former content");
				store.put("a/b", file);
				store.get("a/b", copy);
				assertThat(Files.mismatch(file, copy)).isEqualTo(-1);
				store.delete("a/b");
				store.delete("a/b");
				assertThatExceptionOfType(NoSuchFileException.class).isThrownBy(() -> store.get("a/b", copy));
			}
		}
	}

	@Test
	void listsOneFolderOverSeveralPages() throws IOException {
		Path file = Files.writeString(this.directory.resolve("in"), "abc");
		try (ArchiveStore store = open(S3Server.newArchive() + "/", S3Server.SECRET_KEY)) {
			assertThat(list(store, "")).isEmpty();
			for (int i = 1000; i < 2010; i++) {
				store.put("h/log/" + i, file);
			}
			store.put("h/log/deeper/1", file);
			store.put("h/logs/1", file);
			assertThat(list(store, "")).hasSize(1011);
			assertThat(list(store, "1004")).hasSize(1006);
			assertThat(list(store, "2008")).containsExactlyInAnyOrder("2009 3", "deeper/ 0");
			List<String> top = new ArrayList<>();
			store.list("", "", (name, size) -> top.add(name));
			assertThat(top).containsExactly("h/");
		}
	}

	@Test
	void missingBucketIsNoEmptyStore() throws IOException {
		try (ArchiveStore store = open("s3://missing/app", S3Server.SECRET_KEY)) {
			assertThatIOException().isThrownBy(() -> list(store, ""))
				.withMessageContaining("create the bucket 'missing'");
		}
	}

	@Test
	void wrongKeyIsNoEmptyStore() throws IOException {
		Path file = Files.write(this.directory.resolve("in"), new byte[300_000]);
		try (ArchiveStore store = open(S3Server.newArchive(), "mistyped")) {
			assertThatIOException().isThrownBy(() -> list(store, "")).withMessageContaining("Check the keys");
			assertThatIOException().isThrownBy(() -> store.put("a/b", file)).withMessageContaining("Check the keys");
			assertThatIOException().isThrownBy(() -> store.get("a/b", file)).withMessageContaining("Check the keys");
		}
	}

	static List<String> list(ArchiveStore store, String after) throws IOException {
		List<String> objects = new ArrayList<>();
		store.list("h/log", after, (name, size) -> objects.add(name + " " + size));
		return objects;
	}

	private static ArchiveStore open(String url, String secret) {
		return ArchiveStore.open(url,
				Map.of("endpoint", S3Server.endpoint(), "access-key", S3Server.ACCESS_KEY, "secret-key", secret));
	}

}
