package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The statistics that the leader keeps. Most tests start its rounds themselves.
 */
class StatisticsTests {

	private static final String TABLES = """
			create table shop (id int primary key, name text, n int);
			insert into shop values (0, 'a', 0), (1, 'b', 0);
			create table sale (id bigint primary key, shop int references shop, status text, made timestamp, mail text);
			create index by_status on sale (status); create index by_made on sale (made);
			create index by_shop on sale (shop); create index by_mail on sale (lower(mail))""";

	private static final String MONTH = "select id from sale where status = 'done' and made >= '2025-12-01' and made < '2026-01-01'";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static ClusterProcesses cluster;

	private final DatabaseName database = new DatabaseName(UUID.randomUUID().toString());

	private final DatabaseStatistics statistics = new DatabaseStatistics(this.database, () -> 0);

	private long logIndex;

	private Connection connection;

	@BeforeAll
	static void startCluster() {
		cluster = nodes.cluster();
	}

	@BeforeEach
	void createTables() throws SQLException {
		this.connection = DriverManager.getConnection(url());
		execute(TABLES);
	}

	@AfterEach
	void close() throws SQLException {
		this.connection.close();
	}

	@Test
	@Tag("slow")
	void eachLeaderKeepsThemWithoutBeingAsked() throws Exception {
		insert(1, 10_000);
		Awaiting.until("the plan changes", () -> plan(MONTH).contains("by_made"));
		changeLeader();
		insert(10_001, 21_000);
		Awaiting.until("the growth is noticed", () -> stat("by_made").startsWith("21000 "));
	}

	@Test
	void preparedStatementOfAnOpenConnectionGetsTheNewPlan() throws Exception {
		this.connection.setAutoCommit(false);
		insert(1, 10_000);
		for (int i = 0; i < 3; i++) {
			assertThat(Sql.number(this.connection, MONTH + " limit 1")).as("first by status").isEqualTo(1);
		}
		this.connection.setAutoCommit(true);
		update();
		assertThat(Sql.number(this.connection, MONTH + " limit 1")).as("first by time").isEqualTo(31 * 24);
	}

	@Test
	void nothingIsWrittenForSmallTablesOrSmallChanges() throws Exception {
		insert(1, 9000);
		assertUpdateWritesNothing();
		insert(9001, 10_000);
		update();
		assertUpdateWritesNothing();
		insert(10_001, 12_000);
		assertUpdateWritesNothing();
		assertThat(this.statistics.isDue(this.logIndex)).isFalse();
	}

	@Test
	void rareValuesAndSmallTablesKeepTheirIndexes() throws Exception {
		execute("create table fresh (id int primary key, a int, b int); create index by_a on fresh (a)");
		insert(1, 30_000);
		update();
		assertThat("""
				sale where status = 'new' => by_status
				sale where status in ('a', 'b', 'c', 'd') => by_status
				sale where status = 'new' order by made desc limit 20 => by_status
				sale where status = 'new' order by id limit 20 => by_status
				sale where status in ('a', 'b') order by id limit 20 => by_status
				sale where status = 'new' and made < '2026-01-01' order by made limit 20 => by_status
				sale where status = 'new' and id > 5 order by id limit 20 => by_status
				sale join shop on shop.id = shop where status = 'new' => by_status
				sale where lower(mail) = 'a' => by_mail
				sale where lower(mail) like 'a%' => by_mail
				sale where made in ('2025-12-01', '2025-12-02') => by_made
				sale join shop on shop.id = shop where name = 'a' => by_shop
				fresh where a = 1 => by_a
				fresh f join fresh g on f.b = g.a => by_a
				fresh f join fresh g on f.b = g.b => AUTOMATIC
				sale s left join sale t on lower(s.status) = lower(t.status) => AUTOMATIC""".lines()).allSatisfy(
				(line) -> assertThat(plan("select * from " + line.split(" => ")[0])).contains(line.split(" => ")[1]));
	}

