package io.github.dqlite4j.jdbc.internal.translation.checks;

import java.util.IdentityHashMap;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.analysis.TypeCheck.Guard;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * Writes the {@link Guard}s of ill-typed operands.
 *
 * <pre>
 * avg(made)   avg(iif(typeof(made) IN ('text', 'blob'), dqlite_fail(…), made))
 * made = 17   iif(typeof(made) = 'text' AND (17) &lt;&gt; 0, dqlite_fail(…), made = 17)
 * </pre>
 */
public final class TypeGuards {

	private final Context context;

	private final Map<Expression, Value> values = new IdentityHashMap<>(0);

	public TypeGuards(Context context) {
		this.context = context;
	}

	/**
	 * Return a value with its guard, if it has one. Its operands must have come before.
	 */
	public Value apply(Expression expression, Value value) {
		Map<Expression, Guard> guards = this.context.analysis().types().guards();
		if (guards.isEmpty() || this.context.isDefinition()) {
			return value;
		}
		this.values.put(expression, value);
		Guard guard = guards.get(expression);
		if (guard != null && guard.beside() == expression) {
			return bound(value, guard);
		}
		Value operand = (guard != null) ? this.values.get(guard.operand()) : null;
		if (guard == null || operand == null) {
			return value;
		}
		String failure = this.context.backend().failure(guard.state(), guard.message());
		if (guard.operand() != expression) {
			return comparison(value, operand, this.values.get(guard.beside()), guard, failure);
		}
		// the engine takes the digits at the beginning of a text, and those of a time are
		// its year
		Kind kind = this.context.analysis().of(expression).type().kind();
		String test = (kind == Kind.TEXT || kind == Kind.JSON) ? "ltrim(%s, ' +-.') GLOB '[^0-9]*'"
				: "typeof(%s) IN ('text', 'blob')";
		return value.withSql("iif(" + test.formatted(value.sql()) + ", " + failure + ", " + value.sql() + ")");
	}

	/**
	 * An index skips all real times in {@code made < 17}, so no row would reach the
	 * guard. Therefore the 17 checks the first entry of that index.
	 */
	private Value bound(Value number, Guard guard) {
		Table.Column time = this.context.analysis().of(guard.operand()).column();
		if (time == null || !time.leads() || StoredRows.has(time) || number.column() != null) {
			return number;
		}
		return number.withSql("iif((SELECT typeof(min(%s)) FROM %s) = 'text' AND (%s) %s, %s, %3$s)".formatted(
				Quoting.identifier(time.name()), Quoting.identifier(time.table()), number.sql(), offends(guard),
				"(SELECT " + this.context.backend().failure(guard.state(), guard.message()) + ")"));
	}

	private static String offends(Guard guard) {
		return guard.allowsZero() ? "<> 0" : "NOTNULL";
	}

	/**
	 * A column of epochs keeps its index, so there the guard is joined with AND.
	 */
	private Value comparison(Value test, Value time, @Nullable Value number, Guard guard, String failure) {
		String besideNumber = (number == null) ? ""
				: (number.column() != null && !number.is(Form.DIGITS))
						? " AND typeof(" + number.sql() + ") IN ('integer', 'real')"
						: " AND (" + number.sql() + ") " + offends(guard);
		String unlessText = "iif(typeof(" + time.sql() + ") = 'text'" + besideNumber + ", " + failure + ", ";
		Table.Column column = time.column();
		if (column == null || !test.is(Kind.BOOLEAN)
				|| !time.isIndexedColumn() && (number == null || number.column() == null)) {
			return test.withSql(unlessText + test.sql() + ")");
		}
		return test.withSql("(" + unlessText + "1) AND " + test.sql() + ")");
	}

}
