package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * Replaces the declared types {@code BOOLEAN}, {@code DATE}, {@code DATETIME} and {@code
 * TIMESTAMP} with equivalent ones that the engine does not treat specially.
 * <p>
 * Released engines convert the values of columns with exactly these types: they send NULL
 * as 0 or an empty text, and a value of another storage class, such as the text
 * {@code 'true'} in a BOOLEAN column, crashes the node that reads it, and then the next
 * leader (see {@code value_type} in the engine's {@code query.c}). The driver therefore
 * creates {@code BOOLEAN} as {@code BOOL}, {@code DATE} as {@code DATE(10)}, {@code
 * DATETIME} as {@code DATETIME(9)} and {@code TIMESTAMP} as {@code TIMESTAMP(9)}. The
 * affinity remains NUMERIC, and the metadata reports the same JDBC types.
 * <p>
 * Only CREATE TABLE and ALTER TABLE are rewritten: views, CREATE TABLE AS SELECT, CAST
 * and virtual tables do not declare such types.
 */
final class DeclaredTypeGuard {

	private static final Map<String, String> REPLACEMENTS = Map.of("BOOLEAN", "BOOL", "DATE", "DATE(10)", "DATETIME",
			"DATETIME(9)", "TIMESTAMP", "TIMESTAMP(9)");

	/**
	 * The engine ignores the quotes around a type, and everything after the closing
	 * quote.
	 */
	private static final Pattern TYPE = Pattern.compile(
			"([\"'`\\[]?)(BOOLEAN|DATE|DATETIME|TIMESTAMP)(?!\\w)[\"'`\\]]?(.*)",
			Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

	private DeclaredTypeGuard() {
	}

	/**
	 * Replace the types of a table.
	 */
	static void put(TableDefinition table, Splice text) {
		for (TableDefinition.Column column : table.columns()) {
			Matcher type = TYPE.matcher(column.declaredType());
			if (type.matches() && (type.group(3).isEmpty() || !type.group(1).isEmpty())) {
				text.put(column.type().place(),
						type.group(3).isEmpty() ? REPLACEMENTS.getOrDefault(type.group(2).toUpperCase(Locale.ROOT), "")
								: type.group(2) + type.group(3));
			}
		}
	}

}