	@ParameterizedTest
	@Tag("slow")
	@CsvSource(quoteCharacter = '"', textBlock = """
			text, 'done', 'new', (state)
			text, 'done', 'new', "(state desc, n)"
			varchar(300), '%s', 'it''s', (state)
			int, -5, 70000, (state)
			boolean, true, false, (state)
			uuid, '00000000-0000-0000-0000-000000000001', '00000000-0000-0000-0000-000000000002', (state)
			""")
	void rareAndCommonValuesEachGetTheirPlan(String type, String literal, String rare, String index) throws Exception {
		String common = literal.formatted("é".repeat(200));
		createJobs(type, common, rare, index);
		String year = " and made between '2025-01-01' and '2026-01-01'";
		assertThat(plan("select * from job where state = " + rare + year)).contains("by_state");
		assertThat(plan("select * from job where state = " + common + year.replace("2025-01", "2025-10")))
			.contains("by_time");
		assertThat(plan("select * from job join status s on s.code = state where s.open = true")).contains("by_state");
		assertThat(plan("select * from job where state in (select code from status where open = true)"))
			.contains("by_state");
		assertThat(plan("select * from job join status s on s.code = state order by job.id desc limit 20"))
			.doesNotContain("ORDER BY");
		assertUpdateWritesNothing();
	}

	@Test
	void preparedStatementFollowsItsValueAndTheTable() throws Exception {
		createJobs("text", "'done'", "'new'", "(state)");
		// the first row tells the index: the oldest job has the highest ID
		try (PreparedStatement query = this.connection
			.prepareStatement("select id from job where state = ? and made between '2025-12-01' and '2026-01-01'")) {
			for (int i = 0; i < 3; i++) {
				assertThat(first(query, 1, "new")).isEqualTo(1);
				assertThat(first(query, 1, "done")).isEqualTo(8928);
			}
			execute("update job set state = case when id between 5001 and 5010 then 'done' else 'new' end");
			update();
			assertThat(first(query, 1, "new")).isEqualTo(8928);
			assertThat(first(query, 1, "done")).isEqualTo(5001);
		}
	}

