package io.github.dqlite4j.node.internal.archive;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.client.internal.CheckedFile;

/**
 * The result of a replay.
 *
 * @param history the history that was read
 * @param entry the last entry that was applied
 * @param reached the time of the last commit, or that of the base if no log has it
 * @param files a SQLite file for each database, also for those of sequences and branches
 * @param warnings sentences for the user on why this may not be the moment that was meant
 */
public record Replayed(String history, long entry, Instant reached, Map<String, CheckedFile> files,
		List<String> warnings) {

	/**
	 * Return the names of those files. What is read by them is not checked.
	 */
	public Map<String, Path> databases() {
		Map<String, Path> paths = new TreeMap<>();
		this.files.forEach((name, file) -> paths.put(name, file.path()));
		return paths;
	}

}
