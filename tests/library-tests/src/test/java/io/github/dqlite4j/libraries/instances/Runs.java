package io.github.dqlite4j.libraries.instances;

import java.util.UUID;

import io.github.dqlite4j.testing.Awaiting;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Records the runs of all jobs.
 */
class Runs {

	private final JdbcClient jdbc;

	Runs(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	/**
	 * Add a row, even if the leader fails. The unique key makes the insert repeatable.
	 */
	void add(String job, int number) {
		String id = UUID.randomUUID().toString();
		Awaiting.until("the run is recorded", () -> insert(id, job, number));
	}

	void addInTransaction(String job, int number) {
		insert(UUID.randomUUID().toString(), job, number);
	}

	private boolean insert(String id, String job, int number) {
		return this.jdbc.sql("INSERT INTO run VALUES (?, ?, ?) ON CONFLICT DO NOTHING")
			.params(id, job, number)
			.update() >= 0;
	}

	boolean contains(String job, int number) {
		return this.jdbc.sql("SELECT count(*) FROM run WHERE job = ? AND number = ?")
			.params(job, number)
			.query(Integer.class)
			.single() > 0;
	}

}
