package io.github.dqlite4j.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeOnDisk;
import io.github.dqlite4j.spring.internal.node.NodeStatus;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StartedNode}.
 */
class StartedNodeTests {

	@Test
	void statusReportsAFullDisk(@TempDir Path directory) throws Exception {
		AtomicLong left = new AtomicLong(Long.MAX_VALUE);
		try (DqliteNode node = NodeOnDisk.start(directory, left::get)) {
			NodeStatus status = StartedNode.of(node).status();
			assertThat(status.describe()).isEqualTo("in this process");
			left.set(0);
			Awaiting.until("the node stops", () -> !node.isRunning());
			assertThat(status.describe())
				.isEqualTo("stopped because only 0 MB were left on the disk of its data directory;"
						+ " restarts by itself when 128 MB are free");
			left.set(Long.MAX_VALUE);
			Awaiting.until("the node runs again", () -> status.describe().equals("in this process"));
		}
	}

}
