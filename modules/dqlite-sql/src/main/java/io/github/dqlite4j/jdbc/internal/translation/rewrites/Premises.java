package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * Answers what passes ask about the values of the parameters, and keeps each answer as a
 * {@link Premise} of the translation.
 */
public final class Premises {

	private final @Nullable Object[] values;

	private final Set<Premise> asked = new LinkedHashSet<>();

	private boolean missed;

	/**
	 * Begin without a premise.
	 * @param values those of one execution; none for a translation that must fit all
	 */
	public Premises(@Nullable Object[] values) {
		this.values = values;
	}

	/**
	 * Compare a parameter with {@linkplain Premise#other() something else}.
	 */
	Premise.Answer compare(Expression.Parameter parameter, @Nullable Object other) {
		Premise.Answer answer = Premise.answer(parameter.number(), other, this.values);
		if (this.values.length > 0) {
			this.asked.add(new Premise(parameter.number(), other, answer));
		}
		else {
			this.missed = true;
		}
		return answer;
	}

	/**
	 * Return whether a pass has asked for values, and there were none.
	 */
	public boolean missedValues() {
		return this.missed;
	}

	/**
	 * Return all that was asked so far.
	 */
	public List<Premise> all() {
		return List.copyOf(this.asked);
	}

}
