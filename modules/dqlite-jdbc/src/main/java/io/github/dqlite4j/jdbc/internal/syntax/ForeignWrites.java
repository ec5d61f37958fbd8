package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Respells the clauses of INSERT, UPDATE and DELETE that only other databases parse.
 */
final class ForeignWrites {

	private final Cursor cursor;

	private final QueryParser queries;

	private final ExpressionParser expressions;

	private final @Nullable TableKeys keys;

	ForeignWrites(Cursor cursor, QueryParser queries, @Nullable TableKeys keys) {
		this.cursor = cursor;
		this.queries = queries;
		this.expressions = queries.expressions();
		this.keys = keys;
	}

	private TableKeys keys() {
		if (this.keys == null) {
			throw new NotUnderstoodException();
		}
		return this.keys;
	}

	/**
	 * Read USING of a DELETE, and its condition.
	 */
	void deleteUsing() throws SQLException {
		int start = this.cursor.take().start();
		int tables = this.cursor.start();
		this.queries.tables();
		this.queries.condition("WHERE");
		String mark = this.cursor.is(0, "RETURNING") ? " AS " + Statement.Change.USING : "";
		this.cursor.respell(start,
				"WHERE EXISTS (SELECT 1" + mark + " FROM " + this.cursor.text(this.cursor.since(tables)) + ")");
	}

	/**
	 * Read the rest of MySQL's {@code DELETE a FROM t a JOIN …}.
	 */
	void deleteJoined() throws SQLException {
		int start = this.cursor.start();
		String name = this.cursor.name();
		this.cursor.expect("FROM");
		int tables = this.cursor.start();
		Query.Source target = this.queries.tables()
			.tables()
			.filter((source) -> name.equalsIgnoreCase(Objects.requireNonNullElse(source.alias(), source.name())))
			.findFirst()
			.orElseThrow(NotUnderstoodException::new);
		this.queries.condition("WHERE");
		this.cursor.respell(start, "FROM " + target.place().text() + " WHERE _rowid_ IN (SELECT "
				+ Quoting.identifier(name) + "._rowid_ FROM " + this.cursor.text(this.cursor.since(tables)) + ")");
	}

	/**
	 * Return whether MySQL's joins follow the table of an UPDATE.
	 */
	boolean isAtJoin() {
		int alias = (this.cursor.is(0, "JOIN") || this.cursor.is(0, "INNER") || this.cursor.is(0, "SET")
				|| this.cursor.is(0, ',')) ? 0 : 1;
		return this.cursor.is(alias, "JOIN") || this.cursor.is(alias, "INNER") || this.cursor.is(alias, ',');
	}

