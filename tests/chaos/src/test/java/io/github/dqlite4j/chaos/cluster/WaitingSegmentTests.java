package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A commit that needs the next segment makes the engine prepare another. If that fails
 * while a slow disk still writes to the current segment, two segments are left open.
 */
@Tag("slow")
class WaitingSegmentTests {

	private static final String NOT_STOPPED = "has not stopped within";

	private String address;

	@Test
	void nodeRestartsAlthoughEntriesWaitedForTheNextSegment(@TempDir Path directory) throws Exception {
		this.address = FreePort.address();
		FailingDisk failing = new FailingDisk(directory.resolve("disk"));
		SlowDisk slow = new SlowDisk(PreloadedLibrary.compile("slow-disk", directory), directory.resolve("delay"));
		Program program = Program.NODE
			.wrappedBy(Stream.concat(failing.wrapper().stream(), slow.wrapper().stream()).toList());
		try (NodeProcess node = NodeProcess
			.launch(program, failing.root().resolve("data"), List.of("--address", this.address))
			.awaitReady(); Connection small = connect("small"); Connection large = connect("large")) {
			Sql.execute(small, "CREATE TABLE t (v)");
			Sql.execute(large, "CREATE TABLE t (v)");
			long rows = 0;
			// the slow write must end after the error, but before the node is stopped
			for (int millis : List.of(60, 100, 140, 180)) {
				Awaiting.until("two segments are prepared", () -> openSegments(node) == 3);
				Sql.execute(large, "BEGIN", "INSERT INTO t VALUES (randomblob(9000000))");
				Fault fault = Fault.of("data/open-*", Call.CREATE).only(0, 1);
				failing.fail(fault);
				slow.delay(millis);
				AtomicLong written = new AtomicLong();
				FutureTask<Void> writer = inBackground(() -> {
					while (!failing.hasStruck(fault)) {
						Sql.execute(small, "INSERT INTO t VALUES (1)");
						written.incrementAndGet();
					}
				});
				Awaiting.until("the disk is busy", () -> written.get() > 0);
				FutureTask<Void> commit = inBackground(() -> Sql.execute(large, "COMMIT"));
				Awaiting.until("the disk has failed", () -> failing.hasStruck(fault));
				slow.delay(0);
				Awaiting.until("both have ended",
						() -> writer.isDone() && commit.isDone() || node.log().contains(NOT_STOPPED));
				assertThat(node.log()).contains("could not create a segment").doesNotContain(NOT_STOPPED);
				writer.get();
				failing.recover();
				Sql.execute(small, "INSERT INTO t VALUES (2)");
				rows += written.get() + 1;
				assertThat(Sql.number(small, "SELECT count(*) FROM t")).isEqualTo(rows);
			}
		}
	}

	private static long openSegments(NodeProcess node) throws IOException {
		try (Stream<Path> files = Files.list(node.directory())) {
			return files.filter((file) -> file.getFileName().toString().startsWith("open-")).count();
		}
	}

	private static FutureTask<Void> inBackground(Work work) {
		FutureTask<Void> task = new FutureTask<>(() -> {
			work.run();
			return null;
		});
		new Thread(task).start();
		return task;
	}

	private Connection connect(String database) throws SQLException {
		return DriverManager
			.getConnection("jdbc:dqlite://" + this.address + "/" + database + "?leaderTimeout=2m&readTimeout=2m");
	}

	private interface Work {

		void run() throws SQLException;

	}

}
