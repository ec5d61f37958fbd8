package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.RowFilter.Match;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * Follows changed rows through the recorded steps of scripts, to find out whether the
 * changes matter to them. Alterations are applied to the rows. Of a data statement, only
 * the WHERE is evaluated: a change matters if the statement reads the row with it and not
 * without it, or the reverse, or if it reads other values.
 */
final class MigrationTrace {

	private final Database database;

	private final BiPredicate<String, Boolean> present;

	/**
	 * The tables by the names that they have at the current step. Queries write to the
	 * empty name.
	 */
	private final Map<String, Table> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Create a trace without rows.
	 * @param base the definitions at the merge base
	 * @param present whether the database has the rows that a script would find in a
	 * table, with ({@code true}) or without the changes
	 */
	MigrationTrace(Database database, Set<SchemaObject> base, BiPredicate<String, Boolean> present) {
		this.database = database;
		this.present = present;
		History.tables(base).keySet().forEach((name) -> table(name).origin = name);
	}

	Table table(String name) {
		return this.tables.computeIfAbsent(name, (key) -> new Table());
	}

	/**
	 * Add the changed rows of some tables.
	 */
	void add(Difference changes, Predicate<String> wanted) throws SQLException {
		Map<String, SchemaObject> after = History.tables(changes.after());
		for (RowChanges rows : changes.rows().values()) {
			SchemaObject table = after.get(rows.table());
			if (table == null) {
				table(rows.table()).untraced = true;
			}
			else if (wanted.test(rows.table())) {
				List<String> columns = ColumnChanges.creating(table.sql()).stream().map(ColumnChange::column).toList();
				rows.renamed(new RenamedColumns(this.database).in(rows.table(), columns))
					.rows()
					.values()
					.forEach((change) -> table(rows.table()).rows
						.add(new TracedRow(change, change.from(), change.to())));
			}
		}
	}

	/**
	 * Return the tables that data statements have written, with the changes that matter
	 * to them. A plain copy that has replaced its original has only changed the
	 * definition.
	 */
	Map<String, List<Hit>> hits() {
		Map<String, List<Hit>> hits = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		this.tables.forEach((name, table) -> {
			List<Hit> copied = name.equalsIgnoreCase(table.origin) ? null : table.copied;
			if (table.written || copied != null) {
				hits.put(name,
						Stream.concat(table.hits.stream(), Stream.ofNullable(copied).flatMap(List::stream)).toList());
			}
		});
		return hits;
	}

	void follow(MigrationRecord record) throws SQLException {
		Set<Hit> queried = new LinkedHashSet<>();
		for (MigrationRecord.Step step : record.steps()) {
			if (step.change() != null) {
				alter(record.script(), step.table(), step.change());
			}
			else if (step.access() != null) {
				follow(record.script(), step.access(), queried);
			}
		}
	}

	/**
	 * @param queried what has mattered to the queries of the script, whose results any
	 * later write may use
	 */
	private void follow(String script, DataAccess access, Set<Hit> queried) throws SQLException {
		Set<Hit> hits = (access.kind() == DataAccess.Kind.QUERY) ? queried : new LinkedHashSet<>(queried);
		// the target comes last, because the other reads see its rows as they were
		for (DataAccess.Read read : access.reads()
			.stream()
			.sorted(Comparator.comparing(DataAccess.Read::target))
			.toList()) {
			read(script, access, read, hits);
		}
		Table target = table(access.table());
		if (access.kind() == DataAccess.Kind.COPY && target.origin == null && !target.written && target.copied == null
				&& access.reads().size() == 1) {
			copy(access.reads().get(0), target);
			target.copied = List.copyOf(hits);
			return;
		}
		target.written = true;
		target.hits.addAll(hits);
		target.rowsChanged |= access.kind() != DataAccess.Kind.UPDATE;
		target.changedColumns.addAll(access.assigned());
		for (String name : access.sideEffects()) {
			table(name).written = true;
			table(name).rowsChanged = true;
			hits.forEach((hit) -> table(name).hits.add(new Hit(script, hit.table, hit.change, false, hit.additive)));
		}
	}

