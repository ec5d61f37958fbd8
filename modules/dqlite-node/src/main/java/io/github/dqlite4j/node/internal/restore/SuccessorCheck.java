package io.github.dqlite4j.node.internal.restore;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.directory.ClusterFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from serving data that a restored cluster has outdated. If a volume is
 * missing for one boot, {@code restore: latest} founds a new cluster in its mount point.
 * At the next boot, the volume hides that cluster's commits, and only the archive knows
 * of them.
 * <p>
 * The node uses its archive only after the answer. Otherwise it would leave commits or a
 * note there, which make a restore of the newer history ambiguous. Thread-safe.
 */
public final class SuccessorCheck {

	private static final Logger logger = LoggerFactory.getLogger(SuccessorCheck.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final ArchiveStore store;

	private final Path directory;

	private final String history;

	private final CompletableFuture<List<String>> successors = new CompletableFuture<>();

	private SuccessorCheck(ArchiveStore store, Path directory, String history) {
		this.store = store;
		this.directory = directory;
		this.history = history;
	}

	/**
	 * Ask the archive before the engine starts, and change nothing. A store that fails or
	 * does not answer in time lets the node start.
	 * @throws NodeStartException if a restored cluster has gone on from this one's end
	 */
	public static SuccessorCheck begin(ArchiveStore store, Path dataDirectory) throws NodeStartException {
		ClusterIdentity own = new ClusterFile(dataDirectory).identity();
		SuccessorCheck check = new SuccessorCheck(store, dataDirectory, String.valueOf(own));
		if (own == null) {
			check.successors.complete(List.of());
		}
		else {
			check.askInTime();
		}
		List<String> found = check.successors.getNow(List.of());
		if (!found.isEmpty()) {
			throw check.refusal(found);
		}
		return check;
	}

	private void askInTime() {
		FutureTask<List<String>> answer = new FutureTask<>(this::ask);
		daemon(answer);
		try {
			answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			warn(String.valueOf(ex.getCause()));
		}
		catch (TimeoutException ex) {
			warn("no answer in " + TIMEOUT.toSeconds() + " s");
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			warn("the start was interrupted");
		}
		answer.cancel(true);
	}

	private static void daemon(Runnable task) {
		Thread thread = new Thread(task, "dqlite-archive-successors");
		thread.setDaemon(true);
		thread.start();
	}

	private void warn(String why) {
		logger.warn("The node starts without knowing whether the archive {} has newer data, and asks again: {}",
				this.store, why);
	}

	/**
	 * Threads that have no answer yet ask side by side, so that a call that hangs holds
	 * up no other.
	 */
	private List<String> ask() throws IOException {
		if (!this.successors.isDone()) {
			this.successors.complete(new Archive(this.store).successors(this.history, this.directory));
		}
		return this.successors.join();
	}

	private NodeStartException refusal(List<String> found) {
		String names = String.join(" and ", found);
		return new NodeStartException(Reason.NOT_RESTORED,
				"The data directory " + this.directory + " is out of date. Its cluster " + this.history
						+ " was restored from the archive " + this.store + " as " + names
						+ ", which has later commits. That happens if a volume was missing at an earlier start.",
				"To go on with those commits, move the content of the data directory away on all nodes, and start"
						+ " them with restore set to latest. To go on without them, set archive to another URL on all"
						+ " nodes, or remove " + names
						+ " from the archive: its objects in 'histories', and then the folder.");
	}

	/**
	 * Run an action on a thread of its own if an answer after the start shows that the
	 * data is out of date.
	 * @param stop takes the problem and its remedy
	 */
	public void whenOutdated(Consumer<String> stop) {
		this.successors.thenAccept((found) -> {
			if (!found.isEmpty()) {
				daemon(() -> stop.accept(refusal(found).getMessage()));
			}
		});
	}

	/**
	 * Return the store for the node's own use. Until there is an answer, each of its
	 * calls asks first. They all fail if the data is out of date.
	 */
	public ArchiveStore checkedStore() {
		return new CheckedStore();
	}

	private final class CheckedStore implements ArchiveStore {

		@Override
		public void put(String name, Path file) throws IOException {
			checked().put(name, file);
		}

		@Override
		public void get(String name, Path file) throws IOException {
			checked().get(name, file);
		}

		@Override
		public void list(String folder, String after, ObjLongConsumer<String> each) throws IOException {
			checked().list(folder, after, each);
		}

		@Override
		public void delete(String name) throws IOException {
			checked().delete(name);
		}

		private ArchiveStore checked() throws IOException {
			if (!ask().isEmpty()) {
				throw new IOException("The data directory " + SuccessorCheck.this.directory + " is out of date");
			}
			return SuccessorCheck.this.store;
		}

		@Override
		public String toString() {
			return SuccessorCheck.this.store.toString();
		}

	}

}
