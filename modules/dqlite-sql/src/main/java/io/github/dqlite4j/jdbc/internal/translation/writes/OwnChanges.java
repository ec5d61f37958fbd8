package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * In PostgreSQL a write does not see its own changes. The engine changes one row after
 * the other, and each step sees those before it.
 * <p>
 * So {@code UPDATE t SET qty = (SELECT max(qty) FROM t x WHERE x.id < t.id)} gets
 * {@code FROM (SELECT NULL AS dqlite_dual)}. With a FROM, SQLite calculates all rows
 * before it changes one.
 */
public final class OwnChanges {

	private final Context context;

	private final Splice text;

	private final Query.Source target;

	private final boolean readByWith;

	/**
	 * Begin to watch a write whose WITH is translated.
	 */
	public OwnChanges(Context context, Splice text, Query.Source target) {
		this.context = context;
		this.text = text;
		this.target = target;
		this.readByWith = context.sources().stream().anyMatch(target.name()::equalsIgnoreCase);
	}

	/**
	 * Return the point from which on the other methods look at what was translated.
	 */
	public int mark() {
		return this.context.sources().size();
	}

	private boolean isReadSince(int mark) {
		List<String> read = this.context.sources().subList(mark, mark());
		return this.readByWith && !read.isEmpty() || read.stream().anyMatch(this.target.name()::equalsIgnoreCase);
	}

	/**
	 * With FROM, the engine calculates all new values before it changes a row.
	 */
	public void inSet(Statement.Change update, int mark) {
		if (!isReadSince(mark) || !update.from().sources().isEmpty() || this.context.sequences().needsQuery()) {
			return;
		}
		this.text.put(update.assignments().get(update.assignments().size() - 1).value().place().behind(),
				" FROM (SELECT NULL AS dqlite_dual)");
	}

	public void inReturning(List<Query.Item> items, int mark) {
		if (!items.isEmpty()) {
			doubt("RETURNING", items.get(0).place(), mark, "select that in another statement");
		}
	}

	public void inUpsert(Statement.Insert insert, Statement.Upsert upsert, int mark) {
		if (!upsert.assignments().isEmpty() && mayHaveSeveralRows(insert.query())) {
			doubt("DO UPDATE", upsert.assignments().get(0).value().place(), mark,
					"calculate the value in the inserted rows, and take it from excluded");
		}
	}

	private void doubt(String clause, Place place, int mark, String remedy) {
		if (isReadSince(mark)) {
			this.context.findings()
				.doubt("A subquery of " + clause + " may see what its statement has changed in " + this.target.name()
						+ ", unlike in PostgreSQL", place, remedy);
		}
	}

	private static boolean mayHaveSeveralRows(@Nullable Query query) {
		return query != null && (query.parts().size() > 1 || ((query.parts().get(0) instanceof Query.Select select)
				? !select.from().sources().isEmpty() : ((Query.Values) query.parts().get(0)).rows().size() > 1));
	}

	/**
	 * Return the key by which an INSERT may change a row twice, if the node should refuse
	 * that. Only SQLite and MySQL have an upsert without a key.
	 */
	public Statement.@Nullable Upsert checkedKey(Statement.Insert insert) {
		Statement.Upsert upsert = (insert.upserts().size() == 1) ? insert.upserts().get(0) : null;
		return (upsert != null && !upsert.key().isEmpty() && !upsert.assignments().isEmpty()
				&& this.context.checksOnNode() && mayHaveSeveralRows(insert.query())) ? upsert : null;
	}

	/**
	 * Return rows that fail if two of them have the same key.
	 * @param columns those that the rows have values for
	 */
	public String withoutRepeatedKey(String rows, List<String> columns, Statement.Upsert upsert,
			@Nullable String condition, Table table) {
		List<String> key = upsert.key()
			.stream()
			.map((term) -> term.place().text() + (StoredDecimals.occurIn(term, table) ? DecimalSql.COLLATION : ""))
			.toList();
		List<String> tests = new ArrayList<>(key.stream().map((term) -> "(" + term + ") NOTNULL").toList());
		if (condition != null) {
			tests.add("(" + condition + ")");
		}
		String keys = "SELECT 1 FROM (SELECT *" + omitted(columns, upsert, table) + " FROM dqlite_new) AS "
				+ Quoting.identifier(this.target.aliasOrName()) + " WHERE " + String.join(" AND ", tests) + " GROUP BY "
				+ String.join(", ", key) + " HAVING count(*) > 1";
		return "WITH dqlite_new(" + columns.stream().map(Quoting::identifier).collect(Collectors.joining(", "))
				+ ") AS MATERIALIZED (" + rows + ") SELECT * FROM dqlite_new WHERE CASE WHEN EXISTS (" + keys
				+ ") THEN dqlite_fail('21000', 'ON CONFLICT DO UPDATE would change a row twice, because two new rows "
				+ "have the same key. Remove the duplicates first') ELSE 1 END";
	}

	/**
	 * Return the result columns for the parts of a key that the rows leave to the table.
	 */
	private String omitted(List<String> columns, Statement.Upsert upsert, Table table) {
		List<String> used = Stream.concat(upsert.key().stream(), Stream.ofNullable(upsert.condition()))
			.flatMap((term) -> SqlTokens.all(term.place().text()).stream())
			.map(SqlToken::name)
			.toList();
		StringBuilder sql = new StringBuilder();
		for (Table.Column column : table.columns()) {
			if (used.stream().anyMatch(column.name()::equalsIgnoreCase)
					&& columns.stream().noneMatch(column.name()::equalsIgnoreCase)) {
				if (column.generated()) {
					this.context.findings()
						.doubt("An upsert of several rows by a generated column may change a row twice",
								upsert.key().get(0).place(), "send each row by itself, as in a batch");
				}
				sql.append(", %s AS %s".formatted(Objects.requireNonNullElse(column.defaultValue(), "NULL"),
						Quoting.identifier(column.name())));
			}
		}
		return sql.toString();
	}

}
