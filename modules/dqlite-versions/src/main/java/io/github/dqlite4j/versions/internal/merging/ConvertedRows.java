package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.versions.internal.merging.Lineage.Step;
import io.github.dqlite4j.versions.internal.storage.Database;
import org.jspecify.annotations.Nullable;

/**
 * Brings the rows of a table at the merge base and on both sides into one form: each gets
 * the changes of columns that it lacks.
 */
final class ConvertedRows {

	private final String table;

	private final List<String> ids;

	private final List<String> baseKey;

	private final List<Cells> base;

	private final Side ours;

	private final Side theirs;

	ConvertedRows(String table, TableContent base, Lineage ourColumns, TableContent ours, Lineage theirColumns,
			TableContent theirs) {
		this.table = table;
		this.ids = Stream.concat(ourColumns.all().stream(), theirColumns.all().stream()).distinct().toList();
		this.baseKey = Lineage.keyAtBase(base.sql());
		this.base = cells(base, base.columns().stream().map(Lineage::idAtBase).toList());
		this.ours = side(ourColumns, ours);
		this.theirs = side(theirColumns, theirs);
	}

	private Side side(Lineage columns, TableContent content) {
		return new Side(columns, cells(content,
				content.columns().stream().map((name) -> Objects.requireNonNull(columns.id(name))).toList()));
	}

	private List<Cells> cells(TableContent content, List<String> columns) {
		List<Cells> rows = new ArrayList<>();
		for (List<@Nullable Object> written : content.rows()) {
			Cells row = new Cells(content, written);
			for (int i = 0; i < columns.size(); i++) {
				row.set(columns.get(i), written.get(i));
			}
			rows.add(row);
		}
		return rows;
	}

	List<String> baseKey() {
		return this.baseKey;
	}

	List<Cells> base() {
		return this.base;
	}

	Side ours() {
		return this.ours;
	}

	Side theirs() {
		return this.theirs;
	}

	Side other(Side side) {
		return (side == this.ours) ? this.theirs : this.ours;
	}

	/**
	 * Return the IDs of the columns of the merged definition.
	 * @throws DefinitionConflictException if the sides do not agree on what a name means
	 */
	List<String> ids(List<String> columns) throws DefinitionConflictException {
		List<String> found = new ArrayList<>();
		for (String column : columns) {
			Set<String> meant = Stream.of(this.ours, this.theirs)
				.map((side) -> side.columns.id(column))
				.filter(Objects::nonNull)
				.collect(Collectors.toSet());
			meant.removeAll(this.ours.columns.dropped());
			meant.removeAll(this.theirs.columns.dropped());
			if (meant.size() > 1) {
				// one side has given the name to another column
				meant.remove(Lineage.idAtBase(column));
			}
			if (meant.size() != 1 || found.containsAll(meant)) {
				throw conflict(column);
			}
			found.addAll(meant);
		}
		return found;
	}

	private DefinitionConflictException conflict(String column) {
		return new DefinitionConflictException(
				"Nothing was changed: both sides have changed the column " + column + " of table " + this.table
						+ ", or one that it is calculated from. Revert one of the changes, merge, and make it again",
				List.of(this.table));
	}

	/**
	 * Return the steps for a column that only one side has made. If both have reached the
	 * same type, and nobody knows how one has, there are none.
	 */
	List<Step> ownSteps(Side side, String id) throws DefinitionConflictException {
		List<Step> own = side.columns.steps(id);
		List<Step> others = other(side).columns.steps(id);
		int shared = Math.min(own.size(), others.size());
		if (IntStream.range(0, shared).allMatch((i) -> own.get(i).change().isLike(others.get(i).change()))) {
			return own.subList(shared, own.size());
		}
		if (Stream.concat(own.stream(), others.stream()).allMatch(Step::isKnown)
				|| !ColumnChange.areAlike(side.columns.type(id), other(side).columns.type(id))) {
			throw conflict(own.get(0).change().column());
		}
		return List.of();
	}

	/**
	 * Convert the rows.
	 */
	void run(Database database) throws SQLException {
		Side first = this.ours.columns.steps().stream().allMatch(Step::isKnown) ? this.ours : this.theirs;
		for (Side side : List.of(first, other(first))) {
			for (Step step : side.columns.steps()) {
				boolean own = ownSteps(side, step.id()).stream().anyMatch((each) -> each == step);
				if (own) {
					requireInputs(step, other(side).columns);
				}
				if (own ? !step.widens() : side == first) {
					run(database, step, own ? other(side).rows : List.of());
				}
			}
		}
	}

