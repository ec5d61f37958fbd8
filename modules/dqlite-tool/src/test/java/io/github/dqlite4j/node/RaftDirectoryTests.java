package io.github.dqlite4j.node;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.stream.Stream;

import com.sun.jna.Function;
import com.sun.jna.Library;
import com.sun.jna.Pointer;
import com.sun.jna.ptr.LongByReference;
import com.sun.jna.ptr.PointerByReference;
import io.github.dqlite4j.node.internal.engine.Engine;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.raft.RaftState;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.testing.Servers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link RaftDirectory} finds the same entries as the engine.
 */
@Tag("slow")
class RaftDirectoryTests {

	/**
	 * Enough entries for a snapshot, and more than are kept after it.
	 */
	private static final int WRITES = 2_000;

	@TempDir
	private Path directory;

	private static void write(String address, int rows) throws Exception {
		try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + address + "/app")) {
			Sql.execute(connection, "CREATE TABLE t (x)");
			for (int i = 0; i < rows; i++) {
				Sql.execute(connection, "INSERT INTO t VALUES (" + i + ")");
			}
		}
	}

	private static LogPosition lastEntryByEngine(Path data) throws Exception {
		Engine engine = EngineLoader.shared().load(null);
		Function describe = ((Library.Handler) Proxy.getInvocationHandler(engine.library())).getNativeLibrary()
			.getFunction("dqlite_node_describe_last_entry");
		PointerByReference out = new PointerByReference();
		assertThat(engine.library().dqlite_node_create(1, "127.0.0.1:1", data.toString(), out)).isZero();
		Pointer node = out.getValue();
		LongByReference index = new LongByReference();
		LongByReference term = new LongByReference();
		assertThat(describe.invokeInt(new Object[] { node, index, term })).isZero();
		engine.library().dqlite_node_destroy(node);
		return new LogPosition(term.getValue(), index.getValue());
	}

	private static boolean has(Path data, String pattern) throws IOException {
		try (Stream<Path> files = Files.list(data)) {
			return files.anyMatch((file) -> file.getFileName().toString().matches(pattern));
		}
	}

	@Test
	void readsSnapshotAndOpenSegments() throws Exception {
		Path data = this.directory.resolve("killed");
		try (NodeProcess server = Servers.start(data)) {
			write(server.address(), WRITES);
			server.kill();
		}
		assertThat(has(data, "open-\\d+")).isTrue();
		RaftState state = RaftDirectory.read(data);
		assertThat(state.problems()).isEmpty();
		assertThat(state.snapshot().index()).isGreaterThan(WRITES / 2);
		assertThat(state.last().index()).isGreaterThanOrEqualTo(WRITES);
		assertThat(state.term()).isEqualTo(state.last().term());
		assertThat(state.configuration().members()).singleElement().satisfies((member) -> {
			assertThat(member.id()).isEqualTo(1);
			assertThat(member.role()).isEqualTo(NodeRole.VOTER);
		});
		assertThat(RaftDirectory.read(data)).as("second read").isEqualTo(state);
		// this renames segments, so it must be last
		assertThat(lastEntryByEngine(data)).isEqualTo(state.last());
	}

	@Test
	void readsTheLogOfAStoppedNode() throws Exception {
		Path data = this.directory.resolve("stopped");
		try (NodeProcess server = Servers.start(data)) {
			write(server.address(), 50);
			server.stop();
		}
		RaftState state = RaftDirectory.read(data);
		assertThat(state.problems()).isEmpty();
		assertThat(state.last().index()).isGreaterThan(50);
		assertThat(lastEntryByEngine(data)).isEqualTo(state.last());
	}

	@Test
	void reportsADamagedLastEntryAfterACrash() throws Exception {
		Path data = this.directory.resolve("torn");
		try (NodeProcess server = Servers.start(data)) {
			write(server.address(), 50);
			server.kill();
		}
		LogPosition before = RaftDirectory.read(data).last();
		Path segment;
		try (Stream<Path> files = Files.list(data)) {
			segment = files.filter((file) -> file.getFileName().toString().matches("open-\\d+"))
				.sorted()
				.findFirst()
				.orElseThrow();
		}
		byte[] bytes = Files.readAllBytes(segment);
		int end = bytes.length - 1;
		while (bytes[end] == 0) {
			end--;
		}
		bytes[end] ^= 1;
		Files.write(segment, bytes);
		RaftState torn = RaftDirectory.read(data);
		assertThat(torn.last().index()).isEqualTo(before.index() - 1);
		assertThat(torn.problems()).singleElement().asString().contains(segment.getFileName().toString());
	}

}
