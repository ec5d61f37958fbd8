package io.github.dqlite4j.jdbc.internal.translation.text;

import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Difference;

/**
 * Ignores the blanks at the end of an older {@code CHAR(n)} in tests for equality, and
 * those of a {@code VARCHAR} that is joined with {@linkplain CharValues a new one}. Their
 * values are stored as they are given, so {@code code = 'AB'} becomes
 * {@code code IN ('AB', 'AB ')} for a {@code CHAR(3)}. A value that fills its column
 * keeps the plain SQL.
 */
public final class PaddedTexts {

	/**
	 * In a wider column, a value is looked for as it is given, trimmed and fully padded.
	 */
	private static final int MOST_PADDINGS = 32;

	private static final int WIDEST = 255;

	/**
	 * Flags and UUIDs fill their columns, and their joins should stay plain lookups.
	 */
	private static final Set<Integer> FILLED_WIDTHS = Set.of(1, 32, 36);

	private PaddedTexts() {
	}

	/**
	 * Return whether a column is a {@code CHAR(n)} that may hold its blanks.
	 */
	public static boolean isPadded(Table.Column column) {
		return column.type().kind() == Kind.TEXT && column.lacksForm(StoredForm.CHAR);
	}

	/**
	 * Warn where the driver can't see whether values fill their column.
	 */
	public static void noteUnseenValues(Table.@Nullable Column column) {
		if (column != null && isPadded(column) && !FILLED_WIDTHS.contains(column.type().size())) {
			Difference.PADDING.appliesTo(column.fullName());
		}
	}

	/**
	 * Return the n of a {@code CHAR(n)} whose blanks are ignored, and otherwise 0.
	 */
	private static int width(Context context, Value value) {
		return (value.column() != null && !context.isInSchema()
				&& (isPadded(value.column()) || CharValues.isChar(value)) && value.type().size() <= WIDEST)
						? Math.max(value.type().size(), 0) : 0;
	}

	/**
	 * Return whether a column may hold a literal or parameter with other blanks.
	 */
	public static boolean apply(Context context, Value column, Value value) throws SQLException {
		if (value.type().keepsText() && String.valueOf(value.text()).endsWith(" ")) {
			// the blanks of 'AB '::text count
			return false;
		}
		int width = width(context, column);
		return width > 0 && !CharValues.isChar(column) && value.is(Kind.TEXT) && value.known() != null
				&& context.arguments().leavesBlanks(value.known(), width)
				&& !selectsPartialIndex(context, Objects.requireNonNull(column.column()), value);
	}

	/**
	 * The engine uses an index {@code WHERE state = 'NEW'} only for that very test.
	 */
	private static boolean selectsPartialIndex(Context context, Table.Column column, Value value) throws SQLException {
		Table table = context.table(null, column.table());
		boolean selects = table != null && table.indexes()
			.stream()
			.anyMatch((index) -> index.where() != null && index.where().uses(column.name())
					&& index.where()
						.walk()
						.stream()
						.anyMatch((part) -> part instanceof Expression.Literal literal
								&& literal.kind() == Expression.Literal.Kind.TEXT
								&& (value.text() == null || literal.value().equals(value.text()))));
		if (selects) {
			Difference.PADDING.appliesTo(column.fullName());
		}
		return selects;
	}

	/**
	 * Return whether fields of rows such as {@code (code, id) > (?, ?)} could differ in
	 * their blanks, and warn of that. The engine finds a row in an index only as it is
	 * written.
	 */
	public static boolean stayAsStored(Context context, List<Value> fields) throws SQLException {
		Value column = fields.get(0);
		for (Value field : fields.subList(1, fields.size())) {
			if (apply(context, column, field)
					|| areJoined(context, column, field) && !CharValues.isChar(column) && !CharValues.isChar(field)) {
				Difference.PADDING.appliesTo("A comparison of rows");
				return true;
			}
		}
		return false;
	}

