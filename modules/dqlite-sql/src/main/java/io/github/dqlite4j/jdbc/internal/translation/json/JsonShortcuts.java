package io.github.dqlite4j.jdbc.internal.translation.json;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Shortcuts;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;

/**
 * The {@link Shortcuts} for the keys of a column. Since their NULL means that they don't
 * know, they say 0 for a missing key, which no text equals.
 * <p>
 * {@code doc -> 'a' ->> 'b'} becomes
 * {@code nullif(coalesce(dqlite_quick_json_text(doc, 'a', 'b'), CASE … END), 0)}.
 */
final class JsonShortcuts {

	private JsonShortcuts() {
	}

	/**
	 * Shorten the text at some keys of a document.
	 */
	static String text(Context context, Value document, List<Value> keys, String general) {
		List<String> path = keys.stream().allMatch(JsonShortcuts::isKey) ? pathOf(context, document, general) : null;
		if (path == null) {
			return general;
		}
		keys.forEach((key) -> path.add(key.sql()));
		return orNull("json_text", path, general);
	}

	/**
	 * Shorten a part of a column for a test of its content. It keeps its blanks, and
	 * lacks SQLite's mark of JSON.
	 */
	static Value part(Context context, Value document) {
		List<String> path = pathOf(context, document, document.sql());
		return (path != null && path.size() > 1) ? document.withSql(orNull("json_part", path, document.sql()))
				: document;
	}

	/**
	 * Shorten the operator {@code ?}.
	 */
	static String has(Context context, Value document, Value key, String general) {
		return (isKey(key) && pathOf(context, document, general) != null)
				? Shortcuts.before("json_has", List.of(part(context, document).sql(), key.sql()), general) : general;
	}

	private static String orNull(String name, List<String> path, String general) {
		return "nullif(" + Shortcuts.before(name, path, general) + ", 0)";
	}

	private static boolean isKey(Value key) {
		return key.known() != null && key.is(Kind.TEXT);
	}

	/**
	 * Return the SQL of a column and of the keys that lead from it to a document, or
	 * {@code null} for any other document.
	 */
	private static @Nullable List<String> pathOf(Context context, Value document, String general) {
		Expression node = document.origin().node();
		if (!document.is(Kind.JSON) || !Shortcuts.apply(context, document, general)) {
			return null;
		}
		if (document.column() != null) {
			return new ArrayList<>(List.of(document.sql()));
		}
		// if no rule has changed the steps, each is its own SQL
		if (node == null || !document.sql().equals(node.place().text())) {
			return null;
		}
		List<String> path = new ArrayList<>();
		while (node.bare() instanceof Expression.Binary step && step.operator().equals("->")
				&& step.right() instanceof Expression.Literal key && key.place().text().startsWith("'")) {
			path.addFirst(key.place().text());
			node = step.left();
		}
		path.addFirst(node.place().text());
		return (node.bare() instanceof Expression.Name) ? path : null;
	}

}
