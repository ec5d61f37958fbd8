package io.github.dqlite4j.client;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.protocol.Parameters;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a group commit whose session is closed by the client at an exact point.
 */
class GroupCommitSessionTests extends AbstractSessionTests {

	/**
	 * The number of the exchange that checks whether the transaction is open. Before it
	 * are two checks for prepared statements, one send and two responses.
	 */
	private static final int BEFORE_THE_QUESTION = 6;

	@Test
	void writesAfterAFailureAreInDoubtIfTheConnectionIsClosed() throws Exception {
		this.server.on("INSERT a", Answer.failure(13, "database or disk is full"));
		GroupedWrite a = GroupedWrite.offer(this.session, "INSERT a", Parameters.NONE);
		GroupedWrite b = GroupedWrite.offer(this.session, "INSERT b", Parameters.NONE);
		this.session.begin("BEGIN IMMEDIATE", TestClusters.ample());
		AtomicInteger exchanges = new AtomicInteger();
		GroupCommit group = new GroupCommit(this.session, () -> {
			if (exchanges.incrementAndGet() == BEFORE_THE_QUESTION) {
				this.session.close();
			}
			return TestClusters.ample();
		});
		group.run(List.of(a, b));
		assertThat(exchanges).hasValueGreaterThanOrEqualTo(BEFORE_THE_QUESTION);
		assertThat(this.server.count("INSERT b")).isEqualTo(1);
		assertThat(a.result()).isNull();
		assertThat(a.doubt()).isNull();
		assertThat(b.isSettled()).isTrue();
		assertThat(b.doubt()).isNotNull();
	}

}
