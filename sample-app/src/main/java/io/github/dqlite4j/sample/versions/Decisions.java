package io.github.dqlite4j.sample.versions;

import java.util.Map;

import io.github.dqlite4j.sample.versions.RowConflict.Side;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ResponseStatusException;

/**
 * Resolves conflicts as the user has chosen.
 *
 * @param action what the user repeats to see the conflicts, such as {@code Merge}
 * @param sides the side to keep for each cell in conflict, by the ID of the conflict
 */
record Decisions(String action, Map<String, Map<String, Side>> sides) implements ConflictResolver {

	@Override
	public @Nullable Map<String, @Nullable Object> resolve(Conflict conflict) {
		RowConflict row = RowConflict.of(conflict);
		Map<String, Side> chosen = this.sides.get(row.id());
		if (chosen == null || row.cells().stream().anyMatch((cell) -> chosen.get(cell) == null)) {
			throw new ResponseStatusException(HttpStatus.CONFLICT,
					"Nothing was changed: some conflicts are not resolved. " + this.action + " again to list them");
		}
		return row.resolve(chosen);
	}

}
