package io.github.dqlite4j.benchmarks;

import java.util.Locale;

import org.jspecify.annotations.Nullable;

/**
 * The operations of {@link LargeDatabaseCheck}, in the order in which they run.
 */
enum LargeOperation {

	RESTART(null, 1.2, 0),

	BACKUP(null, 1.2, 1),

	CHECK(null, 1.2, 0),

	EXPORT(null, 1.2, 2),

	INDEX("CREATE INDEX item_code ON item (code)", 2, 0),

	UPDATE("UPDATE item SET stock = stock + 1", 3.7, 0),

	ALTER("ALTER TABLE item ALTER COLUMN stock TYPE BIGINT USING stock + 0", 5.6, 0),

	VACUUM(null, 6, 0),

	MERGE(null, 5.7, 0),

	RESTORE(null, 1.5, 1),

	IMPORT(null, 1.5, 4);

	private final @Nullable String sharedSql;

	private final double copiesOnNode;

	private final double copiesOfTool;

	LargeOperation(@Nullable String sharedSql, double copiesOnNode, double copiesOfTool) {
		this.sharedSql = sharedSql;
		this.copiesOnNode = copiesOnNode;
		this.copiesOfTool = copiesOfTool;
	}

	/**
	 * Return the statement of an operation that PostgreSQL runs too.
	 */
	@Nullable String sharedSql() {
		return this.sharedSql;
	}

	/**
	 * Return whether the operation fills an empty database.
	 */
	boolean loads() {
		return this == RESTORE || this == IMPORT;
	}

	/**
	 * Estimate the disk space as a multiple of the table's size. An archive counts as one
	 * more node.
	 */
	double copies(int nodes) {
		return nodes * this.copiesOnNode + this.copiesOfTool;
	}

	String label() {
		return name().toLowerCase(Locale.ROOT);
	}

}
