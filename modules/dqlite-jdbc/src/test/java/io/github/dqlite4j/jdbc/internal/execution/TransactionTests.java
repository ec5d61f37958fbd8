package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.TransactionEnds.Outcome;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the end of a {@link Transaction}. One without statements needs no node.
 */
class TransactionTests {

	@Test
	void listenersHearOfEachEndOnce() throws SQLException {
		Cluster cluster = new Cluster(DqliteUrl.parse("jdbc:dqlite://127.0.0.1/app"));
		StatementExecutor executor = new StatementExecutor(new SessionHolder(cluster), new ReentrantLock(),
				UnaryOperator.identity());
		Transaction transaction = executor.transaction();
		List<Outcome> each = new ArrayList<>();
		transaction.ends().atEach(each::add);
		transaction.open(false);
		executor.commit(Deadline.NEVER);
		transaction.open(false);
		executor.rollback(Deadline.NEVER);
		assertThat(each).containsExactly(Outcome.COMMITTED, Outcome.ROLLED_BACK);
		assertThat(transaction.ends().commits()).isOne();
	}

}