	private void requireInputs(Step step, Lineage other) throws DefinitionConflictException {
		for (String id : step.inputs()) {
			if (!id.equals(step.id()) && (other.dropped().contains(id) || !other.steps(id).isEmpty())) {
				throw conflict(step.change().column());
			}
		}
	}

	/**
	 * Make a step in the base and in other rows. A row whose inputs are unchanged gets
	 * the very value of the base, so that it stays unchanged if the value is random or
	 * unknown.
	 */
	private void run(Database database, Step step, List<Cells> others) throws SQLException {
		List<String> identity = new ArrayList<>(this.baseKey.isEmpty() ? this.ids : this.baseKey);
		identity.addAll(step.inputs());
		Map<List<@Nullable Object>, Cells> former = new HashMap<>();
		this.base.forEach((row) -> former.put(row.key(identity), row));
		Map<Cells, Cells> unchanged = new HashMap<>();
		List<Cells> written = new ArrayList<>();
		for (Cells row : others) {
			Cells same = former.get(row.key(identity));
			if (same != null) {
				unchanged.put(row, same);
			}
			else {
				written.add(row);
				row.convertedApart = Stream.concat(row.convertedApart.stream(), Stream.of(step.id())).toList();
			}
		}
		ColumnChange change = step.change();
		convert(database, step, change, written);
		// the rows of the base have their values on the side of the step, and take no
		// more from a sequence
		convert(database, step, (!step.converts() && change.calculates())
				? ColumnChange.unknown(change.column(), "", change.to()) : change, this.base);
		unchanged.forEach((row, same) -> row.set(step.id(), same.get(step.id())));
	}

	private void convert(Database database, Step step, ColumnChange change, List<Cells> rows) throws SQLException {
		boolean constant = !change.calculates();
		Map<Object, List<Cells>> alike = new LinkedHashMap<>();
		for (Cells row : rows) {
			List<@Nullable Object> inputs = row.key(step.inputs());
			Unknown unknown = Unknown.among(inputs);
			if (unknown != null) {
				row.set(step.id(), new Unknown(unknown.former(), unknown.reason()));
			}
			else {
				alike.computeIfAbsent(constant ? inputs : row, (key) -> new ArrayList<>(1)).add(row);
			}
		}
		List<List<Cells>> groups = List.copyOf(alike.values());
		List<List<@Nullable Object>> inputs = new ArrayList<>();
		groups.forEach((group) -> inputs.add(group.get(0).values(step.inputs())));
		List<@Nullable Object> values = Converter.convert(database, this.table, change, inputs);
		for (int i = 0; i < groups.size(); i++) {
			for (Cells row : groups.get(i)) {
				row.set(step.id(), values.get(i));
			}
		}
	}

	/**
	 * A side of the merge.
	 *
	 * @param columns what it has made of the columns
	 * @param rows its rows
	 */
	record Side(Lineage columns, List<Cells> rows) {
	}

	/**
	 * The values of a row by the IDs of the columns.
	 */
	final class Cells {

		private final TableContent content;

		private final List<@Nullable Object> written;

		private final @Nullable Object[] values = new Object[ConvertedRows.this.ids.size()];

		/**
		 * The columns that were converted from other values than the base has, which may
		 * give the same result.
		 */
		private List<String> convertedApart = List.of();

		private Cells(TableContent content, List<@Nullable Object> written) {
			this.content = content;
			this.written = written;
		}

		@Nullable Object get(String id) {
			return this.values[ConvertedRows.this.ids.indexOf(id)];
		}

		void set(String id, @Nullable Object value) {
			this.values[ConvertedRows.this.ids.indexOf(id)] = value;
		}

		boolean isConvertedApart(String id) {
			return this.convertedApart.contains(id);
		}

		boolean agrees(Cells other, String id) {
			return Objects.deepEquals(get(id), other.get(id));
		}

		List<@Nullable Object> values(List<String> columns) {
			List<@Nullable Object> some = new ArrayList<>(columns.size());
			columns.forEach((id) -> some.add(get(id)));
			return some;
		}

		List<@Nullable Object> key(List<String> columns) {
			return TableContent.comparable(values(columns));
		}

		/**
		 * Return the row as its side has it.
		 */
		Map<String, @Nullable Object> written() {
			return this.content.named(this.written);
		}

	}

}
