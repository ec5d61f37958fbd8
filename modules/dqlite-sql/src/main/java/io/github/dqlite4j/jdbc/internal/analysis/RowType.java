package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a table or a query.
 *
 * @param fields those that are known
 * @param complete whether these are all, so that their positions are right
 * @param table the table, if they are its stored columns
 */
public record RowType(List<Field> fields, boolean complete, @Nullable Table table) {

	static final RowType UNKNOWN = new RowType(List.of(), false, null);

	/**
	 * Return the columns of a table. They are unknown if it is missing or virtual.
	 */
	public static RowType of(@Nullable Table table) {
		if (table == null || table.columns().isEmpty()) {
			return UNKNOWN;
		}
		List<Field> fields = new ArrayList<>(table.columns().size());
		for (Table.Column column : table.columns()) {
			fields.add(new Field(column.name(), Facts.of(table, column)));
		}
		return new RowType(fields, true, table);
	}

	/**
	 * Return some of these columns. The others count as unknown.
	 */
	public RowType only(Predicate<SqlType> test) {
		return new RowType(this.fields.stream().filter((field) -> test.test(field.facts.type())).toList(), false, null);
	}

	int indexOf(String name) {
		for (int i = 0; i < this.fields.size(); i++) {
			if (this.fields.get(i).name.equalsIgnoreCase(name)) {
				return i;
			}
		}
		return -1;
	}

	/**
	 * Return whether several columns have a name, as {@code id} in
	 * {@code SELECT a.id, b.id}.
	 */
	boolean repeats(String name) {
		return this.table == null
				&& this.fields.stream().filter((field) -> field.name.equalsIgnoreCase(name)).count() > 1;
	}

	/**
	 * Return what is known of the column at a position from 0.
	 */
	public Facts at(int index) {
		return (this.complete && index < this.fields.size()) ? this.fields.get(index).facts : Facts.UNKNOWN;
	}

	/**
	 * Give the columns the names that a view or a table of WITH lists, if it has any.
	 */
	RowType named(List<String> names) {
		return names.isEmpty() ? this : new RowType(
				IntStream.range(0, names.size()).mapToObj((i) -> new Field(names.get(i), at(i))).toList(), true, null);
	}

	RowType map(UnaryOperator<Facts> change) {
		return new RowType(this.fields.stream()
			.map((field) -> new Field(field.name, change.apply(field.facts), field.label))
			.toList(), this.complete, this.table);
	}

	/**
	 * A column.
	 *
	 * @param name what the engine calls it, such as {@code sum(qty)}
	 * @param facts what is known of its values
	 * @param label what PostgreSQL calls a calculated column without an alias, such as
	 * {@code sum}
	 */
	public record Field(String name, Facts facts, @Nullable String label) {

		/**
		 * Create a column that has one name.
		 */
		public Field(String name, Facts facts) {
			this(name, facts, null);
		}

		/**
		 * A keyword stays one, although {@code CAST(current_date AS text)} has that
		 * label.
		 */
		boolean hasLabel(Expression.Name wanted) {
			return wanted.name().equalsIgnoreCase(this.label) && NodeTypes.ofWord(wanted, false).equals(Facts.UNKNOWN);
		}
	}

}
