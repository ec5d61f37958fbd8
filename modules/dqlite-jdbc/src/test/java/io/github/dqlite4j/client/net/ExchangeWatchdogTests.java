package io.github.dqlite4j.client.net;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.client.TestClusters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the watchdog thread runs as long as there are connections.
 */
@Timeout(60)
@Tag("slow")
class ExchangeWatchdogTests {

	private static final String THREAD = "dqlite-exchange-watchdog";

	private static long threads() {
		return Thread.getAllStackTraces().keySet().stream().filter((thread) -> thread.getName().equals(THREAD)).count();
	}

	private static NodeConnection connect(ScriptedServer server) throws IOException {
		return new NodeConnector(1024 * 1024, null, null).connect(server.address(), TestClusters.ample());
	}

	@Test
	void threadRunsOnlyWhileThereAreConnections() throws IOException {
		Awaiting.until("the thread of earlier tests has ended", Awaiting.SOON, () -> threads() == 0);
		try (ScriptedServer server = ScriptedServer.start()) {
			for (int round = 0; round < 50; round++) {
				NodeConnection one = connect(server);
				NodeConnection other = connect(server);
				assertThat(threads()).isEqualTo(1);
				one.close();
				other.close();
				Awaiting.until("the thread has ended", Awaiting.SOON, () -> threads() == 0);
			}
			server.always("LEADER", Answer.stall());
			assertThatExceptionOfType(SocketTimeoutException.class).as("it still watches")
				.isThrownBy(() -> connect(server).exchange(Request.leader(), Deadline.after(Duration.ofMillis(50))));
			Awaiting.until("the thread has ended", Awaiting.SOON, () -> threads() == 0);
		}
	}

	@Test
	void connectionsOpenedWhileTheThreadEndsAreWatched() throws Exception {
		try (ScriptedServer server = ScriptedServer.start()) {
			server.always("LEADER", Answer.stall());
			for (int round = 0; round < 20; round++) {
				NodeConnection closing = connect(server);
				Thread closer = new Thread(closing::close);
				closer.start();
				NodeConnection coming = connect(server);
				assertThatExceptionOfType(SocketTimeoutException.class)
					.isThrownBy(() -> coming.exchange(Request.leader(), Deadline.after(Duration.ofMillis(10))));
				closer.join();
			}
		}
		Awaiting.until("the thread has ended", Awaiting.SOON, () -> threads() == 0);
	}

}
