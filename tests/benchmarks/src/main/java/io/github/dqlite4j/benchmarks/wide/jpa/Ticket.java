package io.github.dqlite4j.benchmarks.wide.jpa;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import jakarta.persistence.CascadeType;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.JoinTable;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import jakarta.persistence.OrderBy;
import jakarta.persistence.Version;
import org.jspecify.annotations.NullUnmarked;

/**
 * A request for help. Its key comes from a sequence.
 */
@Entity
@NullUnmarked
public class Ticket implements Shown {

	@Id
	@GeneratedValue
	private Long id;

	@Version
	private int version;

	@ManyToOne(fetch = FetchType.LAZY)
	private Project project;

	@ManyToOne(fetch = FetchType.LAZY)
	private Account reporter;

	@ManyToOne(fetch = FetchType.LAZY)
	private Account assignee;

	@Enumerated(EnumType.STRING)
	private Status status;

	private int priority;

	private String title;

	private boolean urgent;

	private BigDecimal cost;

	private Instant opened;

	private Instant closed;

	private LocalDate due;

	@OneToMany(mappedBy = "ticket", cascade = CascadeType.ALL)
	@OrderBy("id")
	private List<Note> notes = new ArrayList<>();

	@ManyToMany
	@JoinTable(name = "ticket_label", inverseJoinColumns = @JoinColumn(name = "label_id"))
	private Set<Label> labels = new HashSet<>();

	protected Ticket() {
	}

	/**
	 * Create an open ticket.
	 */
	public Ticket(Project project, Account reporter, String title, Instant opened) {
		this.project = project;
		this.reporter = reporter;
		this.status = Status.OPEN;
		this.priority = 3;
		this.title = title;
		this.cost = BigDecimal.ZERO;
		this.opened = opened;
		this.due = LocalDate.of(2026, 2, 1);
	}

	public Project getProject() {
		return this.project;
	}

	public Account getReporter() {
		return this.reporter;
	}

	public int getPriority() {
		return this.priority;
	}

	public void setPriority(int priority) {
		this.priority = priority;
	}

	public List<Note> getNotes() {
		return this.notes;
	}

	public Set<Label> getLabels() {
		return this.labels;
	}

	@Override
	public List<Object> shown() {
		return Arrays.asList(this.id, this.status, this.priority, this.title, this.urgent, this.cost, this.opened,
				this.closed, this.due);
	}

}
