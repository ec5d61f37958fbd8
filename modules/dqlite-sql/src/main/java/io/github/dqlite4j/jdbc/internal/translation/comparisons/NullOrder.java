package io.github.dqlite4j.jdbc.internal.translation.comparisons;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * Sorts NULL above all values, as PostgreSQL does. The engine reads an index in that
 * order only for the first term that varies, so a term that can't be NULL is left alone.
 * <p>
 * {@code ORDER BY qty} becomes {@code ORDER BY qty NULLS LAST}.
 */
public final class NullOrder {

	private NullOrder() {
	}

	/**
	 * Add the place of NULL to a term of ORDER BY, if it needs one.
	 */
	public static void put(Context context, Splice text, Expression term, Value value) {
		String words = words(context, term, value);
		if (!words.isEmpty()) {
			text.put(Query.behindDirection(term), words);
		}
	}

	public static String words(Context context, Expression term, Value value) {
		String words = (context.isQueryOrWrite() && !isNeverNull(value)) ? Query.nullsHighest(term) : "";
		if (!words.isEmpty()) {
			context.findings().note(Feature.NULL_ORDER);
		}
		return words;
	}

	public static boolean isNeverNull(Value value) {
		Table.Column column = value.column();
		return (column != null) ? column.required()
				: value.origin().isWord("rowid") || value.origin().isWord("_rowid_") || value.origin().isWord("ctid");
	}

}
