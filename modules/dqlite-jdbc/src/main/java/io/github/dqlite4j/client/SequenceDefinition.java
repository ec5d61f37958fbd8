package io.github.dqlite4j.client;

import java.util.UUID;

import io.github.dqlite4j.protocol.RowBatch;

/**
 * The definition of a sequence, which is a row of a table in its database. The counter is
 * stored in another database, under the name of the generation.
 *
 * @param name the name; the case of ASCII letters is ignored
 * @param generation 32 random hexadecimal digits, which change when the sequence restarts
 * @param startValue the value after a restart without a value
 * @param firstValue the first value of this generation
 * @param increment the difference between two values; not 0
 * @param minimum the smallest value; {@link Long#MIN_VALUE} if there is no bound
 * @param maximum the largest value; {@link Long#MAX_VALUE} if there is no bound
 * @param cycles whether it continues at the other bound after its last value
 */
public record SequenceDefinition(String name, String generation, long startValue, long firstValue, long increment,
		long minimum, long maximum, boolean cycles) {

	/**
	 * The table of the definitions.
	 */
	public static final String TABLE = "dqlite_sequence";

	/**
	 * Creates the table of the definitions.
	 */
	public static final String CREATE_TABLE = """
			CREATE TABLE IF NOT EXISTS main.dqlite_sequence (
				name TEXT NOT NULL PRIMARY KEY COLLATE NOCASE,
				generation TEXT NOT NULL,
				start_value INTEGER NOT NULL,
				first_value INTEGER NOT NULL,
				increment_by INTEGER NOT NULL,
				minimum_value INTEGER NOT NULL,
				maximum_value INTEGER NOT NULL,
				cycles INTEGER NOT NULL)""";

	/**
	 * Selects the definitions for {@link #read(RowBatch)}.
	 */
	public static final String SELECT = "SELECT name, generation, start_value, first_value, increment_by, "
			+ "minimum_value, maximum_value, cycles FROM main.dqlite_sequence";

	/**
	 * Return a new generation.
	 * @return 32 hexadecimal digits that no other sequence has
	 */
	public static String newGeneration() {
		return UUID.randomUUID().toString().replace("-", "");
	}

	/**
	 * Read the current row of a result of {@link #SELECT}.
	 * @param row the row
	 * @return the definition
	 */
	public static SequenceDefinition read(RowBatch row) {
		return new SequenceDefinition(row.getText(0), row.getText(1), row.getLong(2), row.getLong(3), row.getLong(4),
				row.getLong(5), row.getLong(6), row.getLong(7) != 0);
	}

	/**
	 * Return whether a value is beyond the bound towards which the sequence counts.
	 * @param value the value
	 * @return whether it is above the maximum, or below the minimum if the sequence
	 * descends
	 */
	public boolean isPastItsEnd(long value) {
		return (this.increment > 0) ? value > this.maximum : value < this.minimum;
	}

}
