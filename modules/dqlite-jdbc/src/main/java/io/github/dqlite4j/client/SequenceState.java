package io.github.dqlite4j.client;

import java.math.BigInteger;
import java.util.OptionalLong;

/**
 * A sequence and the value of its counter.
 *
 * @param definition the definition
 * @param lastValue the value that was taken last; empty if none was
 */
public record SequenceState(SequenceDefinition definition, OptionalLong lastValue) {

	/**
	 * Return the value with which the sequence continues.
	 * @return the next value, or the last one if there is no next one
	 */
	public long nextValue() {
		return next().orElseGet(this.lastValue::getAsLong);
	}

	/**
	 * Return the statement that lets a restored sequence of this name continue where this
	 * one is. A sequence that has reached its end stays there.
	 * @return SQL for the JDBC driver
	 */
	public String restartStatement() {
		String alter = "ALTER SEQUENCE \"" + this.definition.name().replace("\"", "\"\"") + "\"";
		if (hasLostItsBound()) {
			alter += (this.definition.increment() > 0) ? " NO MAXVALUE" : " NO MINVALUE";
		}
		return alter + (next().isPresent() ? " RESTART WITH " : " RESTART AFTER ") + nextValue();
	}

	private OptionalLong next() {
		SequenceDefinition sequence = this.definition;
		if (this.lastValue.isEmpty()) {
			return OptionalLong.of(sequence.firstValue());
		}
		boolean up = sequence.increment() > 0;
		BigInteger sum = BigInteger.valueOf(this.lastValue.getAsLong()).add(BigInteger.valueOf(sequence.increment()));
		long next = sum.longValue();
		if (sum.bitLength() < Long.SIZE && (hasLostItsBound() || !sequence.isPastItsEnd(next))) {
			return OptionalLong.of(up ? Math.max(next, sequence.minimum()) : Math.min(next, sequence.maximum()));
		}
		return sequence.cycles() ? OptionalLong.of(up ? sequence.minimum() : sequence.maximum()) : OptionalLong.empty();
	}

	/**
	 * Return whether a version of the driver that ignores bounds has passed the end.
	 */
	private boolean hasLostItsBound() {
		return !this.definition.cycles() && this.lastValue.isPresent()
				&& this.definition.isPastItsEnd(this.lastValue.getAsLong());
	}

}
