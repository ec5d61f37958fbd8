package io.github.dqlite4j.jdbc.internal.functions;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.functions.Resolution.Volatility;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Gives the type of a call, an operation or a cast from the types of its operands, and
 * tells whether PostgreSQL accepts these. The entries are in {@link FunctionTable} and
 * {@link OperatorTable}. Names are in upper case, as in the tree.
 */
public final class Signatures {

	private static final Resolution UNKNOWN = Resolution.of(SqlType.UNKNOWN, Match.UNKNOWN);

	private Signatures() {
	}

	/**
	 * Resolve a call: {@code floor} of an integer is a double. {@code count(*)} has no
	 * operands, and {@code a::date} is {@code PG_CAST} of {@code a} and the literal
	 * {@code 'date'}.
	 */
	public static Resolution call(String name, List<Operand> operands) {
		if (name.equals("PG_CAST") && operands.size() == 2 && operands.get(1).literal() instanceof String type) {
			return cast(operands.get(0), type);
		}
		SqlFunction function = function(name);
		// without a path such as '{a}' or an array, it is SQLite's function of this name
		boolean other = name.equals("JSONB_SET") && (operands.size() < 2
				|| operands.get(1).kind() != Kind.ARRAY && !String.valueOf(operands.get(1).literal()).startsWith("{"));
		return (function != null && !other) ? function.resolve(operands) : UNKNOWN;
	}

	/**
	 * Resolve an operator of the tree, or {@code BETWEEN} or {@code IN} with all their
	 * operands.
	 */
	public static Resolution operator(String operator, List<Operand> operands) {
		SqlFunction function = OperatorTable.OPERATORS.get(operator);
		// with a path of SQLite, a part of JSON has the type of its value
		boolean path = operator.startsWith("->") && operands.get(1).literal() instanceof String key
				&& key.startsWith("$");
		return (function != null && !path) ? function.resolve(operands) : UNKNOWN;
	}

	/**
	 * Resolve a cast to a type as it is written, such as {@code numeric(12, 2)}.
	 */
	public static Resolution cast(Operand operand, String declared) {
		return cast(operand, Interval.isType(declared) ? SqlType.of(Kind.INTERVAL)
				: ArrayType.isWritten(declared) ? SqlType.of(Kind.ARRAY) : SqlType.declared(declared));
	}

	/**
	 * Resolve a cast.
	 */
	public static Resolution cast(Operand operand, SqlType type) {
		Match match = assignment(operand, type);
		boolean listed = operand.kind() == Kind.TEXT;
		for (Signature cast : OperatorTable.CASTS) {
			listed |= cast.parameter(0).score(operand) >= 0 && cast.result().score(Operand.of(type)) >= 0;
		}
		// a date widens to a timestamp, but has no time of day
		return Resolution.of(type,
				(match == Match.NONE && listed && operand.kind() != Kind.DATE) ? Match.POSTGRESQL : match);
	}

	/**
	 * Return whether a column of a type takes a value without a cast.
	 */
	public static Match assignment(Operand value, SqlType column) {
		Kind from = value.kind();
		Kind to = column.kind();
		if (from == Kind.UNKNOWN || to == Kind.UNKNOWN) {
			return Match.UNKNOWN;
		}
		boolean fits = to == Kind.TEXT || value.adaptsTo(to) || CommonType.wider(from, to) != null
				|| to == Kind.TIME && from.isTemporal() && from != Kind.DATE;
		return fits ? Match.POSTGRESQL : Match.NONE;
	}

	/**
	 * Resolve the results of a CASE, or a column of UNION or VALUES. If all are NULL, so
	 * is the kind.
	 */
	public static Resolution common(List<Operand> operands) {
		return CommonType.of(operands);
	}

	/**
	 * Return the entry of a function, or {@code null} if it has none.
	 */
	public static @Nullable SqlFunction function(String name) {
		return FunctionTable.FUNCTIONS.get(name);
	}

	/**
	 * Return all functions by their names.
	 */
	public static SortedMap<String, SqlFunction> functions() {
		return new TreeMap<>(FunctionTable.FUNCTIONS);
	}

	/**
	 * Return all operators.
	 */
	public static SortedMap<String, SqlFunction> operators() {
		return new TreeMap<>(OperatorTable.OPERATORS);
	}

	/**
	 * Return whether there is a function of a name with a trait.
	 */
	public static boolean has(String name, Trait trait) {
		SqlFunction function = function(name);
		return function != null && function.is(trait);
	}

	/**
	 * Return whether a call aggregates rows: {@code max(a)} does, and {@code max(a, b)}
	 * does not.
	 */
	public static boolean isAggregate(String name, int arguments) {
		SqlFunction function = function(name);
		return function != null && function.aggregates(arguments);
	}

	/**
	 * Return the volatility of a function, whatever its arguments are.
	 */
	public static Volatility volatility(String name) {
		SqlFunction function = function(name);
		return (function != null) ? function.volatility() : Volatility.IMMUTABLE;
	}

}
