package io.github.dqlite4j.sample.team;

import java.util.List;
import java.util.Optional;

import org.springframework.data.jpa.repository.EntityGraph;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.NativeQuery;

/**
 * Repository for teams.
 */
public interface TeamRepository extends JpaRepository<Team, Long> {

	/**
	 * Find all teams without their members.
	 * @return the teams, sorted by name
	 */
	List<Team> findAllByOrderByName();

	/**
	 * Find all teams with their members in one query.
	 * @return the teams, sorted by name
	 */
	@EntityGraph(attributePaths = "members")
	List<Team> findAllWithMembersByOrderByName();

	/**
	 * Lock a team, so that nobody can add a member until the transaction ends.
	 * @param id the ID
	 * @return the ID, if it exists
	 */
	@NativeQuery("select id from team where id = ?1 for update")
	Optional<Long> lock(long id);

}
