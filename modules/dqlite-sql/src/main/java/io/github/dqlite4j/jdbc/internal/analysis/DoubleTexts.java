package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import org.jspecify.annotations.Nullable;

/**
 * Finds where SQLite may make a text of a double, as in {@code to_jsonb(ratio)}. Such a
 * text can have a digit more than the double needs, and that digit means nothing.
 */
public final class DoubleTexts {

	private static final Set<Kind> TEXTS = Set.of(Kind.JSON, Kind.TEXT, Kind.UNKNOWN);

	private final Analysis analysis;

	private final Set<Expression> found = Collections.newSetFromMap(new IdentityHashMap<>());

	DoubleTexts(Analysis analysis) {
		this.analysis = analysis;
	}

	void note(Expression operation, Kind result) {
		if (!TEXTS.contains(result) || onlyPicks(operation)) {
			return;
		}
		// SQLite's own functions get a decimal as a double
		boolean takesDoubles = operation instanceof Expression.Call call
				&& Set.of("JSON", "JSON_QUOTE").contains(call.name());
		for (Expression operand : Expression.operands(operation)) {
			if (mayBeDouble(operand.bare())
					|| takesDoubles && this.analysis.of(operand).type().kind() == Kind.DECIMAL) {
				this.found.add(operation);
			}
		}
	}

	/**
	 * A column of JSON holds a bare number as a double. A cast of it is noted by itself.
	 */
	private boolean mayBeDouble(Expression value) {
		Operand operand = this.analysis.of(value).operand();
		return operand.kind() == Kind.DOUBLE || (operand.kind() == Kind.JSON || operand.kind() == Kind.UNKNOWN)
				&& operand.origin() == Operand.Origin.EXPRESSION && !operand.type().keepsText()
				&& value.castType() == null && !isPart(value);
	}

	/**
	 * Return whether the result is an operand or a part of a document, as it is.
	 */
	private static boolean onlyPicks(Expression operation) {
		return operation instanceof Expression.Group || operation instanceof Expression.Case
				|| operation instanceof Expression.Call call
						&& Set.of("COALESCE", "IFNULL", "NULLIF").contains(call.name())
				|| isPart(operation);
	}

	private static boolean isPart(Expression value) {
		return value instanceof Expression.Binary part && part.operator().equals("->")
				&& !part.right().place().text().equals("'$'");
	}

	/**
	 * Return whether a value may be such a text. One that comes out of a query may be
	 * from anywhere in the statement.
	 * @param value its expression, or {@code null} if that is not known
	 */
	public boolean mayReach(@Nullable Expression value) {
		return !this.found.isEmpty() && (value == null || value.walk()
			.stream()
			.anyMatch((part) -> this.found.contains(part) || part instanceof Expression.Subquery
					|| part instanceof Expression.Name name && !name.isWord("NULL")
							&& this.analysis.of(part).column() == null));
	}

}
