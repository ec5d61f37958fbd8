package io.github.dqlite4j.jdbc.internal.translation.model;

import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import org.jspecify.annotations.Nullable;

/**
 * What the rules have met in a statement so far, for other rules and for its caller.
 */
public final class Findings {

	private final int[] counts = new int[Feature.values().length];

	private @Nullable Doubt firstDoubt;

	private boolean asWritten;

	public void note(Feature feature) {
		this.counts[feature.ordinal()]++;
	}

	/**
	 * Note a feature, and return the value that has it.
	 */
	public Value note(Feature feature, Value value) {
		note(feature);
		return value;
	}

	/**
	 * Return how often a feature was noted. A part has it if its translation raises this
	 * number.
	 */
	public int count(Feature feature) {
		return this.counts[feature.ordinal()];
	}

	public boolean has(Feature feature) {
		return count(feature) > 0;
	}

	/**
	 * Note that the SQL is stored as it is written, so that the rules only look for
	 * doubts.
	 */
	public void leaveAsWritten() {
		this.asWritten = true;
	}

	/**
	 * Note a difference that a rule would mend, if its result were used.
	 */
	public void doubtIfLeftAsWritten(String problem, String remedy) {
		if (this.asWritten) {
			doubt(problem, new Place("", 0, 0), remedy);
		}
	}

	/**
	 * Note a part that is left to the rules of SQLite, although PostgreSQL's may differ.
	 */
	public void doubt(String problem, Place place, String remedy) {
		if (this.firstDoubt == null) {
			this.firstDoubt = new Doubt(problem, place, remedy);
		}
	}

	public @Nullable Doubt firstDoubt() {
		return this.firstDoubt;
	}

	/**
	 * Something in a statement that concerns more than its own rule.
	 */
	public enum Feature {

		/** An array, which would be taken for its JSON if it were left as written. */
		ARRAY,

		/** A LATERAL query, whose columns have no type that the engine could tell. */
		LATERAL,

		/** A wide decimal, which would be taken for a text if it were left as written. */
		WIDE_DECIMAL,

		/** A value that differs each time the engine calculates it. */
		RANDOM_VALUE,

		/** A collation that {@code TextOrder} has added. */
		TEXT_COLLATION,

		/** The text of a document that may have other blanks than in PostgreSQL. */
		OTHER_JSON_TEXT,

		/** A sort key whose NULL the engine would put at the other end. */
		NULL_ORDER,

		/** A subquery that fails if it has several rows. */
		SINGLE_ROW

	}

}
