package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * Compares times with {@code 'infinity'} and {@code '-infinity'}, also as the last resort
 * of {@code coalesce}. Times are compared as texts that begin with a digit, which lie
 * between these two words.
 * <p>
 * {@code made < 'infinity'} becomes
 * {@code dqlite_convert(made, 'wall', -1, NULL) < 'infinity'}.
 */
final class InfiniteTimes {

	private static final Set<String> WORDS = Set.of("infinity", "-infinity");

	private InfiniteTimes() {
	}

	/**
	 * Return the operands of a comparison, or {@code null} unless one is an infinite
	 * time.
	 */
	static @Nullable List<String> forms(Expressions expressions, List<Expression> compared, boolean orders)
			throws SQLException {
		if (compared.stream().allMatch((expression) -> operand(expression).word == null)) {
			return null;
		}
		List<Operand> operands = compared.stream().map(InfiniteTimes::operand).toList();
		List<Value> finite = expressions
			.orArrays(operands.stream().flatMap((operand) -> Stream.ofNullable(operand.finite)).toList());
		boolean times = operands.stream().anyMatch(Operand::cast)
				|| finite.stream().anyMatch((value) -> hasDate(value.kind()));
		if (!times || !finite.stream()
			.allMatch((value) -> hasDate(value.kind()) || value.is(Kind.NULL) || value.text() != null)) {
			return null;
		}
		Iterator<String> forms = (finite.isEmpty() ? List.<String>of()
				: Comparisons.forms(expressions.context(), finite, orders))
			.iterator();
		List<String> all = new ArrayList<>();
		for (Operand operand : operands) {
			all.add((operand.word == null) ? forms.next()
					: (operand.finite == null) ? operand.word : "coalesce(" + forms.next() + ", " + operand.word + ")");
		}
		return all;
	}

	private static boolean hasDate(Kind kind) {
		return kind.isTemporal() && kind != Kind.TIME;
	}

	private static Operand operand(Expression expression) {
		Expression bare = expression.bare();
		Expression finite = null;
		if (bare instanceof Expression.Call call && call.name().equals("COALESCE") && call.arguments().size() == 2) {
			finite = call.arguments().get(0);
			bare = call.arguments().get(1).bare();
		}
		String type = bare.castType();
		if (type != null) {
			bare = Expression.operands(bare).get(0).bare();
		}
		String word = (bare instanceof Expression.Literal literal) ? literal.value().strip().toLowerCase(Locale.ROOT)
				: "";
		return (WORDS.contains(word) && (type == null || hasDate(SqlType.declared(type).kind())))
				? new Operand(finite, Quoting.literal(word), type != null) : new Operand(expression, null, false);
	}

	/**
	 * A finite expression, an infinite time, or the first with the second for NULL.
	 */
	private record Operand(@Nullable Expression finite, @Nullable String word, boolean cast) {
	}

}
