package io.github.dqlite4j.chaos.fuzz;

import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.fuzz.Relation.Column;

/**
 * What a part of a statement may use.
 *
 * @param relations the tables, views and named queries
 * @param columns the columns
 * @param subject the table that a definition is about
 * @param place where the text will be
 * @param depth how many more levels may be nested
 */
record Scope(List<Relation> relations, List<Column> columns, String subject, Place place, int depth) {

	Scope deeper() {
		return new Scope(this.relations, this.columns, this.subject, this.place, this.depth - 1);
	}

	Scope seeing(List<Column> more) {
		return only(Stream.concat(this.columns.stream(), more.stream()).toList());
	}

	Scope only(List<Column> others) {
		return new Scope(this.relations, others, this.subject, this.place, this.depth);
	}

	/**
	 * Add a named query, so that it is chosen about as often as all other relations.
	 */
	Scope with(Relation query) {
		List<Relation> all = Stream.concat(this.relations.stream(), Stream.generate(() -> query).limit(6)).toList();
		return new Scope(all, this.columns, this.subject, this.place, this.depth);
	}

	Scope about(Relation table, Place where) {
		return new Scope(this.relations, table.columns(), table.sql(), where, this.depth);
	}

	Scope in(Place where) {
		return new Scope(this.relations, this.columns, this.subject, where, this.depth);
	}

	/**
	 * Each place allows less than the one before.
	 */
	enum Place {

		STATEMENT,

		/** The argument of {@code dqlite_columns}, without parameters. */
		STRING,

		/** A view or trigger, also without the functions of the node. */
		PROGRAM,

		/**
		 * A constraint, index or generated column, also without queries and the clock.
		 */
		TABLE

	}

}