	public static List<String> spellings(Context context, int width, Value value) throws SQLException {
		Set<String> spellings = new LinkedHashSet<>(List.of(value.sql()));
		for (int length = 0; length <= width; length += (width > MOST_PADDINGS) ? width : 1) {
			spellings.add(padded(context, value, length));
		}
		return List.copyOf(spellings);
	}

	/**
	 * Return a literal or parameter with just the blanks that give it a length.
	 */
	public static String padded(Context context, Value value, int length) throws SQLException {
		return context.derive(value, (given) -> {
			String text = StoredForm.withoutBlanks(TypedText.plain(given).toString());
			return text + " ".repeat(Math.max(length - text.codePointCount(0, text.length()), 0));
		});
	}

	/**
	 * Return whether blanks are ignored between two texts, neither of which is in hand.
	 */
	public static boolean areJoined(Context context, Value left, Value right) throws SQLException {
		int width = Math.max(width(context, left), width(context, right));
		Value other = CharValues.isChar(left) ? right : CharValues.isChar(right) ? left : null;
		if (other != null && (CharValues.isChar(other) || other.column() == null || keepsBlanks(other))) {
			return false;
		}
		// an older char(1) holds a blank where a new one is empty
		boolean isMixed = other != null && other.column() != null && isPadded(other.column());
		return width > 0 && (isMixed || !FILLED_WIDTHS.contains(width)) && isPlainText(context, left)
				&& isPlainText(context, right);
	}

	private static boolean isPlainText(Context context, Value value) throws SQLException {
		return value.is(Kind.TEXT) && value.known() == null && !value.origin().has(Trait.COLLATE)
				&& value.indexed() == null
				&& (value.column() == null || context.storedType(value.column()).hasExactEquality());
	}

	/**
	 * Return the operands of such a join. Unlike {@code rtrim}, a collation lets the
	 * engine build an automatic index. In PostgreSQL the blanks of a {@code TEXT} count,
	 * but not those of a {@code VARCHAR}.
	 */
	public static List<String> joined(Context context, Value left, Value right) {
		if (keepsBlanks(left) || keepsBlanks(right)) {
			return Stream.of(left, right)
				.map((value) -> keepsBlanks(value) ? value.sql() : "rtrim(" + value.sql() + ")")
				.toList();
		}
		return List.of(context.origins().add(Addition.PADDED_COLLATION, "(" + left.sql() + ") COLLATE RTRIM"),
				right.sql());
	}

	private static boolean keepsBlanks(Value value) {
		return value.column() != null && value.column().declaredType().equalsIgnoreCase("TEXT");
	}

	/**
	 * Return the condition by which an index finds the partners in such a join. Only a
	 * list lets it use its further columns.
	 */
	public static @Nullable String partners(Context context, Value rows, Value other) {
		if (keepsBlanks(rows)) {
			return null;
		}
		String text = "rtrim(" + other.sql() + ")";
		if (Objects.requireNonNull(rows.column()).use() == Table.Use.BEFORE_OTHERS) {
			return blanks(context, rows, other).map((blanks) -> text + " || " + blanks)
				.collect(Collectors.joining(", ", rows.sql() + " IN (", ")"));
		}
		// the engine must expect fewer rows than of an automatic index
		return "likelihood(%1$s >= %2$s, 0.002) AND likelihood(%1$s < %2$s || '!', 0.002)".formatted(rows.sql(), text);
	}

	/**
	 * Like {@link #partners}, for IN with a query.
	 */
	public static String among(Context context, Value rows, Value item, String query) {
		return rows.sql() + " IN (WITH dqlite_items(item) AS (" + query
				+ ") SELECT rtrim(item) || column1 FROM dqlite_items, (VALUES "
				+ blanks(context, rows, item).collect(Collectors.joining("), (", "(", ")")) + "))";
	}

	private static Stream<String> blanks(Context context, Value left, Value right) {
		return IntStream.rangeClosed(0, Math.max(width(context, left), width(context, right)))
			.mapToObj((count) -> Quoting.literal(" ".repeat(count)));
	}

}
