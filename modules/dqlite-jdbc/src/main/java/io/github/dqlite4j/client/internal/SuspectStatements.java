package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The statements during which nodes were lost, and that have had no answer since. They
 * are known by keys that tell nothing of their text or values.
 * <p>
 * The next node that a statement ends may be the one in this process. So a node names a
 * file, to which a suspect is written before it is tried again, as if that had happened.
 */
public final class SuspectStatements {

	/**
	 * Those of this process.
	 */
	public static final SuspectStatements SHARED = new SuspectStatements(Clock.systemUTC());

	private static final Logger logger = LoggerFactory.getLogger(SuspectStatements.class);

	private static final String FILE = "suspect-statements";

	/**
	 * How long a statement is refused after its second, third and later nodes.
	 */
	private static final List<Duration> REFUSALS = List.of(Duration.ofMinutes(10), Duration.ofHours(1),
			Duration.ofHours(6), Duration.ofDays(1));

	private static final Duration MEMORY = Duration.ofDays(2);

	private final Clock clock;

	private final ReentrantLock lock = new ReentrantLock();

	private final ConcurrentNavigableMap<String, Losses> suspects = new ConcurrentSkipListMap<>();

	private final Map<String, Losses> onTrial = new HashMap<>();

	private final Set<Path> files = new HashSet<>();

	SuspectStatements(Clock clock) {
		this.clock = clock;
	}

	/**
	 * Return whether there are no suspects.
	 */
	public boolean isEmpty() {
		return this.suspects.isEmpty();
	}

	/**
	 * Return whether the key of a suspect begins with a text.
	 */
	public boolean hasKeyThatBegins(String beginning) {
		String next = this.suspects.ceilingKey(beginning);
		return next != null && next.startsWith(beginning);
	}

	/**
	 * Return the nodes that were lost during a statement, or {@code null} if it is no
	 * suspect.
	 */
	public @Nullable Losses losses(String key) {
		Losses losses = this.suspects.get(key);
		return (losses != null && !isForgotten(losses)) ? losses : null;
	}

	/**
	 * Return the number of nodes that were lost during a statement.
	 */
	public int nodesLost(String key) {
		Losses losses = losses(key);
		return (losses != null) ? losses.nodes() + losses.excused() : 0;
	}

	/**
	 * Return until when a statement is refused, or {@code null} if it may be sent.
	 */
	public @Nullable Instant refusedUntil(String key) {
		Losses losses = this.suspects.get(key);
		if (losses == null || losses.nodes() < 2) {
			return null;
		}
		Instant until = losses.last().plus(REFUSALS.get(Math.min(losses.nodes() - 2, REFUSALS.size() - 1)));
		return until.isAfter(this.clock.instant()) ? until : null;
	}

	/**
	 * Record that a suspect is about to be sent.
	 */
	public void trying(List<Trial> trials, String node) {
		change(() -> trials.forEach((trial) -> this.onTrial.put(trial.key(), trial.lost(node, this.clock.instant()))));
	}

	/**
	 * Record that a node was lost. It counts once, however many connections have tried a
	 * suspect on it. If one of them had an answer, it counts as the first.
	 * @param keys the keys of the statement
	 * @param trials those of them that were suspects when it was sent
	 * @param node the node, if it is known
	 */
	public void lost(List<String> keys, List<Trial> trials, @Nullable String node) {
		change(() -> {
			Instant now = this.clock.instant();
			for (Trial trial : trials) {
				this.onTrial.remove(trial.key());
				this.suspects.replace(trial.key(), trial.before(), trial.lost(node, now));
			}
			keys.stream()
				.filter((key) -> losses(key) == null)
				.forEach((key) -> this.suspects.put(key, new Losses(1, 0, now, node)));
		});
	}

	/**
	 * Record that a node has survived a suspect.
	 * @param answered whether it has run the statement to its end, which clears it
	 */
	public void survived(List<Trial> trials, boolean answered) {
		change(() -> trials.forEach((trial) -> {
			this.onTrial.remove(trial.key());
			if (answered) {
				this.suspects.remove(trial.key());
			}
		}));
	}

	/**
	 * Read the suspects in the directory of a node of this process, and keep them there.
	 */
	public void keepIn(Path directory) {
		Path file = directory.resolve(FILE);
		change(() -> {
			try {
				for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
					String[] parts = line.split(" ");
					// the clock may have been set back since
					Instant last = Collections.min(List.of(Instant.parse(parts[2]), this.clock.instant()));
					int nodes = Integer.parseInt(parts[1]);
					// a single loss is only written once another was excused
					this.suspects.put(parts[0], new Losses(nodes, (nodes == 1) ? 1 : 0, last, null));
				}
			}
			catch (IOException | IndexOutOfBoundsException | NumberFormatException | DateTimeParseException ex) {
				logger.warn("{} can't be read, so statements that have ended nodes may be sent again: {}", file,
						ex.toString());
			}
			this.files.add(file);
		});
	}

	/**
	 * Stop writing to the directory of a node. The node has stopped in order, so the
	 * suspects that still run have not ended it.
	 */
	public void leave(Path directory) {
		Path file = directory.resolve(FILE);
		change(() -> {
			if (this.files.remove(file)) {
				write(file, lines(this.suspects));
			}
		});
	}

	private boolean isForgotten(Losses losses) {
		return losses.last().plus(MEMORY).isBefore(this.clock.instant());
	}

	private void change(Runnable change) {
		this.lock.lock();
		try {
			change.run();
			this.suspects.values().removeIf(this::isForgotten);
			Map<String, Losses> all = new HashMap<>(this.suspects);
			all.putAll(this.onTrial);
			List<String> lines = lines(all);
			this.files.forEach((file) -> write(file, lines));
		}
		finally {
			this.lock.unlock();
		}
	}

	private static List<String> lines(Map<String, Losses> suspects) {
		List<String> lines = new ArrayList<>();
		suspects.forEach((key, losses) -> {
			if (losses.nodes() + losses.excused() > 1) {
				lines.add(key + " " + losses.nodes() + " " + losses.last());
			}
		});
		Collections.sort(lines);
		return lines;
	}

	/**
	 * The file must outlast the process, not the machine, so it is not synced.
	 */
	private static void write(Path file, List<String> lines) {
		try {
			if (lines.isEmpty()) {
				Files.deleteIfExists(file);
			}
			else {
				Files.move(Files.write(file.resolveSibling(FILE + ".new"), lines), file,
						StandardCopyOption.ATOMIC_MOVE);
			}
		}
		catch (IOException ex) {
			logger.warn("{} can't be written, so a restart forgets which statements have ended nodes: {}", file,
					ex.toString());
		}
	}

	/**
	 * The nodes that were lost during a statement since its last answer.
	 *
	 * @param nodes how many count against it
	 * @param excused how many more were put down to other causes
	 * @param last when the last one was lost
	 * @param lastNode that node, if it is known
	 */
	public record Losses(int nodes, int excused, Instant last, @Nullable String lastNode) {
	}

	/**
	 * An execution of a suspect.
	 *
	 * @param key its key
	 * @param before its losses when it was sent
	 * @param excuses how many losses may be excused in all, unless it was refused before
	 */
	public record Trial(String key, Losses before, int excuses) {

		private Losses lost(@Nullable String node, Instant time) {
			int nodes = this.before.nodes();
			int excused = this.before.excused();
			return (nodes == 1 && excused < this.excuses) ? new Losses(nodes, excused + 1, time, node)
					: new Losses(nodes + 1, excused, time, node);
		}

	}

}
