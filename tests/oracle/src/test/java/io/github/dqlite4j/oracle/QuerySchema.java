package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;

/**
 * The tables and views that {@link Queries} asks. Their column {@code parent} mostly has
 * an {@code id} of the others. The number of a schema chooses its zone, its statistics
 * and its spellings.
 */
record QuerySchema(int number, List<QueryTable> tables) {

	static final String VERBATIM = "/* verbatim */ ";

	/**
	 * So many schemas in a row have each kind of statistics, with today's spellings and
	 * with old ones.
	 */
	static final int VARIETIES = 12;

	static final List<String> VIEWS = List.of("filtered", "joined", "doubled");

	private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "America/St_Johns", "Europe/Berlin",
			"Asia/Kolkata");

	static QuerySchema generate(int number, Dice dice) {
		return new QuerySchema(number, List.of(QueryTable.generate("t", 8 + dice.below(12), dice),
				QueryTable.generate("u", 30 + dice.below(40), dice), QueryTable.generate("w", 2 + dice.below(20), dice),
				QueryTable.generate("tiny", dice.oneIn(3) ? 1 : 0, dice)));
	}

	String zone() {
		return ZONES.get(this.number % ZONES.size());
	}

	QuerySchema with(QueryTable changed) {
		return new QuerySchema(this.number,
				this.tables.stream().map((table) -> table.name().equals(changed.name()) ? changed : table).toList());
	}

	void create(Database database) throws SQLException {
		try (Connection connection = database.connect(); Statement statement = connection.createStatement()) {
			for (String sql : script(database.isPostgreSql())) {
				try {
					statement.execute(sql);
				}
				catch (SQLException ex) {
					throw new SQLException(ex.getMessage() + " in " + sql, ex);
				}
			}
			connection.commit();
			connection.setAutoCommit(true);
			if (isMeasured() && !database.isPostgreSql()) {
				Awaiting.until("the leader has measured the tables", () -> Sql.number(connection,
						VERBATIM + "select count(*) from sqlite_stat1 where tbl = 'large'") > 0);
			}
		}
	}

	/**
	 * Return whether it has the statistics of the leader, for which a test must wait some
	 * seconds.
	 */
	private boolean isMeasured() {
		return this.number % VARIETIES == 4 || this.number % VARIETIES == 9;
	}

	List<String> script(boolean postgreSql) {
		List<String> script = new ArrayList<>();
		VIEWS.forEach((view) -> script.add("drop view if exists " + view));
		this.tables.forEach((table) -> script.add("drop table if exists " + table.name()));
		script.add("drop table if exists large");
		script.add("drop type if exists mood");
		script.add("create extension if not exists citext");
		script.add("create type mood as enum ('sad', 'ok', 'glad', 'Angry')");
		Set<QueryColumn> older = (this.number % 4 == 3 && !postgreSql)
				? EnumSet.range(QueryColumn.DOC, QueryColumn.SEEN) : Set.of();
		for (QueryTable table : this.tables) {
			script.addAll(table.script(older));
			if (this.number % 2 == 1 && !postgreSql) {
				script.add(oldSpellings(table));
			}
		}
		script.add("create view filtered as select * from u where qty <> 2 or qty is null");
		script.add("create view joined as select coalesce(t.n, 0) * 1000 + coalesce(w.n, 0) as n, "
				+ columns((column) -> ((column.ordinal() % 2 == 1) ? "t." : "w.") + column.sql())
				+ " from t left join w on w.parent = t.id");
		script.add("create view doubled as select n, %1$s from t union all select n + 500, %1$s from t"
			.formatted(columns(QueryColumn::sql)));
		script.addAll(postgreSql ? List.of("analyze t, u, w, tiny") : statistics());
		return script;
	}

	private static String columns(Function<QueryColumn, String> sql) {
		return Stream.of(QueryColumn.values()).skip(1).map(sql).collect(Collectors.joining(", "));
	}

	/**
	 * An index sorts times by their text, as {@code docs/older-data.md} says. So an
	 * indexed column gets one short spelling, and only the others get several.
	 */
	private String oldSpellings(QueryTable table) {
		String created = table.isIndexed(QueryColumn.CREATED) ? "replace(created, '.000000000', '')" : """
				case n % 4 when 0 then replace(created, '.000000000', '') when 1 then replace(created, ' ', 'T') \
				when 2 then replace(created, ':00.000000000', '') else created end""";
		String seen = table.isIndexed(QueryColumn.SEEN) ? "seen"
				: """
						case n % 4 when 0 then replace(seen, '.000000000', '') when 1 then replace(seen, ' ', 'T') \
						when 2 then datetime(substr(seen, 1, 19), '+2 hours') || substr(seen, 20, 10) || '+02:00' else seen end""";
		if (zone().equals("UTC")) {
			// there, the driver takes the day of such a time from its own offset
			seen = seen.replace("+2 hours", "+0 hours").replace("+02:00", "+00:00");
		}
		return VERBATIM + "update " + table.name() + " set created = " + created + ", seen = " + seen
				+ ", total = case n % 3 when 0 then total || '0' when 1 then total || 'e0' else total end";
	}

	/**
	 * Return the statements for no statistics, true ones, misleading ones, or those of
	 * the leader.
	 */
	private List<String> statistics() {
		String analyze = VERBATIM + "analyze";
		if (isMeasured()) {
			// the leader measures all tables if one is large. The first statement only
			// creates the tables of the statistics
			return List.of(analyze + " sqlite_schema", "create table large (n integer)",
					"insert into large select n from generate_series(1, 10000) n");
		}
		return switch (this.number % 3) {
			case 0 -> List.of();
			case 1 -> List.of(analyze);
			default -> List.of(analyze,
					VERBATIM + """
							update sqlite_stat1 set stat = (case (unicode(tbl) + %1$d) %% 3 when 0 then 1000000 when 1 then 20000 \
							else 300 end) || (case (rowid + %1$d) %% 4 when 0 then ' 1 1' when 1 then ' 250 100' \
							when 2 then ' 10 2' else ' 100 1' end)"""
						.formatted(this.number / 3));
		};
	}

}
