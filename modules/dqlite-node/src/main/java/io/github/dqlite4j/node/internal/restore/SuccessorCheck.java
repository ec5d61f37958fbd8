package io.github.dqlite4j.node.internal.restore;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.cluster.ClusterFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from serving data that a restored cluster has outdated. If a volume is
 * missing for one boot, {@code restore: latest} founds a new cluster in its mount point.
 * At the next boot, the volume hides that cluster's commits, and only the archive knows
 * of them.
 * <p>
 * The check comes before the engine starts. A leader would note that it runs beside the
 * newer history, which makes a restore of that one ambiguous.
 */
public final class SuccessorCheck {

	private static final Logger logger = LoggerFactory.getLogger(SuccessorCheck.class);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private SuccessorCheck() {
	}

	/**
	 * Ask the archive, and change nothing. A store that fails or does not answer in time
	 * lets the node start.
	 * @throws NodeStartException if a restored cluster has gone on from this one's end
	 */
	public static void run(ArchiveStore store, Path dataDirectory) throws NodeStartException {
		ClusterIdentity own = new ClusterFile(dataDirectory).identity();
		List<String> successors = (own != null) ? ask(store, own.toString(), dataDirectory) : List.of();
		if (!successors.isEmpty()) {
			String names = String.join(" and ", successors);
			throw new NodeStartException(Reason.NOT_RESTORED,
					"The data directory " + dataDirectory + " is out of date. Its cluster " + own
							+ " was restored from the archive " + store + " as " + names
							+ ", which has later commits. That happens if a volume was missing at an earlier start.",
					"To go on with those commits, move the content of the data directory away on all nodes, and start"
							+ " them with restore set to latest. To go on without them, set archive to another URL on all"
							+ " nodes, or remove " + names
							+ " from the archive: the object in 'histories', and then the folder.");
		}
	}

	private static List<String> ask(ArchiveStore store, String history, Path dataDirectory) {
		FutureTask<List<String>> answer = new FutureTask<>(() -> new Archive(store).successors(history, dataDirectory));
		Thread thread = new Thread(answer, "dqlite-archive-successors");
		thread.setDaemon(true);
		thread.start();
		try {
			return answer.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (ExecutionException ex) {
			warn(store, String.valueOf(ex.getCause()));
		}
		catch (TimeoutException ex) {
			warn(store, "no answer in " + TIMEOUT.toSeconds() + " s");
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			warn(store, "the start was interrupted");
		}
		answer.cancel(true);
		return List.of();
	}

	private static void warn(ArchiveStore store, String why) {
		logger.warn("The node starts without knowing whether the archive {} has newer data: {}", store, why);
	}

}
