package io.github.dqlite4j.sample.employee;

import java.util.List;
import java.util.Optional;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.NativeQuery;

/**
 * Repository for employees.
 */
public interface EmployeeRepository extends JpaRepository<Employee, Long> {

	/**
	 * Find all employees.
	 * @return the employees, sorted by name
	 */
	List<Employee> findAllByOrderByFirstNameAscLastNameAscIdAsc();

	/**
	 * Lock an employee, so that nobody can add it to a team until the transaction ends.
	 * @param id the ID
	 * @return the ID, if it exists
	 */
	@NativeQuery("select id from employee where id = ?1 for update")
	Optional<Long> lock(long id);

	/**
	 * Find the teams of an employee.
	 * @param id the ID of the employee
	 * @return their IDs
	 */
	@NativeQuery("select team_id from team_member where employee_id = ?1")
	List<Long> findTeams(long id);

}
