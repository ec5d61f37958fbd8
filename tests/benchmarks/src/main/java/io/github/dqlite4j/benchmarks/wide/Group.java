package io.github.dqlite4j.benchmarks.wide;

import java.util.Locale;

import io.github.dqlite4j.benchmarks.wide.data.Schema;

/**
 * The groups of work, in the order in which they run. Those that change rows come last,
 * so that the others always read the same.
 */
public enum Group {

	/**
	 * A few rows by a key.
	 */
	LOOKUPS(Schema.HELP_DESK),

	/**
	 * Pages and filters.
	 */
	PAGES(Schema.HELP_DESK),

	/**
	 * GIN, trigrams and the alphabetical order.
	 */
	SEARCHES(Schema.CATALOG),

	/**
	 * Counts and sums for a screen.
	 */
	DASHBOARDS(Schema.HELP_DESK),

	/**
	 * Joins of large tables, like those of TPC-H.
	 */
	REPORTS(Schema.TRADE),

	/**
	 * Results of thousands of rows.
	 */
	RESULTS(Schema.HELP_DESK),

	/**
	 * New statements and connections.
	 */
	NEW(Schema.HELP_DESK),

	/**
	 * Work through R2DBC.
	 */
	R2DBC(Schema.HELP_DESK),

	/**
	 * Single writes and batches.
	 */
	WRITES(Schema.HELP_DESK),

	/**
	 * Transactions like those of TPC-C.
	 */
	TRANSACTIONS(Schema.DEPOTS);

	private final Schema schema;

	Group(Schema schema) {
		this.schema = schema;
	}

	Schema schema() {
		return this.schema;
	}

	@Override
	public String toString() {
		return name().toLowerCase(Locale.ROOT);
	}

}
