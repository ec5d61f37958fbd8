package io.github.dqlite4j.jdbc;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.Reply;

/**
 * The failures of a request, for parameterized tests.
 */
enum Fault {

	/** Rejected because the node is not the leader. */
	NOT_LEADER(Answer.failure(10250, "not leader")),

	/** Rejected because the node lost and regained leadership. */
	NO_DATABASE(Answer.failure(12, "no database opened")),

	/** Leadership was lost while the request was replicated. */
	LEADERSHIP_LOST(Answer.failure(10506, "disk I/O error")),

	/** The disk of the log is full. */
	DISK_FULL(Answer.failure(778, "disk I/O error")),

	/** Replication failed for another reason. */
	IO_ERROR(Answer.failure(10, "leader exec failed")),

	BUSY(Answer.failure(5, "database is locked")),

	STALE_SNAPSHOT(Answer.failure(517, "database is locked")),

	FULL(Answer.failure(13, "database or disk is full")),

	/** Leadership was lost while the request waited or ran. */
	INTERRUPTED(Answer.failure(9, "interrupted")),

	/** The same for a query that is sent as text. */
	NOT_RUN(Answer.failure(1, "nonempty statement tail")),

	NO_TABLE(Answer.failure(1, "no such table: t")),

	UNIQUE(Answer.failure(2067, "UNIQUE constraint failed: t.a")),

	FOREIGN_KEY(Answer.failure(787, "FOREIGN KEY constraint failed")),

	/** The connection is closed without a response. */
	CUT(Answer.cut()),

	/** The connection is closed during the response. */
	CUT_IN_ANSWER(Answer.cutAfter(13, Reply.result(1, 1))),

	/** There is no response. */
	SILENCE(Answer.stall()),

	/** The response is incomplete. */
	SILENCE_IN_ANSWER(Answer.stallAfter(13, Reply.result(1, 1))),

	/** The response arrives one byte at a time. */
	DRIP(Answer.drip(100, Reply.result(1, 1))),

	/** The response is malformed. */
	MALFORMED(Answer.of(Reply.unknown())),

	/** The response belongs to another request. */
	OTHER_ANSWER(Answer.of(Reply.empty()));

	private final Answer answer;

	Fault(Answer answer) {
		this.answer = answer;
	}

	Answer answer() {
		return this.answer;
	}

	/**
	 * Return whether only a timeout ends the wait for the response.
	 */
	boolean needsTimeout() {
		return this == SILENCE || this == SILENCE_IN_ANSWER || this == DRIP;
	}

}
