package io.github.dqlite4j.spring.internal.events;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import org.springframework.context.support.GenericApplicationContext;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalApplicationListener;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EventListeners}.
 */
class EventListenersTests {

	@Test
	void listenerThatWaitsForACommitIsCalled() {
		try (GenericApplicationContext context = new GenericApplicationContext()) {
			context.refresh();
			List<Object> heard = new ArrayList<>();
			for (TransactionPhase phase : List.of(TransactionPhase.AFTER_COMMIT, TransactionPhase.AFTER_ROLLBACK)) {
				context.addApplicationListener(
						TransactionalApplicationListener.forPayload(phase, (event) -> heard.add(phase + " " + event)));
			}
			new EventListeners(context, heard::add).deliver("paid");
			assertThat(heard).containsExactly("AFTER_COMMIT paid");
		}
	}

}
