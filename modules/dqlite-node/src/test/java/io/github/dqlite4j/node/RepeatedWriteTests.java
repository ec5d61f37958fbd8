package io.github.dqlite4j.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a running node that can't write its list of members.
 */
class RepeatedWriteTests {

	@TempDir
	private Path directory;

	private Path obstacle;

	@BeforeEach
	void obstruct() throws Exception {
		this.obstacle = Files.createDirectory(this.directory.resolve(MembersFile.NAME + ".new"));
	}

	@Test
	void warnsUntilItHasWrittenTheFile() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory).diskReserve(0).start()) {
			assertRepeats(node, () -> node.diskWarning());
		}
	}

	@Test
	@Tag("slow")
	void nodeInAnotherProcessDoesToo() throws Exception {
		try (SupervisedNode node = SupervisedNode.builder(this.directory).diskReserve(0).start()) {
			assertRepeats(node, () -> node.diskWarning());
		}
	}

	private void assertRepeats(RunningNode node, Supplier<String> warning) throws Exception {
		Awaiting.until("the node warns", () -> warning.get().contains(MembersFile.NAME + " can't be written"));
		Files.delete(this.obstacle);
		Awaiting.until("the warning ends", () -> node.diskWarning() == null);
		assertThat(new MembersFile(this.directory).read()).singleElement()
			.satisfies((member) -> assertThat(member.id()).isEqualTo(node.id()));
	}

}
