package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/**
 * The response of a {@link ScriptedServer} to a request.
 */
@FunctionalInterface
public interface Answer {

	/**
	 * Respond to a request.
	 * @param call the request
	 * @throws IOException if the client has closed the connection
	 * @throws InterruptedException if the server is closed
	 */
	void run(ServerCall call) throws IOException, InterruptedException;

	/**
	 * Send complete messages.
	 */
	static Answer of(byte[]... messages) {
		return (call) -> call.send(Reply.join(List.of(messages)));
	}

	static Answer failure(long code, String message) {
		return of(Reply.failure(code, message));
	}

	static Answer result(long lastInsertId, long rowsAffected) {
		return of(Reply.result(lastInsertId, rowsAffected));
	}

	static Answer rows(long... values) {
		return of(Reply.rows(true, "a", values));
	}

	/**
	 * Never respond, but detect when the client closes the connection.
	 */
	static Answer stall() {
		return ServerCall::awaitClose;
	}

	/**
	 * Close the connection instead of responding.
	 */
	static Answer cut() {
		return ServerCall::cut;
	}

	/**
	 * Send the first bytes of a message and close the connection.
	 */
	static Answer cutAfter(int count, byte[] message) {
		return (call) -> {
			call.send(Arrays.copyOf(message, count));
			call.cut();
		};
	}

	/**
	 * Send the first bytes of a message and then nothing.
	 */
	static Answer stallAfter(int count, byte[] message) {
		return (call) -> {
			call.send(Arrays.copyOf(message, count));
			call.awaitClose();
		};
	}

	/**
	 * Send a message one byte at a time.
	 */
	static Answer drip(long intervalMillis, byte[] message) {
		return (call) -> {
			for (byte b : message) {
				call.send(new byte[] { b });
				Thread.sleep(intervalMillis);
			}
		};
	}

	/**
	 * Delay the response until a gate is open.
	 */
	default Answer after(CountDownLatch gate) {
		return (call) -> {
			gate.await();
			run(call);
		};
	}

	/**
	 * Delay the response until the client has sent more.
	 */
	default Answer afterTheNextRequest() {
		return (call) -> {
			call.awaitMore();
			run(call);
		};
	}

}
