package io.github.dqlite4j.sample.team;

import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.OptBoolean;
import io.github.dqlite4j.sample.validation.SingleLine;
import org.jspecify.annotations.Nullable;

/**
 * Request body to create or rename a team.
 *
 * @param name the unique name
 * @param version the version that the client has read; without it, a rename overwrites
 * any name
 */
public record TeamRequest(@SingleLine String name, @JsonFormat(lenient = OptBoolean.FALSE) @Nullable Instant version) {

	/**
	 * Drop the blanks that a page does not show, so that two teams can't seem to have the
	 * same name.
	 */
	public TeamRequest {
		// validation reports a missing name afterwards
		name = (name != null) ? name.replaceAll("\\p{Zs}+", " ").strip() : "";
	}

}
