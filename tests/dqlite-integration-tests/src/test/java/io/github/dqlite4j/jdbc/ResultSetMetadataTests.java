package io.github.dqlite4j.jdbc;

import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("slow")
class ResultSetMetadataTests extends AbstractMetadataTests {

	@BeforeEach
	void createTables() throws SQLException {
		execute("""
				create table Author (id integer primary key autoincrement, name varchar(80) not null, born date(10),
					rich bool, fee decimal(8,2), photo blob, more)""", """
				create table book (isbn text not null primary key, author int references author, price double,
					seen timestamp(9), size int generated always as (length(isbn)) virtual) without rowid""",
				"create view names as select name as \"the name\", id + 1 from author",
				"create table \"Bücher & mehr\" (\"Größe, m\" smallint)",
				"create temp table scratch (a text not null)");
	}

	/**
	 * Describe the result of a query.
	 * @return for each column {@code table.column type(precision,scale)} and its
	 * properties
	 */
	private List<String> describe(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			return describe(rows.getMetaData());
		}
	}

	private static List<String> describe(ResultSetMetaData columns) throws SQLException {
		List<String> described = new ArrayList<>();
		for (int i = 1; i <= columns.getColumnCount(); i++) {
			String nullable = switch (columns.isNullable(i)) {
				case ResultSetMetaData.columnNullable -> " null";
				default -> "";
			};
			described.add(columns.getTableName(i) + "." + columns.getColumnLabel(i) + " " + columns.getColumnTypeName(i)
					+ "=" + columns.getColumnType(i) + "(" + columns.getPrecision(i) + "," + columns.getScale(i) + ")"
					+ nullable + (columns.isAutoIncrement(i) ? " auto" : "")
					+ (columns.isReadOnly(i) ? " read-only" : ""));
		}
		return described;
	}

	@Test
	void emptyResultHasTheDeclaredColumns() throws SQLException {
		assertThat(describe("select * from author")).containsExactly("Author.id bigserial=-5(19,0) auto",
				"Author.name varchar=12(80,0)", "Author.born date=91(10,0) null", "Author.rich bool=-7(1,0) null",
				"Author.fee numeric=2(8,2) null", "Author.photo bytea=-2(1000000000,0) null",
				"Author.more ANY=1111(1000000000,0) null");
		assertThat(describe("select * from book")).containsExactly("book.isbn text=12(1000000000,0)",
				"book.author int4=4(10,0) null", "book.price float8=8(15,0) null", "book.seen timestamp=93(26,9) null",
				"book.size int4=4(10,0) null read-only");
	}

	/**
	 * SQLite names a column that the recursive part hands on, but no database for it.
	 */
	@Test
	void treeQueryAnswers() throws SQLException {
		execute("create table unit (id bigint primary key, parent_id bigint)",
				"insert into unit values (1, null), (2, 1), (3, 2), (4, null)");
		List<List<Object>> tree = new ArrayList<>();
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery("""
				with recursive t as (select id, id as root from unit where parent_id is null
					union all select u.id, t.root from unit u join t on u.parent_id = t.id)
				select id, root from t order by id""")) {
			while (rows.next()) {
				tree.add(List.of(rows.getObject("id"), rows.getObject("root")));
			}
			assertThat(rows.getMetaData().getTableName(1)).isEqualTo("unit");
			assertThat(rows.getMetaData().getTableName(2)).isEmpty();
		}
		assertThat(tree).containsExactly(List.of(1L, 1L), List.of(2L, 1L), List.of(3L, 1L), List.of(4L, 4L));
	}

	@Test
	void columnsAreIndependentOfRowsAndResultType() throws SQLException {
		String sql = "select id, name, born, rich, fee, photo from author";
		List<String> empty = describe(sql);
		execute("insert into author values (1, 'Ada', '1815-12-10', 1, 12.5, x'00', 'x')");
		assertThat(describe(sql)).isEqualTo(empty);
		try (Statement statement = this.connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE,
				ResultSet.CONCUR_READ_ONLY); ResultSet rows = statement.executeQuery(sql)) {
			rows.last();
			assertThat(describe(rows.getMetaData())).isEqualTo(empty);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~',
			textBlock = """
					select a.NAME n from author a                                   | Author.n varchar
					select distinct "a"."name" as x from main.Author as a           | Author.x varchar
					select name from author union select 'x' where 0                   | Author.name varchar
					select upper(name) as n from author                             | .n text
					select 'name' from author                                       | .?column? text
					select name isnull from author                                  | .?column? bool
					select name is distinct from 'x' as d from author               | .d bool
					select isbn from author left join book on author.id = book.author where 0 | book.isbn text
					select b.isbn from author natural join (select 1) x join book b on 1 | book.isbn text
					select isbn from author join (select 1) x join book b on 1      | book.isbn text
					select author from book                                         | book.author int4
					with author as (select 1.5 as name) select name from author where 0 | .name numeric
					with x(y) as (select 1), z as materialized (select 2) select author.name from author, x | Author.name varchar
					select "the name" from names                                    | Author.the name varchar
					select [Größe, M] from `Bücher & mehr` where 0        | Bücher & mehr.Größe, M int2
					select a from scratch                                           | scratch.a text
					select a from temp.scratch                                      | scratch.a text
					select author.value from json_each('[]') author where 0         | .value NULL
					select value from json_each('[]')                               | .value NULL
					""")
	void findsTheTableOfAColumn(String sql, String expected) throws SQLException {
		assertThat(describe(sql)).first().asString().startsWith(expected + "=");
	}

	@Test
	void expandsAsterisksOfJoins() throws SQLException {
		assertThat(describe("select b.*, a.id from author a join book b on b.author = a.id")).hasSize(6)
			.first()
			.asString()
			.startsWith("book.isbn text");
		execute("create table x (id int, a text)", "create table y (id int not null, b real)");
		assertThat(describe("select * from x join y using (id)")).extracting((column) -> column.split("=")[0])
			.containsExactly("x.id int4", "x.a text", "y.b float4");
		assertThat(describe("select * from x natural left join y")).extracting((column) -> column.split("=")[0])
			.containsExactly("x.id int4", "x.a text", "y.b float4");
	}

	@Test
	void valueOfAnotherTypeDeterminesTheType() throws SQLException {
		execute("/* verbatim */ insert into book (isbn, author, price, seen) values ('x', null, 'cheap', 17)");
		assertThat(describe("select author, price, seen from book")).containsExactly("book.author int4=4(10,0) null",
				"book.price text=12(0,0) null", "book.seen int8=-5(19,0) null");
	}

	@Test
	void expressionHasItsOwnTypeOrThatOfItsFirstValue() throws SQLException {
		assertThat(describe("select 1 + 1 as a, 1.5 as b, 'x' as c, x'00' as d, null as e")).containsExactly(
				".a int4=4(10,0)", ".b numeric=2(0,1)", ".c text=12(0,0)", ".d bytea=-2(0,0)", ".e NULL=0(0,0)");
	}

	@Test
	void verbatimQueryHasTheDeclaredTypes() throws SQLException {
		assertThat(describe("/* verbatim */ select rich, fee, photo from author")).containsExactly(
				"Author.rich bool=16(1,0) null", "Author.fee decimal=3(8,2) null",
				"Author.photo BLOB=2004(1000000000,0) null");
	}

	@Test
	void describesReturningClauses() throws SQLException {
		assertThat(describe("insert into author (name) values ('x') returning id, name as n, 1 as one"))
			.containsExactly("Author.id bigserial=-5(19,0) auto", "Author.n varchar=12(80,0)", ".one int4=4(10,0)");
		assertThat(describe("update author as a set name = 'y' returning name")).first()
			.asString()
			.startsWith("Author.name varchar");
		assertThat(describe("delete from author returning *")).hasSize(7).first().asString().startsWith("Author.id");
	}

	@Test
	void classNameMatchesGetObject() throws SQLException {
		execute("insert into author values (1, 'Ada', '1815-12-10', 1, 12.5, x'00', null)");
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("select * from author")) {
			ResultSetMetaData columns = rows.getMetaData();
			assertThat(rows.next()).isTrue();
			for (int i = 1; i <= 6; i++) {
				assertThat(columns.getColumnClassName(i)).isEqualTo(rows.getObject(i).getClass().getName());
			}
			assertThat(columns.getColumnClassName(7)).isEqualTo(Object.class.getName());
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void metadataDoesNotBufferTheResult(boolean autoCommit) throws SQLException {
		execute("create table n (i integer not null)", """
				insert into n with recursive m(i) as (select 1 union all select i + 1 from m where i < 20000)
				select i from m""");
		this.connection.setAutoCommit(autoCommit);
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("select i from n")) {
			assertThat(rows.next()).isTrue();
			assertThat(describe(rows.getMetaData())).containsExactly("n.i int4=4(10,0)");
			assertThat(((DqliteResultSet) rows).isReceived()).isFalse();
			int count = 1;
			while (rows.next()) {
				count++;
			}
			assertThat(count).isEqualTo(20000);
		}
		this.connection.setAutoCommit(true);
	}

	@Test
	void noticesChangesByOtherConnections() throws SQLException {
		assertThat(describe("select * from author")).hasSize(7);
		try (Statement other = java.sql.DriverManager.getConnection(this.metadata.getURL()).createStatement()) {
			other.execute("alter table author add column quotes int");
			other.getConnection().close();
		}
		assertThat(describe("select * from author")).hasSize(8).last().asString().startsWith("Author.quotes int4");
	}

	@Test
	void staysReadableAfterTheResultIsClosed() throws SQLException {
		ResultSetMetaData columns;
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("select name from author")) {
			columns = rows.getMetaData();
		}
		assertThat(columns.getColumnLabel(1)).isEqualTo("name");
		assertThat(columns.getTableName(1)).isEmpty();
	}

}
