package io.github.dqlite4j.jdbc.internal.translation.model;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * The queries with which versions read rows as a table has stored them. They are not
 * translated, and their columns have the types of that table.
 */
public final class StoredRows {

	private static final String NAME = "dqlite_version";

	private static final Pattern DECIMALS = Pattern.compile("SELECT /\\* decimals ([0-9a-f ]*+)\\*/");

	private StoredRows() {
	}

	/**
	 * Return a comment for the first SELECT of a history view. It names the columns that
	 * have always been numbers, and were at some time stored as texts. Their present type
	 * does not tell that.
	 */
	public static String markDecimals(List<String> columns) {
		return columns.isEmpty() ? ""
				: columns.stream().map(StoredRows::hex).collect(Collectors.joining(" ", " /* decimals ", " */"));
	}

	/**
	 * Return which columns {@link #markDecimals} has named in the query of a view.
	 */
	public static Predicate<String> markedDecimals(Query view) {
		Matcher mark = DECIMALS.matcher(view.place().text());
		List<String> decimals = mark.lookingAt() ? List.of(mark.group(1).split(" ")) : List.of();
		return (column) -> decimals.contains(hex(column));
	}

	private static String hex(String column) {
		return HexFormat.of().formatHex(column.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Return a query for a table of WITH that tells the types of its columns. They are in
	 * a part that nothing reads, so the query also runs verbatim.
	 * @param columns their definitions, as in {@code CREATE TABLE}
	 * @param select the query, which must begin with SELECT
	 */
	public static String declare(List<String> columns, String select) {
		return "WITH " + NAME + " AS (VALUES (" + Quoting.literal(String.join(", ", columns)) + ")) " + select;
	}

	/**
	 * Return the columns that a query declares, or {@code null} if it does not.
	 */
	public static @Nullable Table declaredBy(Query query) throws SQLException {
		if (query.with().size() == 1 && query.with().get(0).name().equals(NAME)
				&& query.with().get(0).query().parts().get(0) instanceof Query.Values values
				&& values.rows().get(0).items().get(0) instanceof Expression.Literal columns) {
			return table(columns.value());
		}
		return null;
	}

	/**
	 * Return the table of such a query.
	 * @param columns their definitions, with commas
	 */
	public static Table table(String columns) throws SQLException {
		return new Table("CREATE TABLE " + NAME + " (" + columns + ")", List.of());
	}

	/**
	 * Return whether a value is a column of such a query.
	 */
	public static boolean has(Value value) {
		return value.column() != null && has(value.column());
	}

	public static boolean has(Table.Column column) {
		return column.table().equals(NAME);
	}

}
