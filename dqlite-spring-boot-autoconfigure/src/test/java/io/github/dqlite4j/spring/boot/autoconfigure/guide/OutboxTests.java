package io.github.dqlite4j.spring.boot.autoconfigure.guide;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.github.dqlite4j.testing.PausedWork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.JdbcTest;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Runs the outbox of the page on transactions.
 */
@JdbcTest(properties = "spring.flyway.enabled=false")
@Transactional(propagation = Propagation.NOT_SUPPORTED)
@Import(Outbox.class)
@Tag("slow")
class OutboxTests {

	private final List<String> sent = new CopyOnWriteArrayList<>();

	@Autowired
	private Outbox outbox;

	@Autowired
	private JdbcTemplate jdbc;

	@BeforeEach
	void fill() {
		this.jdbc.execute("DROP TABLE IF EXISTS outbox");
		this.jdbc.execute("CREATE TABLE outbox (id bigserial PRIMARY KEY, message text NOT NULL)");
		this.jdbc.update("INSERT INTO outbox (message) VALUES ('first')");
	}

	@Test
	void slowMailHoldsUpNeitherWritersNorOtherWorkers() {
		try (PausedWork slow = PausedWork.start((pause) -> this.outbox.sendNext((message) -> {
			pause.run();
			this.sent.add(message);
		}))) {
			this.jdbc.update("INSERT INTO outbox (message) VALUES ('second')");
			this.outbox.sendNext(this.sent::add);
			this.outbox.sendNext(this.sent::add);
			slow.finish();
		}
		this.outbox.sendNext(this.sent::add);
		assertThat(this.sent).containsExactly("second", "first");
	}

	@Test
	void failedMailStaysForTheNextWorker() {
		assertThatIllegalStateException().isThrownBy(() -> this.outbox.sendNext((message) -> {
			throw new IllegalStateException("no mail server");
		}));
		this.outbox.sendNext(this.sent::add);
		assertThat(this.sent).containsExactly("first");
	}

}
