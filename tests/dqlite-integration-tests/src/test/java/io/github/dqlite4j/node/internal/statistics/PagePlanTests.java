package io.github.dqlite4j.node.internal.statistics;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A LIMIT ends the scan, with the SQL that the driver sends and the statistics that the
 * leader keeps.
 */
@Tag("slow")
class PagePlanTests {

	private static final String TABLES = """
			create table shop (id bigint primary key, name text unique, country text);
			create table sale (id bigint primary key, shop bigint references shop, state text, made timestamp,
				price numeric(10, 2), total numeric(38, 2), title text collate "en-x-icu", code text not null);
			create index by_state on sale (state); create index by_shop on sale (shop); create index by_made on sale (made);
			create index by_price on sale (price); create index by_total on sale (total); create index by_title on sale (title);
			create index by_code on sale (code);
			insert into shop select i, 'shop ' || i, 'country ' || i % 3 from generate_series(1, 2000) i;
			insert into sale select i, 1 + i % 2000, case when i % 5000 = 1 then 'lost' when i % 4 = 0 then 'open' else 'done' end,
				timestamp '2026-01-01' + i * interval '1 minute', i % 9973, i % 9973, 'title ' || i, 'c' || i
				from generate_series(1, 20000) i""";

	private static final LocalDateTime MIDDLE = LocalDateTime.of(2026, 1, 8, 0, 0);

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static NodeProcess node;

	private static Connection connection;

	@BeforeAll
	static void fill() throws Exception {
		node = nodes.single();
		connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/pages");
		Sql.execute(connection, TABLES);
		try (NodeSession session = new NodeSession(TcpAddress.of(NodeAddress.parse(node.address())),
				Duration.ofMinutes(1))) {
			new DatabaseStatistics(new DatabaseName("pages"), () -> 0).update(session, 1);
		}
	}

	@AfterAll
	static void close() throws SQLException {
		connection.close();
	}

	static Stream<Arguments> pages() {
		String ofState = "select s.id, s.code from sale s where s.state = ? ";
		String joined = "select s.code, p.name from sale s %s shop p on p.id = s.shop where %s order by s.made desc, s.id desc limit ?";
		return Stream.of(page("by_made", ofState + "order by made desc limit ?", "done", 20),
				page("by_made", ofState + "order by made desc, id desc offset ? rows fetch first ? rows only", "open",
						20, 20),
				page("by_made", ofState + "order by made nulls first, id limit 20", "done"),
				page("by_price", ofState + "order by price desc, id limit ?", "done", 20),
				page("dqlite_sort_", ofState + "order by total, id limit ?", "done", 20),
				page("by_title", ofState + "order by title, id limit ?", "done", 20),
				page("by_made", ofState + "and (made, id) < (?, ?) order by made desc, id desc limit ?", "done", MIDDLE,
						5L, 20),
				page("by_made", ofState + "and made >= ? order by made, id limit ?", "done", MIDDLE, 20),
				page("by_price", ofState + "and (price, id) > (?, ?) order by price, id limit ?", "done",
						BigDecimal.TEN, 5L, 20),
				page("by_title", ofState + "and (title, id) > (?, ?) order by title, id limit ?", "done", "title 3", 5L,
						20),
				page("by_made", joined.formatted("left join", "s.state = ?"), "done", 20),
				page("by_made", joined.formatted("join", "s.state in (?, ?)"), "done", "open", 20),
				page("by_made", joined.formatted("join", "p.country = ?"), "country 1", 20),
				page("by_code",
						"select s.code, count(p.name) from sale s left join shop p on p.id = s.shop where s.state = ? "
								+ "group by s.code order by s.code limit ?",
						"done", 20));
	}

	private static Arguments page(String index, String sql, Object... values) {
		return Arguments.of(index, sql, values);
	}

	@ParameterizedTest
	@MethodSource("pages")
	void pageIsReadInTheOrderOfAnIndex(String index, String sql, Object[] values) throws SQLException {
		List<String> plan = plan(sql, values);
		assertThat(plan).filteredOn((step) -> step.matches("(SCAN|SEARCH) [sp]\\b.*"))
			.first()
			.asString()
			.as("%s in %s", sql, plan)
			.contains("INDEX " + index);
		assertThat(plan).as(sql).noneMatch((step) -> step.matches(".*(BLOOM|AUTOMATIC|FOR ORDER BY|FOR GROUP BY).*"));
	}

	@Test
	void rareValueKeepsItsIndex() throws SQLException {
		assertThat(plan("select code from sale where state = ? order by made desc limit ?", "lost", 1).getFirst())
			.contains("by_state");
		assertThat(plan("select code from sale where shop = ? order by made desc limit ?", 7L, 1).getFirst())
			.contains("by_shop");
		assertThat(plan("select price from sale where code like ? order by made desc limit ?", "c1999%", 1).getFirst())
			.contains("by_code");
	}

	/**
	 * The node compiles on another thread, so each compilation costs switches.
	 */
	@Test
	@Tag("cost")
	void noPageIsCompiledAgain() throws Exception {
		try (PreparedStatement page = connection
			.prepareStatement("select id from sale where state = ? order by price limit ? offset ?")) {
			long before = 0;
			for (int i = -100; i < 3000; i++) {
				if (i == 0) {
					before = node.threadSwitches();
				}
				int turn = Math.abs(i);
				page.setString(1, List.of("done", "lost", "open").get(turn % 3));
				page.setInt(2, 10 + turn % 7);
				page.setInt(3, turn % 2);
				page.executeQuery().close();
			}
			assertThat(node.threadSwitches() - before).isLessThan(2 * 3000);
		}
	}

	private static List<String> plan(String sql, Object... values) throws SQLException {
		try (PreparedStatement explain = connection.prepareStatement("explain query plan " + sql)) {
			for (int i = 0; i < values.length; i++) {
				explain.setObject(i + 1, values[i]);
			}
			List<String> steps = new ArrayList<>();
			try (ResultSet rows = explain.executeQuery()) {
				while (rows.next()) {
					steps.add(rows.getString("detail"));
				}
			}
			return steps;
		}
	}

}
