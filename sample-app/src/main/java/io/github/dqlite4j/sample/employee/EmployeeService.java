package io.github.dqlite4j.sample.employee;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import io.github.dqlite4j.sample.live.Changes;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.Validator;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Manages employees. Read-only transactions never wait for a writer.
 */
@Service
@Transactional(readOnly = true)
public class EmployeeService {

	private final EmployeeRepository employees;

	private final Validator validator;

	private final Changes changes;

	/**
	 * Create the service.
	 * @param employees the repository
	 * @param validator validates requests
	 * @param changes tells the open pages
	 */
	public EmployeeService(EmployeeRepository employees, Validator validator, Changes changes) {
		this.employees = employees;
		this.validator = validator;
		this.changes = changes;
	}

	/**
	 * Find all employees.
	 * @return the employees, sorted by name
	 */
	public List<Employee> findAll() {
		return this.employees.findAllByOrderByFirstNameAscLastNameAscIdAsc();
	}

	/**
	 * Find an employee.
	 * @param id the ID
	 * @return the employee
	 * @throws EmployeeNotFoundException if there is no employee with this ID
	 */
	public Employee find(long id) {
		return this.employees.findById(id).orElseThrow(() -> new EmployeeNotFoundException(id));
	}

	/**
	 * Create an employee.
	 * @param request the attributes
	 * @return the employee with its generated ID
	 * @throws ConstraintViolationException if the request is not valid
	 */
	@Transactional
	public Employee create(EmployeeRequest request) {
		validate(request, null);
		EmployeeName name = request.nameFor(null);
		this.changes.announce();
		return this.employees.save(new Employee(name.first(), name.last(), request.title(), request.startDate()));
	}

	/**
	 * Update an employee.
	 * @param id the ID
	 * @param request the new attributes
	 * @return the updated employee
	 * @throws ConstraintViolationException if the request is not valid
	 * @throws EmployeeNotFoundException if there is no employee with this ID
	 * @throws OptimisticLockingFailureException if it has another version
	 */
	@Transactional
	public Employee update(long id, EmployeeRequest request) {
		Optional<Employee> found = this.employees.findById(id);
		validate(request, found.map(EmployeeName::of).orElse(null));
		Employee employee = found.orElseThrow(() -> new EmployeeNotFoundException(id));
		employee.requireVersion(request.version());
		EmployeeName name = request.nameFor(EmployeeName.of(employee));
		employee.change(name.first(), name.last(), request.title(), request.startDate());
		this.changes.announce();
		return employee;
	}

	private void validate(EmployeeRequest request, @Nullable EmployeeName stored) {
		Set<ConstraintViolation<EmployeeRequest>> violations = this.validator.validate(request,
				request.constraints(stored));
		if (!violations.isEmpty()) {
			throw new ConstraintViolationException(violations);
		}
	}

	/**
	 * Delete an employee. The foreign key's {@code on delete cascade} also removes the
	 * employee from all teams.
	 * @param id the ID
	 * @param version the version that the client has read, or {@code null} for any
	 * @param teams the teams that the client has read, or {@code null} for any
	 * @throws EmployeeNotFoundException if there is no employee with this ID
	 * @throws OptimisticLockingFailureException if it has another version or a further
	 * team
	 */
	@Transactional
	public void delete(long id, @Nullable Instant version, @Nullable Set<Long> teams) {
		this.employees.lock(id);
		Employee employee = find(id);
		employee.requireVersion(version);
		if (teams != null && !teams.containsAll(this.employees.findTeams(id))) {
			throw new OptimisticLockingFailureException("Employee " + id + " is in a further team");
		}
		this.employees.delete(employee);
		this.changes.announce();
	}

}
