package io.github.dqlite4j.jdbc.internal.translation.verbatim;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.jspecify.annotations.Nullable;

/**
 * Lets a verbatim write store a wide decimal with all digits, and in the spelling of its
 * column, because keys compare the texts. No value is rounded or refused.
 * <p>
 * For a {@code NUMERIC(30,2)}, {@code SET a = 10} becomes {@code SET a = '10.00'}. Other
 * values than literals need the node's functions, which a trigger lacks.
 *
 * @param rules the tables, and where the SQL will run
 * @param analysis the statement
 * @param edits receives the changes, each as a function of the SQL at its place
 */
record WrittenDecimals(VerbatimDecimals rules, Analysis analysis, Map<Place, UnaryOperator<String>> edits) {

	private static final Set<String> CHOICES = Set.of("COALESCE", "IFNULL");

	void collect(Statement tree) throws SQLException {
		if (tree instanceof Statement.Change change) {
			assign(table(change.target()), change.assignments());
		}
		else if (tree instanceof Statement.Insert insert && insert.query() != null) {
			Table table = table(insert.target());
			List<String> names = (insert.names() != null || table == null) ? insert.columns()
					: table.columns().stream().filter((column) -> !column.generated()).map(Table.Column::name).toList();
			rows(insert.query(), types(table, names));
			for (Statement.Upsert upsert : insert.upserts()) {
				assign(table, upsert.assignments());
			}
		}
	}

	private @Nullable Table table(Query.Source target) throws SQLException {
		return this.rules.find(target.schema(), target.name());
	}

	private static List<SqlType> types(@Nullable Table table, List<String> names) {
		return names.stream().map((name) -> {
			Table.Column column = (table != null && table.view() == null) ? table.column(name) : null;
			return (column != null) ? column.type() : SqlType.UNKNOWN;
		}).toList();
	}

	private void assign(@Nullable Table table, List<Statement.Assignment> assignments) {
		for (Statement.Assignment assignment : assignments) {
			List<SqlType> types = types(table, assignment.columns());
			Expression value = assignment.value().bare();
			if (value instanceof Expression.Subquery row && !row.exists()) {
				rows(row.query(), types);
			}
			else {
				row((value instanceof Expression.Group row) ? row.items() : List.of(value), types);
			}
		}
	}

	private void row(List<Expression> values, List<SqlType> types) {
		for (int i = 0; i < values.size() && values.size() == types.size(); i++) {
			SqlType type = types.get(i);
			if (!settle(values.get(i), type) && isRespelled(type)) {
				this.edits.put(values.get(i).place(), (sql) -> respelled(sql, type));
			}
		}
	}

	/**
	 * The columns of a query are respelled around it, where it does not matter whether
	 * they come from a star, an aggregate or a thousand rows of VALUES.
	 */
	private void rows(Query query, List<SqlType> types) {
		if (query.parts().size() == 1 && query.parts().get(0) instanceof Query.Values values
				&& values.rows().size() == 1) {
			row(values.rows().get(0).items(), types);
			return;
		}
		List<String> names = new ArrayList<>();
		List<String> results = new ArrayList<>();
		for (int i = 0; i < types.size(); i++) {
			SqlType type = types.get(i);
			String name = "c" + i;
			names.add(name);
			results.add((type.isWide() && !settle(query, i, type) && isRespelled(type)) ? respelled(name, type) : name);
		}
		if (!results.equals(names)) {
			// without WHERE, SQLite would take the ON of an upsert for that of a join
			this.edits.put(query.place(), (sql) -> "WITH dqlite_rows(" + String.join(", ", names) + ") AS (" + sql
					+ ") SELECT " + String.join(", ", results) + " FROM dqlite_rows WHERE 1");
		}
	}

	/**
	 * Like {@link #settle(Expression, SqlType)}, for a column of a query.
	 */
	private boolean settle(Query query, int index, SqlType type) {
		boolean settled = true;
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Values values) {
				for (Expression.Group row : values.rows()) {
					settled &= index < row.items().size() && settle(row.items().get(index), type);
				}
			}
			else {
				List<Query.Item> items = (part instanceof Query.Select select) ? select.items() : List.of();
				boolean known = index < items.size()
						&& items.subList(0, index).stream().allMatch((item) -> item.expression() != null);
				Expression value = known ? items.get(index).expression() : null;
				// the query may compare its own result, so a short number stays one
				settled &= value != null && (literal(value) == null || isLong(value)) && settle(value, type);
			}
		}
		return settled;
	}

	/**
	 * Write the literals that a value may give as texts, and return whether it is then
	 * spelled as its column needs it.
	 */
	private boolean settle(Expression value, SqlType type) {
		if (!type.isWide()) {
			return true;
		}
		BigDecimal literal = literal(value);
		if (literal != null) {
			if (hasOneSpelling(type) || isLong(value)) {
				this.edits.put(value.place(), (sql) -> Quoting.literal(spelled(literal, type)));
			}
			return true;
		}
		List<Expression> choices = (value.bare() instanceof Expression.Case choice) ? choice.results()
				: (value.bare() instanceof Expression.Call call && CHOICES.contains(call.name())) ? call.arguments()
						: List.of();
		for (Expression choice : choices) {
			if (literal(choice) == null || isLong(choice)) {
				settle(choice, type);
			}
		}
		Facts facts = this.analysis.of(value);
		return value.bare() instanceof Expression.Literal || value.bare() instanceof Expression.Name
				&& facts.column() != null && facts.type().isWide() && WideDecimals.areSpelledAlike(facts.type(), type);
	}

	private static @Nullable BigDecimal literal(Expression value) {
		return (value.bare() instanceof Expression.Literal bytes && bytes.kind() == Expression.Literal.Kind.BYTES)
				? null : ValueForms.literal(value);
	}

	private static boolean isLong(Expression value) {
		BigDecimal literal = literal(value);
		return literal != null && literal.stripTrailingZeros().precision() > Decimals.DOUBLE_DIGITS;
	}

	/**
	 * Any other column keeps the scale of each value, and has its keys in an index of
	 * sort keys.
	 */
	private static boolean hasOneSpelling(SqlType type) {
		return WideDecimals.areSpelledAlike(type, type);
	}

	private boolean isRespelled(SqlType type) {
		return hasOneSpelling(type) && this.rules.use() == Target.Use.STATEMENT;
	}

	private static int scale(SqlType type) {
		return type.isTrimmed() ? 0 : type.scale();
	}

	private static String spelled(BigDecimal number, SqlType type) {
		int scale = hasOneSpelling(type) ? Math.max(number.stripTrailingZeros().scale(), scale(type)) : number.scale();
		return number.setScale(scale).toPlainString();
	}

	/**
	 * The subquery calculates the value once. What is no finite number stays as it is:
	 * only a numeric text equals its own cast.
	 */
	private static String respelled(String sql, SqlType type) {
		String plain = "dqlite_decimal(CAST(" + ValueForms.shortest("v") + " AS TEXT), 0)";
		return "(SELECT iif(CAST(v AS NUMERIC) = v AND abs(v + 0.0) < 1e308, dqlite_decimal("
				+ DecimalTexts.trimmed(plain) + ", " + scale(type) + "), v) FROM (SELECT " + sql + " AS v))";
	}

}
