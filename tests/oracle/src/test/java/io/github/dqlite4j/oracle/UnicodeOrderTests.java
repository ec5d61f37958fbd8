package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static io.github.dqlite4j.oracle.ThreeDatabases.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that a new database gives the answers of PostgreSQL's {@code und-x-icu}, and that
 * an older one does with {@code unicodeOrder}.
 */
@Tag("slow")
class UnicodeOrderTests {

	/**
	 * A name takes its letters from one line, so that many differ only in accents or
	 * case.
	 */
	private static final List<String> ALPHABETS = """
			abcdefghijklmnopqrstuvwxyzþŋıİəɛɔɓɗƙƴŧʒʻʼ
			aàáảãạăằắẳẵặâầấẩẫậäåąā
			oòóỏõọôồốộơờớợöőø
			uưừứựüůűūųyỳýỹ
			aeæäǽéệ
			oeœø
			sßśšşș
			dđðďhħlłľ·
			iıİíïîjĳ
			cçćčzźżžnñńň
			αβγδεζηθικλμνξοπρστυφχψω
			αάἀἁᾶᾳιίϊΐσς
			абвгдеёжзийклмнопрстуфхцчшщъыьэюяђјљњћџѕәғқңөұүһҗҳҷ
			гґѓеёєийіїӣуўкќ
			aαа0129
			a _-–,;:!?.'’"()[]@*/&#%`´+<=>~$€\u00a0\u00ad
			""".lines().toList();

	private static final String SCHEMA = """
			create table p (id int primary key, name text %1$s not null unique, code char(5) %1$s, ci citext %1$s, rank text collate "C", later text);
			alter table p alter column later type text collate "C";
			create index on p (lower(name));
			create index on p (code);
			create index on p (rank);
			create index on p (name, id);
			insert into p select id, n, n, n, n, n from (values (1, 'Zoe'), (2, 'adam'), (3, 'Émile'), (4, 'Adam'), (5, 'eve')) v(id, n);
			create view firsts as select name from p order by name limit 3;
			create view late as select id, greatest(name, 'f') g from p where name > 'b';
			create table names (id int primary key, name text %1$s not null);
			create index on names (name, id)""";

	@RegisterExtension
	static final ThreeDatabases databases = new ThreeDatabases("");

	private static Connection older;

	@BeforeAll
	static void createTables() throws SQLException {
		for (Connection connection : databases.all()) {
			Sql.execute(connection, "create extension citext",
					SCHEMA.formatted(databases.ours().contains(connection) ? "" : "collate \"und-x-icu\""));
		}
		String url = SharedNode.createDatabase();
		Sql.execute(url + "?unicodeOrder=false", "create extension citext", SCHEMA.formatted(""));
		older = DriverManager.getConnection(url + "?unicodeOrder=true");
	}

