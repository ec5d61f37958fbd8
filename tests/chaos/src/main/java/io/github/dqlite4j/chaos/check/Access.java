package io.github.dqlite4j.chaos.check;

import java.util.List;

/**
 * An access of a transaction to a list.
 */
public sealed interface Access {

	/**
	 * Return the ID of the list.
	 */
	int list();

	/**
	 * Appends an element.
	 *
	 * @param list the ID of the list
	 * @param element the element, which is appended only once
	 */
	record Append(int list, long element) implements Access {

		@Override
		public String toString() {
			return "append(" + this.list + ", " + this.element + ")";
		}

	}

	/**
	 * Reads the list.
	 *
	 * @param list the ID of the list
	 * @param elements the elements; empty if the list does not exist
	 */
	record Read(int list, List<Long> elements) implements Access {

		@Override
		public String toString() {
			return "read(" + this.list + ") = " + this.elements;
		}

	}

}
