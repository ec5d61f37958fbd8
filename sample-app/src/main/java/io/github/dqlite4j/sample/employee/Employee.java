package io.github.dqlite4j.sample.employee;

import java.time.LocalDate;

import io.github.dqlite4j.sample.entity.VersionedEntity;
import jakarta.persistence.Entity;

/**
 * An employee.
 */
@Entity
public class Employee extends VersionedEntity {

	private String firstName = "";

	private String lastName = "";

	private String title = "";

	private LocalDate startDate = LocalDate.EPOCH;

	/**
	 * Required by JPA.
	 */
	protected Employee() {
	}

	/**
	 * Create a new employee.
	 * @param firstName the first name
	 * @param lastName the last name
	 * @param title the job title
	 * @param startDate the first day at work
	 */
	public Employee(String firstName, String lastName, String title, LocalDate startDate) {
		change(firstName, lastName, title, startDate);
	}

	/**
	 * Update all attributes.
	 * @param firstName the first name
	 * @param lastName the last name
	 * @param title the job title
	 * @param startDate the first day at work
	 */
	public final void change(String firstName, String lastName, String title, LocalDate startDate) {
		this.firstName = firstName;
		this.lastName = lastName;
		this.title = title;
		this.startDate = startDate;
	}

	public String getFirstName() {
		return this.firstName;
	}

	public String getLastName() {
		return this.lastName;
	}

	public String getTitle() {
		return this.title;
	}

	public LocalDate getStartDate() {
		return this.startDate;
	}

}
