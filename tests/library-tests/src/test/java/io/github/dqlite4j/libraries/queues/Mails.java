package io.github.dqlite4j.libraries.queues;

import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The job of all queues. It writes a row, and then waits for a mail server within its
 * transaction.
 */
public class Mails {

	static final int WORKERS = 4;

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	private final List<String> begun = new CopyOnWriteArrayList<>();

	private volatile CompletableFuture<Void> answer = new CompletableFuture<>();

	Mails(JdbcTemplate jdbc, TransactionTemplate transaction) {
		this.jdbc = jdbc;
		this.transaction = transaction;
	}

	public void send(String recipient) {
		this.transaction.executeWithoutResult((status) -> {
			this.jdbc.update("insert into sent (recipient) values (?)", recipient);
			this.begun.add(recipient);
			this.answer.join();
		});
	}

	/**
	 * Check that all workers are in a job at the same time, that more jobs can be added
	 * meanwhile, and that each job runs once.
	 * @param queue adds a job that calls {@link #send}
	 */
	void assertAreSentInParallelAndOnce(Consumer<String> queue) {
		List<String> recipients = Stream.generate(() -> UUID.randomUUID().toString()).limit(3 * WORKERS).toList();
		this.jdbc.update("delete from sent");
		this.begun.clear();
		this.answer = new CompletableFuture<>();
		try {
			recipients.subList(0, WORKERS).forEach(queue);
			Awaiting.until("all workers are in a job", () -> this.begun.size() >= WORKERS);
			recipients.subList(WORKERS, recipients.size()).forEach(queue);
		}
		finally {
			this.answer.complete(null);
		}
		Awaiting.until("all mails are sent", () -> sent().containsAll(recipients));
		assertThat(sent()).containsExactlyInAnyOrderElementsOf(recipients);
		assertThat(this.begun).containsExactlyInAnyOrderElementsOf(recipients);
	}

	private List<String> sent() {
		return this.jdbc.queryForList("select recipient from sent", String.class);
	}

}
