package io.github.dqlite4j.sample.versions;

import java.util.Map;

import io.github.dqlite4j.sample.versions.RowConflict.Side;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * Resolves conflicts as the user has chosen, and those that need no choice.
 *
 * @param action what the user repeats to see the conflicts, such as {@code Merge}
 * @param sides the side to keep for each cell in conflict, by the ID of the conflict; or
 * {@code null} if the user has not been asked yet
 */
record Decisions(String action, @Nullable Map<String, Map<String, Side>> sides) implements ConflictResolver {

	@Override
	public boolean supports(Conflict conflict) {
		return this.sides != null || RowConflict.of(conflict).cells().isEmpty();
	}

	@Override
	public @Nullable Map<String, @Nullable Object> resolve(Conflict conflict) {
		RowConflict row = RowConflict.of(conflict);
		Map<String, Side> chosen = (this.sides != null) ? this.sides.getOrDefault(row.id(), Map.of()) : Map.of();
		if (row.cells().stream().anyMatch((cell) -> chosen.get(cell) == null)) {
			throw new ResponseStatusException(HttpStatus.CONFLICT,
					"Nothing was changed: some conflicts are not resolved. " + this.action + " again to list them");
		}
		Map<String, @Nullable Object> merged = row.resolve(chosen);
		return (merged != null) ? VersionColumn.renew(merged) : null;
	}

}
