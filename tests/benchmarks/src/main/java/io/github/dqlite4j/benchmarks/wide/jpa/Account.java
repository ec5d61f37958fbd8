package io.github.dqlite4j.benchmarks.wide.jpa;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import org.jspecify.annotations.NullUnmarked;

/**
 * Somebody who reports tickets or works on them.
 */
@Entity
@NullUnmarked
public class Account implements Shown {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	private Long id;

	private UUID publicId;

	private String email;

	private String name;

	private String team;

	private boolean active;

	private Instant created;

	@Override
	public List<Object> shown() {
		return Arrays.asList(this.id, this.publicId, this.email, this.name, this.team, this.active, this.created);
	}

}
