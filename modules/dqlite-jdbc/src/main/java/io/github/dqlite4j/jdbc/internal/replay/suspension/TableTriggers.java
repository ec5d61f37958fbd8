package io.github.dqlite4j.jdbc.internal.replay.suspension;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.replay.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The temporary triggers with which a {@link Watch} sees and steers the changes of one
 * table. They fire before those of the application. To give a row other values, a trigger
 * writes the row itself and skips the write that fired it. The triggers of the
 * application then fire once, with these values.
 */
final class TableTriggers {

	private static final List<String> SUFFIXES = List.of("bi", "bu", "bd", "ai", "au", "ad");

	private final Table table;

	private final int number;

	private final boolean replaces;

	/**
	 * The sets of columns that steered updates assign. Each needs its own statement,
	 * because triggers of the application can depend on the columns that are named.
	 */
	private final List<Set<Integer>> assignments = new ArrayList<>();

	TableTriggers(Table table, int number, boolean replaces) {
		this.table = table;
		this.number = number;
		this.replaces = replaces;
	}

	Table table() {
		return this.table;
	}

	int number() {
		return this.number;
	}

	List<Set<Integer>> assignments() {
		return this.assignments;
	}

	List<String> drop() {
		return SUFFIXES.stream().map((suffix) -> "DROP TRIGGER temp." + name(suffix)).toList();
	}

	List<String> create() {
		String before = this.table.image("OLD");
		String after = this.table.image("NEW");
		return List.of(trigger("bi", "BEFORE INSERT", beforeInsert()), trigger("bu", "BEFORE UPDATE", beforeUpdate()),
				trigger("bd", "BEFORE DELETE", skipUnplanned('d')),
				trigger("ai", "AFTER INSERT", log(attempts('i'), "NULL", after)),
				trigger("au", "AFTER UPDATE", log(attempts('u'), before, after)),
				trigger("ad", "AFTER DELETE", log("0", before, "NULL")));
	}

	private String name(String suffix) {
		return "dqlite4j_" + this.number + "_" + suffix;
	}

	private String trigger(String suffix, String event, String body) {
		return "CREATE TEMP TRIGGER " + name(suffix) + " " + event + " ON " + this.table.quoted() + " BEGIN " + body
				+ "END";
	}

	private String log(String attempt, String before, String after) {
		return "INSERT INTO dqlite4j_log (t, kind, n, old, new) VALUES (" + this.number + ", 'c', " + attempt + ", "
				+ before + ", " + after + "); ";
	}

	private String beforeInsert() {
		String plan = chosen('i');
		String target = Quoting.name(this.table.id().name());
		List<Integer> all = IntStream.range(0, this.table.columns().size()).boxed().toList();
		boolean hasRowid = this.table.rowid() != Table.Rowid.NONE;
		// before the insertion, a rowid that the engine has yet to generate is -1
		IntFunction<String> value = (i) -> value(i, (hasRowid && i == 0) ? "nullif(" + fresh(0) + ", -1)" : fresh(i));
		String keyIsFree = !hasRowid ? "1" : "(NOT " + isForced(0) + " OR p.c0 = " + fresh(0)
				+ " OR NOT EXISTS (SELECT 1 FROM " + target + " x WHERE x." + this.table.column(0) + " = p.c0))";
		return "SELECT RAISE(IGNORE) FROM dqlite4j_plan p WHERE " + planned('n') + " AND p.at <= " + attempts('i')
				+ "; " + attempt('i', "p.at = " + attempts('i') + " + 1 AND " + differs(all) + " AND " + keyIsFree)
				+ "INSERT INTO " + target + " (" + list(all, this.table::column) + ") SELECT " + list(all, value) + plan
				+ "; SELECT RAISE(IGNORE)" + plan + "; ";
	}

