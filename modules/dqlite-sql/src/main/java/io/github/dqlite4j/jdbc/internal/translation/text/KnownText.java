package io.github.dqlite4j.jdbc.internal.translation.text;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * A text that the driver can put together before an execution: literals around at most
 * one parameter, as in {@code '^' || ? || '$'}.
 *
 * @param start what comes before the parameter, or all of a text that has none
 * @param parameter its number, or 0
 * @param end what follows it
 */
public record KnownText(String start, int parameter, String end) {

	private static final Set<Kind> WRITTEN_AS_BOUND = Set.of(Kind.TEXT, Kind.INTEGER, Kind.UUID, Kind.NULL);

	/**
	 * Return the text of a value, or {@code null} if it is NULL or only the node knows
	 * it.
	 */
	public static @Nullable KnownText of(Context context, Value value) {
		Value.Known known = value.known();
		if (known == null) {
			Expression node = value.origin().node();
			return (node != null) ? of(context, node) : null;
		}
		if (known.parameter() > 0) {
			return new KnownText("", known.parameter(), "");
		}
		Object literal = known.literal();
		return (literal != null) ? new KnownText(TypedText.plain(literal).toString(), 0, "") : null;
	}

	private static @Nullable KnownText of(Context context, Expression written) {
		Expression node = written.bare();
		if (node instanceof Expression.Literal literal && literal.kind() == Expression.Literal.Kind.TEXT) {
			return new KnownText(literal.value(), 0, "");
		}
		if (node instanceof Expression.Parameter given
				&& WRITTEN_AS_BOUND.contains(context.arguments().kindOf(given.number()))) {
			return new KnownText("", given.number(), "");
		}
		if (node instanceof Expression.Binary binary && binary.operator().equals("||")) {
			KnownText left = of(context, binary.left());
			KnownText right = of(context, binary.right());
			return (left != null && right != null) ? left.followedBy(right) : null;
		}
		String cast = node.castType();
		return (cast != null && cast.matches("(?i)text|varchar")) ? of(context, Expression.operands(node).get(0))
				: null;
	}

	private @Nullable KnownText followedBy(KnownText next) {
		if (this.parameter == 0) {
			return new KnownText(this.start + next.start, next.parameter, next.end);
		}
		return (next.parameter == 0) ? new KnownText(this.start, this.parameter, this.end + next.start) : null;
	}

	/**
	 * Return the text for a value of the parameter.
	 */
	public String with(Object argument) {
		return this.start + TypedText.plain(argument) + this.end;
	}

}
