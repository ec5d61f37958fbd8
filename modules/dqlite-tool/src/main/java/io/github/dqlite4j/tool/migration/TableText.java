package io.github.dqlite4j.tool.migration;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * The text of a {@code CREATE TABLE} statement with its columns and constraints.
 *
 * @param sql the complete statement
 * @param head the text before the parenthesis
 * @param parts the columns and constraints; empty for {@code CREATE TABLE … AS}
 */
record TableText(String sql, String head, List<Part> parts) {

	private static final Set<String> CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN", "KEY",
			"INDEX", "FULLTEXT", "SPATIAL", "EXCLUDE", "LIKE");

	private static final Set<String> NO_TYPE = Set.of("", "CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "NOT", "NULL",
			"DEFAULT", "COLLATE", "REFERENCES", "GENERATED", "AS", "ANY", "UUID", "JSON", "JSONB", "BYTEA", "RAW");

	private static final Pattern KNOWN_TYPE = Pattern.compile(
			"INT|CHAR|CLOB|TEXT|BLOB|REAL|FLOA|DOUB|NUM|DEC|BOOL|BIT|DATE|TIME|YEAR|SERIAL|BINARY|IDENTITY|NATIONAL|LONG");

	static TableText parse(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd() && !tokens.is('(') && !tokens.isAny(Set.of("AS"))) {
			tokens.skipOne();
		}
		String head = sql.substring(0, tokens.start());
		List<Part> parts = new ArrayList<>();
		if (tokens.skip('(')) {
			do {
				int start = tokens.start();
				boolean constraint = tokens.isAny(CONSTRAINTS);
				String name = tokens.takeName();
				String type = constraint ? "" : tokens.text().toUpperCase(Locale.ROOT);
				while (!tokens.isAtEndOfItem()) {
					tokens.skipOne();
				}
				parts.add(new Part(start, sql.substring(start, tokens.previousEnd()),
						constraint ? null : '"' + name.replace("\"", "\"\"") + '"', type));
			}
			while (tokens.skip(','));
		}
		return new TableText(sql, head, parts);
	}

	/**
	 * Return a statement with other columns and constraints.
	 * @param texts the columns and constraints; {@code null} for those to omit
	 */
	String with(@Nullable String[] texts) {
		return Arrays.stream(texts).filter(Objects::nonNull).collect(Collectors.joining(", ", this.head + "(", ")"));
	}

	/**
	 * A column or constraint.
	 *
	 * @param start the position in the statement
	 * @param sql the text
	 * @param name the quoted name of the column, or {@code null} for a constraint
	 * @param type the first word after the name
	 */
	record Part(int start, String sql, @Nullable String name, String type) {

		boolean hasUnknownType() {
			return !NO_TYPE.contains(this.type) && !KNOWN_TYPE.matcher(this.type).find();
		}

	}

}
