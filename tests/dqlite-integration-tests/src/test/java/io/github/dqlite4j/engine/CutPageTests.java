package io.github.dqlite4j.engine;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RaftView;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code cut-pages}, with an entry as an earlier release sends it.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class CutPageTests {

	private static final int PAGE = 4096;

	@Test
	void followerIgnoresThePagesBeyondTheNewSize(@TempDir Path directory) throws Exception {
		try (ScriptedCluster cluster = new ScriptedCluster(directory, ScriptedCluster.PATIENT)) {
			cluster.follow(cluster.voters(1, cluster.a, cluster.b));
			assertThat(cluster.a.append(2, new Position(2, 2), 3, emptyDatabaseAndOtherPages()).confirmed())
				.isEqualTo(3);
			Awaiting.until("the entry is applied", () -> RaftView.status(cluster.node).applied() == 3);
			cluster.node.stop();
			assertThat(cluster.node.log()).doesNotContain("Assertion");
		}
	}

	private static Entry emptyDatabaseAndOtherPages() {
		ByteBuffer pages = ByteBuffer.allocate(3 * PAGE).put("SQLite format 3\0".getBytes(StandardCharsets.US_ASCII));
		pages.putShort((short) PAGE).put(new byte[] { 2, 2, 0, 64, 32, 32 }).putInt(1).putInt(1);
		pages.put(100, (byte) 13).putShort(105, (short) PAGE);
		ByteArrayOutputStream command = new ByteArrayOutputStream();
		// format 1 and the type of frames
		command.writeBytes(words(1 | 2 << 8));
		command.writeBytes(text("app"));
		// no time, a commit, three pages, and their numbers
		command.writeBytes(words(0, 1L << 32, 3 | (long) PAGE << 32, 1, 2, 0));
		command.writeBytes(pages.array());
		return new Entry(2, 1, command.toByteArray());
	}

}
