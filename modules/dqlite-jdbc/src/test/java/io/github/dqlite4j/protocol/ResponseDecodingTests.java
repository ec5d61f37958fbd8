package io.github.dqlite4j.protocol;

import java.io.IOException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for decoding all responses except rows, from bytes written according to the
 * protocol's documentation.
 */
class ResponseDecodingTests {

	private static Response decode(String hex) throws IOException {
		return WireBytes.of(hex).response();
	}

	@Test
	void failure() throws IOException {
		assertThat(decode("""
				03000000 00 00 0000
				0a28000000000000     # 10250
				6e6f74206c656164     # not lead
				6572 000000000000    # er
				""")).isEqualTo(new Response.Failure(10250, "not leader"));
	}

	@Test
	void failureWithoutCode() throws IOException {
		assertThat(decode("02000000 00 00 0000 0000000000000000 0000000000000000"))
			.isEqualTo(new Response.Failure(0, ""));
	}

	@Test
	void leader() throws IOException {
		Response.Leader response = (Response.Leader) decode("""
				03000000 01 00 0000
				0100000000000000
				3132372e302e302e     # 127.0.0.
				313a39303031 0000    # 1:9001
				""");
		assertThat(response).isEqualTo(new Response.Leader(1, "127.0.0.1:9001"));
		assertThat(response.isKnown()).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "0000000000000000,0000000000000000", "0100000000000000,0000000000000000",
			"0000000000000000,6100000000000000" })
	void leaderWithoutIdentityOrAddressIsUnknown(String id, String address) throws IOException {
		Response.Leader response = (Response.Leader) decode("02000000 01 00 0000" + id + address);
		assertThat(response.isKnown()).isFalse();
	}

	@Test
	void nodes() throws IOException {
		Response.Members response = (Response.Members) decode("""
				0a000000 03 00 0000
				0300000000000000     # three nodes
				0100000000000000 613a310000000000 0000000000000000  # 1, a:1, voter
				0200000000000000 623a320000000000 0100000000000000  # 2, b:2, standby
				ffffffffffffffff 633a330000000000 0200000000000000  # 2^64-1, c:3, spare
				""");
		assertThat(response.nodes()).containsExactly(new NodeInfo(1, "a:1", NodeRole.VOTER),
				new NodeInfo(2, "b:2", NodeRole.STANDBY), new NodeInfo(-1, "c:3", NodeRole.SPARE));
	}

	@Test
	void noNodes() throws IOException {
		assertThat(((Response.Members) decode("01000000 03 00 0000 0000000000000000")).nodes()).isEmpty();
	}

	@Test
	void database() throws IOException {
		assertThat(decode("01000000 04 00 0000 02000000 00000000")).isEqualTo(new Response.Empty(2));
	}

	@Test
	void statement() throws IOException {
		assertThat(decode("02000000 05 00 0000 00000000 07000000 0500000000000000"))
			.isEqualTo(new Response.Prepared(0, 7, 5));
	}

	@Test
	void result() throws IOException {
		assertThat(decode("02000000 06 00 0000 feffffffffffffff 0300000000000000"))
			.isEqualTo(new Response.Result(-2, 3));
	}

	@Test
	void empty() throws IOException {
		assertThat(decode("01000000 08 00 0000 0000000000000000")).isInstanceOf(Response.Empty.class);
	}

	@Test
	void metadata() throws IOException {
		assertThat(decode("02000000 0a 00 0000 0300000000000000 0400000000000000"))
			.isEqualTo(new Response.Metadata(3, 4));
	}

	@Test
	void invalidUtf8IsReplaced() throws IOException {
		assertThat(decode("02000000 00 00 0000 0100000000000000 61ff62 0000000000"))
			.isEqualTo(new Response.Failure(1, "a\ufffdb"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					an unknown type                    | 01000000 0b 00 0000 0000000000000000 | a message has the unknown type 11
					the type of the highest number     | 01000000 ff 00 0000 0000000000000000 | a message has the unknown type 255
					a word too many                    | 02000000 08 00 0000 0000000000000000 0000000000000000 | a message has 8 unexpected bytes at its end
					a result that is cut off           | 01000000 06 00 0000 0000000000000000 | a message ends in the middle of a field
					a statement that is too long           | 03000000 05 00 0000 0000000000000000 0000000000000000 0000000000000000 | a message has 8 unexpected bytes at its end
					a text without an end              | 02000000 00 00 0000 0100000000000000 6161616161616161 | a text is not terminated
					a failure without a text           | 01000000 00 00 0000 0100000000000000 | a text is not terminated
					an unknown role                    | 04000000 03 00 0000 0100000000000000 0100000000000000 6100000000000000 0300000000000000 | a node has the unknown role 3
					more nodes than fit                | 02000000 03 00 0000 0200000000000000 0100000000000000 | a message of 8 remaining bytes declares 2 nodes
					an immense number of nodes         | 01000000 03 00 0000 ffffffffffffffff | a message of 0 remaining bytes declares 18446744073709551615 nodes
					""")
	void malformedMessageIsRejected(String what, String hex, String message) {
		assertThatExceptionOfType(ProtocolException.class).as(what).isThrownBy(() -> decode(hex)).withMessage(message);
	}

}
