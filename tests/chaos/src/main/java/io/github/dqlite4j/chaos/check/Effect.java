package io.github.dqlite4j.chaos.check;

/**
 * What a statement on parents and children has told its client that it did.
 */
public sealed interface Effect {

	/**
	 * Return the row.
	 */
	Row row();

	/**
	 * Names a row.
	 *
	 * @param table its table
	 * @param id its key
	 */
	record Row(String table, long id) {

		/** The table to which all others refer. */
		public static final String PARENT = "parent";

		/** The table whose rows are deleted with their parent. */
		public static final String CHILD = "child";

		@Override
		public String toString() {
			return this.table + " " + this.id;
		}

	}

	/**
	 * A row was inserted.
	 *
	 * @param row the row, with its generated key
	 * @param token its unique content
	 * @param parent the key of its parent, or 0 for none
	 */
	record Inserted(Row row, long token, long parent) implements Effect {

	}

	/**
	 * A row was deleted, and not by a cascade.
	 *
	 * @param row the row
	 */
	record Deleted(Row row) implements Effect {

	}

	/**
	 * The amount of a row was changed. That of a missing row is 0.
	 *
	 * @param row the row
	 * @param amount the difference
	 */
	record Added(Row row, long amount) implements Effect {

	}

}
