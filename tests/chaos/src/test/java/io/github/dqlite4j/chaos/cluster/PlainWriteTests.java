package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.RefusedIo;
import io.github.dqlite4j.testing.RefusedIo.Call;
import io.github.dqlite4j.testing.RefusedIo.Errno;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests the edit {@code plain-writes} of the engine.
 */
@Tag("slow")
class PlainWriteTests {

	/** Two such rows do not fit into one file of the log. */
	private static final int LARGE = 4_300_000;

	private static final int SMALL = 20_000;

	private final Path data;

	private final RefusedIo system;

	private final String address = FreePort.address();

	private final String url = "jdbc:dqlite://" + this.address + "/test";

	PlainWriteTests(@TempDir Path directory) throws IOException {
		this.data = directory.toRealPath().resolve("node");
		this.system = new RefusedIo(directory);
	}

	@ParameterizedTest
	@CsvSource({ "IO_SETUP, ENOSYS, io_setup (function not implemented)", "DIRECT_IO, EINVAL, has no direct I/O" })
	void commitsSurviveLostPower(Call call, Errno error, String cause) throws Exception {
		WriteCache cache = new WriteCache(PreloadedLibrary.compile("write-cache", this.data.getParent()), this.data);
		this.system.answer(call, error);
		try (NodeProcess node = start(cache.wrapper())) {
			insert(20, SMALL);
			Awaiting.until("the node logs how it writes", () -> !notices(node).isEmpty());
			assertThat(notices(node)).singleElement().asString().contains(cause);
			node.kill();
			cache.lose(new Random(1));
			node.restart();
			assertThat(wholeRows()).isEqualTo(20);
		}
	}

	@Test
	void dataDirectoryMovesBetweenThePaths() throws Exception {
		try (NodeProcess node = start(List.of())) {
			insert(1, SMALL);
			node.kill();
			writeOnce(node, Call.IO_SETUP, Errno.EPERM, "io_setup (operation not permitted)");
			writeOnce(node, Call.IO_SETUP, Errno.EAGAIN, "io_setup (fs.aio-max-nr is used up)");
			writeOnce(node, Call.IO_SUBMIT, Errno.EPERM, "io_submit (operation not permitted)");
			writeOnce(node, Call.IO_GETEVENTS, Errno.EPERM, "io_getevents (operation not permitted)");
			writeOnce(node, Call.DIRECT_IO, Errno.EINVAL, "has no direct I/O");
			node.restart();
			insert(1, SMALL);
			assertThat(wholeRows()).isEqualTo(7);
			node.stop();
			assertThat(notices(node)).isEmpty();
		}
	}

	private void writeOnce(NodeProcess node, Call call, Errno error, String cause) throws Exception {
		this.system.answer(call, error);
		node.restart();
		insert(1, SMALL);
		node.stop();
		assertThat(notices(node)).singleElement().asString().contains(cause);
		this.system.answer(call, Errno.NONE);
	}

	@ParameterizedTest
	@CsvSource({ "IO_SETUP, EAGAIN, io_setup (fs.aio-max-nr is used up)",
			"IO_SUBMIT, EPERM, io_submit (operation not permitted)", "DIRECT_IO, EINVAL, O_DIRECT (invalid argument)" })
	void laterRefusalFailsNoCommitAndIsLoggedOnce(Call call, Errno error, String cause) throws Exception {
		try (NodeProcess node = start(List.of())) {
			insert(1, SMALL);
			this.system.answer(call, error);
			insert(3, LARGE);
			node.stop();
			assertThat(notices(node)).singleElement().asString().contains(cause);
			node.restart();
			assertThat(wholeRows()).isEqualTo(4);
		}
	}

	@Test
	void shortWriteIsContinuedAfterASignalButFailsOnAFullDisk() throws Exception {
		this.system.answer(Call.IO_SETUP, Errno.ENOSYS).answer(Call.SYNCHRONOUS_WRITE, Errno.EINTR);
		try (NodeProcess node = start(List.of())) {
			insert(5, SMALL);
			this.system.answer(Call.SYNCHRONOUS_WRITE, Errno.ENOSPC);
			// the row is not counted, since the driver's last attempt may end in doubt
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(this.url + "?leaderTimeout=2s",
					"INSERT INTO t VALUES (NULL, zeroblob(" + SMALL + "))"));
			this.system.answer(Call.SYNCHRONOUS_WRITE, Errno.NONE);
			insert(1, SMALL);
			node.kill();
			node.restart();
			assertThat(wholeRows()).isEqualTo(6);
		}
	}

	private NodeProcess start(List<String> outerWrapper) throws SQLException {
		List<String> wrapper = new ArrayList<>(outerWrapper);
		wrapper.addAll(this.system.wrapper());
		NodeProcess node = NodeProcess
			.launch(Program.NODE.wrappedBy(wrapper), this.data, List.of("--address", this.address))
			.awaitReady();
		Sql.execute(this.url, "CREATE TABLE t (size INTEGER, content TEXT)");
		return node;
	}

	private void insert(int commits, int size) throws SQLException {
		for (int i = 0; i < commits; i++) {
			Sql.execute(this.url, "INSERT INTO t VALUES (" + size + ", printf('%.*c', " + size + ", 'x'))");
		}
	}

	private long wholeRows() throws SQLException {
		return Sql.number(this.url, "SELECT count(*) FROM t WHERE content = printf('%.*c', size, 'x')");
	}

	private static List<String> notices(NodeProcess node) {
		return node.log().lines().filter((line) -> line.contains(RefusedIo.NOTICE)).toList();
	}

}
