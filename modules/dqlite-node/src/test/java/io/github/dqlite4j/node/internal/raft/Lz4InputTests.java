package io.github.dqlite4j.node.internal.raft;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HexFormat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for the kinds of blocks that the snapshots of the fixtures do not contain.
 */
class Lz4InputTests {

	private static final String HEADER = "04224d18 40 40 c0";

	private static final String END = "00000000";

	@Test
	void matchRepeatsAnUncompressedBlock() throws IOException {
		assertThat(read(HEADER + "03000080 616263" + "05000000 02 0300 10 21" + END)).isEqualTo("abcabcabc!");
	}

	@Test
	void longMatchContinuesItsLength() throws IOException {
		assertThat(read(HEADER + "08000000 1f 61 0100 ff01 10 21" + END)).isEqualTo("a".repeat(1 + 19 + 256) + "!");
	}

	@Test
	void checksumsOfBlocksAreSkipped() throws IOException {
		assertThat(read("04224d18 50 40 c0" + "01000080 61 ffffffff" + "01000080 62 ffffffff" + END)).isEqualTo("ab");
	}

	@ParameterizedTest
	@ValueSource(strings = { "04224d18 40 40 00" + END, "04224d18 64 40 a7" + "01000080 61" + END + "00000000",
			"00000000 40 40 00", HEADER, HEADER + "05000080 61", HEADER + "02000000 50 61" + END,
			HEADER + "04000000 10 61 0200" + END, HEADER + "ffffff7f" })
	void damagedFrameIsRejected(String frame) {
		assertThatIOException().isThrownBy(() -> read(frame));
	}

	private static String read(String frame) throws IOException {
		byte[] bytes = HexFormat.of().parseHex(frame.replace(" ", ""));
		try (Lz4Input input = new Lz4Input(new ByteArrayInputStream(bytes))) {
			StringBuilder text = new StringBuilder();
			for (int next = input.read(); next >= 0; next = input.read()) {
				text.append((char) next);
			}
			return text.toString();
		}
	}

}
