package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * What a statement keeps while it waits for a row, and what it is told if the wait fails.
 */
@Tag("slow")
class RowWaitTests {

	private static final String ROWS = "busyTimeout=";

	private static final String ALL = "update seat set price = price + 100 where id < 500";

	private static final Pattern WAITED = Pattern.compile("waited (\\d+) ms");

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final List<SteppedClient> clients = new ArrayList<>();

	private Connection reader;

	@BeforeEach
	void createTable() throws SQLException {
		this.reader = node.connect();
		Sql.execute(this.reader, "create table seat (id bigint primary key, price int)",
				"insert into seat select i, 0 from generate_series(1, 600) as i");
	}

	@AfterEach
	void close() throws SQLException {
		for (SteppedClient client : this.clients) {
			client.close();
		}
	}

	@ParameterizedTest
	@EnumSource
	void timeoutNamesTheTableTheHolderAndTheTime(Place place) throws Exception {
		SteppedClient holder = client().runs(raise(1));
		SteppedClient waiter = at(place, client("300ms"));
		String failure = timedOut(waiter, raise(1), 200);
		assertThat(failure).startsWith("40001 ")
			.contains("busyTimeout of 300 ms", "raise busyTimeout", "Its last statement: update seat");
		assertNames(failure, holder);
	}

	/**
	 * The node is not told of a small change of the timeout, so it gives up early, and
	 * the driver sends the statement again.
	 */
	@Test
	void timeoutCountsAllAttempts() throws Exception {
		SteppedClient holder = client().runs(raise(1));
		SteppedClient waiter = client("1ms");
		Sql.execute(waiter.connection, "pragma busy_timeout = 99");
		waiter.connection.setAutoCommit(true);
		Awaiting.until("the first attempt ends in time for a second", () -> {
			String failure = timedOut(waiter, raise(1), 0);
			assertNames(failure, holder);
			return failure.matches("(?s).*: waited (99|\\d{3,}) ms in \\d+ attempts, of which the last waited .*");
		});
	}

	@ParameterizedTest
	@EnumSource
	void lockTimeoutNamesThemToo(Place place) throws Exception {
		SteppedClient holder = client().runs(raise(1));
		SteppedClient waiter = at(place, client()).runs("set lock_timeout = '300ms'");
		String failure = timedOut(waiter, raise(1), 200);
		assertThat(failure).startsWith("55P03 The lock timeout of 300 ms");
		assertNames(failure, holder);
	}

	@ParameterizedTest
	@EnumSource
	void queryTimeoutNamesThemToo(Place place) throws Exception {
		SteppedClient holder = client().runs(raise(1));
		try (Statement statement = at(place, client()).connection.createStatement()) {
			statement.setQueryTimeout(3);
			SQLException failure = catchThrowableOfType(SQLTimeoutException.class, () -> statement.execute(raise(1)));
			assertThat(failure.getSQLState()).isEqualTo("57014");
			assertNames(failure.getMessage(), holder);
		}
	}

	@Test
	void batchNamesThemToo() throws Exception {
		SteppedClient holder = client().runs(raise(1));
		try (Statement statement = client("300ms").connection.createStatement()) {
			statement.addBatch(raise(2));
			statement.addBatch(raise(1));
			assertNames(catchThrowableOfType(SQLException.class, statement::executeBatch).getMessage(), holder);
		}
	}

