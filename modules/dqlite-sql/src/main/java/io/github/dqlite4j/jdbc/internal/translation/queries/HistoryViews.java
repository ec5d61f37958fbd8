package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;

/**
 * Gives the columns of {@code dolt_history_…} and {@code dolt_diff_…} the types of their
 * table, as {@link StoredRows}.
 */
final class HistoryViews {

	private static final Pattern VIEW = Pattern.compile("dolt_(history|diff)_(.+)", Pattern.CASE_INSENSITIVE);

	private static final Pattern HISTORY = Pattern.compile(" vc_m_(\\d+) ");

	private HistoryViews() {
	}

	/**
	 * Return the columns of {@code dolt_history_…} or {@code dolt_diff_…}, or
	 * {@code null} for another view. A column that had another type earlier has what both
	 * have in common.
	 */
	static @Nullable Table history(Context context, Query.Source source) throws SQLException {
		List<HistoryColumn> columns = historyColumns(context, source);
		return (columns != null) ? StoredRows.table(columns.stream()
			.map((column) -> column.type.definition(column.label))
			.collect(Collectors.joining(", "))) : null;
	}

	/**
	 * Put a query with these types in the place of such a view.
	 */
	static void putHistory(Context context, Splice text, Query.Source source) throws SQLException {
		String cells = Objects.requireNonNull(historyColumns(context, source))
			.stream()
			.map((column) -> column.sql(context))
			.collect(Collectors.joining(", "));
		text.put(source.place(), "(SELECT " + cells + " FROM main." + Quoting.name(source.name()) + " v)"
				+ ((source.alias() == null) ? " AS " + Quoting.name(source.name()) : ""));
	}

	private static @Nullable List<HistoryColumn> historyColumns(Context context, Query.Source source)
			throws SQLException {
		Matcher name = VIEW.matcher(source.name());
		Table stored = (name.matches() && !context.isStored()) ? context.table(source.schema(), source.name()) : null;
		Statement.Derived view = (stored != null) ? stored.view() : null;
		if (view == null || !(view.query().parts().get(0) instanceof Query.Select select)) {
			return null;
		}
		Matcher number = HISTORY.matcher(view.query().place().text());
		if (!number.find()) {
			return null;
		}
		Table table = context.table("main", name.group(2));
		Table images = context.table("main", "vc_d_" + number.group(1));
		if (table == null || images == null) {
			return null;
		}
		Predicate<String> decimals = StoredRows.markedDecimals(view.query());
		Map<String, StoredType> types = table.storedTypes();
		Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		List<HistoryColumn> columns = new ArrayList<>();
		for (Query.Item item : select.items()) {
			String label = (item.name() != null) ? item.name()
					: (item.expression() instanceof Expression.Name column) ? column.name() : null;
			if (label == null || !seen.add(label)) {
				return null;
			}
			boolean prefixed = name.group(1).equalsIgnoreCase("diff") && item.name() == null;
			String column = prefixed ? label.substring(label.indexOf('_') + 1) : label;
			Table.Column now = table.column(column);
			label = types.getOrDefault(column, StoredType.of("")).label(label);
			if (now != null && (decimals.test(column) || becameDecimalText(now.type(), images.column(column)))) {
				columns.add(new HistoryColumn(label, StoredType.of(SqlType.COPIED + WideDecimals.TYPE), null,
						now.type().leastScale()));
				continue;
			}
			StoredType type = commonType(types.get(column), images, column);
			// earlier commits keep their values as they were written
			type = (type.form() == StoredForm.JSONB || type.form().isSimple()) ? type.withForm(StoredForm.NONE) : type;
			boolean untyped = prefixed && types.containsKey(column) && !type.declared().isEmpty();
			columns.add(new HistoryColumn(label, type, untyped ? now : null, null));
		}
		return columns;
	}

	/**
	 * The history drops the type of a column that changes between numbers and texts.
	 */
	private static boolean becameDecimalText(SqlType now, Table.@Nullable Column image) {
		return now.kind() == Kind.DECIMAL && now.keepsText() && image != null && image.type().kind() == Kind.UNKNOWN;
	}

	private static StoredType commonType(@Nullable StoredType present, Table images, String column) {
		Table.Column first = images.column(column);
		if (present == null || first == null) {
			return StoredType.ofCommit(column);
		}
		SqlType now = SqlType.declared(present.declared());
		SqlType then = first.type();
		// the history has only the affinity of a key, and no type for bytes
		if (first.required() || now.kind() == Kind.BINARY || now.kind().isTemporal() && then.kind().isTemporal()
				|| now.kind() == then.kind() && now.scale() >= then.scale()
						&& Objects.equals(now.array(), then.array())) {
			return present;
		}
		// it has no type either for a column that has changed between numbers and texts
		if (then.kind() == Kind.UNKNOWN && JsonColumns.writtenName(present.declared()) != null) {
			return StoredType.of(SqlType.COPIED + SqlType.withoutCopied(present.declared()));
		}
		boolean numbers = Set.of(Kind.INTEGER, Kind.DECIMAL).containsAll(List.of(now.kind(), then.kind()));
		return StoredType
			.of(!numbers ? "" : now.isWide() ? WideDecimals.TYPE : now.keepsText() ? "DECIMAL_TEXT" : "NUMERIC");
	}

	/**
	 * A column of such a view.
	 *
	 * @param model the column from which the engine must take its type, if it has none
	 * @param leastScale the digits after the point, if it mixes numbers and decimal texts
	 */
	private record HistoryColumn(String label, StoredType type, Table.@Nullable Column model,
			@Nullable Integer leastScale) {

		String sql(Context context) {
			String name = Quoting.name(this.label);
			if (this.leastScale != null) {
				// 9 and '9.00' both become '9.00', and an earlier text such as 'none'
				// stays
				String digits = context.backend().digits(name, this.leastScale);
				return "iif(%1$s = CAST(%1$s AS NUMERIC), %2$s, %1$s) AS %1$s".formatted(name, digits);
			}
			// the engine takes the type from the last part of a union
			String value = (this.model == null) ? name : "(SELECT v.%s UNION ALL SELECT m.%s FROM main.%s m)"
				.formatted(name, Quoting.name(this.model.name()), Quoting.name(this.model.table()));
			return value + this.type.collation() + " AS " + name;
		}

	}

}
