package io.github.dqlite4j.tool.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.readiness.Readiness;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file that is written again and again while the node is ready, and deleted while it is
 * not. A probe looks at its age, so it also notices a process that hangs.
 */
final class ReadyFile {

	private static final Logger logger = LoggerFactory.getLogger(ReadyFile.class);

	private static final long PAUSE_SECONDS = 2;

	private static final Duration LOG_INTERVAL = Duration.ofMinutes(1);

	private final Path file;

	/**
	 * Until when the problem is not logged again; {@code null} while there is none.
	 */
	private @Nullable Deadline silence;

	/**
	 * Make sure that the file can be written, and delete that of an earlier process.
	 * @throws IllegalArgumentException if it can't be written
	 */
	ReadyFile(Path file) {
		this.file = file;
		Path directory = file.toAbsolutePath().getParent();
		if (directory == null || !Files.isDirectory(directory) || !Files.isWritable(directory)
				|| Files.exists(file) && !(Files.isRegularFile(file) && file.toFile().delete())) {
			throw new IllegalArgumentException("The --ready-file " + file
					+ " can't be written. Name a file in an existing directory to which this user may write.");
		}
	}

	/**
	 * Keep the file up to date on the calling thread, until that is interrupted.
	 */
	void follow(DqliteNode node) {
		new BackgroundTask("dqlite-ready-file").run(() -> {
			try (Readiness readiness = new Readiness(node.address())) {
				while (true) {
					String suspended = node.problem();
					log(node, update(node, (suspended != null) ? "it is " + suspended : readiness.problem()));
					TimeUnit.SECONDS.sleep(PAUSE_SECONDS);
				}
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		});
	}

	private @Nullable String update(DqliteNode node, @Nullable String problem) {
		try {
			if (problem == null) {
				Files.writeString(this.file, node.address() + "\n", StandardCharsets.UTF_8);
			}
			else {
				Files.deleteIfExists(this.file);
			}
			return problem;
		}
		catch (IOException ex) {
			return (problem != null) ? problem : "its --ready-file can't be written: " + ex;
		}
	}

	private void log(DqliteNode node, @Nullable String problem) {
		if (problem == null && this.silence != null) {
			logger.info("The dqlite node at {} is ready now", node.address());
			this.silence = null;
		}
		else if (problem != null && (this.silence == null || this.silence.isOver())) {
			logger.warn("The dqlite node at {} is not ready: {}", node.address(), problem);
			this.silence = Deadline.within(LOG_INTERVAL);
		}
	}

}
