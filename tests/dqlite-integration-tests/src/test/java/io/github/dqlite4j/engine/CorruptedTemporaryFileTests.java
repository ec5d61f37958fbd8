package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Corruption;
import io.github.dqlite4j.testing.FailingDisk.Fault;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests that nothing wrong in a temporary file reaches a client or the database. Each
 * kind of work first runs on a sound disk, which gives the right result and the number of
 * its reads and writes. Then it meets each fault at its last call, and at a random call
 * in each third. The client commits even after an error.
 * <p>
 * {@code -Ddqlite.test.cases} sets the number of random places, and
 * {@code -Ddqlite.test.seed} chooses others.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class CorruptedTemporaryFileTests {

	private static final Logger logger = LoggerFactory.getLogger(CorruptedTemporaryFileTests.class);

	private static final int PLACES = Integer.getInteger("dqlite.test.cases", 3);

	private static final int MEGABYTES = 5;

	/** The copy of a smaller database stays in memory. */
	private static final int MEGABYTES_FOR_VACUUM = 12;

	private static final int LONGEST_FAULT = 16;

	private static final String FILES = "*tmp-statement*";

	private static final List<Fault> FAULTS = List.of(Fault.of(FILES, Corruption.FLIPPED_BIT),
			Fault.of(FILES, Corruption.ZEROS), Fault.of(FILES, Corruption.LOST_WRITE), Fault.of(FILES, Call.READ));

	private static final String UPDATE_ALL = "UPDATE sheet SET version = version + 1";

	private static FailingDisk disk;

	private static NodeProcess node;

	/** The right state of the database after so many statements of the work. */
	private final Map<Integer, String> states = new HashMap<>();

	private boolean isChanged = true;

	@BeforeAll
	static void startNode(@TempDir Path directory) throws Exception {
		disk = new FailingDisk(directory.resolve("disk"));
		node = NodeProcess
			.launch(Program.NODE.wrappedBy(disk.wrapper()), disk.root().resolve("node"), List.of("--memory", "32MB"))
			.awaitReady();
		for (int megabytes : List.of(MEGABYTES, MEGABYTES_FOR_VACUUM)) {
			try (Connection connection = connect("original" + megabytes)) {
				Sheets.create(connection, megabytes);
				// the free pages show whether a VACUUM has committed
				Sql.execute(connection, "DELETE FROM sheet WHERE id % 100 = 50");
			}
		}
	}

	@BeforeEach
	void restartNodeThatHasCrashed() {
		disk.recover();
		if (!node.isAlive()) {
			node.restart();
		}
	}

	@AfterAll
	static void stopNode() {
		logger.info("{}", node.log());
		node.close();
	}

	@ParameterizedTest
	@EnumSource
	void workIsRightOrFailsWithoutAChange(Work work) throws Exception {
		Random random = new Random(31 * Long.getLong("dqlite.test.seed", 1) + work.ordinal());
		Fault reads = Fault.of(FILES, Call.READ).only(Integer.MAX_VALUE, 1);
		Fault writes = Fault.of(FILES, Call.WRITE).only(Integer.MAX_VALUE, 1);
		String original = stateAfter(work, 0);
		Outcome right = run(work, work.statements.size(), reads, writes);
		Map<Call, Integer> counts = Map.of(Call.READ, disk.skippedBy(reads), Call.WRITE, disk.skippedBy(writes));
		disk.recover();
		logger.info("{} makes these calls: {}", work, counts);
		assertThat((Throwable) right.error()).isNull();
		assertThat(counts.values()).as("the work reaches the disk").allMatch((count) -> count > 0);
		this.states.put(right.committed(), state());
		assertThat(work.isQuery() || !original.equals(stateAfter(work, right.committed()))).as("it shows").isTrue();

		List<String> violations = new ArrayList<>();
		for (Fault kind : FAULTS) {
			int struck = 0;
			for (Fault fault : place(kind, counts.get(kind.calls().iterator().next()), random)) {
				Outcome outcome = run(work, work.statements.size(), fault);
				struck += disk.hasStruck(fault) ? 1 : 0;
				disk.recover();
				String trial = "%s at %d calls after %d of %s: %d statements committed, error %s".formatted(
						(fault.corruption() != null) ? fault.corruption() : "EIO", fault.failing(), fault.skipped(),
						counts, outcome.committed(), outcome.error());
				logger.info("{}, {}", work, trial);
				if (outcome.error() != null && outcome.error().getSQLState().matches("08...|40001")) {
					node.kill();
					fail("The node has crashed or hangs. " + trial + "\n" + violations + node.log());
				}
				String violation = violation(work, right, outcome);
				if (violation != null) {
					violations.add(trial + "\n\t" + violation + "\n");
				}
			}
			assertThat(struck).as("strikes of %s", kind).isPositive();
		}
		assertThat(violations).isEmpty();
	}

	private static List<Fault> place(Fault kind, int calls, Random random) {
		List<Fault> faults = new ArrayList<>(List.of(kind.only(calls - 1, 1)));
		for (int part = 0; part < PLACES; part++) {
			int skipped = (int) ((part + random.nextDouble()) * calls / PLACES);
			faults.add(kind.only(skipped, random.nextBoolean() ? 1 : 1 + random.nextInt(LONGEST_FAULT)));
		}
		return faults;
	}

	private @Nullable String violation(Work work, Outcome right, Outcome outcome) throws SQLException {
		String found = state();
		this.isChanged = !found.equals(this.states.get(0));
		int rows = (outcome.error() != null) ? Math.min(outcome.rows().size(), right.rows().size())
				: right.rows().size();
		if (!outcome.rows().equals(right.rows().subList(0, rows))) {
			return "The client got wrong rows.";
		}
		if (outcome.error() != null && outcome.error().getMessage().matches("VACUUM needs room.*has failed.*")) {
			return "The client was told to make room.";
		}
		String expected = stateAfter(work, outcome.committed());
		return found.equals(expected) ? null : "The database has " + found + "\n\tinstead of " + expected;
	}

	private String stateAfter(Work work, int statements) throws SQLException {
		if (!this.states.containsKey(statements)) {
			assertThat((Throwable) run(work, statements).error()).isNull();
			this.states.put(statements, state());
			assertThat(this.states.get(statements)).endsWith("integrity [ok]");
		}
		return this.states.get(statements);
	}

	/**
	 * Run the first statements of some work on the original rows, until one fails. Then
	 * commit, if there are several. The faults stay in force.
	 */
	private Outcome run(Work work, int statements, Fault... faults) throws SQLException {
		if (this.isChanged) {
			Awaiting.until("the original is copied", () -> {
				new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE)
					.copy(new DatabaseName("original" + work.megabytes()), new DatabaseName("app"));
				return true;
			});
		}
		this.isChanged = statements > 0;
		List<Integer> rows = new ArrayList<>();
		SQLException error = null;
		int done = 0;
		try (Connection connection = connect("app")) {
			connection.setAutoCommit(work.statements.size() == 1);
			List.of(faults).forEach(disk::fail);
			try {
				for (; done < statements; done++) {
					execute(connection, work.statements.get(done), rows);
				}
			}
			catch (SQLException ex) {
				error = ex;
			}
			try {
				if (work.statements.size() > 1) {
					connection.commit();
				}
			}
			catch (SQLException ex) {
				return new Outcome(0, rows, (error != null) ? error : ex);
			}
		}
		return new Outcome(done, rows, error);
	}

	/**
	 * Execute a statement, and add a hash of each row. A violated constraint is no error.
	 */
	private static void execute(Connection connection, String sql, List<Integer> rows) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			if (statement.execute(sql)) {
				ResultSet result = statement.getResultSet();
				while (result.next()) {
					rows.add(String.valueOf(result.getString(1)).hashCode());
				}
			}
		}
		catch (SQLException ex) {
			if (!ex.getSQLState().startsWith("23")) {
				throw ex;
			}
			rows.add(ex.getSQLState().hashCode());
		}
	}

	private static String state() {
		try (Connection connection = connect("app")) {
			List<String> rows = Sql.rows(connection, "SELECT * FROM sheet ORDER BY id");
			return "%d rows with hash %x, versions %s, schema %x, %s free pages, integrity %.200s".formatted(
					rows.size(), rows.hashCode(), Sql.rows(connection, "SELECT min(version), max(version) FROM sheet"),
					Sql.rows(connection, "SELECT name, sql FROM sqlite_schema ORDER BY name").hashCode(),
					Sql.number(connection, "PRAGMA freelist_count"), Sql.rows(connection, "PRAGMA integrity_check"));
		}
		catch (SQLException ex) {
			return ex.toString();
		}
	}

	private static Connection connect(String database) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/" + database + "?abortOnError=false");
	}

	/**
	 * What a client was told.
	 *
	 * @param committed the number of statements that are committed
	 * @param rows a hash of each row that it got
	 * @param error the first error
	 */
	private record Outcome(int committed, List<Integer> rows, @Nullable SQLException error) {
	}

	enum Work {

		/** The later passes rewrite the frames that the first has spilled. */
		THREE_UPDATES(UPDATE_ALL, UPDATE_ALL, UPDATE_ALL),

		ORDER_BY("SELECT id || body FROM sheet ORDER BY body DESC"),

		GROUP_BY("SELECT body || sum(id) FROM sheet GROUP BY body ORDER BY body"),

		CREATE_INDEX("CREATE INDEX bodies ON sheet (body)"),

		VACUUM("VACUUM"),

		REBUILD("ALTER TABLE sheet ALTER version TYPE BIGINT USING version + 0"),

		/** The last row gets the ID of the first, so the journal undoes all others. */
		FAILED_STATEMENT(UPDATE_ALL,
				"UPDATE sheet SET version = -1, id = id % " + (MEGABYTES * Sheets.PER_MEGABYTE - 1)),

		SAVEPOINT(UPDATE_ALL, "SAVEPOINT s", UPDATE_ALL, "ROLLBACK TO SAVEPOINT s"),

		TEMPORARY_TABLE("CREATE TEMPORARY TABLE copy AS SELECT * FROM sheet", "UPDATE copy SET version = 7",
				"DELETE FROM sheet", "INSERT INTO sheet SELECT * FROM copy");

		private final List<String> statements;

		Work(String... statements) {
			this.statements = List.of(statements);
		}

		int megabytes() {
			return (this == VACUUM) ? MEGABYTES_FOR_VACUUM : MEGABYTES;
		}

		boolean isQuery() {
			return this.statements.get(0).startsWith("SELECT");
		}

	}

}
