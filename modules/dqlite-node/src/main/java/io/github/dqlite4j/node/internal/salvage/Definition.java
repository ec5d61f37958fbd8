package io.github.dqlite4j.node.internal.salvage;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.node.internal.salvage.Records.Value;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code sqlite_schema}.
 *
 * @param type {@code table}, {@code index}, {@code view} or {@code trigger}
 * @param name its name
 * @param table the table to which it belongs
 * @param root the root of its tree, or 0 if it has none
 * @param sql its statement, which is empty for the index of a constraint
 */
record Definition(String type, String name, String table, int root, String sql) {

	private static final int COLUMNS = 5;

	private static final Set<String> TYPES = Set.of("table", "index", "view", "trigger");

	private static final Set<String> CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

	/** A comment as the first group, or a quoted text or name, a word, or a sign. */
	private static final Pattern TOKEN = Pattern
		.compile("(?s)(--[^\\n]*|/\\*.*?(?:\\*/|\\z))|'[^']*'|\"[^\"]*\"|`[^`]*`|\\[[^]]*]|[\\w$[^\\x00-\\x7f]]+|\\S");

	/**
	 * Return the definition in a row, or {@code null} if it is none.
	 */
	static @Nullable Definition of(List<Value> row, Charset encoding) {
		if (row.size() != COLUMNS || !row.get(3).isInteger()) {
			return null;
		}
		String type = row.get(0).text(encoding);
		String name = row.get(1).text(encoding);
		String table = row.get(2).text(encoding);
		String sql = Objects.requireNonNullElse(row.get(4).text(encoding), "");
		if (type == null || name == null || table == null || !TYPES.contains(type)
				|| !(sql.regionMatches(true, 0, "CREATE", 0, "CREATE".length()) || sql.isEmpty())) {
			return null;
		}
		return new Definition(type, name, table, (int) row.get(3).number(), sql);
	}

	List<Value> withRoot(int newRoot, Charset encoding) {
		return List.of(Value.of(this.type, encoding), Value.of(this.name, encoding), Value.of(this.table, encoding),
				Value.of(newRoot), this.sql.isEmpty() ? Value.NULL : Value.of(this.sql, encoding));
	}

	boolean isTable() {
		return this.type.equals("table");
	}

	/**
	 * Return whether it is an index or a trigger, which needs its table.
	 */
	boolean isDependent() {
		return !isTable() && !this.type.equals("view");
	}

	/**
	 * Return the name of the table as SQLite compares it, which only folds ASCII.
	 */
	String tableKey() {
		StringBuilder key = new StringBuilder();
		this.table.chars().forEach((each) -> key.append((char) ((each < 0x80) ? Character.toLowerCase(each) : each)));
		return key.toString();
	}

	boolean hasRowIds() {
		return isTable() && !tokens(0).contains("WITHOUT");
	}

	/**
	 * Count the columns of a table. A row has fewer values if columns were added since.
	 */
	int columns() {
		List<String> tokens = tokens(1);
		int columns = 1;
		for (int i = 1; i < tokens.size(); i++) {
			columns += (tokens.get(i - 1).equals(",") && !CONSTRAINTS.contains(tokens.get(i))) ? 1 : 0;
		}
		return columns;
	}

	/**
	 * Return the tokens after the first parenthesis that are within so many of them.
	 */
	private List<String> tokens(int wantedDepth) {
		List<String> tokens = new ArrayList<>();
		int depth = 0;
		boolean hasBegun = false;
		for (Matcher token = TOKEN.matcher(this.sql); token.find();) {
			String text = token.group();
			if (text.equals("(") || text.equals(")")) {
				depth += text.equals("(") ? 1 : -1;
				hasBegun = true;
			}
			else if (hasBegun && depth == wantedDepth && token.group(1) == null) {
				tokens.add(text.toUpperCase(Locale.ROOT));
			}
		}
		return tokens;
	}

}