	@Test
	void waitForAnOuterTransactionNamesTheTable() throws Exception {
		Connection outer = node.connect("?" + ROWS + "5m");
		outer.setAutoCommit(false);
		Sql.execute(outer, raise(2));
		Connection inner = node.connect("?" + ROWS + "5m");
		SQLException failure = catchThrowableOfType(SQLException.class, () -> Sql.execute(inner, raise(2)));
		assertThat(failure.getSQLState()).isEqualTo("25001");
		assertThat(failure.getMessage()).contains("a row of seat", "REQUIRES_NEW")
			.doesNotContainIgnoringCase("database is locked");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			select pg_advisory_xact_lock(7) | FIRST | an advisory lock
			select pg_advisory_xact_lock(7) | LATER | an advisory lock
			select 1 for update             | LATER | the whole database
			lock table seat                 | LATER | all rows of seat
			""")
	void otherWaitsSayWhatTheyWereFor(String sql, Place place, String subject) throws Exception {
		SteppedClient holder = client().runs(raise(1), "select pg_advisory_xact_lock(7)");
		assertThat(timedOut(at(place, client("300ms")), sql, 200)).startsWith("40001 ")
			.contains(" ms for " + subject, holder.name)
			.doesNotContainIgnoringCase("database is locked");
	}

	@Test
	void waitForTheWriteLockStillSaysThatTheDatabaseIsLocked() throws Exception {
		SteppedClient holder = client().runs("lock table seat");
		assertThatExceptionOfType(SQLTransactionRollbackException.class)
			.isThrownBy(() -> Sql.execute(node.connect("?busyTimeout=1ms&rowLocks=false"), raise(1)))
			.withMessageStartingWith("The database is locked")
			.withMessageContaining(holder.name)
			.matches((ex) -> ex.getErrorCode() == 5);
	}

	/**
	 * Some row is always busy. If the update gave up its rows at each wait, the late
	 * writers would take them, and it would never end.
	 */
	@ParameterizedTest
	@EnumSource
	void updateOfManyBusyRowsKeepsThoseThatItHas(Place place) throws Exception {
		List<SteppedClient> holders = new ArrayList<>();
		for (int id = 100; id < 500; id += 100) {
			holders.add(client().runs(raise(id)));
		}
		SteppedClient update = at(place, client()).waitsIn(ALL);
		List<SteppedClient> late = new ArrayList<>();
		for (SteppedClient holder : holders) {
			update.stillWaits();
			late.add(client().waitsIn(raise(100 * late.size() + 50)));
			holder.runs("commit");
		}
		assertThat(update.answer()).isEqualTo("499");
		if (place != Place.AUTO_COMMIT) {
			update.runs("commit");
		}
		for (SteppedClient writer : late) {
			assertThat(writer.answer()).isEqualTo("1");
			writer.runs("commit");
		}
		assertThat(Sql.number(this.reader, "select sum(price) from seat where id < 500")).isEqualTo(49_908);
	}

	static Stream<Arguments> statementsWithManyRows() {
		return Stream.of(Place.values())
			.flatMap((place) -> Stream
				.of(ALL, ALL + " returning id", "select id from seat where id < 500 for update",
						"insert into seat values (1, 0), (2, 0), (3, 0) on conflict (id) do update set price = 100")
				.map((sql) -> Arguments.of(place, sql)));
	}

	@ParameterizedTest
	@MethodSource("statementsWithManyRows")
	void statementThatClosesACycleFreesItsRowsAndItsConnectionGoesOn(Place place, String sql) throws Exception {
		SteppedClient first = client().runs(raise(2));
		SteppedClient second = client().runs(raise(3));
		SteppedClient update = at(place, client()).waitsIn(sql);
		second.waitsIn(raise(1));
		first.runs("commit");
		assertThat(update.answer()).startsWith("40P01 Deadlock detected");
		assertNames(update.answer(), second);
		assertThat(second.answer()).isEqualTo("1");
		second.runs("commit");
		if (place != Place.AUTO_COMMIT) {
			assertThat(update.answerTo(raise(4))).startsWith("25P02");
			update.runs("rollback", raise(5), "rollback");
		}
		update.runs(raise(4));
		if (place != Place.AUTO_COMMIT) {
			update.runs("commit");
		}
		assertThat(Sql.rows(this.reader, "select id, price from seat where price > 0 order by id"))
			.containsExactly("1|1", "2|1", "3|1", "4|1");
	}

	@ParameterizedTest
	@EnumSource
	void statementThatTimesOutFreesItsRows(Place place) throws Exception {
		client().runs(raise(3));
		assertThat(at(place, client("100ms")).answerTo(ALL)).startsWith("40001");
		assertThat(client().answerTo("select price from seat where id < 3 for update nowait")).isEqualTo("[0, 0]");
	}

	/**
	 * The node looks at such a wait each second. The holder has written last, so it is
	 * not parked when the wait begins.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "lock table seat", "update seat set price = 7 where id = 2" })
	void waitLastsForItsWholeTimeout(String sql) throws Exception {
		SteppedClient waiter = client().runs("set lock_timeout = '5min'", raise(1));
		SteppedClient holder = client().runs(raise(2));
		waiter.waitsIn(sql);
		Awaiting.until("the wait has lasted or ended", () -> waiter.listed()
			.stream()
			.noneMatch((open) -> open.waitsForLock() && open.stateAge().compareTo(Duration.ofMillis(2500)) < 0));
		waiter.stillWaits();
		holder.runs("commit");
		assertThat(waiter.answer()).doesNotMatch("(?s)\\w{5} .*");
	}

	/**
	 * Return the failure of a statement, which must tell a time that it can have waited.
	 */
	private static String timedOut(SteppedClient waiter, String sql, long leastMillis) throws Exception {
		long start = System.nanoTime();
		String failure = waiter.answerTo(sql);
		long elapsed = Duration.ofNanos(System.nanoTime() - start).toMillis();
		Matcher waited = WAITED.matcher(failure);
		assertThat(waited.find()).as(failure).isTrue();
		assertThat(Long.parseLong(waited.group(1))).as(failure).isBetween(leastMillis, elapsed + 1);
		return failure;
	}

	private static void assertNames(String failure, SteppedClient holder) {
		assertThat(failure).containsPattern("waited \\d+ ms for a row of seat, which connection \\d+ \\(" + holder.name)
			.doesNotContainIgnoringCase("database is locked");
	}

	private static SteppedClient at(Place place, SteppedClient client) throws Exception {
		client.connection.setAutoCommit(place == Place.AUTO_COMMIT);
		return (place == Place.LATER) ? client.runs(raise(600)) : client;
	}

	private SteppedClient client() throws SQLException {
		return client("5m");
	}

	private SteppedClient client(String busyTimeout) throws SQLException {
		SteppedClient client = new SteppedClient(node, ROWS + busyTimeout);
		this.clients.add(client);
		return client;
	}

	private static String raise(int seat) {
		return "update seat set price = price + 1 where id = " + seat;
	}

	/**
	 * Where the waiting statement stands: alone, or as the first or a later write of a
	 * transaction.
	 */
	enum Place {

		AUTO_COMMIT, FIRST, LATER

	}

}
