package io.github.dqlite4j.jdbc.internal.replay;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.internal.catalog.ObjectQueries;

/**
 * What a statement may do, including its triggers, defaults and the actions of foreign
 * keys. The engine tells this in the program that EXPLAIN lists.
 *
 * @param read the tables that it may read
 * @param written the tables that it may change
 * @param triggers the names of the triggers that it may fire
 * @param varies whether it calls a function whose result depends on the clock or chance
 * @param writesVirtualTable whether the statement itself changes a virtual table
 */
public record Footprint(Set<Table.Name> read, Set<Table.Name> written, Set<String> triggers, boolean varies,
		boolean writesVirtualTable) {

	public static final Footprint UNKNOWN = new Footprint(Set.of(), Set.of(), Set.of(), false, false);

	/**
	 * The first instruction of a trigger has this comment, followed by its name.
	 */
	private static final String TRIGGER = "-- TRIGGER ";

	static final Pattern VARYING_FUNCTION = Pattern.compile("\\b(current_(date|time|timestamp)\\b|"
			+ "(random|randomblob|date|time|datetime|julianday|unixepoch|strftime|timediff|"
			+ "dqlite_(now|statement_time|transaction_time))\\s*\\()", Pattern.CASE_INSENSITIVE);

	/**
	 * Return the tables by the number of their database and the root page of one of their
	 * trees.
	 */
	public static Map<List<String>, Table.Name> roots(Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Map<List<String>, Table.Name> roots = new HashMap<>();
		for (List<String> row : exchanges.rows(ObjectQueries.ROOT_PAGES)) {
			roots.put(row.subList(0, 2), new Table.Name(row.get(2), row.get(3)));
		}
		return roots;
	}

	public static Footprint of(Step step, Map<List<String>, Table.Name> roots, Exchanges exchanges)
			throws IOException, EngineException, NotRepeatableException {
		Set<Table.Name> read = new LinkedHashSet<>();
		Set<Table.Name> written = new LinkedHashSet<>();
		Set<String> triggers = new LinkedHashSet<>();
		boolean varies = false;
		boolean virtual = false;
		int programs = 0;
		for (List<String> row : exchanges.rows("EXPLAIN " + step.statement().sql(), step.parameters())) {
			// the columns are the address, the opcode and its operands
			programs += row.get(0).equals("0") ? 1 : 0;
			switch (row.get(1)) {
				case "Init" -> {
					if (row.get(5).startsWith(TRIGGER)) {
						triggers.add(row.get(5).substring(TRIGGER.length()));
					}
				}
				case "OpenRead", "ReopenIdx" -> add(roots, row.get(4), row.get(3), read);
				case "OpenWrite" -> add(roots, row.get(4), row.get(3), written);
				case "Clear" -> add(roots, row.get(3), row.get(2), written);
				case "Function", "PureFunc" -> varies |= VARYING_FUNCTION.matcher(row.get(5)).lookingAt();
				case "VUpdate" -> virtual |= programs == 1;
				default -> {
				}
			}
		}
		return new Footprint(read, written, triggers, varies, virtual);
	}

	private static void add(Map<List<String>, Table.Name> roots, String database, String page, Set<Table.Name> tables) {
		Table.Name table = roots.get(List.of(database, page));
		if (table != null && !table.name().startsWith("sqlite_")) {
			tables.add(table);
		}
	}

}
