package io.github.dqlite4j.client.net;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;

import io.github.dqlite4j.internal.errors.QuotedValues;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;

/**
 * Thrown when the engine rejects a request. The connection can still be used. The
 * exception has no stack trace, because it is frequent with concurrent writers.
 */
public class EngineException extends Exception {

	private static final long serialVersionUID = 1L;

	private static final int MAX_MESSAGE_LENGTH = 4096;

	private final int code;

	private final FailureKind kind;

	/**
	 * Create the exception.
	 * @param failure the response of the server
	 */
	public EngineException(Response.Failure failure) {
		super(printable(QuotedValues.filter(failure.message())), null, false, false);
		this.code = (int) failure.code();
		this.kind = FailureKind.of(failure);
	}

	/**
	 * Add to a failure why the outcome of its request stays unknown.
	 * @param failure an {@link EngineException}, whose code is kept, or the failure of
	 * the connection
	 */
	public static Exception withReason(Exception failure, String reason) {
		String message = failure.getMessage() + ", and " + reason;
		if (failure instanceof EngineException ex) {
			return new EngineException(new Response.Failure(ex.code(), message));
		}
		if (failure instanceof ProtocolException) {
			return failure;
		}
		// a timeout must not pass for a lost node
		IOException explained = (failure instanceof SocketTimeoutException) ? new SocketTimeoutException(message)
				: new IOException(message);
		explained.initCause(failure);
		return explained;
	}

	/**
	 * Add the time of all attempts to a failed wait for a row, because the node only
	 * knows that of the last one. Other failures stay as they are.
	 * @param attempts how often the statement was sent
	 * @param waited the time since the first of them
	 */
	public EngineException afterAttempts(int attempts, Duration waited) {
		boolean isOfRow = this.code == FailureKind.ROW_BUSY_CODE || this.code == FailureKind.ROW_TIMEOUT_CODE;
		return (isOfRow && attempts > 1) ? new EngineException(new Response.Failure(this.code,
				"waited " + waited.toMillis() + " ms in " + attempts + " attempts, of which the last " + getMessage()))
				: this;
	}

	private static String printable(String message) {
		String text = (message.length() > MAX_MESSAGE_LENGTH) ? message.substring(0, MAX_MESSAGE_LENGTH) + "…"
				: message;
		return text.replaceAll("[\\p{Cntrl}&&[^\\n\\t]]|\\u2028|\\u2029", "�");
	}

	/**
	 * Return the error code.
	 * @return an extended result code of SQLite, a code of dqlite (1000 or more), or 0
	 */
	public int code() {
		return this.code;
	}

	/**
	 * Return the kind of the failure.
	 * @return the kind
	 */
	public FailureKind kind() {
		return this.kind;
	}

}
