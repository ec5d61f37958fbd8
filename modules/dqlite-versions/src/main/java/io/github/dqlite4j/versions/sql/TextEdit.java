package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.versions.internal.storage.Literals;

/**
 * Rewrites SQL token by token, from start to end. Tables that the database does not
 * contain, or not in the requested state, become common table expressions, which hide a
 * table of the same name.
 */
final class TextEdit {

	/**
	 * The tokens that can follow a table and are not an alias.
	 */
	static final Set<String> CLAUSES = Set.of("where", "join", "inner", "left", "right", "full", "cross", "natural",
			"on", "using", "group", "order", "limit", "union", "except", "intersect", "having", "window", "offset",
			"fetch", "returning", ",", ")", ";");

	/**
	 * The words that end the condition of a query.
	 */
	static final Set<String> AFTER_CONDITION = Set.of("group", "having", "window", "order", "limit", "offset", "fetch",
			"union", "except", "intersect");

	private final SqlText text;

	private final Map<String, String> tables = new LinkedHashMap<>();

	private final StringBuilder edited = new StringBuilder();

	private int done;

	TextEdit(SqlText text) {
		this.text = text;
	}

	/**
	 * Replace tokens.
	 * @param first the index of the first token
	 * @param last the index of the last token
	 */
	void replace(int first, int last, String replacement) throws SQLException {
		this.edited.append(this.text.sql(), this.done, this.text.token(first).start()).append(replacement);
		this.done = this.text.token(last).end();
	}

	boolean hasTable(String name) {
		return this.tables.containsKey(Quoting.name(Literals.lowerCase(name)));
	}

	/**
	 * Define a table by a query.
	 * @return whether the table was not defined before
	 */
	boolean putTable(String name, String query) {
		return this.tables.put(Quoting.name(Literals.lowerCase(name)), query) == null;
	}

	void moveToEnd(String name) {
		String key = Quoting.name(Literals.lowerCase(name));
		this.tables.put(key, this.tables.remove(key));
	}

	/**
	 * Replace a table and what follows it, such as {@code AS OF ref}, with the rows of a
	 * query.
	 * @param first the index of the table's name
	 * @param last the index of the last token to replace
	 */
	void putTable(int first, int last, String query) throws SQLException {
		String table = this.text.token(first).name();
		String name = Literals.lowerCase(table) + " " + this.tables.size();
		putTable(name, query);
		boolean named = last + 1 < this.text.tokens().size()
				&& !CLAUSES.contains(this.text.token(last + 1).text().toLowerCase(Locale.ROOT));
		replace(first, last, named ? Quoting.name(name) : Quoting.name(name) + " AS " + Quoting.name(table));
	}

	String result() throws SQLException {
		String sql = this.edited + this.text.sql().substring(this.done);
		if (!this.tables.isEmpty()) {
			int query = query();
			boolean with = this.text.has(query, "with");
			int begin = with ? this.text.token(this.text.has(query + 1, "recursive") ? query + 1 : query).end()
					: this.text.token(query).start();
			String expressions = this.tables.entrySet()
				.stream()
				.map((table) -> table.getKey() + " AS (" + table.getValue() + ")")
				.collect(Collectors.joining(", "));
			sql = sql.substring(0, begin) + (with ? " " : "WITH ") + expressions + (with ? ", " : " ")
					+ sql.substring(begin);
		}
		return sql;
	}

	/**
	 * Return the index of the token where the query begins.
	 */
	private int query() throws SQLException {
		int first = !this.text.has(0, "explain") ? 0 : this.text.has(1, "query") ? 3 : 1;
		return this.text.has(first, "create") ? this.text.indexOf("as", first) + 1 : first;
	}

}
