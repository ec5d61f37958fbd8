package io.github.dqlite4j.node.internal.archive;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;

import io.github.dqlite4j.client.internal.CheckedFile;
import org.jspecify.annotations.Nullable;

/**
 * Fetches objects a few ahead of their reader. The last hour has thousands of small logs,
 * so a distant store's latency would decide the time of a restore.
 */
final class Downloads implements Closeable {

	private static final int AHEAD = 8;

	private static final int CLOSE_SECONDS = 30;

	private final HistoryStore history;

	private final Iterator<Item> items;

	private final Path directory;

	private final Deque<Download> begun = new ArrayDeque<>();

	private final ExecutorService threads = Executors.newFixedThreadPool(AHEAD,
			(task) -> Archiver.daemon("download", task));

	private @Nullable CheckedFile current;

	Downloads(HistoryStore history, List<Item> items, Path parent) throws IOException {
		this.history = history;
		this.items = items.iterator();
		this.directory = Files.createTempDirectory(parent, "dqlite-download-");
	}

	/**
	 * Return the file of the next item, which lasts until the next call.
	 * @throws HistoryStore.BadItemException if that item is missing or damaged
	 */
	CheckedFile next() throws IOException {
		return next((bytes) -> {
		});
	}

	/**
	 * The same, and tell each second of a long download how many bytes it has.
	 */
	CheckedFile next(LongConsumer progress) throws IOException {
		if (this.current != null) {
			Files.deleteIfExists(this.current.path());
		}
		while (this.begun.size() < AHEAD && this.items.hasNext()) {
			Item item = this.items.next();
			Path file = this.directory.resolve(UUID.randomUUID().toString());
			this.begun.add(new Download(file, this.threads.submit(() -> this.history.get(item, file))));
		}
		try {
			this.current = this.begun.remove().await(progress);
			return this.current;
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof IOException cause) ? cause : new IOException(ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("Reading " + this.history.store() + " was interrupted");
		}
	}

	@Override
	public void close() throws IOException {
		this.threads.shutdownNow();
		try {
			this.threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory)) {
			for (Path file : files) {
				Files.deleteIfExists(file);
			}
		}
		Files.delete(this.directory);
	}

	private record Download(Path file, Future<CheckedFile> result) {

		CheckedFile await(LongConsumer progress) throws ExecutionException, InterruptedException {
			while (true) {
				try {
					return this.result.get(1, TimeUnit.SECONDS);
				}
				catch (TimeoutException ex) {
					progress.accept(this.file.toFile().length());
				}
			}
		}

	}

}
