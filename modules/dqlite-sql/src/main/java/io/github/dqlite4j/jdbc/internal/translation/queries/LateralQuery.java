package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * Translates a {@code LATERAL} query. In SQLite a query in FROM can't see the tables
 * before it, but the argument of {@code json_each} can. So the query becomes a correlated
 * subquery that packs its rows as JSON, and its columns unpack them. In outline: <pre>
 * SELECT x.n FROM t, LATERAL (SELECT n FROM u WHERE t_id = t.id LIMIT 3) x
 *
 * SELECT json_extract(x.value, '$[0]') FROM t, json_each((
 *     SELECT json_group_array(json_array(n)) FROM (SELECT n FROM u WHERE t_id = t.id LIMIT 3))) x
 * </pre> The query itself stays as it is, so it uses the same indexes as on its own.
 */
final class LateralQuery {

	/**
	 * Keeps a value of any storage class. {@code quote} writes all digits of a double,
	 * bytes are a list with their hex digits, and a text must not pass for JSON.
	 */
	private static final String PACKED = "CASE typeof(%1$s) WHEN 'text' THEN %1$s || '' WHEN 'real' THEN json(quote(%1$s)) "
			+ "WHEN 'blob' THEN json_array(hex(%1$s)) ELSE %1$s END";

	private final Context context;

	private final TranslatedQuery rows;

	LateralQuery(Context context, Query query, Scope scope) throws SQLException {
		if (query.limit()
			.stream()
			.flatMap((limit) -> limit.walk().stream())
			.anyMatch(Expression.Name.class::isInstance)) {
			throw Unsupported.of("LATERAL with a column in LIMIT or OFFSET",
					"Select row_number() OVER (ORDER BY …), and compare it with the column in ON");
		}
		Analysis.OfQuery analyzed = context.analysis().of(query);
		if (analyzed.traits().contains(Facts.Trait.COLLATE) && analyzed.row()
			.fields()
			.stream()
			.anyMatch((field) -> field.facts().collation() != null && field.facts().column() == null)) {
			throw Unsupported.of("COLLATE in a column of LATERAL", "Write it where the column is used");
		}
		context.findings().note(Feature.LATERAL);
		this.context = context;
		this.rows = TranslatedQuery.of(context, query, scope);
		if (!this.rows.relation().complete()) {
			throw Unsupported.of("LATERAL with a * whose columns are not known",
					"Check the name of the table, or list the columns");
		}
	}

	/**
	 * Return what takes the place of the query in FROM.
	 */
	String table() throws SQLException {
		StringJoiner names = new StringJoiner(", ");
		StringJoiner packed = new StringJoiner(", ");
		for (int i = 0; i < this.rows.relation().columns().size(); i++) {
			names.add("dqlite_" + i);
			packed.add(PACKED.formatted("dqlite_" + i));
		}
		return "json_each((WITH dqlite_lateral(%s) AS (%s) SELECT json_group_array(json_array(%s)) FROM dqlite_lateral))"
			.formatted(names, this.rows.writeAsTable((index, value) -> value.sql()), packed);
	}

	/**
	 * Return the only column of a series.
	 * @param alias that of {@link #table()}
	 */
	Value item(String alias) {
		return unpacked(this.rows.relation().at(0), null, alias + ".value", 0);
	}

	Relation relation(Query.Source source) {
		String row = Quoting.identifier(source.aliasOrName()) + ".value";
		List<Relation.Output> columns = new ArrayList<>();
		for (RowType.Field field : this.context.analysis().of(source).row().fields()) {
			Relation.Output inner = this.rows.relation().columns().get(columns.size());
			Value value = unpacked(inner.value(), field.facts().collation(), row, columns.size());
			columns.add(new Relation.Output(field.name(), value, 1,
					field.name().equals(inner.name()) ? inner.label() : field.name()));
		}
		return new Relation(columns, true);
	}

	/**
	 * JSON has lost the affinity and the collation of a column. A text gets both back. A
	 * number counts as calculated, so that the driver converts the text in
	 * {@code x.n = '5'}.
	 */
	private static Value unpacked(Value value, @Nullable String collation, String row, int index) {
		String item = "json_extract(" + row + ", '$[" + index + "]')";
		if (value.isNumber()) {
			return value.picked(item);
		}
		String sql = "coalesce(unhex(json_extract(" + row + ", '$[" + index + "][0]')), " + item + ")";
		if (value.column() == null || !value.is(Kind.TEXT)) {
			return value.withSql(sql);
		}
		return value.withSql("(CAST(" + sql + " AS TEXT)" + ((collation != null) ? " COLLATE " + collation : "") + ")");
	}

}
