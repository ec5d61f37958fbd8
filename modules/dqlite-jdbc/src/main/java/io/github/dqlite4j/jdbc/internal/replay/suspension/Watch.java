package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.replay.Effect;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.Footprint;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.replay.Survey;
import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Logs and steers what statements do to rows, with temporary tables and triggers. They
 * only exist while a transaction is repeated.
 */
final class Watch {

	private final Exchanges exchanges;

	private final List<TableTriggers> triggers = new ArrayList<>();

	private final Map<Table.Name, TableTriggers> byName = new LinkedHashMap<>();

	private final List<TableTriggers> installed = new ArrayList<>();

	private boolean active;

	Watch(Survey survey, Exchanges exchanges) {
		this.exchanges = exchanges;
		for (Table table : survey.tables()) {
			TableTriggers ofTable = new TableTriggers(table, this.triggers.size(), survey.replaces(table));
			this.triggers.add(ofTable);
			this.byName.put(table.id(), ofTable);
		}
	}

	/**
	 * Get ready for a statement.
	 */
	void prepare(Steering steering) throws IOException, EngineException, NotRepeatableException {
		List<String> plan = new ArrayList<>();
		for (Steering.Order order : steering.orders()) {
			if (!order.values().isEmpty()) {
				plan.add(order(order));
			}
		}
		if (steering.bounds() != null) {
			addBounds(steering.bounds(), plan);
		}
		List<String> script = this.active
				? new ArrayList<>(List.of("DELETE FROM dqlite4j_log", "DELETE FROM dqlite4j_plan")) : install();
		script.addAll(plan);
		this.exchanges.run(script);
	}

	private String order(Steering.Order order) throws IOException, EngineException {
		Effect.Change change = order.change();
		TableTriggers target = triggersOf(change);
		if (!change.inserts() && !target.assignments().contains(order.assigned())) {
			remove();
			target.assignments().add(new TreeSet<>(order.assigned()));
		}
		StringBuilder forced = new StringBuilder("0".repeat(change.after().size()));
		StringBuilder columns = new StringBuilder();
		StringBuilder values = new StringBuilder();
		order.values().forEach((position, literal) -> {
			forced.setCharAt(position, '1');
			columns.append(", c").append(position);
			// older versions of SQLite quote infinity as a word that they can't read
			values.append(", ").append(literal.replace("Inf", "9e999"));
		});
		return "INSERT OR IGNORE INTO dqlite4j_plan (t, kind, at, assignment, forced" + columns + ") VALUES ("
				+ target.number() + (change.inserts() ? ", 'i', " : ", 'u', ")
				+ ((change.inserts() || order.byNumber()) ? String.valueOf(change.number()) : before(change)) + ", "
				+ target.assignments().indexOf(order.assigned()) + ", '" + forced + "'" + values + ")";
	}

	private void addBounds(Effect bounds, List<String> plan) {
		String insert = "INSERT OR IGNORE INTO dqlite4j_plan (t, kind, at) VALUES (";
		for (TableTriggers table : this.triggers) {
			plan.add(insert + table.number() + ", 'n', " + bounds.insertions().getOrDefault(table.table().id(), 0)
					+ ")");
		}
		for (Effect.Change change : bounds.changes()) {
			if (!change.inserts()) {
				plan.add(insert + triggersOf(change).number() + (change.deletes() ? ", 'd', " : ", 'u', ")
						+ before(change) + ")");
			}
		}
	}

	private TableTriggers triggersOf(Effect.Change change) {
		return Objects.requireNonNull(this.byName.get(change.table()));
	}

	private String before(Effect.Change change) {
		return Quoting.literal(String.join(",", triggersOf(change).table().visible(change.before())));
	}

	private List<String> install() throws IOException, EngineException, NotRepeatableException {
		int width = this.triggers.stream().mapToInt((table) -> table.table().columns().size()).max().orElse(0);
		List<String> script = new ArrayList<>(List.of("CREATE TEMP TABLE dqlite4j_log (t, kind, n, old, new, chosen)",
				"CREATE INDEX temp.dqlite4j_attempts ON dqlite4j_log (t, kind, n)",
				"CREATE TEMP TABLE dqlite4j_plan (t, kind, at, assignment, forced"
						+ IntStream.range(0, width).mapToObj((i) -> ", c" + i).collect(Collectors.joining())
						+ ", UNIQUE (t, kind, at))"));
		// the transaction may create a table later
		Set<Table.Name> existing = new HashSet<>(Footprint.roots(this.exchanges).values());
		for (TableTriggers table : this.triggers) {
			if (existing.contains(table.table().id())) {
				script.addAll(table.create());
				this.installed.add(table);
			}
		}
		this.active = true;
		return script;
	}

	/**
	 * Return what the statement has done. This fails if the statement has ended the
	 * transaction, because the log is gone then.
	 */
	Effect effect() throws IOException, EngineException, NotRepeatableException {
		List<Effect.Change> changes = new ArrayList<>();
		Map<Table.Name, Integer> insertions = new HashMap<>();
		Set<Table.Name> generating = new HashSet<>();
		Set<String> displaced = new HashSet<>();
		List<List<String>> log = this.exchanges.rows("SELECT t, kind, n, old, new FROM dqlite4j_log ORDER BY rowid");
		for (List<String> entry : log) {
			int number = Integer.parseInt(entry.get(2));
			if (entry.get(1).equals("c")) {
				changes.add(new Effect.Change(tableOf(entry), number, Table.parse(entry.get(3)),
						Table.parse(entry.get(4))));
			}
			else if (!entry.get(3).isEmpty()) {
				displaced.add(tableOf(entry) + entry.get(3));
			}
			if (entry.get(1).equals("i")) {
				insertions.put(tableOf(entry), number);
				if (entry.get(4).equals("-1")) {
					generating.add(tableOf(entry));
				}
			}
		}
		boolean inserts = !log.isEmpty() && log.get(0).get(1).equals("i");
		return new Effect(changes, insertions, generating, displaced, inserts ? tableOf(log.get(0)) : null, Map.of());
	}

	private Table.Name tableOf(List<String> entry) {
		return this.triggers.get(Integer.parseInt(entry.get(0))).table().id();
	}

	/**
	 * Remove the tables and triggers. None may exist when a savepoint is set, because a
	 * rollback to it would bring them back.
	 */
	void remove() throws IOException, EngineException {
		if (this.active) {
			List<String> script = new ArrayList<>();
			this.installed.forEach((table) -> script.addAll(table.drop()));
			script.addAll(List.of("DROP TABLE temp.dqlite4j_log", "DROP TABLE temp.dqlite4j_plan"));
			this.exchanges.run(script);
			this.installed.clear();
			this.active = false;
		}
	}

}
