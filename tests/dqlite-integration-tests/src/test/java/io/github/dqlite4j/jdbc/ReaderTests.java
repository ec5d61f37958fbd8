package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.List;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.internal.ReaderTable;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClosedNode;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for what the holder of a token can do through JDBC, and for how long.
 */
@Tag("slow")
@Timeout(240)
class ReaderTests {

	private static final String SHOP = "shop?versions=true";

	private static ClosedNode node;

	private static String token;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		node = ClosedNode.start(directory);
		token = node.token(ReaderId.random("ann"));
		node.execute("plain", "create table t (id serial primary key)", "create sequence unused");
		node.execute("single?versions=true", "create table t (id integer primary key)",
				"call dolt_commit('-Am', 'first')");
		node.execute(SHOP, "create table product (id serial primary key, price numeric(8, 2))",
				"create sequence ticket cache 50", "select nextval('ticket')", "insert into product (price) values (1)",
				"call dolt_commit('-Am', 'first')", "call dolt_tag('v1')", "update product set price = 2",
				"call dolt_commit('-am', 'second')", "call dolt_checkout('-b', 'spring')",
				"update product set price = 3", "call dolt_commit('-am', 'third')", "call dolt_checkout('main')",
				"update product set price = 4", "call dolt_commit('-am', 'fourth')",
				"insert into product (price) values (5)", "create table fresh (id integer primary key)");
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "select sum(price) from product", "select * from product as of 'v1'",
			"select * from product as of 'spring'", "select * from dolt_log", "select * from dolt_log('main..spring')",
			"select * from dolt_status", "select * from dolt_diff", "select * from dolt_branches",
			"select * from dolt_tags", "select * from dolt_merge_status", "select * from dolt_history_product",
			"select * from dolt_blame_product", "select * from dolt_diff_product",
			"select * from dolt_diff('v1', 'HEAD', 'product')", "select * from dolt_diff('main...spring', 'product')",
			"select * from dolt_diff('main', 'spring', 'product')", "select * from dolt_diff_summary('main...spring')",
			"select active_branch(), dolt_merge_base('main', 'spring')", "show tables",
			"select table_name from information_schema.tables", "select * from information_schema.sequences",
			"explain select * from product" })
	void readsWhatAMemberReads(String query) throws Exception {
		assertSameRows(SHOP, query);
	}

	@ParameterizedTest
	@ValueSource(strings = { "&at=v1", "&branch=spring" })
	void readsWhatTheUrlNames(String option) throws Exception {
		assertSameRows(SHOP + option, "select * from product");
	}

	@Test
	void readsDatabasesThatHaveNoBranchesOrVersions() throws Exception {
		try (Connection reader = node.connect("single?versions=true&branch=main", token)) {
			assertThat(Sql.rows(reader, "select name from dolt_branches")).containsExactly("main");
			for (String empty : List.of("dolt_tags", "t as of 'main'", "dolt_diff('HEAD', 'WORKING', 't')")) {
				assertThat(Sql.rows(reader, "select * from " + empty)).isEmpty();
			}
		}
		assertThatThrownBy(() -> node.connect("single?versions=true&branch=other", token))
			.hasMessageContaining("no branch 'other'");
		assertThatThrownBy(() -> node.connect("plain", token.substring(0, 50)))
			.hasMessageStartingWith("The password can't");
		assertThatThrownBy(() -> node.connect("other", token)).hasFieldOrPropertyWithValue("SQLState", "3D000");
		assertSameRows("plain?versions=true", "select * from t");
	}

	private static void assertSameRows(String database, String query) throws SQLException {
		try (Connection reader = node.connect(database, token)) {
			List<String> rows = Sql.rows(reader, query);
			try (Connection member = node.connect(database, node.secret().text())) {
				assertThat(rows).isEqualTo(Sql.rows(member, query));
			}
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ,
			Connection.TRANSACTION_SERIALIZABLE })
	void readsInATransaction(int isolation) throws Exception {
		try (Connection reader = node.connect(SHOP, token)) {
			reader.setTransactionIsolation(isolation);
			reader.setAutoCommit(false);
			reader.setSavepoint();
			assertThat(Sql.number(reader, "select count(*) from product")).isEqualTo(2);
			reader.commit();
			reader.setAutoCommit(true);
			Sql.execute(reader, "set row_security = off", "reset all", "begin", "select * from product", "commit",
					"call dolt_checkout('spring')");
			assertThat(Sql.number(reader, "select price from product")).isEqualTo(3);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into product (price) values (1)", "update product set price = 0",
			"truncate product", "begin; select * from product for update", "begin; lock table product",
			"select * from product for share", "grant all on product to ann", "comment on table product is 'x'",
			"select nextval('ticket')", "select setval('ticket', 9)", "create sequence other",
			"alter sequence ticket restart", "create schema other", "alter table product alter price type text",
			"with d as (delete from product returning id) select * from d", "do $$ begin delete from product; end $$",
			"call dolt_commit('-Am', 'x')", "call dolt_branch('mine')", "call dolt_branch('-D', 'spring')",
			"call dolt_tag('mine')", "call dolt_merge('spring')", "call dolt_reset('--hard')",
			"call dolt_revert('HEAD')", "call dolt_gc('2999-01-01')",
			"select * from dolt_preview_merge_conflicts_summary('main', 'spring')" })
	void changeIsDenied(String sql) throws Exception {
		for (boolean autoCommit : List.of(true, false)) {
			try (Connection reader = node.connect(SHOP, token)) {
				reader.setAutoCommit(autoCommit);
				assertThatThrownBy(() -> Sql.execute(reader, sql)).hasMessageContaining("can only query")
					.hasFieldOrPropertyWithValue("SQLState", "42501");
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "shop", SHOP })
	void databaseToolShowsTheTablesOfTheUser(String database, @TempDir Path directory) throws Exception {
		try (SqlLineConsole console = new SqlLineConsole(directory)) {
			console.type("!connect " + node.url(database) + " ann " + token);
			console.type("!set outputformat csv");
			assertThat(console.type("!tables")).filteredOn((line) -> line.matches(".*'(TABLE|VIEW)'.*"))
				.map((line) -> line.split(",")[2])
				.containsExactly("'fresh'", "'product'");
			assertThat(console.type("!columns product")).hasSize(3);
			assertThat(console.type("select count(*) from product;")).contains("'2'");
			assertThat(console.type("delete from product;")).anyMatch((line) -> line.contains("permission denied"));
		}
	}

	@Test
	void withdrawalEndsOpenConnectionsAndOutlastsANewReaderOfThatName() throws Exception {
		ReaderId bob = ReaderId.random("b".repeat(40));
		String old = node.token(bob);
		try (Connection withdrawn = node.connect("shop", old); Connection other = node.connect("shop", token)) {
			node.administration().readersAfter(ReaderTable.remove(bob));
			String next = node.token(ReaderId.random(bob.name()));
			Awaiting.until("its connection is closed",
					() -> clients().stream().noneMatch((each) -> each.startsWith("reader b")));
			assertThat(clients()).anyMatch((each) -> each.startsWith("reader ann: "));
			assertThatThrownBy(() -> Sql.number(withdrawn, "select 1")).hasMessageContaining("was withdrawn");
			assertThatThrownBy(() -> node.connect("shop", old)).isInstanceOf(SQLNonTransientConnectionException.class)
				.hasMessageContaining("was withdrawn")
				.hasMessageNotContaining("dqread");
			node.connect("shop", next).close();
			assertThat(other.isValid(30)).isTrue();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "begin", "begin; select * from t" })
	void memberGetsTheLockThatAReaderIsDenied(String begin) throws Exception {
		try (Connection member = node.connect("plain", node.secret().text())) {
			Sql.execute(member, begin, "lock table t");
			assertThat(node.administration().connections()).anyMatch(OpenConnection::holdsWriteLock);
			Sql.execute(member, "rollback");
		}
	}

	private static List<String> clients() throws Exception {
		return node.administration().connections().stream().map(OpenConnection::client).toList();
	}

	@Test
	void tokenWorksWhileItsSecretIsListed(@TempDir Path directory) throws Exception {
		ReaderId reader = ReaderId.random("ann");
		ClusterSecret next = ClusterSecret.generate();
		String renewed;
		String old;
		try (ClosedNode before = ClosedNode.start(DqliteNode.builder(directory), node.secret())) {
			before.execute("app", "create table t (a)");
			old = before.token(reader);
		}
		try (ClosedNode both = ClosedNode.start(DqliteNode.builder(directory),
				ClusterSecret.parse(next.text() + "," + node.secret().text()))) {
			renewed = both.token(reader);
			for (String each : List.of(old, renewed)) {
				try (Connection connection = both.connect("app", each)) {
					assertThatThrownBy(() -> Sql.execute(connection, "drop table t"))
						.hasMessageContaining("permission denied");
				}
			}
		}
		try (ClosedNode after = ClosedNode.start(DqliteNode.builder(directory), next)) {
			after.connect("app", renewed).close();
			assertThatThrownBy(() -> after.connect("app", old))
				.hasMessageContaining("get a new token with 'dqlite reader ann'");
		}
	}

	@Test
	void findsTheLeaderThroughAFollowerAndFollowsItsSuccessor(@TempDir Path directory) throws Exception {
		try (ClosedNode first = ClosedNode.start(DqliteNode.builder(directory.resolve("1")).address(FreePort.address()),
				node.secret());
				ClosedNode second = join(first, directory.resolve("2"));
				ClosedNode third = join(first, directory.resolve("3"))) {
			first.execute("app", "create table t (a)");
			try (Connection reader = second.connect("app", first.token(ReaderId.random("ann")))) {
				first.close();
				assertThat(Sql.number(reader, "select count(*) from t")).isZero();
			}
			assertThatThrownBy(() -> third.connect("app", token)).hasMessageContaining("was withdrawn");
		}
	}

	private static ClosedNode join(ClosedNode founder, Path directory) throws IOException {
		return ClosedNode.start(
				DqliteNode.builder(directory).address(FreePort.address()).join(List.of(founder.node().address())),
				founder.secret());
	}

	@Test
	void developmentNodeRefusesAToken(@TempDir Path directory) throws Exception {
		try (DevelopmentNode other = DevelopmentNode.start(directory)) {
			assertThatThrownBy(() -> DriverManager
				.getConnection("jdbc:dqlite://" + other.address() + "/app?leaderTimeout=2s", "", token))
				.hasFieldOrPropertyWithValue("SQLState", "08001");
		}
	}

}
