package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.TypedText;

/**
 * What a pass has learned about the value of a parameter. Its result is right only for
 * executions whose values give the same answer.
 *
 * @param parameter the number of the parameter, from 1
 * @param other what it was compared with: a constant as a parameter would hold it, or
 * {@link OtherParameter}; {@code null} to ask only whether it is NULL
 * @param answer the result of that comparison
 */
public record Premise(int parameter, @Nullable Object other, Answer answer) {

	/**
	 * Return whether the values of an execution give the same answer.
	 */
	public boolean holds(@Nullable Object[] values) {
		return answer(this.parameter, this.other, values) == this.answer;
	}

	static Answer answer(int parameter, @Nullable Object other, @Nullable Object[] values) {
		if (parameter > values.length || other instanceof OtherParameter(int number) && number > values.length) {
			return Answer.UNKNOWN;
		}
		Object value = values[parameter - 1];
		Object compared = (other instanceof OtherParameter(int number)) ? values[number - 1] : other;
		if (value == null) {
			return Answer.NULL;
		}
		if (compared == null) {
			return Answer.DIFFERENT;
		}
		if (TypedText.kindOf(value) != TypedText.kindOf(compared)) {
			return Answer.UNKNOWN;
		}
		return value.equals(compared) ? Answer.SAME : Answer.DIFFERENT;
	}

	/**
	 * How the value of a parameter compares with another one.
	 */
	public enum Answer {

		/** The parameter is NULL. */
		NULL,

		/** Both have the same type and spelling. */
		SAME,

		/** The parameter has a value, and that is not the same. */
		DIFFERENT,

		/** The value is not given, or has another type. */
		UNKNOWN

	}

	/**
	 * Stands for the value of another parameter.
	 *
	 * @param number its number, from 1
	 */
	record OtherParameter(int number) {
	}

}
