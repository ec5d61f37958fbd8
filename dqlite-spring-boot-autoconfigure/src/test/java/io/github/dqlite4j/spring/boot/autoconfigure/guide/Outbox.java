package io.github.dqlite4j.spring.boot.autoconfigure.guide;

import java.util.function.Consumer;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/**
 * The outbox in the documentation.
 */
class Outbox {

	private final JdbcClient jdbc;

	Outbox(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Transactional
	public void sendNext(Consumer<String> mailer) {
		this.jdbc.sql("""
				DELETE FROM outbox
				WHERE id = (SELECT id FROM outbox ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED)
				RETURNING message""").query(String.class).optional().ifPresent(mailer);
	}

}
