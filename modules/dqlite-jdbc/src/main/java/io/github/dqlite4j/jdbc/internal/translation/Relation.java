package io.github.dqlite4j.jdbc.internal.translation;

import java.util.List;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.columns.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.columns.Table;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a table or a query.
 *
 * @param columns those that are known
 * @param complete whether these are all, so that their positions are right
 */
record Relation(List<Output> columns, boolean complete) {

	static final Relation UNKNOWN = new Relation(List.of(), false);

	static Relation of(@Nullable Table table) {
		return (table == null || table.columns().isEmpty()) ? UNKNOWN : new Relation(
				table.columns().stream().map((column) -> new Output(column.name(), Value.of(column))).toList(), true);
	}

	@Nullable Value find(String name) {
		for (Output column : this.columns) {
			if (column.name.equalsIgnoreCase(name)) {
				return column.value;
			}
		}
		return null;
	}

	/**
	 * Return whether all columns are those of a table, and not results of a query.
	 */
	boolean isTable() {
		return this.complete && this.columns.stream()
			.allMatch((column) -> column.value.column() != null && column.value.sql().isEmpty());
	}

	/**
	 * Return the value at a position, which has no type if that is not known.
	 */
	Value at(int index) {
		return (this.complete && index < this.columns.size()) ? this.columns.get(index).value
				: Value.of("", Kind.UNKNOWN);
	}

	/**
	 * Give the columns the names of a view or a table of WITH, if it has any.
	 */
	Relation named(List<String> names) {
		return names.isEmpty() ? this : new Relation(
				IntStream.range(0, names.size()).mapToObj((i) -> new Output(names.get(i), at(i))).toList(), true);
	}

	record Output(String name, Value value) {
	}

}
