package io.github.dqlite4j.node.internal.archive;

import java.time.Instant;
import java.util.List;

/**
 * What an archive has of one cluster, from its founding, restore or recovery on.
 *
 * @param id the identity of the cluster
 * @param spans what can be restored if the objects are sound, oldest first
 * @param gaps how many of the spans end at a recorded gap
 * @param objects the number of objects
 * @param bytes their size
 * @param faults a sentence for each fault that the names of the objects show
 */
public record History(String id, List<Span> spans, int gaps, long objects, long bytes, List<String> faults) {

	/**
	 * A time of which each moment can be restored.
	 *
	 * @param from the first moment
	 * @param to the time of the last commit
	 * @param firstEntry the entry of its first base
	 * @param lastEntry its last entry
	 */
	public record Span(Instant from, Instant to, long firstEntry, long lastEntry) {
	}

}
