package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NativeSocket}.
 */
class NativeSocketTests {

	@Test
	void readerSleepsWhileTheOtherSideReads() throws Exception {
		NativeSocket.Pair pair = NativeSocket.pair();
		try (NativeSocket own = pair.own(); NativeSocket other = new NativeSocket(pair.other())) {
			FutureTask<Long> wakeUps = new FutureTask<>(() -> {
				long before = switchesOfThisThread();
				assertThat(own.input().read()).isEqualTo(7);
				return switchesOfThisThread() - before;
			});
			new Thread(wakeUps).start();
			for (int i = 0; i < 1000; i++) {
				own.output().write(1);
				assertThat(other.input().read()).isOne();
				// lets a woken reader fall asleep again
				LockSupport.parkNanos(1);
			}
			other.output().write(7);
			assertThat(wakeUps.get()).isLessThan(200);
		}
	}

	@Test
	void readCanBeRepeatedAfterItsTimeout() throws IOException {
		NativeSocket.Pair pair = NativeSocket.pair();
		try (NativeSocket own = pair.own(); NativeSocket other = new NativeSocket(pair.other())) {
			own.setReadTimeout(Duration.ofMillis(1));
			assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(() -> own.input().read());
			other.output().write(7);
			assertThat(own.input().read()).isEqualTo(7);
		}
	}

	private static long switchesOfThisThread() throws IOException {
		return Long.parseLong(Files.readString(Path.of("/proc/thread-self/status"))
			.replaceFirst("(?s).*\\nvoluntary_ctxt_switches:\\s*(\\d+).*", "$1"));
	}

}
