package io.github.dqlite4j.sample.team;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A team in the responses of the API.
 *
 * @param id the ID
 * @param name the name
 * @param version changes with the name; a client sends it back with a rename
 */
public record TeamResponse(@Nullable Long id, String name, @Nullable Instant version) {

	/**
	 * Create the response for a team.
	 * @param team the team
	 * @return the response
	 */
	public static TeamResponse of(Team team) {
		return new TeamResponse(team.getId(), team.getName(), team.getVersion());
	}

}
