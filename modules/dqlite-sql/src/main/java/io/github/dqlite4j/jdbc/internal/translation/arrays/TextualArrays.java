package io.github.dqlite4j.jdbc.internal.translation.arrays;

import java.sql.SQLException;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Difference;

/**
 * The rules for a column that is declared like {@code TEXT ARRAY}, without brackets.
 * Stored without its named CHECK, it holds any text. So statements that were written for
 * a text still run on such an array, where others are refused.
 */
public final class TextualArrays {

	private TextualArrays() {
	}

	/**
	 * Return whether a value is such a column.
	 */
	static boolean is(Context context, Value value) throws SQLException {
		Table.Column column = value.is(Kind.ARRAY) ? value.column() : null;
		Table table = (column != null) ? context.table(null, column.table()) : null;
		return column != null && table != null && table.view() == null
				&& TableDefinition.parse(table.sql())
					.columns()
					.stream()
					.filter((each) -> each.name().equalsIgnoreCase(column.name()))
					.flatMap((each) -> each.constraints().stream())
					.anyMatch((constraint) -> ArrayType.TEXTUAL.equals(constraint.name()));
	}

	/**
	 * Return such a column as the text of its JSON, with a warning, and any other value
	 * as it is.
	 */
	public static Value asText(Context context, Value value) throws SQLException {
		if (!is(context, value)) {
			return value;
		}
		Difference.ARRAY_AS_TEXT.appliesTo(Objects.requireNonNull(value.column()).fullName());
		return Value.of(value.sql(), Kind.TEXT);
	}

	/**
	 * Return an array as PostgreSQL casts it to a text: <code>{a,"b c",NULL}</code>.
	 */
	static Value cast(Context context, Value array) throws SQLException {
		String element = ArrayValues.text(context, ArrayValues.element(ArrayValues.type(array), "member.atom"));
		String quoted = "iif(text = '' OR upper(text) = 'NULL' OR text GLOB '*[{},\"\\ ' || char(9, 10, 11, 12, 13) || ']*', "
				+ "'\"' || replace(replace(text, '\\', '\\\\'), '\"', '\\\"') || '\"', text)";
		return Value.of(ArrayValues.overElements(array, "NULL", "SELECT '{' || ifnull(group_concat(ifnull(" + quoted
				+ ", 'NULL')), '') || '}' FROM (SELECT " + element + " AS text FROM json_each(dqlite_left) AS member)"),
				Kind.TEXT);
	}

	/**
	 * Return a text that sorts as an array does: element by element, with NULL last.
	 * Texts are compared by code point.
	 */
	public static String sortKey(Context context, Value array) throws SQLException {
		Kind elements = ArrayValues.type(array).elements().kind();
		if (elements == Kind.INTEGER || !is(context, array)) {
			return ArrayValues.sortKey(array);
		}
		return (!ArrayValues.isPlain(ArrayValues.type(array)) || !ArrayValues.type(array)
			.labels()
			.isEmpty()) ? asText(context, array).sql() : ArrayValues.overElements(array, "NULL",
					"SELECT ifnull(group_concat(iif(atom ISNULL, '2', '1' || hex(atom) || '00'), ''), '') FROM json_each(dqlite_left)");
	}

}
