package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The SQL that finds the violations of some foreign keys by one write, while the engine
 * defers them or miscounts. Temporary triggers note each value that loses or lacks its
 * parent, and a query looks which of them are still without one afterwards. Unlike
 * {@code PRAGMA foreign_key_check}, this reads no whole table, and is not misled by rows
 * that had no parent before.
 */
public final class OrphanWatch {

	private static final String NOTES = "dqlite4j_orphan";

	private final List<Watched> watched = new ArrayList<>();

	private final int width;

	/**
	 * Plan a watch. It leaves out keys that can't work, for which the engine refuses the
	 * write.
	 */
	public OrphanWatch(StoredSchema catalog, List<Suspect> suspects) throws SQLException {
		for (Suspect suspect : suspects) {
			StoredTable table = catalog.find(suspect.key().parentName());
			TableDraft parent = (table != null) ? new TableDraft(table.object()) : null;
			if (parent != null && suspect.key().fits(parent)) {
				this.watched.add(new Watched(this.watched.size(), suspect, parent));
			}
		}
		this.width = suspects.stream().mapToInt((suspect) -> suspect.key().columns().size()).max().orElse(1);
	}

	/**
	 * Return the statements to run before the write.
	 */
	public List<String> start() {
		List<String> statements = new ArrayList<>(List
			.of("CREATE TEMP TABLE " + NOTES + " (suspect, restricted, " + ObjectName.list(noted(this.width)) + ")"));
		this.watched.forEach((each) -> statements.addAll(each.triggers()));
		return statements;
	}

	/**
	 * Return the query to run after the write. Its rows are for {@link #orphan}, in the
	 * order of the suspects.
	 */
	public String query() {
		StringBuilder sql = new StringBuilder("SELECT DISTINCT suspect, restricted");
		of("o", noted(this.width)).forEach((value) -> sql.append(", quote(" + value + ")"));
		sql.append(" FROM " + NOTES + " o WHERE CASE suspect WHEN NULL THEN 0");
		for (Watched each : this.watched) {
			List<String> values = of("o", noted(each.key().columns().size()));
			sql.append(" WHEN " + each.number + " THEN (restricted OR " + each.lacksParent(values) + ") AND "
					+ each.hasChild(values));
		}
		return sql + " END ORDER BY suspect";
	}

	/**
	 * Return the statements that end the watch, unless a rollback does.
	 */
	public List<String> stop() {
		List<String> statements = new ArrayList<>();
		for (Watched each : this.watched) {
			statements.add("DROP TRIGGER temp." + each.trigger());
			statements.add("DROP TRIGGER temp." + each.trigger() + "_update");
		}
		statements.add("DROP TABLE temp." + NOTES);
		return statements;
	}

	/**
	 * Read the first column of the {@link #query()}.
	 */
	public Suspect suspect(String number) {
		return this.watched.get(Integer.parseInt(number)).suspect;
	}

	/**
	 * Read a row of the {@link #query()}.
	 */
	public Orphan orphan(List<String> row) {
		Watched found = this.watched.get(Integer.parseInt(row.get(0)));
		List<String> values = row.subList(2, 2 + found.key().columns().size());
		return new Orphan(found.suspect, row.get(1).equals("1"),
				found.lacksParent(values) + " AND " + found.hasChild(values));
	}

	private static List<String> noted(int count) {
		return IntStream.range(0, count).mapToObj((i) -> "value" + i).toList();
	}

	private static List<String> of(String row, List<String> columns) {
		return columns.stream().map((column) -> row + "." + Quoting.identifier(column)).toList();
	}

	/**
	 * A value that violates a key at the end of a write.
	 *
	 * @param suspect the key
	 * @param restricted whether RESTRICT forbids it, also if the key is deferred or
	 * another parent has taken the value
	 * @param condition the SQL that tells whether it is still an orphan
	 */
	public record Orphan(Suspect suspect, boolean restricted, String condition) {
	}

	private record Watched(int number, Suspect suspect, TableDraft parent) {

		ForeignKey key() {
			return this.suspect.key();
		}

		String trigger() {
			return NOTES + "_" + this.number;
		}

		List<String> triggers() {
			boolean adds = this.suspect.change() == Suspect.Change.ADDS;
			Constraint.Reference reference = key().clause().node().reference();
			List<String> columns = adds ? key().columns() : key().targets(this.parent);
			List<String> values = of(adds ? "new" : "old", columns);
			String condition = adds
					? String.join(" IS NOT NULL AND ", values) + " IS NOT NULL AND " + lacksParent(values)
					: hasChild(values);
			String head = "CREATE TEMP TRIGGER " + trigger();
			String rest = " ON " + (adds ? key().child() : this.parent.table()).qualified() + " WHEN " + condition;
			String changed = " AND (" + String.join(", ", of("old", columns)) + ") IS NOT ("
					+ String.join(", ", of("new", columns)) + ")";
			return List.of(
					head + (adds ? " AFTER INSERT" : " AFTER DELETE") + rest
							+ note(values, !adds && reference.onDelete() == Constraint.Action.RESTRICT),
					head + "_update AFTER UPDATE" + rest + changed
							+ note(values, !adds && reference.onUpdate() == Constraint.Action.RESTRICT));
		}

		private String note(List<String> values, boolean restricted) {
			return " BEGIN INSERT INTO " + NOTES + " (suspect, restricted, " + ObjectName.list(noted(values.size()))
					+ ") VALUES (" + this.number + ", " + (restricted ? 1 : 0) + ", " + String.join(", ", values)
					+ "); END";
		}

		String lacksParent(List<String> values) {
			return "NOT " + exists(this.parent.table(), key().targets(this.parent), values);
		}

		String hasChild(List<String> values) {
			return exists(key().child(), key().columns(), values);
		}

		private static String exists(SchemaObject table, List<String> columns, List<String> values) {
			return "EXISTS (SELECT 1 FROM " + table.qualified() + " t WHERE (" + String.join(", ", of("t", columns))
					+ ") = (+" + String.join(", +", values) + "))";
		}

	}

}
