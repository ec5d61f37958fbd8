package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.NullOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;
import io.github.dqlite4j.jdbc.internal.translation.model.Ranges;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.spellings.SpellingLookup;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;

/**
 * Lets {@code SELECT DISTINCT made … ORDER BY made LIMIT n} use an index. Its order is
 * not quite that of the values if they have several spellings. But no time of the answer
 * is beyond the first n times of the index, so these give a bound for the rows that are
 * sorted.
 * <p>
 * The query gets {@code WHERE … likelihood(made <= (SELECT …), 0.008)}, whose subquery
 * finds that bound.
 */
final class DistinctTimeBound {

	private DistinctTimeBound() {
	}

	/**
	 * Add the bound to a query of distinct columns, whose WHERE is translated.
	 * @param time the first term of its order
	 */
	static void put(Context context, Splice text, Query query, Scope scope, Value time, Origin origin)
			throws SQLException {
		Query.Select select = (Query.Select) query.parts().get(0);
		Expression where = select.where();
		Expression term = query.order().get(0);
		SpellingLookup lookup = (time.kind().isTemporal() && !time.is(Kind.DATE) && context.backend().convertsTimes())
				? SpellingLookup.of(context, time) : null;
		// the engine takes a name with its table for the stored column, and reads the
		// index anyway
		if (lookup == null || term instanceof Expression.Name name && name.qualifier() != null
				|| query.limit().isEmpty() || !select.groups().isEmpty()
				|| where != null && select.items()
					.stream()
					.anyMatch((item) -> item.name() != null && where.uses(item.name())
							&& !scope.tables().hasColumn(item.name()))) {
			return;
		}
		List<Value> limits = new Expressions(context, scope).of(query.limit());
		int end = (where != null) ? where.place().end() : select.behindFrom().end();
		String rows = text.text(query.place().part(select.items().get(select.items().size() - 1).place().end(), end));
		if (!limits.stream().allMatch((limit) -> limit.known() != null && limit.is(Kind.INTEGER))
				|| !origin.isRepeatable()) {
			return;
		}
		// once for the bound, and once for NULL
		context.origins().repeat(origin);
		context.origins().repeat(origin);
		List<String> counts = limits.stream().map(Value::sql).toList();
		String first = " FROM (SELECT DISTINCT " + TimeSql.stored(context, time).sql() + " AS dqlite_time " + rows
				+ " ORDER BY " + time.sql() + Query.direction(term) + NullOrder.words(context, term, time)
				+ " LIMIT iif(min(0, " + String.join(", ", counts) + ") = 0, " + String.join(" + ", counts) + ", -1))";
		String range = Query.direction(term).contains("DESC")
				? Ranges.between(time.sql(), bound(lower(context, time), "min", first), "x'ffff'")
				: Ranges.between(time.sql(), "-9e999", bound(upper(time, lookup), "max", first));
		String condition = NullOrder.isNeverNull(time) ? range : "(" + range + " OR " + time.sql()
				+ " IS (SELECT iif(count(*) > count(dqlite_time), NULL, x'')" + first + "))";
		if (where != null) {
			text.wrap(where.place(), (sql) -> "(" + sql + ") AND " + condition);
		}
		else {
			text.put(select.behindFrom(), " WHERE " + condition);
		}
	}

	private static String bound(String edge, String extreme, String first) {
		return "(SELECT iif(dqlite_time GLOB '*??:??:??.*', " + edge + ", dqlite_time) FROM (SELECT " + extreme
				+ "(dqlite_time) AS dqlite_time" + first + "))";
	}

	/**
	 * An instant with an offset may be stored under the day before or after.
	 */
	private static String lower(Context context, Value time) {
		return time.is(Kind.INSTANT) ? "ifnull(date(dqlite_time, '-1 days'), '')"
				: context.backend().firstSpelling("rtrim(dqlite_time, 'Z')");
	}

	private static String upper(Value time, SpellingLookup lookup) {
		if (!time.is(Kind.TIMESTAMP)) {
			return time.is(Kind.TIME) ? "substr(dqlite_time, 1, 5) || '~'" : "ifnull(date(dqlite_time, '2 days'), '~')";
		}
		String day = "substr(dqlite_time, 1, 10)";
		return "iif(" + lookup.exists("BETWEEN " + day + " || 'T' AND " + day + " || '~'") + ", " + day
				+ ", substr(dqlite_time, 1, 16)) || '~'";
	}

}
