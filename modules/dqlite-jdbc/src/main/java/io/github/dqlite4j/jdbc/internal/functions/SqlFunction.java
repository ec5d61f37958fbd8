package io.github.dqlite4j.jdbc.internal.functions;

import java.util.List;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;

/**
 * An entry of the {@link FunctionTable}.
 *
 * @param arguments what the arguments are
 * @param required how many of them a call must give
 * @param result the type of the result
 * @param nature what its SQL does besides calculating
 * @param body writes a call from the SQL of its arguments, in what any SQLite has
 */
public record SqlFunction(List<Argument> arguments, int required, Kind result, Nature nature,
		Function<List<String>, String> body) {

	/**
	 * Return the SQL of a call.
	 */
	public String sql(List<String> values) {
		return this.body.apply(values);
	}

	/**
	 * The form in which a function takes an argument.
	 */
	public enum Argument {

		/** Any value as a text. */
		TEXT,

		/** Any value as it is, but a decimal as a number. */
		VALUE,

		/** A local time, of which only the date is read. */
		DATE,

		/** A local time, of which only the time of day is read. */
		TIME

	}

	/**
	 * What decides where a function can stand.
	 */
	public enum Nature {

		/** It can stand anywhere. */
		PLAIN,

		/** It gives another value each time. */
		RANDOM,

		/**
		 * It is a subquery, which a CHECK, a generated column or an index can't store.
		 */
		SUBQUERY

	}

}
