package io.github.dqlite4j.node.internal.archive;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The result of a replay.
 *
 * @param history the history that was read
 * @param entry the last entry that was applied
 * @param reached the time of the last commit, or that of the base if no log has it
 * @param databases a SQLite file for each database, also for those of sequences and
 * branches
 * @param warnings sentences for the user on why this may not be the moment that was meant
 */
public record Replayed(String history, long entry, Instant reached, Map<String, Path> databases,
		List<String> warnings) {

}
