package io.github.dqlite4j.benchmarks.wide.jpa;

import java.util.Arrays;
import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import org.jspecify.annotations.NullUnmarked;

/**
 * A mark on tickets.
 */
@Entity
@NullUnmarked
public class Label implements Shown {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	private Long id;

	private String name;

	@Override
	public List<Object> shown() {
		return Arrays.asList(this.id, this.name);
	}

}
