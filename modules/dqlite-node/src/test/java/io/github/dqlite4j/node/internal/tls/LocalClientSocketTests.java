package io.github.dqlite4j.node.internal.tls;

import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that the local socket behaves like a TCP socket of the JDK.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LocalClientSocketTests {

	private final ExecutorService pollers = Executors.newCachedThreadPool();

	private final TlsLinks links = new TlsLinks();

	private NativeSocket engine;

	private Socket client;

	@BeforeEach
	void connect() throws IOException {
		NativeSocket.Pair pair = NativeSocket.pair();
		this.engine = new NativeSocket(pair.other());
		this.client = new LocalClientSocket(new Socket(), pair.own(), this.links, this.pollers);
	}

	@AfterEach
	void close() throws IOException {
		this.client.close();
		this.engine.close();
		this.links.close();
		this.pollers.shutdown();
	}

	@Test
	void lastResponseIsReadAfterARequestThatCameTooLate() throws IOException {
		this.engine.output().write(7);
		this.engine.close();
		this.client.getOutputStream().write(1);
		assertThat(this.client.getInputStream().readAllBytes()).containsExactly(7);
	}

	@Test
	void bytesThatAreReadAheadKeepTheirOrder() throws IOException {
		int step = 1_000_003;
		byte[] sent = new byte[12 * step];
		new Random(1).nextBytes(sent);
		byte[] received = new byte[sent.length];
		AtomicInteger written = new AtomicInteger();
		this.pollers.submit(() -> {
			for (int done = 0; done < sent.length; done += step) {
				this.engine.output().write(sent, done, step);
				written.addAndGet(step);
			}
			return true;
		});
		for (int done = 0; done < sent.length; done += step) {
			this.client.getInputStream().readNBytes(received, done, step);
			int ahead = Math.min(done + 4 * step, sent.length);
			Awaiting.until("the engine is ahead", () -> written.get() >= ahead);
		}
		assertThat(Arrays.mismatch(sent, received)).isEqualTo(-1);
	}

	@Test
	void shutdownEndsAWriteAndLeavesTheInput() throws IOException {
		FutureTask<Boolean> write = new FutureTask<>(() -> {
			this.client.getOutputStream().write(new byte[16 << 20]);
			return true;
		});
		new Thread(write).start();
		assertThat(this.engine.input().read()).isZero();
		this.client.shutdownOutput();
		assertThatThrownBy(write::get).hasCauseInstanceOf(SocketException.class);
		this.engine.output().write(7);
		assertThat(this.client.getInputStream().read()).isEqualTo(7);
	}

	@Test
	void interruptOfAPlatformThreadLeavesTheSocketOpen() throws Exception {
		FutureTask<Boolean> read = new FutureTask<>(() -> {
			Thread.currentThread().interrupt();
			this.client.getOutputStream().write(1);
			return this.client.getInputStream().read() == 7 && Thread.interrupted();
		});
		new Thread(read).start();
		assertThat(this.engine.input().read()).isOne();
		this.engine.output().write(7);
		assertThat(read.get()).isTrue();
	}

	@Test
	void virtualThreadWaitsWithoutItsCarrier() throws Exception {
		FutureTask<Integer> read = new FutureTask<>(() -> this.client.getInputStream().read());
		startVirtualUntilParked(read);
		this.engine.output().write(7);
		assertThat(read.get()).isEqualTo(7);
	}

	@Test
	void interruptOfAVirtualThreadClosesTheSocket() throws Exception {
		FutureTask<Boolean> read = new FutureTask<>(() -> {
			assertThatThrownBy(() -> this.client.getInputStream().read()).isInstanceOf(SocketException.class);
			return Thread.interrupted();
		});
		startVirtualUntilParked(read).interrupt();
		assertThat(read.get()).isTrue();
		assertThat(this.engine.input().read()).isEqualTo(-1);
	}

	private static Thread startVirtualUntilParked(Runnable task) {
		Thread thread = Thread.startVirtualThread(task);
		// a thread that waits in C stays RUNNABLE
		Awaiting.until("the thread is parked", () -> thread.getState() == Thread.State.WAITING);
		return thread;
	}

}
