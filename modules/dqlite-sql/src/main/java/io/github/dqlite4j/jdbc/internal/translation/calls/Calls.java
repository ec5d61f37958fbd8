package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.ResultTypes;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexConditions;
import io.github.dqlite4j.jdbc.internal.translation.indexes.PrefixRanges;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.IndexKey;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.UntypedOperands;
import io.github.dqlite4j.jdbc.internal.translation.text.Citexts;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.internal.translation.text.Texts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;

/**
 * Chooses the rule for a call whose arguments are translated.
 *
 * @param context the statement
 * @param scope the query that has the call
 */
public record Calls(Context context, Scope scope) {

	private static final Set<String> CALCULATIONS = Set.of("SUM", "AVG", "ROUND", "ABS", "MOD");

	/**
	 * These take any type, or have a variant for {@code char(n)} that sees its blanks.
	 */
	private static final Pattern PRINTING = Pattern.compile("CONCAT(_WS)?|FORMAT|ROW|OCTET_LENGTH|ARRAY_AGG|REGEXP_LIKE"
			+ "|PG_SIMILAR|(ROW_)?TO_JSONB?|JSONB?_(BUILD_.*|(OBJECT_)?AGG)");

	private static final Set<String> MATCHES = Set.of("REGEXP_LIKE", "PG_SIMILAR");

	/**
	 * Translate a call.
	 * @param text the call, in which all but the name and the arguments is translated
	 * @param search what lets it use an index, if it decides on a row
	 */
	public Value translate(Expression.Call call, List<Value> given, Splice text, @Nullable IndexConditions search)
			throws SQLException {
		List<Value> arguments = given;
		if (given.stream().anyMatch((value) -> value.type().form().isSimple())
				&& PRINTING.matcher(call.name()).matches()) {
			given.replaceAll(Texts::asShown);
		}
		SqlType result = ResultTypes.ofCall(this.context, call, arguments);
		Value ofArrays = new ArrayCalls(this.context).translate(call, arguments, text, result, search);
		if (ofArrays != null) {
			return ofArrays;
		}
		Value bytes = ByteCalls.trimmedBytes(this.context, call.name(), arguments);
		if (bytes != null) {
			return bytes;
		}
		new SemanticDifferences(this.context).inCall(call, arguments);
		arguments = new TextOrder(this.context).arguments(call, new Citexts(this.context).arguments(call, arguments));
		DialectCalls calls = new DialectCalls(this.context, call, arguments, text, result);
		Value foreign = calls.translate();
		if (foreign != null && search != null && call.name().equals("STARTS_WITH")) {
			foreign = foreign.withSql(search.and(arguments.get(0),
					PrefixRanges.ofStart(this.context, arguments.get(0), call.arguments().get(1), arguments.get(1)),
					foreign.sql()));
		}
		if (foreign != null && search != null && MATCHES.contains(call.name())) {
			foreign = foreign.withSql(
					search.and(arguments.get(0), PrefixRanges.ofRegex(this.context, call, arguments), foreign.sql()));
		}
		if (foreign != null) {
			return foreign;
		}
		Value ofIntervals = calls.ofIntervals();
		if (ofIntervals != null) {
			return ofIntervals;
		}
		IndexKey key = this.scope.isOnlyExtreme(call) ? Comparisons.indexKey(this.context, arguments.get(0)) : null;
		if (key != null && key.sorts() && (arguments.get(0).isNumber() || arguments.get(0).kind().isTemporal())) {
			// the engine takes other columns from the row of the extreme
			Value extreme = TimeSql.stored(this.context, arguments.get(0));
			return extreme.derived("iif(" + call.name() + "(" + key.sql() + ") IS NULL, NULL, " + extreme.sql() + ")");
		}
		if (!arguments.isEmpty() && CALCULATIONS.contains(call.name())) {
			arguments.set(0, UntypedOperands.checked(this.context, call.arguments().get(0), arguments.get(0),
					call.name().equals("MOD")));
			return UntypedOperands.result(new SqliteCalls(this.context, call, arguments, text, result).translate(),
					arguments);
		}
		Value value = new SqliteCalls(this.context, call, arguments, text, result).translate();
		return this.context.hasPostgresRules() ? fraction(this.context, call, value) : value;
	}

	/**
	 * SQLite's {@code random()} is any integer, which is of no use as a factor. So there
	 * it is a fraction even in a definition.
	 */
	public static Value fraction(Context context, Expression expression, Value value) {
		boolean random = expression instanceof Expression.Call call && call.name().equals("RANDOM")
				&& call.arguments().isEmpty();
		return random ? context.findings()
			.note(Feature.RANDOM_VALUE, Value.of("((random() & 9007199254740991) / 9007199254740992.0)", Kind.DOUBLE))
				: value;
	}

}
