package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Spelling;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Writes the clauses of INSERT, UPDATE and DELETE that only other databases have.
 * <p>
 * {@code DELETE FROM u USING t WHERE t.id = u.t_id} becomes
 * {@code DELETE FROM u WHERE EXISTS (SELECT 1 AS dqlite_using FROM t WHERE t.id = u.t_id)}.
 */
final class DmlRewriter {

	private final DialectRewriter text;

	private final Catalog catalog;

	DmlRewriter(DialectRewriter text, Catalog catalog) {
		this.text = text;
		this.catalog = catalog;
	}

	/**
	 * Replace a spelling.
	 */
	void put(Spelling spelling) throws SQLException {
		if (spelling instanceof DialectClause.OpenJoin) {
			this.text.append(spelling.place(), " WHERE true");
		}
		else if (spelling instanceof DialectClause.IgnoredDuplicates) {
			this.text.append(spelling.place(), " ON CONFLICT DO NOTHING");
		}
		else if (spelling instanceof DialectClause.MergeByKey merge) {
			this.text.put(merge.place(), "INSERT INTO");
			this.text.append(merge.end(), upsert(merge));
		}
		else {
			this.text.put(spelling.place(), of(spelling));
		}
	}

	private String of(Spelling spelling) throws SQLException {
		if (spelling instanceof DialectClause.DeleteUsing delete) {
			return "WHERE EXISTS (SELECT 1 AS " + Statement.Change.USING + " FROM " + this.text.of(delete.tables())
					+ ")";
		}
		if (spelling instanceof DialectClause.DeleteJoined delete) {
			return "FROM " + delete.target().place().text() + " WHERE _rowid_ IN (SELECT "
					+ Quoting.identifier(delete.name()) + "._rowid_ FROM " + this.text.of(delete.tables()) + ")";
		}
		if (spelling instanceof DialectClause.UpdateJoined update) {
			return update(update);
		}
		if (spelling instanceof DialectClause.UpdateOuterJoined update) {
			return update(update);
		}
		if (spelling instanceof DialectClause.AssignedRow row) {
			return row(row.assignments());
		}
		if (spelling instanceof DialectClause.OnConstraint target) {
			return "(" + DialectRewriter.list(key(target.table(), target.name())) + ")";
		}
		return (spelling instanceof DialectClause.DuplicateKey update) ? upsert(update)
				: insert((DialectClause.MergeMissing) spelling);
	}

	private String update(DialectClause.UpdateJoined update) throws SQLException {
		List<String> assignments = new ArrayList<>();
		for (Statement.Assignment assignment : update.assignments()) {
			assignments.add(DialectRewriter.list(assignment.columns()) + " = " + this.text.of(assignment.value()));
		}
		List<String> tables = new ArrayList<>();
		for (Place table : update.tables()) {
			tables.add(this.text.of(table));
		}
		List<String> conditions = new ArrayList<>();
		for (Expression condition : update.conditions()) {
			conditions.add("(" + this.text.of(condition) + ")");
		}
		String alias = update.alias();
		return ((alias != null) ? "AS " + Quoting.identifier(alias) : "") + " SET " + String.join(", ", assignments)
				+ " FROM " + String.join(", ", tables)
				+ (conditions.isEmpty() ? "" : " WHERE " + String.join(" AND ", conditions));
	}

	private String update(DialectClause.UpdateOuterJoined update) throws SQLException {
		List<String> assignments = new ArrayList<>();
		StringBuilder values = new StringBuilder();
		for (Statement.Assignment assignment : update.assignments()) {
			String value = this.text.of(assignment.value());
			String name = "dqlite_value" + assignments.size();
			values.append(", ").append(value).append(" AS ").append(name);
			assignments.add(DialectRewriter.list(assignment.columns()) + " = "
					+ ((assignment.value() instanceof Expression.Literal) ? value : name));
		}
		Expression where = update.where();
		return update.table().text() + " AS dqlite_target SET " + String.join(", ", assignments) + " FROM (SELECT "
				+ Quoting.identifier(update.name()) + "._rowid_ AS dqlite_row" + values + " FROM "
				+ this.text.of(update.joins()) + ((where != null) ? " WHERE " + this.text.of(where) : "")
				+ ") AS dqlite_joined WHERE dqlite_target._rowid_ = dqlite_row";
	}

	private String row(List<Statement.Assignment> assignments) throws SQLException {
		List<String> columns = new ArrayList<>();
		List<String> values = new ArrayList<>();
		for (Statement.Assignment assignment : assignments) {
			columns.addAll(assignment.columns());
			values.add(this.text.of(assignment.value()));
		}
		return "(" + DialectRewriter.list(columns) + ") VALUES (" + String.join(", ", values) + ")";
	}

	private String upsert(DialectClause.DuplicateKey update) throws SQLException {
		List<String> items = new ArrayList<>();
		Set<String> changed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (Statement.Assignment assignment : update.assignments()) {
			String column = assignment.columns().get(0);
			items.add(Quoting.identifier(column) + " = "
					+ withExcluded(this.text.of(assignment.value()), update.alias(), changed));
			if (!(assignment.value() instanceof Expression.Name same && same.qualifier() == null
					&& same.name().equalsIgnoreCase(column))) {
				changed.add(column);
			}
		}
		return "ON CONFLICT DO UPDATE SET " + String.join(", ", items);
	}

	private static String withExcluded(String value, @Nullable String alias, Set<String> changed) throws SQLException {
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
				throw Unsupported.of("ON DUPLICATE KEY UPDATE that reads " + name + " after changing it",
						"Repeat the new value of the column");
			}
			else if (name.isEmpty()) {
				tokens.next();
			}
		}
		return text.text();
	}

	private String upsert(DialectClause.MergeByKey merge) throws SQLException {
		List<String> key = merge.key().isEmpty() ? key(merge.table(), null) : merge.key();
		List<String> columns = !merge.columns().isEmpty() ? merge.columns()
				: table(merge.table()).columns()
					.stream()
					.filter((column) -> !column.generated())
					.map(Table.Column::name)
					.toList();
		return " ON CONFLICT (" + DialectRewriter.list(key) + ") DO UPDATE SET "
				+ columns.stream()
					.map(Quoting::identifier)
					.map((column) -> column + " = excluded." + column)
					.collect(Collectors.joining(", "));
	}

	private String insert(DialectClause.MergeMissing merge) throws SQLException {
		String table = merge.table().place().text();
		String row = this.text.of(merge.row()).strip();
		return "INSERT INTO " + table
				+ (merge.columns().isEmpty() ? "" : " (" + DialectRewriter.list(merge.columns()) + ")") + " SELECT "
				+ row.substring(1, row.length() - 1) + " FROM " + this.text.of(merge.source())
				+ " WHERE NOT EXISTS (SELECT 1 FROM " + table + " AS " + Quoting.identifier(merge.alias()) + " WHERE "
				+ this.text.of(merge.matches()) + ")";
	}

	private List<String> key(Query.Source source, @Nullable String name) throws SQLException {
		List<String> key = table(source).key(name);
		if (key.isEmpty()) {
			throw SqlErrors.syntax("The table " + source.name() + " has no "
					+ ((name != null) ? "unique constraint " + name : "primary key") + ". Name the columns of the key",
					SqlState.UNDEFINED_OBJECT);
		}
		return key;
	}

	private Table table(Query.Source source) throws SQLException {
		Table table = this.catalog.table(source.schema(), source.name());
		if (table == null) {
			throw SqlErrors.syntax("no such table: " + source.name(), SqlState.UNDEFINED_TABLE);
		}
		return table;
	}

}
