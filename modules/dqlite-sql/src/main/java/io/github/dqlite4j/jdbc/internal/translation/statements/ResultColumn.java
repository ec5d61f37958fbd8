package io.github.dqlite4j.jdbc.internal.translation.statements;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;

/**
 * How a result column is read.
 *
 * @param type its type, if the engine can't tell it
 * @param time whether it is a date or time
 * @param local whether it is an instant whose text is in the zone of the JVM
 * @param interval whether it is an interval
 * @param jsonb whether it is a calculated {@code jsonb}, which has yet to get its text
 * @param name what its table or query calls it
 * @param label what PostgreSQL calls it, if that is not the engine's name
 * @param values what its values are, however they are read
 * @param timeRule what its times mean
 */
public record ResultColumn(@Nullable SqlType type, boolean time, boolean local, boolean interval, boolean jsonb,
		String name, @Nullable String label, ResultType values, TimeRule timeRule) {

	/**
	 * Return whether another column gives the application the same label and values.
	 */
	public boolean isReadLike(ResultColumn other) {
		return equals(new ResultColumn(other.type, other.time, other.local, other.interval, other.jsonb,
				(this.label != null) ? this.name : other.name, other.label, other.values, other.timeRule));
	}

	/**
	 * Return its label. The engine may have other capitals, or a number behind a repeated
	 * name, as in {@code id:1}. Any other name stays: an engine that does not check the
	 * version of the schema may have given a {@code *} newer columns.
	 */
	public String label(String ofEngine) {
		if (this.label != null) {
			return this.label;
		}
		int length = this.name.length();
		return (ofEngine.regionMatches(true, 0, this.name, 0, length)
				&& (ofEngine.length() == length || ofEngine.charAt(length) == ':')) ? this.name : ofEngine;
	}

}
