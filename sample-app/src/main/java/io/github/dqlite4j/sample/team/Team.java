package io.github.dqlite4j.sample.team;

import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.Set;

import io.github.dqlite4j.sample.employee.Employee;
import io.github.dqlite4j.sample.entity.VersionedEntity;
import jakarta.persistence.Entity;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.OrderBy;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.annotations.OptimisticLock;

/**
 * A team and its members.
 */
@Entity
public class Team extends VersionedEntity {

	private String name = "";

	/**
	 * Members come and go one at a time, so that makes no form stale.
	 */
	@OptimisticLock(excluded = true)
	@ManyToMany
	@JoinTable(name = "team_member", joinColumns = @JoinColumn(name = "team_id"),
			inverseJoinColumns = @JoinColumn(name = "employee_id"))
	@OnDelete(action = OnDeleteAction.CASCADE)
	@OrderBy("firstName, lastName, id")
	private Set<Employee> members = new LinkedHashSet<>();

	/**
	 * Required by JPA.
	 */
	protected Team() {
	}

	/**
	 * Create a new team without members.
	 * @param name the unique name
	 */
	public Team(String name) {
		this.name = name;
	}

	public String getName() {
		return this.name;
	}

	public void setName(String name) {
		this.name = name;
	}

	public Set<Employee> getMembers() {
		return Collections.unmodifiableSet(this.members);
	}

	/**
	 * Add an employee. Has no effect if the employee is already a member.
	 * @param employee the employee
	 */
	public void add(Employee employee) {
		this.members.add(employee);
	}

	/**
	 * Remove an employee. Has no effect if the employee is not a member.
	 * @param employee the employee
	 */
	public void remove(Employee employee) {
		this.members.remove(employee);
	}

}
