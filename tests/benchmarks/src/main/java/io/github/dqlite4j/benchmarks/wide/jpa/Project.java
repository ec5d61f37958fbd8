package io.github.dqlite4j.benchmarks.wide.jpa;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import org.jspecify.annotations.NullUnmarked;

/**
 * What tickets belong to.
 */
@Entity
@NullUnmarked
public class Project implements Shown {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	private Long id;

	private String code;

	private String name;

	@ManyToOne(fetch = FetchType.LAZY)
	private Account owner;

	private boolean archived;

	@OneToMany(mappedBy = "project")
	private List<Ticket> tickets = new ArrayList<>();

	public Account getOwner() {
		return this.owner;
	}

	@Override
	public List<Object> shown() {
		return Arrays.asList(this.id, this.code, this.name, this.archived);
	}

}
