package io.github.dqlite4j.s3.internal;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Repeats a request while the line or the server is down, with growing pauses. The SDK
 * gives up after three quick attempts, and does not repeat the reading of an answer.
 * <p>
 * It only waits for a server that has answered before. So a wrong endpoint is reported at
 * once, and a long outage is waited for once. Thread-safe.
 */
final class Patience {

	private static final long FIRST_PAUSE_MILLIS = 250;

	private static final long LONGEST_PAUSE_MILLIS = 10_000;

	/** An attempt that gets so many bytes further renews the patience. */
	private static final long HEADWAY = 64 * 1024;

	private final Duration limit;

	private volatile boolean hasAnswered;

	private volatile boolean hasEnded;

	/**
	 * Create an instance for one server.
	 * @param limit how long a request may fail without headway
	 */
	Patience(Duration limit) {
		this.limit = limit;
	}

	void noteAnswer() {
		this.hasAnswered = true;
	}

	/**
	 * Repeat nothing any more.
	 */
	void end() {
		this.hasEnded = true;
	}

	/**
	 * Run a request until it succeeds, is refused, or has failed for too long.
	 * @param position tells how many bytes the attempts have transferred
	 * @param waiting hears of the failure with which a wait begins
	 */
	<T> T run(Request<T> request, LongSupplier position, Consumer<RuntimeException> waiting) throws IOException {
		long furthest = 0;
		long pause = 0;
		long since = 0;
		while (true) {
			try {
				T result = request.send();
				noteAnswer();
				return result;
			}
			catch (SdkException | UncheckedIOException ex) {
				if (!mayPass(ex) || this.hasEnded || pause == 0 && !this.hasAnswered) {
					throw ex;
				}
				if (pause == 0) {
					waiting.accept(ex);
				}
				if (pause == 0 || position.getAsLong() - furthest >= HEADWAY) {
					furthest = position.getAsLong();
					since = System.nanoTime();
					pause = FIRST_PAUSE_MILLIS;
				}
				else if (System.nanoTime() - since > this.limit.toNanos()) {
					this.hasAnswered = false;
					throw ex;
				}
				sleep(pause);
				pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
			}
		}
	}

	/**
	 * Return whether a failure is one of the line, or of a server that is overloaded.
	 */
	static boolean mayPass(RuntimeException failure) {
		if (failure instanceof S3Exception answer) {
			return switch (answer.statusCode()) {
				// S3 can report an error in the body of a 200 when it joins the parts
				case 200, 408, 429, 500, 502, 503, 504 -> true;
				default ->
					answer.awsErrorDetails() != null && "RequestTimeout".equals(answer.awsErrorDetails().errorCode());
			};
		}
		for (Throwable cause = failure; cause != null
				&& !(cause instanceof AbortedException); cause = cause.getCause()) {
			if (cause instanceof IOException || cause instanceof RetryableException
					|| cause instanceof ApiCallTimeoutException || cause instanceof ApiCallAttemptTimeoutException) {
				return true;
			}
		}
		return false;
	}

	private static void sleep(long millis) throws InterruptedIOException {
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("The wait for the server was interrupted");
		}
	}

	/**
	 * One attempt. An {@link IOException} stands for the local disk, and is not repeated.
	 *
	 * @param <T> the type of the answer
	 */
	@FunctionalInterface
	interface Request<T> {

		T send() throws IOException;

	}

}
