package io.github.dqlite4j.node.internal.directory;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class MembersFileTests {

	@TempDir
	private Path directory;

	@Test
	void readsTheWrittenMembers() throws Exception {
		List<NodeInfo> members = List.of(new NodeInfo(1, "app-0:9001", NodeRole.VOTER),
				new NodeInfo(-1, "[::1]:9002", NodeRole.STANDBY), new NodeInfo(3, "10.0.0.3:9001", NodeRole.SPARE));
		new MembersFile(this.directory).write(members);
		assertThat(new MembersFile(this.directory).read()).isEqualTo(members);
		new MembersFile(this.directory).write(members.subList(0, 1));
		assertThat(new MembersFile(this.directory).read()).isEqualTo(members.subList(0, 1));
		assertThat(this.directory.resolve(MembersFile.NAME)).content().endsWith("\n1 app-0:9001 voter\n");
		assertThat(this.directory).isDirectoryNotContaining("glob:**.new");
	}

	@Test
	void noWrongBitChangesAMember() throws Exception {
		List<NodeInfo> members = List.of(new NodeInfo(1, "127.0.0.1:9001", NodeRole.VOTER));
		MembersFile file = new MembersFile(this.directory);
		file.write(members);
		byte[] sound = Files.readAllBytes(this.directory.resolve(MembersFile.NAME));
		for (int i = 0; i < sound.length; i++) {
			byte[] bytes = sound.clone();
			bytes[i] ^= 2;
			Files.write(this.directory.resolve(MembersFile.NAME), bytes);
			assertThat(file.read()).isIn(members, List.of());
		}
	}

	@Test
	void readsAFileWithoutChecksum() throws Exception {
		Files.writeString(this.directory.resolve(MembersFile.NAME), "# The last known members.\n2 app-1:9001 voter\n");
		assertThat(new MembersFile(this.directory).read())
			.containsExactly(new NodeInfo(2, "app-1:9001", NodeRole.VOTER));
	}

	@Test
	void isEmptyIfThereIsNoFile() {
		assertThat(new MembersFile(this.directory).read()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "1 app-0:9001", "one app-0:9001 voter", "1 app-0:9001 king", "1 app-0:x voter", "\0" })
	void isEmptyIfMalformed(String line) throws Exception {
		Files.writeString(this.directory.resolve(MembersFile.NAME), "2 app-1:9001 voter\n" + line + "\n");
		assertThat(new MembersFile(this.directory).read()).isEmpty();
	}

}
