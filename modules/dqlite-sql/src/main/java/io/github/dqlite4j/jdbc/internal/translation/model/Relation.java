package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a table or a query.
 *
 * @param columns those that are known
 * @param complete whether these are all, so that their positions are right
 */
public record Relation(List<Output> columns, boolean complete) {

	public static final Relation UNKNOWN = new Relation(List.of(), false);

	public static Relation of(@Nullable Table table) {
		return (table == null || table.columns().isEmpty()) ? UNKNOWN
				: new Relation(table.columns().stream().map((column) -> Output.of(table, column)).toList(), true);
	}

	public @Nullable Value find(String name) {
		for (Output column : this.columns) {
			if (column.name.equalsIgnoreCase(name)) {
				return column.value;
			}
		}
		return null;
	}

	/**
	 * Return the value at a position, which has no type if that is not known.
	 */
	public Value at(int index) {
		return (this.complete && index < this.columns.size()) ? this.columns.get(index).value : Value.untyped("");
	}

	private int copiesAt(int index) {
		return (index < this.columns.size()) ? this.columns.get(index).copies : 1;
	}

	/**
	 * Return these columns with other numbers of {@link Output#copies()}.
	 */
	public Relation withCopies(IntUnaryOperator copies) {
		return new Relation(IntStream.range(0, this.columns.size())
			.mapToObj((i) -> new Output(this.columns.get(i).name, this.columns.get(i).value, copies.applyAsInt(i),
					this.columns.get(i).label))
			.toList(), this.complete);
	}

	/**
	 * Return these columns where each may be NULL.
	 */
	public Relation optional() {
		return new Relation(this.columns.stream().map(Output::optional).toList(), this.complete);
	}

	/**
	 * Give the columns the names of a view or a table of WITH, if it has any.
	 */
	public Relation named(List<String> names) {
		return names.isEmpty() ? this
				: new Relation(IntStream.range(0, names.size())
					.mapToObj((i) -> new Output(names.get(i), at(i), copiesAt(i), names.get(i)))
					.toList(), true);
	}

	/**
	 * A column.
	 *
	 * @param name its name
	 * @param value its value
	 * @param copies how often it has one stored column, once the engine has merged the
	 * queries that it comes from
	 * @param label what PostgreSQL calls it, unless the engine is sure to call it the
	 * same
	 */
	public record Output(String name, Value value, int copies, @Nullable String label) {

		public Output(String name, Value value, int copies) {
			this(name, value, copies, null);
		}

		public Output(String name, Value value) {
			this(name, value, 1);
		}

		static Output of(Table table, Table.Column column) {
			String label = table.label(column);
			return new Output(column.name(), Value.of(column), 1, label.equals(column.name()) ? null : label);
		}

		/**
		 * Return what PostgreSQL calls it.
		 */
		public String shownName() {
			return (this.label != null) ? this.label : this.name;
		}

		Output optional() {
			return new Output(this.name, this.value.optional(), this.copies, this.label);
		}

	}

}
