package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;

/**
 * Puts one call before SQL that reads a value several times. The call has the answer for
 * the usual values, and is NULL for all others. So the general SQL still decides on old
 * spellings and on errors.
 * <p>
 * {@code to_char(made, 'YYYY-MM')} becomes
 * {@code coalesce(dqlite_quick_format(made, NULL, 'YYYY-MM'), substr(…) || …)}.
 */
public final class Shortcuts {

	private Shortcuts() {
	}

	/**
	 * Return whether a shortcut may read an operand. The schema has none, so SQL that an
	 * index holds must stay as it is for the engine to find that index.
	 * @param general the SQL that the shortcut would stand before
	 */
	public static boolean apply(Context context, Value operand, String general) {
		Target target = context.target();
		Origin origin = operand.origin();
		return target.use() == Target.Use.STATEMENT && !target.isInSchema() && target.hasForms()
				&& operand.known() == null && mayRepeat(operand) && (operand.column() != null || !origin.isConstant())
				&& !context.indexes().mentions(general);
	}

	/**
	 * Return whether both a shortcut and the general SQL may calculate an operand.
	 */
	public static boolean mayRepeat(Value operand) {
		return !operand.origin().has(Trait.VOLATILE) && !operand.origin().has(Trait.SUBQUERY);
	}

	/**
	 * Return the call of a shortcut, with the SQL that is calculated where it is NULL.
	 * @param name such as {@code format} for {@code dqlite_quick_format}
	 */
	public static String before(String name, List<String> arguments, String general) {
		return "coalesce(dqlite_quick_" + name + "(" + String.join(", ", arguments) + "), " + general + ")";
	}

}
