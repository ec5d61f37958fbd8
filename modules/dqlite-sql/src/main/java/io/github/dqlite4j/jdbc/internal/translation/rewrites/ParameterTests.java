package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * Calculates the tests that need nothing but the value of a parameter, such as
 * {@code CAST(? AS date) IS NULL} or {@code ? = ''}.
 */
final class ParameterTests {

	private static final Set<String> TEXT_TYPES = Set.of("text", "varchar");

	private final Draft draft;

	private final List<Expression> checks = new ArrayList<>();

	ParameterTests(Draft draft) {
		this.draft = draft;
	}

	Truth truth(Expression test) {
		return switch (test.bare()) {
			case Expression.Parameter flag -> equality(flag, TypedText.of(true));
			case Expression.Unary not when not.operator().equals("NOT") -> truth(not.operand()).negated();
			case Expression.Binary binary -> switch (binary.operator()) {
				case "IS" -> identity(binary);
				case "IS NOT" -> identity(binary).negated();
				case "=" -> equality(binary);
				case "<>" -> equality(binary).negated();
				default -> Truth.OPEN;
			};
			default -> Truth.OPEN;
		};
	}

	private Truth identity(Expression.Binary test) {
		if (isNullLiteral(test.right())) {
			return isNull(test.left());
		}
		Truth equal = equality(test);
		return (equal == Truth.NULL) ? Truth.FALSE : equal;
	}

	/**
	 * Tell whether a parameter is NULL, also in casts, or beside others in
	 * {@code coalesce}. A cast gives NULL for nothing else: it fails instead.
	 */
	Truth isNull(Expression value) {
		Expression bare = value.bare();
		if (bare instanceof Expression.Parameter parameter) {
			return switch (this.draft.premises().compare(parameter, null)) {
				case NULL -> Truth.TRUE;
				case SAME, DIFFERENT -> Truth.FALSE;
				case UNKNOWN -> Truth.OPEN;
			};
		}
		if (bare.castType() != null) {
			Truth truth = isNull(Expression.operands(bare).getFirst());
			if (truth == Truth.FALSE && this.draft.analysis().of(bare).type().kind() != Kind.TEXT) {
				this.checks.add(bare);
			}
			return truth;
		}
		if (!(bare instanceof Expression.Call call) || !call.name().equals("COALESCE")
				|| !call.arguments().stream().allMatch(ParameterTests::isGiven)
				|| call.arguments().stream().allMatch(ParameterTests::isNullLiteral)) {
			return Truth.OPEN;
		}
		return call.arguments()
			.stream()
			.filter((argument) -> !isNullLiteral(argument))
			.map(this::isNull)
			.filter((truth) -> truth != Truth.TRUE)
			.findFirst()
			.orElse(Truth.TRUE);
	}

	/**
	 * Return the casts that were taken for not NULL, and which must stay in the statement
	 * because they can refuse their value.
	 */
	List<Expression> checks() {
		return this.checks;
	}

	private static boolean isGiven(Expression value) {
		Expression bare = value.bare();
		return bare instanceof Expression.Parameter || isNullLiteral(bare)
				|| bare.castType() != null && isGiven(Expression.operands(bare).getFirst());
	}

	private static boolean isNullLiteral(Expression value) {
		return value instanceof Expression.Literal literal && literal.kind() == Expression.Literal.Kind.NULL;
	}

	private Truth equality(Expression.Binary test) {
		Object right = constant(test.right());
		Object constant = (right != null) ? right : constant(test.left());
		Expression value = ((right != null) ? test.left() : test.right()).bare();
		if (constant instanceof String && value.castType() instanceof String type
				&& TEXT_TYPES.contains(type.toLowerCase(Locale.ROOT))) {
			value = Expression.operands(value).getFirst().bare();
		}
		return (constant != null && value instanceof Expression.Parameter parameter) ? equality(parameter, constant)
				: Truth.OPEN;
	}

	private Truth equality(Expression.Parameter parameter, Object constant) {
		return switch (this.draft.premises().compare(parameter, constant)) {
			case NULL -> Truth.NULL;
			case SAME -> Truth.TRUE;
			case DIFFERENT -> Truth.FALSE;
			case UNKNOWN -> Truth.OPEN;
		};
	}

	/**
	 * Return a text, a whole number or a boolean as a parameter would hold it, or
	 * {@code null}. Their values have one spelling each.
	 */
	private @Nullable Object constant(Expression expression) {
		String text = expression.place().text();
		return switch (expression) {
			case Expression.Literal literal when literal.kind() == Expression.Literal.Kind.TEXT -> literal.value();
			case Expression.Name word when (word.isWord("TRUE") || word.isWord("FALSE"))
					&& this.draft.column(word) == null ->
				TypedText.of(word.isWord("TRUE"));
			case Expression.Literal _, Expression.Unary _ -> text.matches("-?\\d{1,18}") ? Long.valueOf(text) : null;
			default -> null;
		};
	}

	/**
	 * The result of a test.
	 */
	enum Truth {

		TRUE, FALSE, NULL,

		/** The parameters do not tell. */
		OPEN;

		Truth negated() {
			return (this == TRUE) ? FALSE : (this == FALSE) ? TRUE : this;
		}

	}

}