	/**
	 * Read the rest of an UPDATE with inner joins, which changes only its first table.
	 */
	void updateJoined(Query.Source target) throws SQLException {
		int start = this.cursor.start();
		String alias = this.cursor.alias();
		String name = Objects.requireNonNullElse(alias, Objects.requireNonNullElse(target.alias(), target.name()));
		List<String> tables = new ArrayList<>();
		List<String> conditions = new ArrayList<>();
		while (this.cursor.skip("JOIN") || this.cursor.skip("INNER", "JOIN") || this.cursor.skip(',')) {
			int table = this.cursor.start();
			this.queries.source();
			tables.add(this.cursor.text(this.cursor.since(table)));
			addCondition("ON", conditions);
		}
		this.cursor.expect("SET");
		List<String> assignments = new ArrayList<>();
		do {
			if (this.cursor.is(1, '.') && !this.cursor.name().equalsIgnoreCase(name)) {
				throw this.cursor.unsupported("An UPDATE that changes a joined table",
						"Name the changed table first, and change one table in each statement");
			}
			this.cursor.skip('.');
			String column = Quoting.identifier(this.cursor.name());
			this.cursor.expect('=');
			assignments.add(column + " = " + this.cursor.text(this.expressions.expression()));
		}
		while (this.cursor.skip(','));
		addCondition("WHERE", conditions);
		this.cursor.respell(start,
				((alias != null) ? "AS " + Quoting.identifier(alias) : "") + " SET " + String.join(", ", assignments)
						+ " FROM " + String.join(", ", tables)
						+ (conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions)));
	}

	private void addCondition(String word, List<String> conditions) throws SQLException {
		Expression condition = this.queries.condition(word);
		if (condition != null) {
			conditions.add("(" + this.cursor.text(condition) + ")");
		}
	}

	/**
	 * Read what may stand between the columns of an INSERT and its rows.
	 */
	void beforeRows() {
		int start = this.cursor.start();
		// a given value always takes the place of a generated one
		if (this.cursor.skip("OVERRIDING", "SYSTEM", "VALUE")) {
			this.cursor.respell(start, "");
		}
	}

	/**
	 * Read MySQL's {@code SET a = 1} as the row of an INSERT.
	 */
	void rowOfAssignments(int start, List<Statement.Assignment> assignments) throws SQLException {
		List<String> columns = new ArrayList<>();
		List<String> values = new ArrayList<>();
		for (Statement.Assignment assignment : assignments) {
			columns.addAll(assignment.columns());
			values.add(this.cursor.text(assignment.value()));
		}
		this.cursor.respell(start, "(" + ForeignQueries.list(columns) + ") VALUES (" + String.join(", ", values) + ")");
	}

	/**
	 * The engine would take the ON of a conflict for that of a join.
	 * @param rows the query that was read last
	 */
	void endJoins(Query rows) {
		if (rows.order().isEmpty() && rows.limit().isEmpty()
				&& rows.parts().get(rows.parts().size() - 1) instanceof Query.Select select
				&& !select.from().sources().isEmpty() && select.where() == null && select.groups().isEmpty()
				&& select.having() == null && select.windows().isEmpty()) {
			this.cursor.append(" WHERE true");
		}
	}

	/**
	 * Read {@code ON CONSTRAINT} as the target of a conflict, if it follows.
	 */
	void constraint(Query.Source table) throws SQLException {
		int start = this.cursor.start();
		if (this.cursor.skip("ON", "CONSTRAINT")) {
			List<String> key = keys().key(table, this.cursor.name());
			this.cursor.respell(start, "(" + ForeignQueries.list(key) + ")");
		}
	}

	/**
	 * Replace MySQL's ON DUPLICATE KEY UPDATE, whose assignments were read last.
	 * @param alias the name of the new row, if it has one
	 */
	void duplicateKey(int start, @Nullable String alias, List<Statement.Assignment> assignments) throws SQLException {
		List<String> items = new ArrayList<>();
		Set<String> changed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Statement.Assignment assignment : assignments) {
			String value = this.cursor.text(assignment.value());
			String column = assignment.columns().get(0);
			items.add(Quoting.identifier(column) + " = " + withExcluded(value, alias, changed));
			if (!(assignment.value() instanceof Expression.Name same && same.qualifier() == null
					&& same.name().equalsIgnoreCase(column))) {
				changed.add(column);
			}
		}
		this.cursor.respell(start, "ON CONFLICT DO UPDATE SET " + String.join(", ", items));
	}

	private String withExcluded(String value, @Nullable String alias, Set<String> changed) throws SQLException {
		Splice text = new Splice(new Place(value, 0, value.length()));
		SqlTokens tokens = new SqlTokens(value);
		while (!tokens.isAtEnd()) {
			int start = tokens.start();
			boolean literal = tokens.type() == SqlToken.Type.LITERAL;
			String name = literal ? "" : tokens.takeName();
			if ((name.equals("excluded") || name.equalsIgnoreCase(alias)) && tokens.skip('.')) {
				String column = Quoting.identifier(tokens.takeName());

				text.put(new Place(value, start, tokens.previousEnd()), "excluded." + column);
			}
			else if (changed.contains(name) && !tokens.is('(')) {
				throw this.cursor.unsupported("ON DUPLICATE KEY UPDATE that reads " + name + " after changing it",
						"Repeat the new value of the column");
			}
			else if (name.isEmpty()) {
				tokens.next();
			}
		}
		return text.text();
	}

	/**
	 * Read the rest of H2's {@code MERGE INTO t KEY (id) VALUES …}.
	 */
	void merge(int start) throws SQLException {
		this.cursor.respell(start, "INSERT INTO");
		Query.Source table = this.queries.table(false);
		if (this.cursor.is(0, "USING") || this.cursor.is(1, "USING")) {
			mergeUsing(start, table);
			return;
		}
		List<String> columns = this.cursor.isAtQuery(1) ? List.of() : this.cursor.names();
		int keyStart = this.cursor.start();
		List<String> key = List.of();
		if (this.cursor.skip("KEY")) {
			key = this.cursor.names();
			this.cursor.respell(keyStart, "");
		}
		endJoins(this.queries.query());
		this.cursor.append(" ON CONFLICT (" + ForeignQueries.list(key.isEmpty() ? keys().key(table, null) : key)
				+ ") DO UPDATE SET " + assignedFromNewRow(columns.isEmpty() ? keys().columns(table) : columns));
	}

	/**
	 * Read the rest of a standard MERGE, which may only insert the missing rows.
	 */
	private void mergeUsing(int start, Query.Source table) throws SQLException {
		String alias = Objects.requireNonNullElse(this.cursor.alias(),
				Objects.requireNonNullElse(table.alias(), table.name()));
		this.cursor.expect("USING");
		int sourceStart = this.cursor.start();
		this.queries.source();
		String source = this.cursor.text(this.cursor.since(sourceStart));
		if (!this.cursor.skip("ON")) {
			throw this.cursor.unsupported("MERGE with a join behind USING", "Put the join into a subquery");
		}
		String matches = this.cursor.text(this.expressions.expression());
		if (this.cursor.skip("WHEN", "NOT", "MATCHED", "THEN", "INSERT")) {
			List<String> columns = this.cursor.names();
			this.cursor.expect("VALUES");
			String row = this.cursor.text(this.expressions.group()).strip();
			if (this.cursor.isAtEnd()) {
				this.cursor.respell(start, "INSERT INTO " + table.place().text()
						+ (columns.isEmpty() ? "" : " (" + ForeignQueries.list(columns) + ")") + " SELECT "
						+ row.substring(1, row.length() - 1) + " FROM " + source + " WHERE NOT EXISTS (SELECT 1 FROM "
						+ table.place().text() + " AS " + Quoting.identifier(alias) + " WHERE " + matches + ")");
				return;
			}
		}
		throw this.cursor.unsupported("MERGE with more than WHEN NOT MATCHED THEN INSERT",
				"Use INSERT … ON CONFLICT (key) DO UPDATE SET column = excluded.column");
	}

	private static String assignedFromNewRow(List<String> columns) {
		return columns.stream()
			.map(Quoting::identifier)
			.map((column) -> column + " = excluded." + column)
			.collect(Collectors.joining(", "));
	}

}
