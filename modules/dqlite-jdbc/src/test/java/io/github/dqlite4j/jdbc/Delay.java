package io.github.dqlite4j.jdbc;

import java.util.Arrays;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.Reply;

/**
 * The ways in which a node accepts a request but does not respond in time.
 */
enum Delay {

	/** There is no response. */
	NEVER,

	/**
	 * The response arrives one byte at a time. Each byte arrives within the timeout of a
	 * single read, but the last one long after the deadline.
	 */
	BYTE_BY_BYTE,

	/** The response is incomplete. */
	INCOMPLETE_RESPONSE;

	private static final int INTERVAL_MILLIS = 20;

	private static final byte[] FAILURE = Reply.failure(1, "x".repeat(8000));

	/**
	 * A TLS record with a handshake message.
	 */
	private static final byte[] RECORD = record();

	/**
	 * Respond to a request.
	 */
	Answer answer() {
		return of(FAILURE);
	}

	/**
	 * Respond to a TLS handshake.
	 */
	Answer handshake() {
		return of(RECORD);
	}

	private Answer of(byte[] message) {
		return switch (this) {
			case NEVER -> Answer.stall();
			case BYTE_BY_BYTE -> Answer.drip(INTERVAL_MILLIS, message);
			case INCOMPLETE_RESPONSE -> Answer.stallAfter(13, message);
		};
	}

	private static byte[] record() {
		byte[] record = new byte[5 + 8000];
		byte[] head = { 22, 3, 3, (byte) (8000 >> 8), (byte) 8000, 2, 0, (byte) (7996 >> 8), (byte) 7996 };
		Arrays.fill(record, (byte) 3);
		System.arraycopy(head, 0, record, 0, head.length);
		return record;
	}

}
