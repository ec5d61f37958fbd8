package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.stream.Stream;

/**
 * The read set and the write set of a statement. For
 * {@code UPDATE item SET total = price * qty WHERE state = 'open'}, it assigns
 * {@code total}, and reads {@code total}, {@code price} and {@code qty} in the rows of
 * {@code item} that are open. Where the driver can't tell, the sets are too large.
 *
 * @param kind what the statement does
 * @param table the table that it writes; empty for a query
 * @param assigned the columns that it may overwrite in existing rows
 * @param sideEffects the other tables that triggers and foreign keys may change
 * @param reads one entry for each time that it names a table whose rows matter
 */
public record DataAccess(Kind kind, String table, List<String> assigned, List<String> sideEffects, List<Read> reads) {

	/**
	 * Return this access as if the statement had no WHERE.
	 */
	public DataAccess unfiltered() {
		return new DataAccess(this.kind, this.table, this.assigned, this.sideEffects, this.reads.stream()
			.map((read) -> new Read(read.table, read.table, read.target, read.combined, read.allColumns(), List.of()))
			.toList());
	}

	/**
	 * The kinds of statements. The names are stored.
	 */
	public enum Kind {

		QUERY, INSERT, UPDATE, DELETE,

		/**
		 * An insert of all rows of another table, into columns of the same names.
		 */
		COPY

	}

	/**
	 * What a statement reads of one table.
	 *
	 * @param table the name of the table
	 * @param alias its name in the filters
	 * @param target whether these are the rows that it updates or deletes
	 * @param combined whether a result may depend on several rows, as with count or LIMIT
	 * @param columns the columns whose values it uses outside of the filters
	 * @param filters the conditions that a row must all meet to be read
	 */
	public record Read(String table, String alias, boolean target, boolean combined, List<String> columns,
			List<Filter> filters) {

		/**
		 * Return the columns together with those of the filters.
		 */
		public List<String> allColumns() {
			return Stream
				.concat(this.columns.stream(), this.filters.stream().flatMap((filter) -> filter.columns.stream()))
				.distinct()
				.toList();
		}

	}

	/**
	 * A condition on one row.
	 *
	 * @param sql the translated expression, without parameters
	 * @param columns the columns of the row that it uses
	 * @param definitions their definitions, with type and collation
	 * @param tables the tables of its subqueries
	 */
	public record Filter(String sql, List<String> columns, List<String> definitions, List<String> tables) {
	}

}
