package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A constraint of a table or column, or another clause of a column such as its default.
 *
 * @param place the text
 * @param label CONSTRAINT with its name, or {@code null}
 * @param kind what it is
 * @param main the text between the label and the options
 * @param columns the column that has it, or the columns of a key of the table
 * @param expression the condition of a CHECK, the value of a DEFAULT or ON UPDATE, or
 * what generates a column
 * @param detail the parts of a key, collation or identity
 * @param options what follows it
 */
public record Constraint(Place place, @Nullable Label label, Kind kind, Place main, List<String> columns,
		@Nullable Expression expression, @Nullable Detail detail, List<Option> options) {

	/**
	 * Return the name that it declares, or {@code null}.
	 */
	public @Nullable String name() {
		return (this.label != null && !this.label.name.parts().isEmpty()) ? this.label.name.text() : null;
	}

	/**
	 * Return the text behind the label.
	 */
	public Place body() {
		return this.place.part(Math.min(this.main.start(), this.place.end()), this.place.end());
	}

	/**
	 * Return whether it is a primary key or a unique constraint.
	 */
	public boolean isKey() {
		return this.kind == Kind.PRIMARY_KEY || this.kind == Kind.UNIQUE;
	}

	/**
	 * Return whether it has an option of a kind.
	 */
	public boolean has(Option.Kind option) {
		return this.options.stream().anyMatch((each) -> each.kind == option);
	}

	/**
	 * Return the parts of a primary key, a unique constraint or an index.
	 */
	public Key key() {
		return (Key) Objects.requireNonNull(this.detail);
	}

	/**
	 * Return the parts of a foreign key.
	 */
	public Reference reference() {
		return (Reference) Objects.requireNonNull(this.detail);
	}

	/**
	 * The kinds of constraints and clauses.
	 */
	public enum Kind {

		PRIMARY_KEY, UNIQUE, FOREIGN_KEY, CHECK, NOT_NULL, NULL, DEFAULT, COLLATE, GENERATED, IDENTITY, ON_UPDATE,
		EXCLUDE,

		/**
		 * One of MySQL's indexes among the columns.
		 */
		INDEX,

		/**
		 * A name or options that belong to nothing else, such as a COMMENT.
		 */
		EMPTY,

		/**
		 * What the parser has no node for.
		 */
		UNKNOWN

	}

	/**
	 * CONSTRAINT with its name, which MySQL lets out, and H2's IF NOT EXISTS.
	 */
	public record Label(Place place, Identifier name, boolean conditional) {
	}

	/**
	 * The parts that only some kinds have.
	 */
	public sealed interface Detail {

	}

	/**
	 * A primary key, a unique constraint or an index.
	 *
	 * @param foreign whether it has words before its terms that SQLite lacks
	 * @param name the name that MySQL writes behind its kind; empty if there is none
	 * @param conditional whether it says IF NOT EXISTS
	 * @param search whether it is FULLTEXT or SPATIAL
	 * @param nullsEqual whether it says NULLS NOT DISTINCT
	 * @param terms the terms; none in a column
	 */
	public record Key(boolean foreign, String name, boolean conditional, boolean search, boolean nullsEqual,
			List<Term> terms) implements Detail {
	}

	/**
	 * A foreign key.
	 *
	 * @param index the name that MySQL writes behind FOREIGN KEY
	 * @param headEnd the index behind those words and that name
	 * @param columns the columns, unless it is a part of one
	 * @param parent the table that it refers to
	 * @param parentColumns its columns, if they are listed
	 * @param onDelete what follows when the parent is deleted
	 * @param onUpdate what follows when it gets another key
	 * @param matchesFully whether it says MATCH FULL
	 */
	public record Reference(String index, int headEnd, List<Identifier> columns, Identifier parent,
			List<Identifier> parentColumns, Action onDelete, Action onUpdate, boolean matchesFully) implements Detail {

		/**
		 * The name of the CHECK that stands for MATCH FULL, which SQLite ignores. It is
		 * stored behind its key without a comma, and read as an option of that key.
		 */
		public static final String FULL_MATCH = "MATCH FULL";

		/**
		 * Follows REFERENCES in a key that was added as NOT VALID while rows violated it.
		 */
		public static final String NOT_VALID = " /* not valid */";

		/**
		 * Return whether its ON DELETE deletes or changes rows.
		 */
		public boolean changesChildren() {
			return this.onDelete == Action.CASCADE || this.onDelete == Action.SET;
		}

		/**
		 * Return the names of the parent's columns.
		 */
		public List<String> targets() {
			return this.parentColumns.stream().map(Identifier::text).toList();
		}

	}

	/**
	 * An action of a foreign key, by its first word. SET is SET NULL or SET DEFAULT.
	 */
	public enum Action {

		NO, RESTRICT, CASCADE, SET

	}

	/**
	 * COLLATE with its name.
	 */
	public record Collation(Place place, String name) implements Detail {
	}

	/**
	 * What generates the values of a column, such as {@code SERIAL} or
	 * {@code GENERATED ALWAYS AS IDENTITY (START WITH 1000)}.
	 *
	 * @param place the text
	 * @param onNull whether it also replaces NULL
	 * @param options what stands in its parentheses; {@code null} if it has none
	 */
	public record Identity(Place place, boolean onNull,
			@Nullable List<SequenceCommand.Clause> options) implements Detail {
	}

	/**
	 * Words behind a constraint.
	 */
	public record Option(Place place, Kind kind) {

		/**
		 * The kinds of options.
		 */
		public enum Kind {

			/**
			 * Another one that SQLite has, such as ON CONFLICT.
			 */
			NATIVE,

			DESCENDING, AUTOINCREMENT, STORED, NOT_VALID, NOT_ENFORCED,

			/**
			 * Says nothing about the data, such as COMMENT or USING BTREE.
			 */
			WITHOUT_EFFECT,

			/**
			 * The CHECK named {@link Reference#FULL_MATCH}.
			 */
			FULL_MATCH,

			NOT_DEFERRABLE, DEFERRABLE,

			/**
			 * DEFERRABLE INITIALLY DEFERRED.
			 */
			DEFERRED,

			/**
			 * Without DEFERRABLE before it.
			 */
			INITIALLY_IMMEDIATE, INITIALLY_DEFERRED;

			/**
			 * Return whether it says when the constraint is checked.
			 */
			public boolean isTiming() {
				return compareTo(NOT_DEFERRABLE) >= 0;
			}

		}

	}

}
