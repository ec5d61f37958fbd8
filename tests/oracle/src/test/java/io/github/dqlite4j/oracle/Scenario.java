package io.github.dqlite4j.oracle;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;

/**
 * Tables with rows, and the cases that are asked of them. The seed and the number
 * determine all of it.
 *
 * @param cases the first ones read the tables
 */
record Scenario(String name, boolean hql, List<Table> tables, String view, List<Case> cases) {

	private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "America/St_Johns");

	/**
	 * Generate a scenario, and make its zone that of the JVM.
	 */
	static Scenario enter(long seed, int number, int size) {
		String zone = ZONES.get(number % ZONES.size());
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		Dice dice = new Dice(new Random(seed).nextLong() + number * 0x9E3779B97F4A7C15L);
		boolean hql = isHql(number);
		Values values = new Values(dice, hql);
		List<Table> tables = hql ? entityTables(dice, values)
				: List.of(Table.generate("t", 7, dice, values), Table.generate("u", 4, dice, values));
		int main = hql ? number / 14 % 2 : 0;
		Cases generator = new Cases(dice, hql ? values.inHql() : values, tables.get(main), tables.get(1 - main), hql);
		String view = hql ? null : generator.view();
		List<Case> cases = new ArrayList<>();
		for (Table table : tables) {
			table.columns().forEach((column) -> cases.add(new Case(table.read(List.of(column)), null, true, false)));
		}
		while (cases.size() < size) {
			cases.add(generator.next());
		}
		return new Scenario("seed " + seed + ", scenario " + number + ", " + zone + (hql ? ", HQL" : ""), hql, tables,
				view, cases);
	}

	/**
	 * HQL takes several times as long as SQL.
	 */
	static boolean isHql(int number) {
		return number % 7 == 6;
	}

	private static List<Table> entityTables(Dice dice, Values values) {
		Values attributes = values.inHql();
		return List.of(
				Table.withRows("t", Item.columns(15), Map.of(), 6, dice,
						(column) -> values.spell(column.type(), values.fitting(column))),
				Table.withRows("u", Item.columns(38), Map.of(), 6, dice,
						(column) -> attributes.parameter(column.type(), values.fitting(column))));
	}

	Session open(Database database) throws SQLException {
		return this.hql ? new HqlSession(database, this) : new Session(database, this);
	}

}
