package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;

/**
 * A frame {@code RANGE} with offsets. The engine adds them to integers or doubles, and as
 * doubles 0.8 - 0.1 is more than 0.7. So decimals are counted in their smallest unit:
 * {@code ORDER BY price RANGE 0.1 PRECEDING} becomes, in effect,
 * {@code ORDER BY price * 100 RANGE 10 PRECEDING}.
 *
 * @param offsets none if they stand in another window
 */
public record RangeFrame(Context context, Expressions expressions, List<Expression> offsets) {

	/** Leaves 12 digits before the point in an integer. */
	private static final int MOST_PLACES = 6;

	/**
	 * Return whether a named window may get its frame elsewhere, as in
	 * {@code OVER (w RANGE 1 PRECEDING)}.
	 */
	static boolean mayExtend(Expression.Window named, Query.Select select, Query query) {
		Stream<Expression.Window> inCalls = Stream
			.concat(select.items().stream().map(Query.Item::expression).filter(Objects::nonNull),
					query.order().stream())
			.flatMap((expression) -> expression.walk().stream())
			.flatMap((part) -> (part instanceof Expression.Call call) ? Stream.ofNullable(call.window())
					: Stream.empty());
		return named.order().size() == 1 && Stream.concat(inCalls, select.windows().stream())
			.anyMatch((window) -> window.order().isEmpty() && !window.rangeOffsets().isEmpty());
	}

	/**
	 * Return the sort key, and put the offsets in its unit.
	 */
	public String key(Splice text, Expression term, Value value) throws SQLException {
		if (value.is(Kind.DECIMAL) && value.type().scale() != 0 && this.context.isForOtherEngine()) {
			Difference.RANGE_BOUNDS.appliesTo("A window with RANGE and an offset");
		}
		if (!value.is(Kind.DECIMAL) || !this.context.backend().hasExactDecimals()) {
			return DecimalSql.number(this.context, value);
		}
		int places = places(value);
		for (Expression offset : (places > 0) ? this.offsets : List.<Expression>of()) {
			text.put(offset, this.context.derive(this.expressions.of(offset),
					(given) -> Decimals.number(Decimals.of(TypedText.plain(given)).movePointRight(places))));
		}
		Value units = (places == 0) ? value
				: DecimalSql.calculate(this.context, value, "*", Value.ofInt("1" + "0".repeat(places)));
		boolean mayBeLong = units.is(Value.Form.DIGITS)
				&& (value.isWide() || value.type().scale() >= 0 && readsWide(term));
		String sql = !mayBeLong ? DecimalSql.number(this.context, units) : DecimalTexts
			.number(DecimalTexts.trimmed(units.sql()), this.context.backend()
				.failure(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
						"A window with RANGE and an offset can't sort by a decimal with more than 15 digits. Round it, or cast it to float8"));
		return (value.type().scale() == places) ? sql : whole(sql);
	}

	/**
	 * A fraction of the unit would be a double, and could miss a bound on which it lies.
	 */
	private String whole(String units) {
		return this.context.backend()
			.unless("(%1$s) <> CAST(%1$s AS INTEGER)".formatted(units), SqlState.NOT_SUPPORTED,
					"A window with RANGE can't compare this decimal with its bounds exactly. Round it to " + MOST_PLACES
							+ " places, and write the order and a plain offset in one window. Or cast it to float8",
					units);
	}

	private int places(Value value) {
		if (this.offsets.isEmpty() || !this.offsets.stream()
			.allMatch((offset) -> offset instanceof Expression.Literal || offset instanceof Expression.Parameter)) {
			return 0;
		}
		int scale = value.type().scale();
		return (scale >= 0) ? Math.min(scale, MOST_PLACES) : MOST_PLACES;
	}

	private boolean readsWide(Expression term) throws SQLException {
		for (Expression part : term.walk()) {
			if (part instanceof Expression.Name && this.expressions.orArray(part).isWide()) {
				return true;
			}
		}
		return false;
	}

}
