package io.github.dqlite4j.oracle;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Puts an index under random conditions and orders. The rows must stay the same. Where
 * the statement as written or PostgreSQL uses the index, the translation must too, unless
 * {@link IndexGap} lists the case.
 */
@RestoresTimeZone
@Tag("slow")
class IndexPropertyTests {

	private static final String VERBATIM = "/* verbatim */ ";

	private static final String OLD_SPELLINGS = VERBATIM + """
			update t set total = iif(id = 2, total || 'e0', iif(instr(total, '.'), total || '0', total)),
			created = replace(created, '.000000000', ''), seen = replace(seen, '.000000000', ''),
			opens = replace(opens, ':00.000000000', '') where id % 2 = 0""";

	private static final String REPAIR = "update t set created = created::timestamp, seen = seen::timestamptz, opens = opens::time";

	private final Map<String, Integer> counts = new TreeMap<>();

	private final List<String> failures = new ArrayList<>();

	@Test
	void translationKeepsTheIndexesOfTheStatementAsWritten() throws SQLException {
		run(null, 2, 60);
	}

	@Test
	@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
	void translationKeepsTheIndexesOfPostgreSql() throws Exception {
		try (PostgreSql server = new PostgreSql(); Database oracle = server.createDatabase()) {
			run(oracle, Math.max(1, Integer.getInteger("oracle.cases") / 200), 200);
		}
	}

	private void run(Database postgreSql, int scenarios, int cases) throws SQLException {
		long seed = Long.getLong("oracle.seed", 1);
		try (Database dqlite = new Database(SharedNode.createDatabase())) {
			for (int number = 0; number < scenarios; number++) {
				Scenario setting = Scenario.enter(seed, number % 6, 0);
				Dice dice = new Dice(new Random(seed).nextLong() + number * 0x9E3779B97F4A7C15L);
				Values values = new Values(dice, false);
				List<Table> tables = List.of(table("t", 16, dice, values), table("u", 4, dice, values));
				Scenario scenario = new Scenario(setting.name() + ", round " + number / 6, false, tables,
						setting.view(), List.of());
				Expressions expressions = new Expressions(dice, values, tables.get(0).scope("a."), tables.get(1));
				try (Session ours = open(scenario, dqlite, OLD_SPELLINGS);
						Session oracle = (postgreSql != null) ? open(scenario, postgreSql, "set enable_seqscan = off")
								: null) {
					for (int i = 0; i < cases; i++) {
						check(scenario, IndexCase.next(dice, values, expressions), ours, oracle);
					}
				}
			}
		}
		System.getLogger("oracle").log(Level.INFO, this.counts.toString());
		assertThat(String.join("\n", this.failures)).isEmpty();
		assertThat(this.counts.get("used")).isGreaterThan(scenarios * cases / 4);
	}

	private static Table table(String name, int rows, Dice dice, Values values) {
		Table table = Table.generate(name, rows, dice, values);
		return new Table(name, table.columns(), table.defaults(), List.of(), table.rows());
	}

	private static Session open(Scenario scenario, Database database, String lastStep) throws SQLException {
		Session session = scenario.open(database);
		assertThat(session.prepare(scenario).message()).as(scenario.name()).isNull();
		session.execute(lastStep);
		session.connection.commit();
		return session;
	}

	private void check(Scenario scenario, IndexCase each, Session ours, Session oracle) {
		Answer bare = ours.answer(each.question(), List.of());
		String index = (each.released() ? VERBATIM : "") + each.index();
		Answer indexed = ours.answer(each.question(), List.of(index));
		if (bare.isRefusal() || indexed.isRefusal()
				&& ours.answer(new Case(Node.text("select 1"), null, true, false), List.of(index)).isRefusal()) {
			count("query or index refused");
			return;
		}
		if (indexed.isRefusal() || !values(indexed).equals(values(bare))) {
			if (sortsSpellings(each) && ours.answer(each.question(), List.of(REPAIR, index)).equals(bare)) {
				count("other rows: equal times in two spellings are sorted by their text");
			}
			else {
				this.failures.add("other rows: " + each.describe() + " -- " + scenario.name() + ": " + indexed.format()
						+ " instead of " + bare.format());
			}
		}
		else if (usesIndex(each, ours, index, "")) {
			count("used");
		}
		else {
			boolean asWritten = usesIndex(each, ours, VERBATIM + each.index(), VERBATIM);
			IndexGap gap = IndexGap.of(each, asWritten, decimalTexts(scenario));
			if (!asWritten && (oracle == null || !usesIndex(each, oracle, each.index(), ""))) {
				count("used by nobody");
			}
			else if (gap != null) {
				count(gap.name());
			}
			else {
				this.failures.add((asWritten ? "only as written: " : "only PostgreSQL: ") + each.describe() + " -- "
						+ scenario.name());
			}
		}
	}

	private static List<String> decimalTexts(Scenario scenario) {
		return scenario.tables()
			.get(0)
			.columns()
			.stream()
			.filter((column) -> column.name().equals("total") || WideDecimals.isNarrow(column.declaration()))
			.map(Column::name)
			.toList();
	}

	private static boolean sortsSpellings(IndexCase each) {
		return each.condition() == null && Set.of(Type.TIME, Type.TIMESTAMP, Type.INSTANT).contains(each.key().type());
	}

	/**
	 * Either of two equal numbers may be picked.
	 */
	private static List<String> values(Answer answer) {
		return answer.rows()
			.stream()
			.flatMap(List::stream)
			.map((cell) -> Answer.isNumber(cell) ? Answer.number(cell).stripTrailingZeros().toString() : cell)
			.toList();
	}

	private static boolean usesIndex(IndexCase each, Session session, String index, String prefix) {
		try {
			session.execute(index);
			return each.isServedBy(session.plan(prefix, each.query()));
		}
		catch (SQLException ex) {
			// SQLite lacks a spelling, or PostgreSQL refuses an index that depends on the
			// zone
			return false;
		}
		finally {
			session.undo();
		}
	}

	private void count(String outcome) {
		this.counts.merge(outcome, 1, Integer::sum);
	}

}