	@AfterAll
	static void close() throws SQLException {
		older.close();
	}

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
			select name from p order by name => adam Adam Émile eve Zoe
			select name n from p order by n desc limit 2 => Zoe eve
			select * from p order by 2 => 2 4 3 5 1
			select distinct name from p order by 1 => adam Adam Émile eve Zoe
			select name from p group by name order by name => adam Adam Émile eve Zoe
			select id from p order by lower(name), id => 2 4 3 5 1
			select id from p order by nullif(name, 'eve') || '' desc => 5 1 3 4 2
			select name from p union select 'b' order by name => adam Adam b Émile eve Zoe
			select name from p union all select null order by 1 desc => null Zoe eve Émile Adam adam
			select p.name from p except select 'eve' order by 1 => adam Adam Émile Zoe
			select distinct on (id % 2) name from p order by id % 2, name => adam Émile
			select distinct on (name) * from p order by name => 2 4 3 5 1
			select rank() over (order by name) from p order by id => 5 1 3 2 4
			select rank() over w from p window w as (order by name desc) order by id => 1 5 3 4 2
			select max(name) over (order by id rows 1 preceding) from p order by id => Zoe Zoe Émile Émile eve
			select string_agg(name, ' ' order by name) from p => adam Adam Émile eve Zoe
			select string_agg(distinct name, ' ') from p => adam Adam Émile eve Zoe
			select array_agg(distinct name order by name) from p => {adam,Adam,Émile,eve,Zoe}
			select min(name) from p => adam
			select max(lower(name)) from p => zoe
			select least(null, 'F', name) from p order by id => F adam Émile Adam eve
			select * from firsts => adam Adam Émile
			select g from late order by id => Zoe f f
			select id from p where name < 'F' order by id => 2 3 4 5
			select id from p where 'f' > lower(name) order by id => 2 3 4 5
			select id from p where name between 'Adam' and 'F' order by id => 3 4 5
			select id from p where name not between 'Adam' and 'F' order by id => 1 2
			select id from p where code >= 'eve ' order by code => 5 1
			select id from p where (name, id) > ('Émile', 3) order by name => 5 1
			select id from p where ('Émile', 3) < (name, id) order by name => 5 1
			select id from p where (name, id) > (select name, id from p where id = 3) order by name => 5 1
			select id % 2 from p group by 1 having max(name) > 'f' => 1
			update p set code = code where name > 'f' returning id => 1
			select id from p where name = 'adam' or name like 'e%' order by id => 2 5
			select id from p order by name collate "C" => 4 1 2 5 3
			select id from p where name < 'a' collate "C" order by id => 1 4
			select max(name collate "C") from p => Émile
			select n from (select name collate "C" n from p) x order by n || '' => Adam Zoe adam eve Émile
			select name collate "C" from p union select 'b' order by 1 => Adam Zoe adam b eve Émile
			select distinct on (id % 2) name from p order by id % 2, name collate "C" => Adam Zoe
			select id from p order by case when name collate "C" > '' then name end => 2 4 3 5 1
			select id from p order by later => 4 1 2 5 3
			select id from p order by rank => 4 1 2 5 3
			select id from p order by case when name > '' then rank end => 4 1 2 5 3
			select id from p where 'f' < (select max(rank) from p) and id = 1 => 1
			select id from p order by ci, id desc => 4 2 3 5 1
			select id from p where ci <= 'adam' order by id => 2 4
			select id from p where ci in (select min(ci) from p) order by id => 2 4
			select id from p where ci = least(ci, 'ADAM') order by id => 2 4
			select count(distinct case when ci < 'f' then name end) from p => 4
			""")
	void everyClauseHasTheSameOrder(String query, String expected) throws SQLException {
		for (Connection connection : Stream.concat(databases.all().stream(), Stream.of(older)).toList()) {
			assertThat(String.join(" ", column(connection, query))).as("%s on %s", query, connection)
				.isEqualTo(expected);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
			select value from json_each('["B", "a", 10, 9]') order by value => 9 10 a B
			select * from json_tree('{"B": 1, "a": 1}') where atom order by 1 => a B
			select id from p order by json_build_object('n', name) ->> 'n' => 2 4 3 5 1
			select max(json_build_object('n', name) ->> 'n') from p => Zoe
			select p.name from p union select 'b' order by p.name => adam Adam b Émile eve Zoe
			select 'B' union select 'a' order by 1 collate binary => B a
			""")
	void theOptionSortsValuesOfSqlite(String query, String expected) throws SQLException {
		assertThat(String.join(" ", column(older, query))).isEqualTo(expected);
	}

	@Test
	void randomNamesAreSortedAndPagedAlike() throws SQLException {
		Random random = new Random(Long.getLong("seed", 1));
		List<String> names = IntStream.range(0, Integer.getInteger("names", 5000))
			.mapToObj((i) -> name(random))
			.toList();
		for (Connection connection : databases.all()) {
			try (PreparedStatement insert = connection.prepareStatement("insert into names values (?, ?)")) {
				for (int id = 0; id < names.size(); id++) {
					insert.setInt(1, id);
					insert.setString(2, names.get(id));
					insert.addBatch();
				}
				insert.executeBatch();
			}
		}
		List<String> expected = column(databases.reference(), "select name from names order by name");
		assertSameOrder(pages(databases.ours().get(0), names), expected);
		assertSameOrder(column(databases.ours().get(1), "select name from names order by name"), expected);
	}

	private static List<String> pages(Connection connection, List<String> names) throws SQLException {
		List<String> read = new ArrayList<>();
		int last = -1;
		for (int page = 0; page < 20; page++) {
			for (String id : column(connection,
					"select id from names where (name, id) > (?, ?) order by name, id limit ?",
					(last < 0) ? "" : names.get(last), last, names.size() / 19)) {
				last = Integer.parseInt(id);
				read.add(names.get(last));
			}
		}
		return read;
	}

	private static void assertSameOrder(List<String> actual, List<String> expected) {
		assertThat(actual.size()).isEqualTo(expected.size());
		assertThat(IntStream.range(0, actual.size())
			.filter((i) -> !actual.get(i).equals(expected.get(i)))
			.limit(20)
			.mapToObj((i) -> actual.get(i) + " for " + expected.get(i))).isEmpty();
	}

	private static String name(Random random) {
		String alphabet = ALPHABETS.get(random.nextInt(ALPHABETS.size()));
		StringBuilder name = new StringBuilder();
		for (int i = random.nextInt(5); i >= 0; i--) {
			String choices = (random.nextInt(10) == 0) ? " -'1" : alphabet;
			String letter = Character.toString(choices.charAt(random.nextInt(choices.length())));
			letter = (random.nextInt(3) == 0) ? letter.toUpperCase(Locale.ROOT) : letter;
			name.append((random.nextInt(5) == 0) ? Normalizer.normalize(letter, Normalizer.Form.NFD) : letter);
		}
		return name.toString();
	}

	@Test
	void theOptionLeavesIndexesToEqualityPrefixesAndCodePoints() throws SQLException {
		for (String rest : List.of("name = 'eve'", "name like 'e%'", "name = greatest('a', 'B')", "lower(name) = 'eve'",
				"id > 3 order by id", "rowid > 3 order by rowid",
				"name collate \"C\" > 'e' order by name collate \"C\"", "(rank, id) > ('e', 1) order by rank")) {
			assertThat(Sql.rows(older, "explain query plan select * from p where " + rest).toString()).as(rest)
				.contains("SEARCH p")
				.doesNotContain("SCAN p", "FOR ORDER BY");
		}
	}

	@Test
	void definitionsAndVersionsOfAnOlderDatabaseDoNotDependOnTheOption() throws SQLException {
		List<List<String>> schemas = new ArrayList<>();
		for (boolean option : List.of(false, true)) {
			try (Connection connection = DriverManager
				.getConnection(SharedNode.createDatabase() + "?versions=true&unicodeOrder=" + option)) {
				Sql.execute(connection, "/* verbatim */ create table earlier (name text)", SCHEMA.formatted(""),
						"alter table p add check (name >= 'Adam')", "create unique index on p (code) where name > 'a'",
						"call dolt_commit('-Am', 'first')",
						"insert into p (id, name, code) values (6, 'x', 'eve') on conflict (code) where name > 'a' do nothing",
						"delete from p where id < 4", "call dolt_reset('--hard')",
						"create table copied as select max(name) m from p");
				assertThat(column(connection, "select m from copied")).containsExactly(option ? "Zoe" : "Émile");
				assertThat(column(connection, "select max(name) from p as of 'HEAD'"))
					.containsExactly(option ? "Zoe" : "Émile");
				assertThat(column(connection, "pragma integrity_check")).containsExactly("ok");
				schemas.add(column(connection, "select sql from sqlite_schema order by rowid"));
			}
		}
		assertThat(schemas.get(1)).isEqualTo(schemas.get(0));
	}

	@Test
	void verbatimConnectionsRefuseTheOption() {
		assertThatThrownBy(
				() -> DriverManager.getConnection(SharedNode.createDatabase() + "?verbatim=true&unicodeOrder=true"))
			.hasMessageContaining("unicodeOrder and verbatim");
	}

}
