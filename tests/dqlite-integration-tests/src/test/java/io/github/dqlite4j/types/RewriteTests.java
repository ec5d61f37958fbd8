package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.dispatch.RewriteSwitch;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the plans that the rewrites give, and for their cached translations. Their
 * answers are in {@code answers/rewrites.txt}.
 */
@Tag("slow")
class RewriteTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	private Connection connection;

	private RewriteSwitch rewrites;

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/rewrites";
		Sql.execute(url, "create table owner (id bigint primary key, name text not null, since date not null)",
				"create table pet (id bigint primary key, owner bigint, kind int, born timestamp not null)",
				"create index by_owner on pet (owner)", "create index by_birth on pet (born, id)",
				"create index by_since on owner (since)", "create table bits (n int primary key, seen int)",
				"insert into bits select n, 0 from generate_series(0, 63) n",
				"create table visit (id bigint primary key, owner bigint, vet int, paid boolean)",
				"create index by_visitor on visit (owner)", "create index by_vet on visit (vet)",
				"create index by_payment on visit (paid)",
				"insert into owner select n, 'o' || n, date '2020-01-01' + n from generate_series(1, 2000) n",
				"insert into visit select n, nullif(n % 2000, 0), n % 1000, n % 2 = 0 from generate_series(1, 4000) n",
				"analyze owner", "analyze visit");
	}

	@BeforeEach
	void connect() throws SQLException {
		this.connection = DriverManager.getConnection(url);
		this.rewrites = this.connection.unwrap(RewriteSwitch.class);
	}

	@AfterEach
	void close() throws SQLException {
		this.connection.close();
	}

	@Test
	void optionalFilterUsesItsIndex() throws SQLException {
		for (String filter : Set.of("(?[long 1] is null or owner = ?[long 1]) and (?[null] is null or kind = ?[null])",
				"cast(?[long 1] as bigint) is null or owner = ?[long 1]", "owner = coalesce(?[long 1], owner)",
				"?[long 1] = 0 or owner = ?[long 1]",
				"case when ?[long 1] is null then true else owner = ?[long 1] end")) {
			assertPlanGains(Rewrite.OPTIONAL_FILTERS, "select kind from pet where " + filter, "by_owner (owner=?)");
		}
	}

	@Test
	void keysetBeginsAtItsValue() throws SQLException {
		String query = "select id from pet where born > $ or born = $ and id > 7 order by born, id limit 20"
			.replace("$", "?[local 2026-03-01T10:00]");
		assertThat(plan(query)).isEqualTo("SEARCH pet USING COVERING INDEX by_birth (born>?)");
		assertThat(this.rewrites.lastRewrites()).containsExactly(Rewrite.KEYSET_BOUNDS);
		assertThat(plan(query.replace(">", "<").replace("born, id", "born desc, id desc")))
			.startsWith("SEARCH pet USING COVERING INDEX by_birth (born<?)")
			.doesNotContain("TEMP B-TREE");
	}

	@Test
	void alternativesOfAJoinFilterEachTable() throws SQLException {
		assertThat(this.connection.unwrap(DqliteConnection.class)
			.translation("select 1 as n from owner o join visit v on v.owner = o.id "
					+ "where v.vet = 7 and o.id < 9 and o.id > v.vet or v.vet in (8, 9) and o.id = 3")
			.statement()
			.sql()).contains("where (o.id < 9 OR o.id = 3) AND (v.vet = 7 OR v.vet in (8, 9)) AND (v.vet = 7 and");
	}

	@Test
	void groupsOfAKeyNeedNoSort() throws SQLException {
		assertPlanLoses(Rewrite.GROUP_BY_KEY,
				"select o.id, o.name, count(p.id) from owner o "
						+ "left join pet p on p.owner = o.id group by o.id, o.name order by o.id limit 20",
				"TEMP B-TREE");
	}

	@Test
	void countOfAKeyCountsRows() throws SQLException {
		assertThat(this.connection.unwrap(DqliteConnection.class)
			.translation("select count(p.id) as n from pet p")
			.statement()
			.sql()).isEqualTo("select count(*) as n from pet p");
	}

	@Test
	void countNeedsNoJoinThatItDoesNotUse() throws SQLException {
		assertPlanLoses(Rewrite.UNUSED_JOINS, "select count(p.id) from pet p left join owner o on o.id = p.owner",
				"LEFT-JOIN");
	}

	@Test
	void pageIsChosenBeforeItsChildrenAreCounted() throws SQLException {
		assertPlanGains(Rewrite.PAGE_FIRST,
				"select o.name, count(v.id) from owner o left join visit v on v.owner = o.id "
						+ "group by o.id order by o.since desc limit 20",
				"SEARCH o USING INTEGER PRIMARY KEY");
	}

	@Test
	void bothEndsComeFromTheIndex() throws SQLException {
		assertPlanLoses(Rewrite.SEPARATE_EXTREMES, "select min(born), max(born) from pet", "SCAN pet");
	}

	@Test
	void existsWithFewRowsLeadsTheQuery() throws SQLException {
		String query = "select id from owner o where exists (select 1 from visit v where v.owner = o.id and v.vet = ?[long 0]) "
				+ "order by since limit 20";
		assertPlanGains(Rewrite.EXISTS_AS_IN, query, "SEARCH o USING INTEGER PRIMARY KEY");
		// two of these visits have no owner, and two have the same
		AnswerTests.check(this.connection, query + " => 1000");
		assertThat(this.rewrites.lastRewrites()).containsExactly(Rewrite.EXISTS_AS_IN);
	}

	@Test
	void pageDoesNotRelyOnATableWithoutStatisticsToFillIt() throws SQLException {
		assertPlanLoses(Rewrite.EXISTS_AS_IN,
				"select id from owner o where exists (select 1 from pet p "
						+ "where p.owner = o.id and p.born = ?[local 2026-03-01T10:00]) order by since limit 20",
				"by_since");
	}

	@Test
	void notExistsIsNotMisledByNull() throws SQLException {
		AnswerTests.check(this.connection,
				"select count(*) from owner o where not exists (select 1 from visit v where v.owner = o.id and v.vet = 0) => 1999");
		assertThat(this.rewrites.lastRewrites()).containsExactly(Rewrite.EXISTS_AS_IN);
		AnswerTests.check(this.connection,
				"select count(*) from visit v where not exists (select 1 from owner o where v.owner = o.id and o.id = 7) => 3998");
		assertThat(this.rewrites.lastRewrites()).isEmpty();
	}

	@Test
	void notExistsWithoutAnIndexReadsItsTableOnce() throws SQLException {
		assertPlanLoses(Rewrite.EXISTS_AS_IN,
				"select n from bits b where not exists (select 1 from pet p where p.kind = b.n)", "CORRELATED");
	}

	@Test
	void existsStaysWhereInWouldBeSlowerOrWrong() throws SQLException {
		for (String filter : Set.of("exists (# and v.paid = true) limit 20", "exists (#)",
				"o.id = 7 and exists (# and v.vet = 7)", "not exists (# and v.paid = true) limit 20",
				"exists (# and v.vet = 7 and v.id > o.id)", "exists (# and v.vet = 7 limit 1 offset 1)",
				"exists (# and v.vet = 7) is not null",
				"exists (select count(*) from visit v where v.owner = o.id and v.vet = 7)",
				"exists (select 1 from visit v where v.owner = o.id or v.vet = 7)")) {
			plan("select id from owner o where " + filter.replace("#", "select 1 from visit v where v.owner = o.id"));
			assertThat(this.rewrites.lastRewrites()).as(filter).doesNotContain(Rewrite.EXISTS_AS_IN);
		}
	}

	/**
	 * Six filters have 64 combinations, and a connection keeps 32 translations of a text.
	 */
	@Test
	void combinationsOfFiltersKeepTheirTranslationsUpToALimit() throws SQLException {
		String sql = IntStream.range(0, 6)
			.mapToObj((bit) -> "(? is null or n / " + (1 << bit) + " % 2 = 1)")
			.collect(Collectors.joining(" and ", "select count(*) from bits where ", ""));
		// a translation without values must not take the place of the others
		assertThat(this.connection.unwrap(DqliteConnection.class).translation(sql).rewrites()).isEmpty();
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			for (int round = 0; round < 128; round++) {
				int given = (round < 64) ? round : 127 - round;
				for (int bit = 0; bit < 6; bit++) {
					statement.setObject(bit + 1, ((given >> bit) % 2 == 1) ? 1 : null);
				}
				try (ResultSet result = statement.executeQuery()) {
					assertThat(this.rewrites.lastRewrites().isEmpty()).as("round " + round).isEqualTo(given >= 32);
					result.next();
					assertThat(result.getInt(1)).isEqualTo(64 >> Integer.bitCount(given));
				}
			}
		}
	}

	@Test
	void eachExecutionOfABatchHasItsOwnFilters() throws SQLException {
		try (PreparedStatement statement = this.connection
			.prepareStatement("update bits set seen = seen + 1 where ? is null or n = ?")) {
			for (Integer n : new Integer[] { 1, null, 2, null, 99 }) {
				statement.setObject(1, n);
				statement.setObject(2, n);
				statement.addBatch();
			}
			assertThat(statement.executeBatch()).containsExactly(1, 64, 1, 64, 0);
		}
	}

	@Test
	void rewriteEndsWithTheConstraintThatAllowedIt() throws SQLException {
		Sql.execute(url, "create table note (n int not null)");
		AnswerTests.check(this.connection, "select count(n) from note => 0");
		Sql.execute(url, "alter table note alter column n drop not null", "insert into note values (null)");
		AnswerTests.check(this.connection, "select count(n) from note => 0");
	}

	@Test
	void optionalFilterKeepsTheLocksOfItsRows() throws SQLException {
		String claim = "select n from bits where ?[long 5] is null or n >= ?[long 5] order by n limit 1 for update skip locked";
		try (Connection other = DriverManager.getConnection(url)) {
			this.connection.setAutoCommit(false);
			other.setAutoCommit(false);
			AnswerTests.check(this.connection, claim + " => 5");
			assertThat(this.rewrites.lastRewrites()).containsExactly(Rewrite.OPTIONAL_FILTERS);
			AnswerTests.check(other, claim + " => 6");
		}
	}

	private void assertPlanGains(Rewrite pass, String query, String step) throws SQLException {
		assertThat(planWithout(pass, query)).as(query).doesNotContain(step);
		assertThat(plan(query)).as(query).contains(step);
	}

	private void assertPlanLoses(Rewrite pass, String query, String step) throws SQLException {
		assertThat(planWithout(pass, query)).as(query).contains(step);
		assertThat(plan(query)).as(query).doesNotContain(step);
	}

	private String planWithout(Rewrite pass, String query) throws SQLException {
		this.rewrites.leaveOut(Set.of(pass));
		String plan = plan(query);
		this.rewrites.leaveOut(Set.of());
		return plan;
	}

	private String plan(String query) throws SQLException {
		return AnswerTests.run(this.connection, "explain " + query);
	}

}
