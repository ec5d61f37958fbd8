package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.WriteCache.Sync;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.PreloadedLibrary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WriteCache}.
 */
class WriteCacheTests {

	@Test
	void losesWhatIsNotSyncedAndNothingElse(@TempDir Path directory) throws IOException {
		Path data = Files.createDirectory(directory.toRealPath().resolve("data"));
		WriteCache cache = new WriteCache(PreloadedLibrary.compile("write-cache", directory), data);
		try (JavaProcess writer = JavaProcess.start(directory.resolve("log"), cache.wrapper(),
				List.of("-cp", System.getProperty("java.class.path"), Writer.class.getName(), data.toString()))) {
			writer.awaitLine("written");
			cache.failAt(Sync.WRITE);
			writer.send("");
			assertThat(writer.awaitEnd()).doesNotContain("survived");
		}
		assertThat(data.resolve("log")).hasContent("first, second");
		cache.lose(new Worst());
		assertThat(data.resolve("log")).hasContent("first");
		assertThat(data.resolve("overwritten")).hasContent("old");
		assertThat(data.resolve("replaced")).hasContent("old");
		assertThat(data.resolve("deleted")).hasContent("old");
		assertThat(data.resolve("unsynced")).isEmptyFile();
		assertThat(data.resolve("replacement")).doesNotExist();
	}

	/**
	 * Chooses to lose all that can be lost.
	 */
	@SuppressWarnings("serial")
	private static final class Worst extends Random {

		private boolean namesChosen;

		@Override
		public int nextInt(int bound) {
			int choice = this.namesChosen ? 0 : bound - 1;
			this.namesChosen = true;
			return choice;
		}

		@Override
		public boolean nextBoolean() {
			return true;
		}

	}

	/**
	 * Writes with and without syncs.
	 */
	static final class Writer {

		private Writer() {
		}

		public static void main(String[] args) throws IOException {
			run(Path.of(args[0]), System.out);
		}

		private static void run(Path data, PrintStream out) throws IOException {
			for (String name : List.of("overwritten", "replaced", "deleted")) {
				sync(Files.writeString(data.resolve(name), "old"));
			}
			Files.writeString(data.resolve("log"), "first", StandardOpenOption.CREATE, StandardOpenOption.DSYNC);
			Files.writeString(data.resolve("unsynced"), "new");
			sync(data);
			Files.writeString(data.resolve("overwritten"), "new and longer");
			sync(Files.writeString(data.resolve("replacement"), "new"));
			Files.move(data.resolve("replacement"), data.resolve("replaced"), StandardCopyOption.ATOMIC_MOVE);
			Files.delete(data.resolve("deleted"));
			out.println("written");
			System.in.read();
			Files.writeString(data.resolve("log"), ", second", StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
			out.println("survived");
		}

		private static void sync(Path path) throws IOException {
			try (FileChannel channel = FileChannel.open(path)) {
				channel.force(true);
			}
		}

	}

}
