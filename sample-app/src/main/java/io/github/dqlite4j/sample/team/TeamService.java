package io.github.dqlite4j.sample.team;

import java.time.Instant;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.sample.employee.Employee;
import io.github.dqlite4j.sample.employee.EmployeeNotFoundException;
import io.github.dqlite4j.sample.employee.EmployeeRequest;
import io.github.dqlite4j.sample.employee.EmployeeService;
import io.github.dqlite4j.sample.live.Changes;
import org.hibernate.exception.ConstraintViolationException;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Manages teams. Read-only transactions never wait for a writer.
 */
@Service
@Transactional(readOnly = true)
public class TeamService {

	private static final String UNIQUE_VIOLATION = "23505";

	private final TeamRepository teams;

	private final EmployeeService employees;

	private final Changes changes;

	/**
	 * Create the service.
	 * @param teams the repository of teams
	 * @param employees manages the employees
	 * @param changes tells the open pages
	 */
	public TeamService(TeamRepository teams, EmployeeService employees, Changes changes) {
		this.teams = teams;
		this.employees = employees;
		this.changes = changes;
	}

	/**
	 * Find all teams without their members.
	 * @return the teams, sorted by name
	 */
	public List<Team> findAll() {
		return this.teams.findAllByOrderByName();
	}

	/**
	 * Find all teams with their members.
	 * @return the teams, sorted by name
	 */
	public List<Team> findAllWithMembers() {
		return this.teams.findAllWithMembersByOrderByName();
	}

	/**
	 * Find a team.
	 * @param id the ID
	 * @return the team
	 * @throws TeamNotFoundException if there is no team with this ID
	 */
	public Team find(long id) {
		return this.teams.findById(id).orElseThrow(() -> new TeamNotFoundException(id));
	}

	/**
	 * Create a team.
	 * @param name the name
	 * @return the team with its generated ID
	 * @throws DuplicateTeamNameException if another team has the same name
	 */
	@Transactional
	public Team create(String name) {
		return save(new Team(name));
	}

	/**
	 * Rename a team.
	 * @param id the ID
	 * @param name the new name
	 * @param version the version that the client has read, or {@code null} for any
	 * @return the renamed team
	 * @throws TeamNotFoundException if there is no team with this ID
	 * @throws DuplicateTeamNameException if another team has the same name
	 * @throws OptimisticLockingFailureException if it has another version
	 */
	@Transactional
	public Team rename(long id, String name, @Nullable Instant version) {
		Team team = find(id);
		team.requireVersion(version);
		team.setName(name);
		return save(team);
	}

	/**
	 * Delete a team. The foreign key's {@code on delete cascade} also deletes its
	 * memberships.
	 * @param id the ID
	 * @param version the version that the client has read, or {@code null} for any
	 * @param members the members that the client has read, or {@code null} for any
	 * @throws TeamNotFoundException if there is no team with this ID
	 * @throws OptimisticLockingFailureException if it has another version or a further
	 * member
	 */
	@Transactional
	public void delete(long id, @Nullable Instant version, @Nullable Set<Long> members) {
		this.teams.lock(id);
		Team team = find(id);
		team.requireVersion(version);
		if (members != null && !team.getMembers().stream().map(Employee::getId).allMatch(members::contains)) {
			throw new OptimisticLockingFailureException("Team " + id + " has a further member");
		}
		this.teams.delete(team);
		this.changes.announce();
	}

	/**
	 * Create an employee as a member of a team. Both are saved, or neither.
	 * @param id the ID of the team
	 * @param request the attributes of the employee
	 * @return the employee with its generated ID
	 * @throws TeamNotFoundException if there is no such team
	 */
	@Transactional
	public Employee createMember(long id, EmployeeRequest request) {
		Team team = find(id);
		Employee employee = this.employees.create(request);
		team.add(employee);
		return employee;
	}

	/**
	 * Add an employee to a team. Has no effect if the employee is already a member.
	 * @param id the ID of the team
	 * @param employeeId the ID of the employee
	 * @throws TeamNotFoundException if there is no such team
	 * @throws EmployeeNotFoundException if there is no such employee
	 */
	@Transactional
	public void addMember(long id, long employeeId) {
		find(id).add(this.employees.find(employeeId));
		this.changes.announce();
	}

	/**
	 * Remove an employee from a team. Has no effect if the employee is not a member.
	 * @param id the ID of the team
	 * @param employeeId the ID of the employee
	 * @throws TeamNotFoundException if there is no such team
	 * @throws EmployeeNotFoundException if there is no such employee
	 */
	@Transactional
	public void removeMember(long id, long employeeId) {
		find(id).remove(this.employees.find(employeeId));
		this.changes.announce();
	}

	/**
	 * Save the team immediately, so that the database checks whether the name is unique.
	 * A query before the insert would not be safe with concurrent requests. The name is
	 * the only unique column besides the generated ID.
	 */
	private Team save(Team team) {
		try {
			Team saved = this.teams.saveAndFlush(team);
			this.changes.announce();
			return saved;
		}
		catch (DataIntegrityViolationException ex) {
			if (ex.getCause() instanceof ConstraintViolationException cause
					&& UNIQUE_VIOLATION.equals(cause.getSQLState())) {
				throw new DuplicateTeamNameException(team.getName(), ex);
			}
			throw ex;
		}
	}

}
