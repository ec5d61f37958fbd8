package io.github.dqlite4j.jdbc.internal.replay;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

/**
 * What one execution of a statement has done to the rows of all tables.
 *
 * @param changes the changed rows, in order
 * @param insertions how many rows it has tried to insert into each table
 * @param generating the tables in which it has let the engine generate a rowid
 * @param displaced the rows that were in the way of a REPLACE
 * @param target the table into which the statement itself inserts, or {@code null}
 * @param pinned the positions of the columns that were given their values of the first
 * execution
 */
public record Effect(List<Change> changes, Map<Table.Name, Integer> insertions, Set<Table.Name> generating,
		Set<String> displaced, Table.@Nullable Name target, Map<Table.Name, Set<Integer>> pinned) {

	public Effect withPinned(Map<Table.Name, Set<Integer>> columns) {
		return new Effect(this.changes, this.insertions, this.generating, this.displaced, this.target, columns);
	}

	/**
	 * Return the keys of the rows that were inserted into a table with a rowid.
	 */
	public LongStream insertedKeys(Table.Name table) {
		return this.changes.stream()
			.filter((change) -> change.inserts() && change.table().equals(table))
			.mapToLong((change) -> Long.parseLong(change.after().get(0)));
	}

	public long length() {
		return this.changes.stream()
			.flatMap((change) -> List.of(change.before(), change.after()).stream())
			.flatMap(List::stream)
			.mapToLong(String::length)
			.sum();
	}

	/**
	 * The change of one row.
	 *
	 * @param table the table
	 * @param number the number of the attempt to insert into this table, or to update it
	 * @param before the image before; empty for an insertion
	 * @param after the image after; empty for a deletion
	 */
	public record Change(Table.Name table, int number, List<String> before, List<String> after) {

		public boolean inserts() {
			return this.before.isEmpty();
		}

		public boolean deletes() {
			return this.after.isEmpty();
		}

		/**
		 * Return the positions of the columns that have got a new value.
		 */
		public List<Integer> changed() {
			return IntStream.range(0, this.after.size())
				.filter((i) -> inserts() || !this.before.get(i).equals(this.after.get(i)))
				.boxed()
				.toList();
		}

	}

}
