package io.github.dqlite4j.chaos.fuzz;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.jspecify.annotations.Nullable;

/**
 * Runs one {@link Trial} after the other for a given time. After a finding it goes on
 * with the next seed on a new node.
 */
public final class FuzzMain {

	/**
	 * A node keeps the databases of all its seeds.
	 */
	private static final int SEEDS_PER_NODE = 25;

	private static final int SHOWN_STEPS = 6;

	private final Path directory;

	private final @Nullable Path sanitized;

	private final PrintStream out;

	private final Tally tally = new Tally();

	private int findings;

	private FuzzMain(Path directory, @Nullable Path sanitized, PrintStream out) {
		this.directory = directory;
		this.sanitized = sanitized;
		this.out = out;
	}

	/**
	 * Run, and exit with status 1 if something was found.
	 * @param args the duration, such as {@code 90s} or {@code 1h}; the first seed or
	 * {@code random}; a directory for the nodes and the findings; and optionally the
	 * directory of the sanitized engine
	 * @throws IOException if the files of a node can't be written or removed
	 */
	public static void main(String[] args) throws IOException {
		long seed = args[1].equals("random") ? new Random().nextInt(Integer.MAX_VALUE) : Long.parseLong(args[1]);
		FuzzMain run = new FuzzMain(Path.of(args[2]), (args.length > 3) ? Path.of(args[3]).toAbsolutePath() : null,
				System.out);
		System.exit(run.run(seed, Duration.parse("PT" + args[0])) ? 0 : 1);
	}

	private boolean run(long firstSeed, Duration duration) throws IOException {
		this.out.println("Random statements from seed " + firstSeed);
		long end = System.nanoTime() + duration.toNanos();
		long seed = firstSeed;
		do {
			try (Target target = new Target(this.directory, this.sanitized)) {
				long last = seed + SEEDS_PER_NODE;
				boolean sound;
				do {
					sound = runTrial(seed++, target);
				}
				while (sound && seed < last && System.nanoTime() - end < 0);
			}
			this.out.println("Up to seed " + (seed - 1) + ": " + this.tally.summary());
		}
		while (System.nanoTime() - end < 0);
		this.out.println("The most common failures:\n" + this.tally.commonFailures());
		this.out.println("Result: " + this.findings + " findings in " + this.tally.summary());
		return this.findings == 0;
	}

	private boolean runTrial(long seed, Target target) throws IOException {
		Trial trial = new Trial(seed, target, this.tally);
		String finding = trial.run();
		if (finding == null) {
			return true;
		}
		this.findings++;
		List<String> journal = trial.journal();
		Path file = this.directory.resolve("seed-" + seed + ".sql");
		Files.write(file, String.join("\n", journal).getBytes(StandardCharsets.UTF_8));
		List<String> report = new ArrayList<>();
		report.add("FINDING with seed " + seed + ", after " + this.tally.statements() + " statements: " + finding);
		report.add("The last statements (all are in " + file + "):");
		report.addAll(journal.subList(Math.max(0, journal.size() - SHOWN_STEPS), journal.size()));
		// CI shows the lines with this mark
		report.stream().flatMap(String::lines).forEach((line) -> this.out.println("[FAILED] " + line));
		return false;
	}

}