	private void copy(DataAccess.Read read, Table target) {
		Table source = table(read.table());
		target.origin = source.origin;
		target.untraced = source.untraced;
		target.written = source.written;
		target.rowsChanged = true;
		source.hits.forEach((hit) -> target.hits.add(new Hit(hit.script, hit.table, hit.change, false, hit.additive)));
		source.rows.forEach((row) -> target.rows.add(new TracedRow(row.change, row.from, row.to)));
	}

	private void read(String script, DataAccess access, DataAccess.Read read, Set<Hit> hits) throws SQLException {
		Table table = table(read.table());
		boolean inPlace = read.target() && access.kind() != DataAccess.Kind.QUERY;
		boolean separate = access.reads().size() == 1 && !read.combined() && access.kind() != DataAccess.Kind.QUERY;
		table.hits.stream()
			.filter((hit) -> !hit.inPlace)
			.forEach((hit) -> hits.add(new Hit(hit.script, hit.table, hit.change, false, hit.additive && separate)));
		if (table.untraced) {
			hits.add(new Hit(script, read.table(), null, inPlace, false));
		}
		List<Match> without = match(read, table, false);
		List<Match> with = match(read, table, true);
		List<String> allColumns = read.allColumns();
		List<String> assigned = (inPlace
				|| access.kind() == DataAccess.Kind.INSERT && read.table().equalsIgnoreCase(access.table()))
						? access.assigned() : List.of();
		for (int i = 0; i < table.rows.size(); i++) {
			TracedRow row = table.rows.get(i);
			if (without.get(i) == Match.NO && with.get(i) == Match.NO) {
				continue;
			}
			boolean both = without.get(i) == Match.YES && with.get(i) == Match.YES;
			boolean matters = row.differsIn(both ? read.columns() : allColumns) || row.diverged && !inPlace;
			// the merge itself sees to a row that is deleted
			if (matters && !(inPlace && row.to == null && access.sideEffects().isEmpty())) {
				hits.add(new Hit(script, row.change.table(), row.change, inPlace, row.from == null && separate));
			}
			row.diverged |= matters && inPlace;
			row.deletable |= inPlace && access.kind() == DataAccess.Kind.DELETE && without.get(i) != Match.NO;
			for (String column : assigned) {
				Unknown value = TracedRow.unknown();
				if (row.from != null && (without.get(i) != Match.NO || !matters)) {
					row.from.put(column, value);
				}
				if (row.to != null && (with.get(i) != Match.NO || !matters)) {
					row.to.put(column, matters ? TracedRow.unknown() : value);
				}
			}
		}
	}

	private List<Match> match(DataAccess.Read read, Table table, boolean changed) throws SQLException {
		List<@Nullable Map<String, @Nullable Object>> rows = new ArrayList<>();
		table.rows.forEach((row) -> rows.add(changed ? row.to : row.from));
		return new RowFilter(this.database).match(read, rows, (filter) -> {
			boolean exact = isAnswered(filter, changed);
			// if a subquery has another result without the changes, its own rows show
			// that
			boolean afterwards = isAnswered(filter, true);
			return (i) -> exact || afterwards && !table.rows.get(i).differsIn(filter.columns());
		});
	}

	private boolean isAnswered(DataAccess.Filter filter, boolean changed) {
		return filter.tables()
			.stream()
			.allMatch((name) -> this.present.test(name, changed) && table(name).isUntouched(name, filter));
	}

