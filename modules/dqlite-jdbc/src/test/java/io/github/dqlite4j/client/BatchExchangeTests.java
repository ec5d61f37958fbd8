package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for batches, whose executions overlap and have separate outcomes.
 */
class BatchExchangeTests extends AbstractSessionTests {

	private List<Response> run(List<Parameters> batch) throws IOException, EngineException {
		return this.session.executeBatch("INSERT ?", batch, TestClusters.ample());
	}

	private static List<Parameters> batch(int size) {
		List<Parameters> batch = new ArrayList<>();
		for (long i = 0; i < size; i++) {
			batch.add(Parameters.of(i));
		}
		return batch;
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 63, 64, 65, 1000 })
	void outcomesAreInOrder(int size) throws Exception {
		AtomicInteger executions = new AtomicInteger();
		this.server.always("INSERT", (call) -> {
			int i = executions.getAndIncrement();
			call.send((i % 10 == 9) ? Reply.failure(1299, "execution " + i) : Reply.result(i, 1));
		});
		List<Response> outcomes = run(batch(size));
		assertThat(outcomes).hasSize(size);
		for (int i = 0; i < size; i++) {
			assertThat(outcomes.get(i))
				.isEqualTo((i % 10 == 9) ? new Response.Failure(1299, "execution " + i) : new Response.Result(i, 1));
		}
		assertThat(this.server.statements().get(0)).isEqualTo("PREPARE INSERT ?");
		assertThat(this.server.statements().subList(1, size + 1)).containsOnly("EXEC INSERT ?");
	}

	@Test
	void nothingMoreIsSentAfterAFailureThatMayEndTheTransaction() throws Exception {
		this.server.always("INSERT", Answer.failure(13, "database or disk is full"));
		assertThat(run(batch(1000))).hasSize(1000).containsOnly(new Response.Failure(13, "database or disk is full"));
		assertThat(this.server.count("INSERT")).isEqualTo(64);
	}

	@Test
	void limitsOutstandingRequests() throws Exception {
		AtomicInteger waiting = new AtomicInteger();
		AtomicInteger most = new AtomicInteger();
		this.server.always("INSERT", (call) -> {
			waiting.incrementAndGet();
			most.accumulateAndGet(call.bytesWaiting() / 32 + 1, Math::max);
			call.send(Reply.result(1, 1));
		});
		run(batch(2000));
		assertThat(waiting).hasValue(2000);
		assertThat(most.get()).isBetween(2, 64);
	}

	@Test
	void largeValuesAreSentOneAtATime() throws Exception {
		List<Parameters> batch = new ArrayList<>();
		for (int i = 0; i < 20; i++) {
			batch.add(Parameters.of((Object) new byte[3 * 1024 * 1024]));
		}
		assertThat(run(batch)).hasSize(20).hasOnlyElementsOfType(Response.Result.class);
	}

	@Test
	void preparedStatementIsReused() throws Exception {
		run(batch(2));
		run(batch(2));
		assertThat(this.server.statements()).containsExactly("PREPARE INSERT ?", "EXEC INSERT ?", "EXEC INSERT ?",
				"EXEC INSERT ?", "EXEC INSERT ?");
	}

	@Test
	void statementIsClosedAfterTheBatchWithoutCache() throws Exception {
		ConnectionOptions options = TestClusters.options(this.server.address())
			.set(OptionKey.STATEMENT_CACHE_SIZE, "0")
			.build();
		try (Session bare = new Cluster(options).openSession(TestClusters.ample())) {
			for (int i = 0; i < 2; i++) {
				assertThat(bare.executeBatch("INSERT ?", batch(3), TestClusters.ample()))
					.hasOnlyElementsOfType(Response.Result.class);
			}
		}
		assertThat(this.server.statements()).containsExactly("PREPARE INSERT ?", "EXEC INSERT ?", "EXEC INSERT ?",
				"EXEC INSERT ?", "PREPARE INSERT ?", "FINALIZE INSERT ?", "EXEC INSERT ?", "EXEC INSERT ?",
				"EXEC INSERT ?");
	}

	@Test
	void invalidValueKeepsTheSessionUsable() throws Exception {
		for (int bad : new int[] { 0, 5, 100 }) {
			List<Parameters> batch = batch(200);
			batch.set(bad, Parameters.of("a\0"));
			if (bad > 0) {
				assertThat(run(batch)).hasSize(bad);
			}
			assertThatIllegalArgumentException().isThrownBy(() -> run(batch.subList(bad, batch.size())));
			this.server.on("INSERT 9", Answer.result(9, 9));
			assertThat(this.session.execute("INSERT 9", Parameters.NONE, TestClusters.ample()))
				.isEqualTo(new Response.Result(9, 9));
		}
	}

	@Test
	void unexpectedResponseClosesTheSession() {
		this.server.on("INSERT", Answer.result(1, 1), Answer.of(Reply.empty()));
		assertThatExceptionOfType(ProtocolException.class).isThrownBy(() -> run(batch(10)));
		assertThat(this.session.isClosed()).isTrue();
	}

	@Test
	void brokenConnectionFailsTheBatch() {
		this.server.on("INSERT", Answer.result(1, 1), Answer.cut());
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> run(batch(10)));
		assertThat(this.session.isClosed()).isTrue();
		assertThat(this.server.count("INSERT")).isEqualTo(2);
	}

	@Test
	void brokenPrepareExecutesNothing() {
		this.server.on("PREPARE", Answer.cut());
		assertThatExceptionOfType(UnsentException.class).isThrownBy(() -> run(batch(10)));
		assertThat(this.server.count("INSERT")).isZero();
	}

	@Test
	void emptyBatchOnlyPrepares() throws Exception {
		assertThat(run(List.of())).isEmpty();
		assertThat(this.server.count("INSERT")).isZero();
	}

}
