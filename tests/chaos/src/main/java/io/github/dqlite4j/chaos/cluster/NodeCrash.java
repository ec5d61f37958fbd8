package io.github.dqlite4j.chaos.cluster;

import java.util.List;
import java.util.regex.Pattern;

/**
 * An unexpected exit of a node's process.
 *
 * @param node the node
 * @param status the exit status; above 128 that of a signal
 * @param log the output of the process
 */
public record NodeCrash(String node, int status, String log) {

	private static final int SIGNALS = 128;

	private static final int LAST_LINES = 40;

	/** Messages of the C library before an abort, and of the JVM after a signal. */
	private static final Pattern REASON = Pattern.compile("Assertion .* failed|SIG[A-Z]+ \\(0x|^(free|malloc"
			+ "|realloc|munmap_chunk)\\(\\): |^malloc_consolidate|^double free|^corrupted |stack smashing"
			+ "|killed at \\d+ MB");

	@Override
	public String toString() {
		List<String> lines = this.log.lines().toList();
		String reason = lines.stream()
			.filter((line) -> REASON.matcher(line).find())
			.findFirst()
			.orElse((this.status > SIGNALS) ? "signal " + (this.status - SIGNALS) : "exit status " + this.status);
		return this.node + " crashed: " + reason + "\nThe last lines of its log:\n"
				+ String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
	}

}
