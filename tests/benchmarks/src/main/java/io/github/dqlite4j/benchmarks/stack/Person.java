package io.github.dqlite4j.benchmarks.stack;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;

/**
 * An entity whose ID comes from a sequence, which is Hibernate's default.
 */
@Entity
class Person {

	@Id
	@GeneratedValue
	private int id;

	private String email = "";

	private String name = "";

	private int team;

	protected Person() {
	}

	Person(Details details) {
		this.email = details.email();
		this.name = details.name();
		this.team = details.team();
	}

	int id() {
		return this.id;
	}

	Details details() {
		return new Details(this.email, this.name, this.team);
	}

	/**
	 * A person in JSON.
	 */
	record Details(String email, String name, int team) {
	}

}
