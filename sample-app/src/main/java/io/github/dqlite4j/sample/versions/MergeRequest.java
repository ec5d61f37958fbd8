package io.github.dqlite4j.sample.versions;

import java.util.Map;

import io.github.dqlite4j.sample.validation.SingleLine;
import io.github.dqlite4j.sample.versions.RowConflict.Side;
import io.github.dqlite4j.versions.MergeOptions;
import org.jspecify.annotations.Nullable;

/**
 * Request body to merge a branch into the branch of the request.
 *
 * @param from the branch to merge
 * @param decisions the side to keep for each cell in conflict, by the ID of the conflict;
 * missing in the first request, whose response lists the conflicts
 * @param fingerprint the one in the {@link StatusResponse} of the branch of the request
 */
record MergeRequest(@SingleLine String from, @Nullable Map<String, Map<String, Side>> decisions,
		@Nullable String fingerprint) {

	MergeOptions options() {
		return MergeOptions.DEFAULT.withResolver(new Decisions("Merge", this.decisions));
	}

}