	@Test
	void commonValuesChangeNoOtherEstimate() throws Exception {
		createJobs("int", "0", "9", "(state, made)");
		execute("drop index by_time");
		assertThat(plan("select * from job where state > 5")).contains("by_state");
		assertThat(plan("select * from job where state = 0 and made > '2025-12-30'")).contains("made>");
		assertThat(Sql.number(this.connection,
				"/* verbatim */ select count(*) from job where state = iif(1, 9, abs(-9223372036854775808))"))
			.isEqualTo(10);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void smallTableRestsByItsCostAndLongerIfItHasNotChanged(boolean wasIdle) throws Exception {
		AtomicLong clock = new AtomicLong();
		// each measurement seems to take 10 ms, which is worth a rest of 5 s
		DatabaseStatistics timed = new DatabaseStatistics(this.database, () -> clock.addAndGet(10_000_000));
		insert(1, 9000);
		update(timed);
		if (wasIdle) {
			clock.addAndGet(Duration.ofSeconds(6).toNanos());
			update(timed);
			clock.addAndGet(Duration.ofSeconds(6).toNanos());
		}
		insert(9001, 10_000);
		update(timed);
		assertThat(plan(MONTH)).contains("by_status");
		clock.addAndGet(Duration.ofSeconds(7).toNanos());
		update(timed);
		assertThat(plan(MONTH)).contains("by_made");
	}

	@Test
	void joinBeginsAtASmallTableWhoseFilterHasNoIndex() throws Exception {
		createProducts();
		String join = "select * from sale join product p on p.id = product_id where made >= '2025-01-01' and made < '2026-01-01' and ";
		assertThat(List.of("p.name = 'p7'", "lower(p.name) in ('p7', 'p8')", "p.price < 0.5", "p.price = 0.3",
				"p.wide between 1 and 1.2", "p.retired", "p.note is not null", "p.since < date '2020-01-05'",
				"p.since between date '2020-02-01' and date '2020-02-01' + interval '3 days'",
				"p.since < date '2020-02-01' - 28", "p.since > current_date + 30"))
			.allSatisfy((filter) -> assertThat(plan(join + filter)).startsWith("[SCAN p, SEARCH sale"));
		assertThat(List.of("p.name <> 'p7'", "p.price > 0.5", "not p.retired", "p.note is null", "p.since < now()"))
			.allSatisfy((filter) -> assertThat(plan(join.replace("2025-01", "2025-12") + filter))
				.startsWith("[SEARCH sale USING INDEX by_made"));
	}

	@Test
	void narrowerRangeGetsItsIndexAlsoWithParameters() throws Exception {
		insert(1, 10_000);
		update();
		// the first row tells the index: the oldest sale has the highest ID
		try (PreparedStatement query = this.connection
			.prepareStatement("select id from sale where made >= ? and id between ? and ? and mail <> ?")) {
			for (int i = 0; i < 3; i++) {
				query.setObject(1, LocalDateTime.of(2025, 12, 31, 0, 0));
				query.setInt(2, 1);
				query.setInt(3, 5000);
				assertThat(first(query, 4, "")).isEqualTo(24);
				query.setInt(3, 3);
				query.setObject(1, LocalDateTime.of(2025, 6, 1, 0, 0));
				assertThat(first(query, 4, "")).isEqualTo(1);
			}
		}
	}

	@Test
	void summariesOfFormat1AreRead() throws Exception {
		createProducts();
		StoredStatistics stored;
		try (NodeSession session = leaderSession();
				InputStream fixture = getClass().getResourceAsStream("/statistics/column-1.sql")) {
			session.open(this.database, Awaiting.DEADLINE);
			int version = StoredStatistics.read(session).schemaVersion() + Parameters.SCHEMA_MARKS;
			session.ask(Request.execute("BEGIN; DELETE FROM sqlite_stat4 WHERE tbl = 'product';"
					+ new String(fixture.readAllBytes(), StandardCharsets.UTF_8) + "PRAGMA schema_version = " + version
					+ "; COMMIT", Parameters.NONE), Response.Result.class);
			stored = StoredStatistics.read(session);
		}
		assertThat(stored.columnsOf("product").get("retired").common()).isEqualTo(Map.of(0.0, 0.99, 1.0, 0.01));
		String join = "select * from sale join product p on p.id = product_id where made >= '2025-09-01' and ";
		assertThat(List.of("p.retired", "p.kind = 'rare'", "p.since < date '2020-01-05'"))
			.allSatisfy((filter) -> assertThat(plan(join + filter)).startsWith("[SCAN p, SEARCH sale"));
		assertThat(plan(join + "p.kind = 'usual'")).startsWith("[SEARCH sale");
		assertUpdateWritesNothing();
	}

	@Test
	void summariesHaveNoTextsAndEndWithTheirColumn() throws Exception {
		createProducts();
		String columns = "select nlt from sqlite_stat4 where tbl = 'product'";
		assertThat(Sql.rows(this.connection, columns)).contains("kind", "price");
		assertThat(Sql.rows(this.connection, "/* verbatim */ " + columns + " and instr(sample, cast('usual' as blob))"))
			.isEmpty();
		this.connection.setAutoCommit(false);
		execute("alter table product drop price");
		assertThat(Sql.rows(this.connection, columns)).isEmpty();
		this.connection.setAutoCommit(true);
		update();
		assertThat(Sql.rows(this.connection, columns)).contains("kind").doesNotContain("price");
	}

	@Test
	void damagedSummariesAreReplaced() throws Exception {
		createProducts();
		String sizes = "/* verbatim */ select length(sample) from sqlite_stat4 where idx is null order by tbl, nlt";
		List<String> before = Sql.rows(this.connection, sizes);
		execute("/* verbatim */ update sqlite_stat4 set sample = substr(sample, 1, 43) where idx is null");
		update();
		assertThat(Sql.rows(this.connection, sizes)).isEqualTo(before);
	}

	@Test
	void tableThatHasJustBeenLoadedDoesNotRest() throws Exception {
		AtomicLong clock = new AtomicLong();
		// each measurement seems to take a second
		DatabaseStatistics timed = new DatabaseStatistics(this.database, () -> clock.addAndGet(1_000_000_000));
		insert(1, 5000);
		update(timed);
		insert(5001, 10_000);
		update(timed);
		assertThat(plan(MONTH)).contains("by_made");
	}

	@Test
	void valuesThatKeepChangingAreWrittenEverMoreSeldom() throws Exception {
		AtomicLong clock = new AtomicLong();
		// the leader's own rounds leave a database without clients alone
		DatabaseName hidden = new DatabaseName("h" + this.database.value());
		DatabaseStatistics timed = new DatabaseStatistics(hidden, clock::get);
		List<Integer> written = new ArrayList<>();
		try (NodeSession session = leaderSession()) {
			session.open(hidden, Awaiting.DEADLINE);
			session.ask(Request.execute("""
					CREATE TABLE queue AS WITH RECURSIVE s (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM s LIMIT 10000)
					SELECT n FROM s""", Parameters.NONE), Response.Result.class);
			update(timed);
			for (int second = 0; second < 40; second += 5) {
				session.ask(Request.execute("UPDATE queue SET n = n + 10000", Parameters.NONE), Response.Result.class);
				int version = StoredStatistics.read(session).schemaVersion();
				clock.addAndGet(Duration.ofSeconds(5).toNanos());
				update(timed);
				if (StoredStatistics.read(session).schemaVersion() != version) {
					written.add(second);
				}
			}
		}
		assertThat(written).containsExactly(0, 10, 30);
	}

	private void createProducts() throws Exception {
		insert(1, 10_000);
		execute("""
				create table product (id integer primary key, name text, kind text, price numeric(9,2), wide numeric(30,2),
				retired boolean, note text, since date);
				insert into product select i, 'p' || i, case when i % 100 = 0 then 'rare' else 'usual' end, i * 0.1, i * 0.1,
				i % 100 = 0, case when i = 1 then 'first' end, date '2020-01-01' + i from generate_series(1, 500) i;
				alter table sale add product_id int; update sale set product_id = 1 + id % 500;
				create index by_product on sale (product_id)""");
		update();
	}

	private void createJobs(String type, String common, String rare, String index) throws Exception {
		execute("create table status (code " + type + " primary key, open boolean); insert into status values (" + rare
				+ ", true), (" + common + ", false); create table job (id integer primary key, state " + type
				+ ", made timestamp, n int); insert into job select i, cast(case when i <= 10 then " + rare + " else "
				+ common + " end as " + type + "), timestamp '2026-01-01' - i * interval '5 minutes', i % 2"
				+ " from generate_series(1, 100000) i; create index by_state on job " + index
				+ "; create index by_time on job (made)");
		update();
	}

	private static long first(PreparedStatement query, int parameter, String value) throws SQLException {
		query.setString(parameter, value);
		query.setMaxRows(1);
		try (ResultSet rows = query.executeQuery()) {
			assertThat(rows.next()).isTrue();
			return rows.getLong(1);
		}
	}

	@Test
	void columnThatIsMostlyNullDoesNotDrawAJoinAwayFromItsKey() throws Exception {
		insert(1, 30_000);
		execute("alter table sale add coupon int; update sale set coupon = id where id % 3 = 0;"
				+ "create index by_coupon on sale (coupon)");
		update();
		assertThat(plan("select * from shop left join sale on shop = shop.id and coupon is null")).contains("by_shop");
		assertThat(plan("select * from sale where shop = 1 and status = 'done' and coupon = 3")).contains("by_coupon");
	}

	@Test
	void pageOfAJoinIsStillReadInTheOrderOfItsIndex() throws Exception {
		insert(1, 10_000);
		execute("create table line (id bigint not null primary key, sale_id bigint, n int); create index on line (sale_id);"
				+ "insert into line select i, 1 + i % 10000, 1 from generate_series(1, 19000) i");
		update();
		assertThat(plan("select * from line join sale on sale.id = sale_id join shop on shop.id = shop"
				+ " order by line.id desc limit 20"))
			.contains("SCAN line")
			.doesNotContain("ORDER BY");
	}

	@Test
	void theyFollowMigrations() throws Exception {
		insert(1, 10_000);
		update();
		execute("alter table sale add \"it's\" int; create index by_new on sale (\"it's\" desc, made)");
		update();
		assertThat(stat("by_new")).as("three quarters of the figure of by_shop").startsWith("10000 22 1 ");
		execute("update sale set \"it's\" = id % 100; alter table sale alter mail type varchar(50)");
		execute("alter table sale rename to \"sale's\"; create virtual table words using fts5(word)");
		update();
		assertThat(stat("by_new")).startsWith("10000 30 1 ");
		assertThat(Sql.rows(this.connection, "select distinct tbl, neq from sqlite_stat4 where idx = 'by_new'"))
			.containsExactly("sale's|100");
		assertThat(Sql.rows(this.connection, "select tbl from sqlite_stat1 union select tbl from sqlite_stat4"))
			.contains("sale's")
			.doesNotContain("sale");
	}

	@Test
	void theyAreNoChangeOfVersions() throws Exception {
		this.connection.close();
		this.connection = DriverManager.getConnection(url() + "?versions=true");
		insert(1, 10_000);
		execute("call dolt_commit('-Am', 'first')");
		execute("call dolt_branch('before')");
		update();
		assertThat(Sql.rows(this.connection, "select * from dolt_status")).isEmpty();
		execute("call dolt_branch('after')");
		assertThat(Sql.rows(url() + "/after", "select idx from sqlite_stat1")).contains("by_made");
		for (String branch : List.of("before", "after")) {
			Sql.execute(url() + "/" + branch, "update sale set status = 'new' where id = " + branch.length(),
					"call dolt_commit('-Am', 'second')");
			execute("call dolt_merge('" + branch + "')");
			execute("call dolt_branch('-d', '" + branch + "')");
		}
		assertThat(Sql.number(this.connection, "select count(*) from sale where status = 'new'")).isEqualTo(2);
		assertThat(Sql.rows(this.connection, "select * from dolt_status")).isEmpty();
	}

	@Test
	void thoseOfAUserStayUntilTheTableHasGrownTenfold() throws Exception {
		insert(1, 1100);
		execute("analyze");
		insert(1101, 10_000);
		update();
		assertThat(stat("by_status")).isEqualTo("1100 1100");
		String rare = "select * from sale where status = 'new' and made > '2025-12-01'";
		assertThat(Sql.rows(this.connection, "select nlt from sqlite_stat4 where tbl = 'sale' and idx is null"))
			.contains("made");
		assertThat(plan(rare)).as("without samples").contains("by_made");
		insert(10_001, 11_000);
		update();
		assertThat(stat("by_status")).startsWith("11000 ");
	}

	@ParameterizedTest
	@ValueSource(strings = { "begin deferred; select * from shop", "begin immediate" })
	void writeGivesWayToAnOpenTransaction(String begin) throws Exception {
		insert(1, 10_000);
		execute(begin);
		long version = Sql.number(url(), "pragma schema_version");
		update();
		assertThat(Sql.number(url(), "pragma schema_version")).isEqualTo(version);
		execute("update shop set n = 1; commit");
		update();
		assertThat(plan(MONTH)).contains("by_made");
	}

	@Test
	void writeNeverQueuesBehindALongHolderOfRows() throws Exception {
		insert(1, 10_000);
		try (Connection holder = DriverManager.getConnection(url()); NodeSession leader = leaderSession()) {
			holder.setAutoCommit(false);
			Sql.execute(holder, "update shop set n = 1 where id = 0");
			Awaiting.until("the transaction is a long one",
					() -> leader.clients()
						.stream()
						.anyMatch((open) -> open.lock().equals("rows") && open.lockAge().toSeconds() > 0));
			// a wait for the lock would end with an exception
			for (int i = 0; i < 8; i++) {
				update();
			}
			assertThat(plan(MONTH)).contains("by_status");
			holder.commit();
		}
		update();
		assertThat(plan(MONTH)).contains("by_made");
	}

	@ParameterizedTest
	@ValueSource(strings = { "update shop set n = 1", "update shop set n = 1 returning id",
			"select * from shop for update; update shop set n = 1", "savepoint s; update shop set n = 1; release s" })
	void snapshotThatTheyOvertakeCanStillWrite(String write) throws Exception {
		execute("begin deferred; select * from shop");
		writeAtOnce();
		execute(write + "; commit");
		assertThat(Sql.number(url(), "select sum(n) from shop")).isEqualTo(2);
	}

	@Test
	void theyHideNoConflict() throws Exception {
		execute("begin deferred; select * from shop");
		writeAtOnce();
		Sql.execute(url(), "update shop set n = 5");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute("update shop set n = 1"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
		execute("rollback");
		assertThat(Sql.number(this.connection, "select sum(n) from shop")).isEqualTo(10);
	}

	@Test
	void transactionIsReplayedOnALeaderWithNewStatistics() throws Exception {
		execute("begin deferred; select * from shop");
		changeLeader();
		writeAtOnce();
		execute("update shop set n = 1; commit");
		assertThat(Sql.number(url(), "select sum(n) from shop")).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource({ "2, 1", "2, 20", "4, 1", "4, 3", "4, 20", "8, 20" })
	void onlyWriterNeverFails(int isolation, int batch) throws Exception {
		FutureTask<Boolean> writes = new FutureTask<>(() -> {
			for (int i = 0; i < 10; i++) {
				writeAtOnce();
			}
			return true;
		});
		this.connection.setTransactionIsolation(isolation);
		this.connection.setAutoCommit(false);
		new Thread(writes).start();
		int rows = 0;
		try (PreparedStatement insert = this.connection.prepareStatement("insert into sale (id) values (?)")) {
			while (!writes.isDone()) {
				assertThat(Sql.number(this.connection, "select count(*) from sale")).isEqualTo(rows);
				for (int i = 0; i < batch; i++) {
					insert.setInt(1, ++rows);
					insert.addBatch();
				}
				insert.executeBatch();
				this.connection.commit();
			}
		}
		assertThat(writes.get()).isTrue();
	}

	@Test
	void indexesMayBeDroppedDuringAMeasurement() throws Exception {
		insert(1, 10_000);
		FutureTask<Boolean> changes = new FutureTask<>(() -> {
			for (int i = 0; i < 30; i++) {
				execute("create index passing on sale (mail)");
				execute("drop index passing");
			}
			return true;
		});
		new Thread(changes).start();
		try (NodeSession session = leaderSession()) {
			session.open(this.database, Awaiting.DEADLINE);
			while (!changes.isDone()) {
				try {
					new TableMeasurement(session, "sale").run(10_000);
				}
				catch (IOException ex) {
					// only such a failure leaves the table to the next round
					assertThat(ex).hasMessageContaining("no such index");
				}
			}
		}
		assertThat(changes.get()).isTrue();
	}

	/**
	 * Write statistics without regard to open transactions, as for one that begins during
	 * their commit.
	 */
	private void writeAtOnce() throws IOException {
		try (NodeSession session = leaderSession()) {
			session.open(this.database, Awaiting.DEADLINE);
			session.ask(Request.execute("BEGIN IMMEDIATE", Parameters.NONE), Response.Result.class);
			List<String> statements = StoredStatistics.read(session)
				.replacing(Map.of("shop", TableStatistics.NONE), Map.of("shop", Map.of()));
			session.ask(Request.execute(String.join(";", statements), Parameters.NONE), Response.Result.class);
			session.ask(Request.execute("COMMIT", Parameters.NONE), Response.Result.class);
		}
	}

	private void assertUpdateWritesNothing() throws Exception {
		long before = Sql.number(this.connection, "pragma data_version");
		update();
		assertThat(Sql.number(this.connection, "pragma data_version")).isEqualTo(before);
	}

	private void update() throws IOException {
		update(this.statistics);
	}

	private void update(DatabaseStatistics updated) throws IOException {
		try (NodeSession session = leaderSession()) {
			updated.update(session, ++this.logIndex);
		}
	}

	private static NodeSession leaderSession() throws IOException {
		return new NodeSession(TcpAddress.of(NodeAddress.parse(cluster.leader().address())), Duration.ofMinutes(1));
	}

	private static void changeLeader() {
		NodeProcess next = cluster.others(cluster.leader()).get(0);
		cluster.transferLeadershipTo(next);
	}

	private void insert(int first, int last) throws SQLException {
		execute("insert into sale select i, i % 2, 'done', timestamp '2026-01-01' - i * interval '1 hour', 'm' || i"
				+ " from generate_series(" + first + ", " + last + ") i");
	}

	private String stat(String index) throws SQLException {
		return String.join(";", Sql.rows(this.connection, "select stat from sqlite_stat1 where idx = '" + index + "'"));
	}

	private String plan(String query) throws SQLException {
		return Sql.rows(this.connection, "explain " + query)
			.stream()
			.filter((step) -> !step.matches(".*COVERING INDEX by_(made|time).*"))
			.toList()
			.toString();
	}

	private void execute(String sql) throws SQLException {
		Sql.execute(this.connection, sql);
	}

	private String url() {
		return cluster.url(this.database.value());
	}

}
