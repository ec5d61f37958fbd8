package io.github.dqlite4j.sample.employee;

import java.time.Instant;
import java.time.LocalDate;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * An employee in the responses of the API.
 *
 * @param id the ID
 * @param firstName the first name
 * @param lastName the last name
 * @param title the job title
 * @param startDate the first day at work
 * @param version changes with the employee; a client sends it back with an update
 */
public record EmployeeResponse(@Nullable Long id, String firstName, String lastName, String title, LocalDate startDate,
		@Nullable Instant version) {

	/**
	 * Create the response for an employee.
	 * @param employee the employee
	 * @return the response
	 */
	public static EmployeeResponse of(Employee employee) {
		return new EmployeeResponse(employee.getId(), employee.getFirstName(), employee.getLastName(),
				employee.getTitle(), employee.getStartDate(), employee.getVersion());
	}

	/**
	 * Return the whole name.
	 * @return the first and the last name
	 */
	@JsonProperty(access = JsonProperty.Access.READ_ONLY)
	public String name() {
		return new EmployeeName(this.firstName, this.lastName).whole();
	}

}
