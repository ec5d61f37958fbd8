package io.github.dqlite4j.sample.team;

import java.time.Instant;
import java.util.List;

import io.github.dqlite4j.sample.employee.EmployeeResponse;
import org.jspecify.annotations.Nullable;

/**
 * A team with its members in the responses of the API.
 *
 * @param id the ID
 * @param name the name
 * @param version as in {@link TeamResponse}
 * @param members the members, sorted by name
 */
public record TeamSummary(@Nullable Long id, String name, @Nullable Instant version, List<EmployeeResponse> members) {

	/**
	 * Create the response for a team.
	 * @param team the team, with its members loaded
	 * @return the response
	 */
	public static TeamSummary of(Team team) {
		return new TeamSummary(team.getId(), team.getName(), team.getVersion(),
				team.getMembers().stream().map(EmployeeResponse::of).toList());
	}

}
