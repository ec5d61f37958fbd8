package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.PlainSqlite;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the values of an enum by the order of its labels, although they are stored as
 * texts.
 * <p>
 * {@code ORDER BY mood} becomes
 * {@code ORDER BY CASE mood WHEN 'sad' THEN 0 WHEN 'ok' THEN 1 END}.
 *
 * @param labels the labels
 * @param past whether the values are from versions, and so may have labels that were
 * renamed since
 */
public record EnumOrder(List<String> labels, boolean past) {

	public EnumOrder(List<String> labels) {
		this(labels, false);
	}

	public EnumOrder(Table.Column column) {
		this(column.labels(), StoredRows.has(column));
	}

	/**
	 * Return the order for ORDER BY, or {@code null} if a value is not of an enum.
	 */
	public static @Nullable EnumOrder forSorting(Value value) {
		Table.Column column = value.column();
		return (column != null && !column.labels().isEmpty()) ? new EnumOrder(column) : value.labels();
	}

	/**
	 * Return the order for comparisons, {@code min} and {@code max}, or {@code null}.
	 * Only the named enums of PostgreSQL have one: MySQL compares the texts.
	 */
	public static @Nullable EnumOrder forComparing(List<Value> values) {
		return values.stream()
			.map(Value::labels)
			.filter(Objects::nonNull)
			.reduce((first, next) -> first.past ? first : new EnumOrder(first.labels, next.past))
			.orElse(null);
	}

	/**
	 * Return the order of an expression that picks one of the values, or {@code null}.
	 * Beside other texts, an enum is a text.
	 */
	public static @Nullable EnumOrder forChoice(List<Value> values) {
		EnumOrder order = forComparing(values);
		return (order != null && values.stream().allMatch(order::fits)) ? order : null;
	}

	private boolean fits(Value value) {
		String literal = value.text();
		return (literal != null) ? this.labels.contains(literal)
				: value.labels() != null && this.labels.equals(value.labels().labels) || value.known() != null
						|| value.is(Kind.NULL);
	}

	/**
	 * Return the SQL for the position of a label.
	 */
	public String position(String label) {
		String position = SortKeys.ofLabel(label, this.labels);
		return !this.past ? position : "coalesce(" + position + ", iif((" + label + ") IS NULL, NULL, " + PlainSqlite
			.badPath(SqlState.INVALID_TEXT_REPRESENTATION,
					"A label that the enum no longer has cannot be sorted. Cast the column to text, or read that version with AS OF")
				+ "))";
	}

	/**
	 * Return the list of the labels that satisfy a comparison with one of them.
	 */
	public String labelsThatAre(String operator, String label) {
		return IntStream.range(0, this.labels.size())
			.mapToObj((i) -> "(" + i + ", " + Quoting.literal(this.labels.get(i)) + ")")
			.collect(Collectors.joining(", ", "(SELECT column2 FROM (VALUES ",
					") WHERE column1 " + operator + " " + position(label) + ")"));
	}

	public List<String> positions(List<Value> values) {
		return values.stream().map((value) -> position(value.sql())).toList();
	}

	/**
	 * Return the label at a position.
	 * @param position the SQL for the position
	 * @param sample a value of the enum
	 */
	public Value label(String position, Value sample) {
		return sample.derived(SortKeys.labelAt(position, this.labels)).sortedBy(this);
	}

	/**
	 * Return a literal or parameter if it is one of the labels.
	 */
	public Object checked(Object given, String type) throws SQLException {
		String label = TypedText.plain(given).toString();
		if (!this.labels.contains(label)) {
			throw SqlErrors.data("The value '" + SqlErrors.shorten(label) + "' is no label of " + type + ". Use one of "
					+ this.labels, SqlState.INVALID_TEXT_REPRESENTATION);
		}
		return label;
	}

}
