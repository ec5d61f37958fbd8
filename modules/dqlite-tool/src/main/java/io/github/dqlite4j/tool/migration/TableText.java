package io.github.dqlite4j.tool.migration;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * The text of a {@code CREATE TABLE} statement with its columns and constraints.
 *
 * @param sql the complete statement
 * @param head the text before the first column
 * @param parts the columns and constraints; empty for {@code CREATE TABLE … AS}
 */
record TableText(String sql, String head, List<Part> parts) {

	/**
	 * Constraints of other databases, which SQLite takes for the names of columns.
	 */
	private static final Set<String> FOREIGN_CONSTRAINTS = Set.of("KEY", "INDEX", "FULLTEXT", "SPATIAL", "EXCLUDE",
			"LIKE");

	private static final Set<String> NO_TYPE = Set.of("", "ANY", "UUID", "JSON", "JSONB", "BYTEA", "RAW");

	private static final Pattern KNOWN_TYPE = Pattern.compile(
			"INT|CHAR|CLOB|TEXT|BLOB|REAL|FLOA|DOUB|NUM|DEC|BOOL|BIT|DATE|TIME|YEAR|SERIAL|BINARY|IDENTITY|NATIONAL|LONG");

	static TableText parse(String sql) {
		TableDefinition table = TableDefinition.parse(sql);
		return new TableText(sql, sql.substring(0, table.body().start()),
				table.items().stream().map((item) -> Part.of(item, sql)).toList());
	}

	/**
	 * Return a statement with other columns and constraints.
	 * @param texts the columns and constraints; {@code null} for those to omit
	 */
	String with(@Nullable String[] texts) {
		return Arrays.stream(texts).filter(Objects::nonNull).collect(Collectors.joining(", ", this.head, ")"));
	}

	/**
	 * A column or constraint.
	 *
	 * @param start the position in the statement
	 * @param sql the text
	 * @param name the quoted name of the column, or {@code null} for a constraint
	 * @param type the first word of its type
	 */
	record Part(int start, String sql, @Nullable String name, String type) {

		static Part of(TableDefinition.Item item, String sql) {
			String text = item.span().of(sql);
			TableDefinition.Column column = item.column();
			if (column == null || new SqlTokens(text).isAny(FOREIGN_CONSTRAINTS)) {
				return new Part(item.span().start(), text, null, "");
			}
			return new Part(item.span().start(), text, Quoting.name(column.name()),
					new SqlTokens(column.declaredType()).text().toUpperCase(Locale.ROOT));
		}

		boolean hasUnknownType() {
			return !NO_TYPE.contains(this.type) && !KNOWN_TYPE.matcher(this.type).find();
		}

	}

}
