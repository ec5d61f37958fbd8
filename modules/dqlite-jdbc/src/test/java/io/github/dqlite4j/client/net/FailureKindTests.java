package io.github.dqlite4j.client.net;

import io.github.dqlite4j.protocol.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the classification of failures.
 */
class FailureKindTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			10250   | not leader                              | NOT_LEADER
			12      | no database opened                      | NOT_LEADER
			12      | no statement with the given id          | NOT_LEADER
			5       | database is locked                      | BUSY
			5       | checkpoint in progress                  | BUSY
			6       | database table is locked                | STATEMENT
			1       | nonempty statement tail                 | NOT_LEADER
			1       | bind parameters                         | STATEMENT
			261     | database is locked                      | BUSY
			773     | database is locked                      | BUSY
			517     | database is locked                      | STALE_SNAPSHOT
			10506   | disk I/O error                          | OUTCOME_UNKNOWN
			10506   | leadership lost                         | OUTCOME_UNKNOWN
			778     | disk I/O error                          | OUTCOME_UNKNOWN
			10      | leader exec failed                      | OUTCOME_UNKNOWN
			7       | out of memory                           | TRANSACTION_ENDED
			9       | interrupted                             | NOT_LEADER
			25865   | the transaction was idle                | ENDED_BY_NODE
			26121   | the reader is too old                   | ENDED_BY_NODE
			26377   | an operator ended the connection        | ENDED_BY_NODE
			26633   | the statement was cancelled             | CANCELLED
			25869   | the statement needs too much memory     | TRANSACTION_ENDED
			26125   | the transaction is too large            | TRANSACTION_ENDED
			13      | database or disk is full                | TRANSACTION_ENDED
			11      | database disk image is malformed        | TRANSACTION_ENDED
			267     | database disk image is malformed        | TRANSACTION_ENDED
			26      | file is not a database                  | TRANSACTION_ENDED
			19      | constraint failed                       | CONSTRAINT
			787     | FOREIGN KEY constraint failed           | CONSTRAINT
			2067    | UNIQUE constraint failed: t.a           | CONSTRAINT
			0       | empty statement                         | STATEMENT
			1       | no such table: t                        | STATEMENT
			8       | attempt to write a readonly database    | STATEMENT
			17      | database schema has changed             | STATEMENT
			18      | string or blob too big                  | STATEMENT
			23      | not authorized                          | STATEMENT
			25      | column index out of range               | STATEMENT
			100     | another row available                   | STATEMENT
			1001    | bad value type                          | STATEMENT
			1002    | database does not exists                | STATEMENT
			1005    | unrecognized request type               | STATEMENT
			""")
	void classifiesFailures(int code, String message, FailureKind kind) {
		assertThat(FailureKind.of(new Response.Failure(code, message))).isEqualTo(kind);
	}

	@Test
	void messageIsSanitizedAndShortened() {
		EngineException ex = new EngineException(
				new Response.Failure(1, "a\r\u001b[31mb\u2028c\nd\t" + "x".repeat(5000)));
		assertThat(ex.getMessage()).startsWith("a\ufffd\ufffd[31mb\ufffdc\nd\tx").endsWith("x…").hasSize(4097);
		assertThat(ex.code()).isEqualTo(1);
		assertThat(ex.kind()).isEqualTo(FailureKind.STATEMENT);
	}

}