	private String beforeUpdate() {
		String plan = chosen('u');
		StringBuilder body = new StringBuilder(skipUnplanned('u'));
		body.append(attempt('u', "p.at IN (" + attempts('u') + " + 1, " + this.table.image("OLD", this.table.visible())
				+ ") AND " + differs(this.table.visible())));
		for (int group = 0; group < this.assignments.size(); group++) {
			Set<Integer> assigned = this.assignments.get(group);
			body.append("UPDATE " + Quoting.name(this.table.id().name()) + " SET (" + list(assigned, this.table::column)
					+ ") = (SELECT " + list(assigned, (i) -> value(i, fresh(i))) + plan + ") WHERE ("
					+ list(this.table.key(), this.table::column) + ") = ("
					+ list(this.table.key(), (i) -> "OLD." + this.table.column(i)) + ") AND EXISTS (SELECT 1" + plan
					+ " AND p.assignment = " + group + "); ");
		}
		return body + "SELECT RAISE(IGNORE)" + plan + "; ";
	}

	/**
	 * Skip a row that the statement did not change before, if it has bounds.
	 */
	private String skipUnplanned(char kind) {
		return "SELECT RAISE(IGNORE) FROM dqlite4j_plan p WHERE " + planned('n')
				+ " AND NOT EXISTS (SELECT 1 FROM dqlite4j_plan p WHERE " + planned(kind) + " AND p.at = "
				+ this.table.image("OLD", this.table.visible()) + "); ";
	}

	/**
	 * Log an attempt with its rowid and the order that applies to it.
	 */
	private String attempt(char kind, String condition) {
		return "INSERT INTO dqlite4j_log (t, kind, n, old, new, chosen) VALUES (" + this.number + ", '" + kind + "', "
				+ attempts(kind) + " + 1, " + (this.replaces ? displaced() : "NULL") + ", "
				+ ((this.table.rowid() != Table.Rowid.NONE) ? fresh(0) : "NULL")
				+ ", (SELECT p.rowid FROM dqlite4j_plan p WHERE " + planned(kind) + " AND " + condition + ")); ";
	}

	/**
	 * Return the expression for the rows that a new one conflicts with. REPLACE deletes
	 * them without firing a trigger.
	 */
	private String displaced() {
		List<String> conflicts = new ArrayList<>();
		if (this.table.rowid() != Table.Rowid.NONE) {
			conflicts.add("x." + this.table.column(0) + " = " + fresh(0));
		}
		for (Table.Index index : this.table.indexes()) {
			if (index.unique()) {
				conflicts.add(IntStream.range(0, index.columns().size())
					.mapToObj((i) -> "x.%1$s = NEW.%1$s COLLATE %2$s".formatted(Quoting.name(index.columns().get(i)),
							Quoting.name(index.collations().get(i))))
					.collect(Collectors.joining(" AND ")));
			}
		}
		return conflicts.stream()
			.map((conflict) -> "coalesce((SELECT group_concat(" + this.table.image("x", this.table.visible())
					+ ", ';') FROM " + Quoting.name(this.table.id().name()) + " x WHERE " + conflict + "), '')")
			.collect(Collectors.joining(" || "));
	}

	private String planned(char kind) {
		return "p.t = " + this.number + " AND p.kind = '" + kind + "'";
	}

	private String attempts(char kind) {
		return "(SELECT coalesce(max(n), 0) FROM dqlite4j_log WHERE t = " + this.number + " AND kind = '" + kind + "')";
	}

	private String chosen(char kind) {
		return " FROM dqlite4j_plan p WHERE p.rowid = (SELECT chosen FROM dqlite4j_log WHERE t = " + this.number
				+ " AND kind = '" + kind + "' ORDER BY n DESC LIMIT 1)";
	}

	private String differs(List<Integer> positions) {
		return "(" + list(positions, (i) -> value(i, fresh(i)) + " COLLATE BINARY") + ") IS NOT ("
				+ list(positions, this::fresh) + ")";
	}

	private String fresh(int position) {
		return "NEW." + this.table.column(position);
	}

	private static String value(int position, String otherwise) {
		return "iif(" + isForced(position) + ", p.c" + position + ", " + otherwise + ")";
	}

	private static String isForced(int position) {
		return "(substr(p.forced, " + (position + 1) + ", 1) = '1')";
	}

	private static String list(Collection<Integer> positions, IntFunction<String> item) {
		return positions.stream().map(item::apply).collect(Collectors.joining(", "));
	}

}
