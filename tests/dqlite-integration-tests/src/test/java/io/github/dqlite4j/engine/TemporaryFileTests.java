package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Effect;
import io.github.dqlite4j.testing.FailingDisk.Errno;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests for the edit {@code temporary-files}. The statements of a node have about 10 MB.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class TemporaryFileTests {

	private static final int MEGABYTES = 30;

	private static final int ROWS = MEGABYTES * Sheets.PER_MEGABYTE;

	@TempDir
	private Path directory;

	private PagedNodes nodes;

	@BeforeEach
	void prepare() {
		this.nodes = new PagedNodes(this.directory);
	}

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void sortsMoreThanTheMemoryInFilesWithoutAName() throws Exception {
		NodeProcess node = this.nodes.start(1, MEGABYTES);
		try (Connection connection = this.nodes.connect("app"); Statement statement = connection.createStatement()) {
			statement.execute("PRAGMA temp_store = MEMORY");
			List<String> sorted = new ArrayList<>();
			try (ResultSet rows = statement.executeQuery("SELECT body FROM sheet ORDER BY body")) {
				while (rows.next()) {
					sorted.add(rows.getString(1).strip());
				}
			}
			assertThat(sorted).isEqualTo(
					IntStream.range(0, ROWS).mapToObj((id) -> "sheet " + id + " in version 0").sorted().toList());
			assertThat(Sql.number(connection,
					"SELECT count(*) FROM (SELECT body FROM sheet UNION SELECT body FROM sheet)"))
				.isEqualTo(ROWS);
			assertThat(WatchedNode.status(node, "temporary_bytes")).isZero();

			statement.execute("CREATE TEMPORARY TABLE copy AS SELECT * FROM sheet");
			connection.setAutoCommit(false);
			statement.execute("UPDATE copy SET body = 'lost'");
			connection.rollback();
			assertThat(Sql.number(connection, "SELECT count(*) FROM copy JOIN sheet USING (id, body)")).isEqualTo(ROWS);
			assertThat(WatchedNode.status(node, "temporary_bytes")).isGreaterThan(20L << 20);
			assertThat(temporaryFilesOf(node)).isNotEmpty().allSatisfy((file) -> {
				assertThat(Files.readSymbolicLink(file).toString()).endsWith("(deleted)");
				assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
			});
			node.kill();
			assertThat(node.directory().toFile().list()).noneMatch((name) -> name.contains("statement"));
		}
	}

	/**
	 * A copy within the database would count against the quota, and reach all nodes.
	 */
	@Test
	void rebuildKeepsItsCopyOutOfTheDatabaseAndLeavesNothingInTheSession() throws Exception {
		NodeProcess node = this.nodes.start(1, 10);
		try (Connection connection = this.nodes.connect("app")) {
			long pages = Sql.number(connection, "PRAGMA page_count");
			Sql.execute(connection, "ALTER TABLE sheet ALTER version TYPE BIGINT USING version + 0");
			assertThat(Sql.number(connection, "PRAGMA page_count")).isLessThan(pages + 10);
			assertThat(WatchedNode.status(node, "temporary_bytes")).isZero();
			Sql.execute(connection, "ALTER TABLE sheet ALTER version TYPE INT");
			node.kill();
			node.restart();
			assertThat(Sheets.read(connection, "version = 0")).hasSize(10 * Sheets.PER_MEGABYTE);
		}
	}

	@Test
	void rebuildWorksBeyondALimitThatIsSetForTemporaryTables() throws Exception {
		this.nodes.start(1, 12, "--statement-memory", "8MB");
		try (Connection connection = this.nodes.connect("app")) {
			Sql.execute(connection, "ALTER TABLE sheet ALTER version TYPE BIGINT USING version + 0");
			assertThat(Sheets.read(connection, "version = 0")).hasSize(12 * Sheets.PER_MEGABYTE);
		}
	}

	@Test
	void lastTemporaryObjectTakesTheFileWithIt() throws Exception {
		NodeProcess node = this.nodes.start(1, 10);
		try (Connection connection = this.nodes.connect("app")) {
			for (int round = 0; round < 2; round++) {
				Sql.execute(connection, "CREATE TEMPORARY TABLE copy AS SELECT * FROM sheet",
						"CREATE TEMPORARY VIEW answer AS SELECT 42", "BEGIN", "DROP TABLE copy", "DROP VIEW answer",
						"ROLLBACK");
				assertThat(Sql.number(connection, "SELECT count(*) FROM copy")).isEqualTo(10 * Sheets.PER_MEGABYTE);
				Sql.execute(connection, "DROP TABLE copy");
				assertThat(Sql.number(connection, "SELECT * FROM answer")).isEqualTo(42);
				Sql.execute(connection, "DROP VIEW answer");
				assertThat(WatchedNode.status(node, "temporary_bytes")).isZero();
			}
		}
	}

	@Test
	void failingFileLosesNothingAndDamagedPageIsNotCommitted() throws Exception {
		FailingDisk disk = new FailingDisk(this.directory.resolve("disk"));
		try (NodeProcess node = NodeProcess
			.launch(Program.NODE.wrappedBy(disk.wrapper()), disk.root().resolve("node"), List.of("--memory", "32MB"))
			.awaitReady();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app")) {
			Sheets.create(connection, 6);
			String update = Sheets.write(0, 6 * Sheets.PER_MEGABYTE, 1, 1);
			for (Errno error : List.of(Errno.ENOSPC, Errno.EIO)) {
				disk.fail(Fault.of("*tmp-statement*", Call.WRITE).with(error, Effect.HALF).only(100, 1));
				SQLException failure = catchThrowableOfType(SQLException.class, () -> Sql.execute(connection, update));
				assertThat(failure.getSQLState()).isEqualTo("53100");
				assertThat(failure.getMessage())
					.contains((error == Errno.EIO) ? "check the node's disk" : "disk space");
				disk.recover();
			}
			try (RawClient client = new RawClient(node.address()).open("app")) {
				assertThat(client.exec("BEGIN; " + update)).isEqualTo(WatchedNode.DONE);
				for (Path file : temporaryFilesOf(node)) {
					try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
						channel.write(ByteBuffer.wrap(new byte[] { 1, 2, 3 }), 2_000_000);
					}
				}
				assertThat(client.exec("COMMIT")).contains("is rolled back", "a checksum is wrong");
			}
			assertThat(Sheets.read(connection, "version = 0")).hasSize(6 * Sheets.PER_MEGABYTE);
			Sql.execute(connection, update);
			assertThat(Sheets.read(connection, "version = 1")).hasSize(6 * Sheets.PER_MEGABYTE);
		}
	}

	private static List<Path> temporaryFilesOf(NodeProcess node) throws IOException {
		String prefix = node.directory().toRealPath().resolve("tmp-statement").toString();
		try (Stream<Path> files = Files.list(Path.of("/proc/" + node.pid() + "/fd"))) {
			return files.filter((file) -> targetOf(file).startsWith(prefix)).toList();
		}
	}

	private static String targetOf(Path link) {
		try {
			return Files.readSymbolicLink(link).toString();
		}
		catch (IOException ex) {
			return "closed meanwhile";
		}
	}

	@Test
	void runawayGetsAnErrorAndOthersGoOn() throws Exception {
		NodeProcess node = this.nodes.start(1, 10, "--statement-memory", "64MB");
		try (Connection runaway = this.nodes.connect("app"); Connection other = this.nodes.connect("app")) {
			FutureTask<SQLException> failure = new FutureTask<>(() -> catchThrowableOfType(SQLException.class,
					() -> Sql.rows(runaway, "SELECT a.body FROM sheet a, sheet b ORDER BY a.body, b.id")));
			new Thread(failure).start();
			int version = 0;
			do {
				Sql.execute(other, Sheets.write(0, 1, 1, ++version));
				assertThat(Sql.number(other, "SELECT count(DISTINCT body) FROM sheet")).isEqualTo(2560);
			}
			while (!failure.isDone());
			assertThat(failure.get().getSQLState()).isEqualTo("53100");
			assertThat(failure.get().getMessage()).contains("more than 64 MB", "statement-memory");
			assertThat(Sheets.read(runaway, "id = 0")).containsExactly("0|" + version);
			Awaiting.until("the files are closed", () -> temporaryFilesOf(node).isEmpty());
		}
	}

}