	/**
	 * Apply an alteration to the rows of a table.
	 */
	void alter(String script, String name, ColumnChange change) throws SQLException {
		Table table = table(name);
		if (change.kind() == ColumnChange.Kind.DROP_TABLE || change.kind() == ColumnChange.Kind.RENAME_TABLE) {
			this.tables.remove(name);
			if (change.kind() == ColumnChange.Kind.RENAME_TABLE) {
				this.tables.put(change.to(), table);
			}
			return;
		}
		if (table.copied != null && !name.equalsIgnoreCase(table.origin)) {
			// the log of alterations lacks this one, so the copy is no longer a plain one
			table.origin = null;
		}
		String column = change.column();
		table.changedColumns
			.addAll(List.of(column, (change.kind() == ColumnChange.Kind.RENAME) ? change.to() : column));
		List<Map<String, @Nullable Object>> states = table.rows.stream().flatMap(TracedRow::states).toList();
		switch (change.kind()) {
			case DROP -> states.forEach((state) -> state.remove(column));
			case RENAME -> states.stream()
				.filter((state) -> state.containsKey(column))
				.forEach((state) -> state.put(change.to(), state.remove(column)));
			case ADD -> {
				// a default such as now() differs from run to run, like the result of a
				// backfill
				table.written |= change.calculates();
				Object value = (states.isEmpty() || change.calculates()) ? TracedRow.unknown()
						: Converter.convert(this.database, name, change, List.of(List.of())).get(0);
				states.stream()
					.filter((state) -> !state.containsKey(column))
					.forEach((state) -> state.put(column, value));
			}
			default -> convert(script, name, change);
		}
	}

	/**
	 * The merge converts rows without what data statements have assigned. So a changed
	 * row matters if a conversion reads such a value beside the changed one.
	 */
	private void convert(String script, String name, ColumnChange change) throws SQLException {
		Table table = table(name);
		List<String> columns = change.inputNames();
		List<List<Map<String, @Nullable Object>>> groups = new ArrayList<>();
		List<List<@Nullable Object>> inputs = new ArrayList<>();
		for (TracedRow row : table.rows) {
			boolean differs = row.differsIn(columns);
			for (List<Map<String, @Nullable Object>> alike : differs ? row.states().map(List::of).toList()
					: List.of(row.states().toList())) {
				List<@Nullable Object> values = TracedRow.values(alike.get(0), columns);
				Unknown unknown = TracedRow.unknown();
				alike.forEach((state) -> state.put(change.column(), unknown));
				if (Unknown.among(values) == null) {
					groups.add(alike);
					inputs.add(values);
				}
				else if (differs && row.to != null) {
					row.diverged = true;
					table.hits.add(new Hit(script, row.change.table(), row.change, true, row.from == null));
				}
			}
		}
		List<@Nullable Object> values = Converter.convert(this.database, name, change, inputs);
		for (int i = 0; i < groups.size(); i++) {
			Object value = values.get(i);
			groups.get(i).forEach((state) -> state.put(change.column(), value));
		}
	}

	/**
	 * A change that matters to a script.
	 *
	 * @param script the script
	 * @param table the changed table
	 * @param change the row, or {@code null} if it is not known
	 * @param inPlace whether it only matters for what becomes of this row itself
	 * @param additive whether it is a new row for a statement that takes each row by
	 * itself
	 */
	record Hit(String script, String table, @Nullable RowChange change, boolean inPlace, boolean additive) {
	}

	/**
	 * A table under all its names.
	 */
	static final class Table {

		final List<TracedRow> rows = new ArrayList<>();

		/**
		 * Whether it has changes besides these rows.
		 */
		boolean untraced;

		private final Set<Hit> hits = new LinkedHashSet<>();

		private final Set<String> changedColumns = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

		/**
		 * The table of the merge base that it is, or is a plain copy of.
		 */
		private @Nullable String origin;

		/**
		 * What has mattered to the statement that filled it, if it is a copy.
		 */
		private @Nullable List<Hit> copied;

		private boolean written;

		private boolean rowsChanged;

		/**
		 * Return whether a statement may have inserted or deleted rows.
		 */
		boolean hasOtherRows() {
			return this.rowsChanged;
		}

		private boolean isUntouched(String name, DataAccess.Filter filter) {
			return name.equalsIgnoreCase(this.origin) && !this.untraced && !this.rowsChanged
					&& SqlTokens.all(filter.sql())
						.stream()
						.map(SqlToken::name)
						.noneMatch(this.changedColumns::contains);
		}

	}

}
