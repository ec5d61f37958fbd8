package io.github.dqlite4j.benchmarks.wide.jpa;

import java.time.Instant;
import java.util.Arrays;
import java.util.List;

import jakarta.persistence.Entity;
import jakarta.persistence.FetchType;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import org.jspecify.annotations.NullUnmarked;

/**
 * A remark on a ticket.
 */
@Entity
@NullUnmarked
public class Note implements Shown {

	@Id
	@GeneratedValue(strategy = GenerationType.IDENTITY)
	private Long id;

	@ManyToOne(fetch = FetchType.LAZY)
	private Ticket ticket;

	@ManyToOne(fetch = FetchType.LAZY)
	private Account author;

	private String body;

	private boolean internal;

	private Instant written;

	protected Note() {
	}

	/**
	 * Create a note that the reporter can read.
	 */
	public Note(Ticket ticket, Account author, String body, Instant written) {
		this.ticket = ticket;
		this.author = author;
		this.body = body;
		this.written = written;
	}

	public Account getAuthor() {
		return this.author;
	}

	@Override
	public List<Object> shown() {
		return Arrays.asList(this.id, this.body, this.internal, this.written);
	}

}
