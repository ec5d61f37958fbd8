package io.github.dqlite4j.upgrade;

import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that translated statements fit the rows and indexes of a release that translated
 * nothing, and that what they store is still plain SQLite.
 */
class EarlierDataTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private static final String COLUMNS = """
			(id bigint primary key, name varchar(20), price numeric(12,2), qty integer, total decimal_text(38,2),
				created timestamp default current_timestamp, seen timestamp with time zone default current_timestamp,
				doc jsonb)""";

	/**
	 * The table {@code bare} has the same rows without the indexes.
	 */
	private static final String EARLIER = """
			create table item %1$s;
			create table bare %1$s;
			create index by_lower on item (lower(name));
			create index by_upper on item (upper(name));
			create index by_amount on item (price * qty);
			create index by_total on item (cast(total as numeric));
			create index by_day on item (date(created));
			create index by_k on item (doc ->> 'k');
			create index by_created on item (created);
			create index by_seen on item (seen);
			insert into item values
			(1, 'Müller', '1.10', 3, '9.00', '2024-03-01 10:00:00.000000000', '2024-03-01 10:00:00.000000000Z', '{"k":"a"}'),
			(2, 'MÜLLER', '3.30', 1, '100.00', '2024-03-01 10:00:00', '2024-03-01 10:00:00', '{"k":5}'),
			(3, 'müller', '0.10', 3, '9', '2024-03-01 10:00', '2024-03-01 10:00', '{"k":"5"}'),
			(4, 'Иванов', '500.00', 2, '12345678901234567.89', '2024-03-01T10:00:00', '2024-03-01T10:00:00', '{"k":true}'),
			(5, 'Miller', '10.00', 4, '12345678901234567.88', '2024-03-01 10:00:00.000', '2024-03-01 10:00:00.0', '{"k":1.5}'),
			(6, 'ИВАНОВ', '19.99', 1, '0.30', '2024-03-01 10:00:00.000000001', '2024-03-01 10:00:00.000000001Z', '{}'),
			(7, 'MILLER', '0.30', 1, '50', '2024-03-01', '2024-03-01 09:59:59.999', null),
			(8, null, null, null, null, '2024-03-02T00:00', '2024-03-02', null);
			insert into bare select * from item;
			"""
		.formatted(COLUMNS);

	private static final LocalDateTime TEN = LocalDateTime.of(2024, 3, 1, 10, 0);

	private static final Instant TEN_UTC = Instant.parse("2024-03-01T10:00:00Z");

	private static final List<Search> SEARCHES = List.of(new Search("by_lower", "lower(name) = ?", "miller", "5 7"),
			new Search("by_lower", "lower(name) = ?", "müller", "1 2 3"),
			new Search("by_lower", "lower(name) = lower(?)", "MÜLLER", "1 2 3"),
			new Search("by_lower", "lower(name) in (?, 'miller')", "иванов", "4 5 6 7"),
			new Search("by_upper", "upper(name) = upper(?)", "Miller", "5 7"),
			new Search("by_upper", "upper(name) = upper(?)", "müller", "1 2 3"),
			new Search("by_upper", "upper(name) = upper(?)", "иванов", "4 6"),
			new Search("by_amount", "price * qty = ?", new BigDecimal("3.30"), "1 2"),
			new Search("by_amount", "price * qty <= ?", new BigDecimal("0.30"), "3 7"),
			new Search("by_amount", "price * qty > ?", new BigDecimal("3.30"), "4 5 6"),
			new Search("by_amount", "price * qty between 0.3 and ?", new BigDecimal("3.30"), "1 2 3 7"),
			new Search("by_total", "cast(total as numeric) = ?", new BigDecimal("9.0"), "1 3"),
			new Search("by_total", "cast(total as numeric) > ?", 50, "2 4 5"),
			new Search("by_total", "cast(total as numeric) = ?", new BigDecimal("12345678901234567.89"), "4"),
			new Search("by_day", "date(created) = ?", LocalDate.of(2024, 3, 1), "1 2 3 4 5 6 7"),
			new Search("by_day", "date(created) > ?", "2024-03-01", "8"),
			new Search("by_k", "doc ->> 'k' = ?", "a", "1"), new Search("by_k", "doc ->> 'k' = ?", "5", "2 3"),
			new Search("by_k", "doc ->> 'k' = ?", "true", "4"), new Search("by_k", "doc ->> 'k' = ?", "1.5", "5"),
			new Search("by_created", "created = ?", TEN, "1 2 3 4 5"),
			new Search("by_created", "created = ?", TEN.withHour(0), "7"),
			new Search("by_created", "created < ?", TEN, "7"),
			new Search("by_created", "created <= ?", TEN, "1 2 3 4 5 7"),
			new Search("by_created", "created > ?", TEN, "6 8"),
			new Search("by_created", "created between '2024-03-01 10:00' and ?", TEN.plusHours(14), "1 2 3 4 5 6 8"),
			new Search("by_seen", "seen = ?", TEN_UTC, "1 2 3 4 5"), new Search("by_seen", "seen < ?", TEN_UTC, "7"),
			new Search("by_seen", "seen >= ?", TEN_UTC, "1 2 3 4 5 6 8"));

	@TempDir
	private Path directory;

	@BeforeEach
	void writeAsAnEarlierRelease() throws SQLException {
		Sql.execute(node.url(), SqlParser.verbatim(EARLIER));
	}

	@Test
	void queriesFindEveryRowByTheIndex() throws SQLException {
		assertThat(wrongAnswers(node.connect())).isEmpty();
	}

	@Test
	@Tag("slow")
	void nodeWithoutFunctionsKeepsTheIndexesAndMissesOnlyThese() throws Exception {
		try (NoFunctionsProxy proxy = new NoFunctionsProxy(node.address());
				Connection connection = DriverManager.getConnection(proxy.url(node.database()))) {
			assertThat(wrongAnswers(connection)).containsExactly("item where lower(name) = müller: [1, 3]",
					"bare where lower(name) = müller: [1, 3]", "item where lower(name) = lower(MÜLLER): [2]",
					"item where lower(name) in (иванов, 'miller'): [5, 7]",
					"bare where lower(name) in (иванов, 'miller'): [5, 7]",
					"item where upper(name) = upper(müller): [1, 3]", "item where upper(name) = upper(иванов): []",
					"item where cast(total as numeric) = 12345678901234567.89: [4, 5]",
					"bare where cast(total as numeric) = 12345678901234567.89: [4, 5]");
		}
	}

	/**
	 * An index has them in the order of their text. {@code dqlite check} prints the
	 * repair.
	 */
	@Test
	@Tag("slow")
	void instantsWithAnOffsetAreFoundWithoutAnIndexOrAfterTheirRepair() throws SQLException {
		Connection connection = node.connect();
		Sql.execute(connection, SqlParser.verbatim(
				"""
						delete from item; delete from bare;
						insert into item (id, seen) values (1, '2024-03-01T10:00:00Z'), (2, '2024-03-01 10:00:00+00'),
							(3, '2024-03-01 12:00:00+02:00'), (4, '2024-03-01T11:00:00.000+01:00'), (5, '2024-03-01 10:00:00.000Z'),
							(6, '2024-02-29 23:00:00-11:00');
						insert into bare select * from item;
						update item set seen = dqlite_convert(seen, 'instant', -1, NULL)"""));
		for (String table : List.of("bare", "item")) {
			for (String operator : List.of("=", "<=", ">=")) {
				String query = "select id from " + table + " where seen " + operator + " ? order by id";
				assertThat(column(connection, query, TEN_UTC, 1)).as(query)
					.containsExactly("1", "2", "3", "4", "5", "6");
			}
		}
	}

	@Test
	void plainSqliteReadsEveryRow() throws Exception {
		writeInEveryWay(node.connect());
		try (Connection plain = openBackupWithPlainSqlite()) {
			assertRows(plain);
		}
	}

	@Test
	@Tag("slow")
	void plainSqliteCanUseWhatWasWrittenWithoutFunctions() throws Exception {
		try (NoFunctionsProxy proxy = new NoFunctionsProxy(node.address());
				Connection connection = DriverManager.getConnection(proxy.url(node.database()))) {
			writeInEveryWay(connection);
		}
		useBackupWithPlainSqlite();
	}

	/**
	 * Run all searches on both tables, and check that each uses its index.
	 */
	private static List<String> wrongAnswers(Connection connection) {
		List<String> wrong = new ArrayList<>();
		for (Search search : SEARCHES) {
			String condition = search.condition().replace("?", search.value().toString());
			for (String table : List.of("item", "bare")) {
				List<String> ids = column(connection, search.query(table), search.value(), 1);
				ids.sort(null);
				if (!String.join(" ", ids).equals(search.ids())) {
					wrong.add(table + " where " + condition + ": " + ids);
				}
			}
			List<String> plan = column(connection, "explain query plan " + search.query("item"), search.value(), 4);
			if (plan.stream().noneMatch((step) -> step.matches("SEARCH item USING .*INDEX " + search.index() + " .*"))
					|| plan.stream().anyMatch((step) -> step.startsWith("SCAN item"))) {
				wrong.add("plan of " + condition + ": " + plan);
			}
		}
		return wrong;
	}

	private static List<String> column(Connection connection, String sql, Object value, int column) {
		try (PreparedStatement query = connection.prepareStatement(sql)) {
			query.setObject(1, value);
			List<String> values = new ArrayList<>();
			try (ResultSet rows = query.executeQuery()) {
				while (rows.next()) {
					values.add(rows.getString(column));
				}
			}
			return values;
		}
		catch (SQLException ex) {
			throw new AssertionError(sql, ex);
		}
	}

	private static void writeInEveryWay(Connection connection) throws SQLException {
		Sql.execute(connection,
				"""
						create table line (id bigint generated by default as identity (start with 1000) primary key,
							name varchar(20) check (lower(name) <> 'émile'), price numeric(12,2) default 1.005 check (price * 3 >= 0),
							gross numeric(12,2) generated always as (round(price * 1.19, 2)) stored, active boolean default 'true',
							due date check (due > '2000-01-01'), created timestamp default current_timestamp, ref uuid)""",
				"alter table line add column seen timestamp with time zone default '2024-03-01 12:00:00+02:00'",
				"create unique index line_name on line (lower(name))",
				"create index line_share on line (price / 3, upper(name)) where price * 2 > 1.5",
				"create view worth as select upper(name) as name, sum(price * qty) as amount from item group by 1",
				"create table summary as select name, price * qty as amount from item", """
						create trigger noted after insert on item begin
							insert into summary values (lower(new.name), new.price::numeric * new.qty);
						end""", "insert into line (name, due) values ('Özil', '2024-03-01')",
				"insert into item (id, name, price, qty, total) values (9, 'ÉMILE', 23.7881, 2, 23.7881)",
				"insert into item select id + 10, upper(name), price / 3, qty, total * 2, created, seen, doc from item",
				"insert into item (id, price) values (1, 1.10) on conflict (id) do update set price = item.price + excluded.price",
				"replace into item (id, name, created, doc) values (2, 'Ärmel', '2024-03-01T08:00:00', '{\"k\": 1.10}')",
				"update item set name = lower(name), price = price * 1.19, total = total + 0.01 where price * qty > 3",
				"update item set created = current_timestamp, seen = current_timestamp where id = 3",
				"update item set (price, total) = (select price / 7, total from bare where id = 4) where id = 5",
				"delete from item where upper(name) = 'MILLER' and price * qty < 1 returning price * qty");
		try (PreparedStatement insert = connection
			.prepareStatement("insert into item values (?, ?, ?, 3, ?, ?, ?, ?)")) {
			for (int id = 100; id < 120; id++) {
				BigDecimal amount = BigDecimal.valueOf(id * 1001L, 3);
				List<Object> values = List.of(id, "Ü" + id, amount, amount, TEN, TEN_UTC, "{\"k\": " + id + "}");
				for (int i = 0; i < values.size(); i++) {
					insert.setObject(i + 1, values.get(i));
				}
				insert.addBatch();
			}
			insert.executeBatch();
		}
	}

	private Connection openBackupWithPlainSqlite() throws Exception {
		Path file = this.directory.resolve("backup.db");
		new DatabaseBackup(new Cluster(DqliteUrl.parse(node.url())), BackupListener.NONE).run(file);
		return DriverManager.getConnection("jdbc:sqlite:" + file);
	}

	private static void assertRows(Connection plain) throws SQLException {
		assertThat(Sql.rows(plain, "select * from item")).hasSize(36);
		assertThat(Sql.rows(plain, "select price, total + 0 from item where id in (1, 9) order by id"))
			.containsExactly("2.62|9.01", "28.31|23.8");
		assertThat(Sql.rows(plain, "select * from line")).hasSize(1);
		assertThat(Sql.rows(plain, "select id, price, gross, active from line")).containsExactly("1000|1.01|1.2|1");
	}

	private void useBackupWithPlainSqlite() throws Exception {
		try (Connection plain = openBackupWithPlainSqlite()) {
			assertThat(Sql.rows(plain, "pragma integrity_check")).containsExactly("ok");
			assertRows(plain);
			assertThat(Sql.rows(plain, "select amount from worth where name = 'MILLER'")).hasSize(1);
			Sql.execute(plain, "insert into item (id, name, price, qty) values (200, 'Øre', 1.5, 2)",
					"insert into line (name, due) values ('Øre', '2024-03-02')", "update line set price = 2.5",
					"delete from item where id < 100", "delete from line where id = 1000");
			assertThat(Sql.rows(plain, "select count(*) from item union all select id from line")).containsExactly("21",
					"1001");
			assertThat(Sql.rows(plain, "pragma integrity_check")).containsExactly("ok");
		}
	}

	/**
	 * A condition with one parameter, the index for it, and the rows that it selects.
	 */
	private record Search(String index, String condition, Object value, String ids) {

		String query(String table) {
			return "select id from " + table + " where " + this.condition;
		}

	}

}
