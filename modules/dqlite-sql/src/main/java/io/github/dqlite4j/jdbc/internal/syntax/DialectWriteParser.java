package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;

/**
 * Parses the clauses of INSERT, UPDATE and DELETE that only other databases have.
 */
final class DialectWriteParser {

	private final Cursor cursor;

	private final QueryParser queries;

	private final ExpressionParser expressions;

	DialectWriteParser(Cursor cursor, QueryParser queries) {
		this.cursor = cursor;
		this.queries = queries;
		this.expressions = queries.expressions();
	}

	/**
	 * Read USING of a DELETE, and its condition.
	 */
	void deleteUsing() throws SQLException {
		int start = this.cursor.take().start();
		int tables = this.cursor.start();
		this.queries.tables();
		this.queries.condition("WHERE");
		this.cursor.foreign(new DialectClause.DeleteUsing(this.cursor.since(start), this.cursor.since(tables)));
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
		this.cursor
			.foreign(new DialectClause.DeleteJoined(this.cursor.since(start), target, name, this.cursor.since(tables)));
	}

	/**
	 * Return whether MySQL's joins follow the table of an UPDATE.
	 */
	boolean isAtJoin() {
		return isAtJoin(0) || !this.cursor.is(0, "SET") && isAtJoin(1);
	}

	private boolean isAtJoin(int ahead) {
		return this.cursor.is(ahead, ',')
				|| Stream.of("JOIN", "INNER", "LEFT").anyMatch((word) -> this.cursor.is(ahead, word));
	}

	/**
	 * Read the rest of an UPDATE with joins, which changes only its first table.
	 */
	void updateJoined(Query.Source target) throws SQLException {
		int start = this.cursor.start();
		String alias = this.cursor.alias();
		String name = Objects.requireNonNullElse(alias, Objects.requireNonNullElse(target.alias(), target.name()));
		List<Place> tables = new ArrayList<>();
		List<Expression> conditions = new ArrayList<>();
		boolean outer = false;
		while (isAtJoin(0)) {
			outer |= this.cursor.skip("LEFT", "OUTER") || this.cursor.skip("LEFT");
			Cursor.require(this.cursor.skip("JOIN") || this.cursor.skip("INNER", "JOIN") || this.cursor.skip(','));
			int table = this.cursor.start();
			this.queries.source();
			tables.add(this.cursor.since(table));
			addCondition("ON", conditions);
		}
		Place joins = this.cursor.since(target.place().start());
		this.cursor.expect("SET");
		List<Statement.Assignment> assignments = new ArrayList<>();
		do {
			if (this.cursor.is(1, '.') && !this.cursor.name().equalsIgnoreCase(name)) {
				throw this.cursor.unsupported("An UPDATE that changes a joined table",
						"Name the changed table first, and change one table in each statement");
			}
			this.cursor.skip('.');
			String column = this.cursor.name();
			this.cursor.note(Role.COLUMN);
			this.cursor.expect('=');
			assignments.add(new Statement.Assignment(List.of(column), this.expressions.expression()));
		}
		while (this.cursor.skip(','));
		if (outer) {
			Expression where = this.queries.condition("WHERE");
			this.cursor.foreign(new DialectClause.UpdateOuterJoined(this.cursor.since(joins.start()), target.place(),
					name, joins, assignments, where));
			return;
		}
		addCondition("WHERE", conditions);
		this.cursor
			.foreign(new DialectClause.UpdateJoined(this.cursor.since(start), alias, tables, conditions, assignments));
	}

	private void addCondition(String word, List<Expression> conditions) throws SQLException {
		Expression condition = this.queries.condition(word);
		if (condition != null) {
			conditions.add(condition);
		}
	}

	/**
	 * Read OVERRIDING SYSTEM VALUE, or the comment that it was rewritten to.
	 * @return whether it stands here
	 */
	boolean overriding() {
		int start = this.cursor.start();
		if (this.cursor.skip("OVERRIDING", "SYSTEM", "VALUE")) {
			this.cursor.foreign(new DialectClause.Overriding(this.cursor.since(start)));
			return true;
		}
		return this.cursor.place(this.cursor.previousEnd(), start).text().contains(DialectClause.Overriding.COMMENT);
	}

	/**
	 * Note the rows of an upsert, which were read last, if they end with their FROM.
	 * @param rows the query that was read last
	 */
	void endJoins(Query rows) {
		if (rows.order().isEmpty() && rows.limit().isEmpty()
				&& rows.parts().get(rows.parts().size() - 1) instanceof Query.Select select
				&& !select.from().sources().isEmpty() && select.where() == null && select.groups().isEmpty()
				&& select.having() == null && select.windows().isEmpty()) {
			this.cursor.foreign(new DialectClause.OpenJoin(this.cursor.previous()));
		}
	}

	/**
	 * Read {@code ON CONSTRAINT} as the target of a conflict, if it follows.
	 */
	void constraint(Query.Source table) {
		int start = this.cursor.start();
		if (this.cursor.skip("ON", "CONSTRAINT")) {
			String name = this.cursor.name();
			this.cursor.foreign(new DialectClause.OnConstraint(this.cursor.since(start), table, name));
		}
	}

	/**
	 * Read the rest of H2's {@code MERGE INTO t KEY (id) VALUES …}.
	 */
	void merge(int start) throws SQLException {
		Place verb = this.cursor.since(start);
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
			this.cursor.foreign(new DialectClause.Redundant(this.cursor.since(keyStart)));
		}
		endJoins(this.queries.query());
		this.cursor.foreign(new DialectClause.MergeByKey(verb, table, columns, key, this.cursor.previous()));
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
		Place source = this.cursor.since(sourceStart);
		if (!this.cursor.skip("ON")) {
			throw this.cursor.unsupported("MERGE with a join behind USING", "Put the join into a subquery");
		}
		Expression matches = this.expressions.expression();
		if (this.cursor.skip("WHEN", "NOT", "MATCHED", "THEN", "INSERT")) {
			List<String> columns = this.cursor.names();
			this.cursor.expect("VALUES");
			Expression.Group row = this.expressions.group();
			if (this.cursor.isAtEnd()) {
				this.cursor.foreign(new DialectClause.MergeMissing(this.cursor.since(start), table, alias, source,
						matches, columns, row));
				return;
			}
		}
		throw this.cursor.unsupported("MERGE with more than WHEN NOT MATCHED THEN INSERT",
				"Use INSERT … ON CONFLICT (key) DO UPDATE SET column = excluded.column");
	}

}
