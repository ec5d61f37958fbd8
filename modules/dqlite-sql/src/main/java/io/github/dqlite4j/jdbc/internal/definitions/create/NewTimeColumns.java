package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.steps.StoredStatements;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;

/**
 * Chooses the {@link TimeRule} of a new column. Queries compare and copy the times of
 * several tables, so it is that of the columns which the database has already.
 */
final class NewTimeColumns {

	/**
	 * Nothing is compared with the times in the history of migrations.
	 */
	private static final String TABLES = ObjectQueries.ORDINARY_TABLES
			+ " AND sql LIKE '%time%' AND lower(name) NOT IN "
			+ "('databasechangelog', 'databasechangeloglock', 'flyway_schema_history')";

	private NewTimeColumns() {
	}

	/**
	 * Return whether a new column gets the mark. It does unless the application has such
	 * columns, and none of them has it.
	 */
	static boolean areMarked(StoredStatements session) throws SQLException {
		boolean hasOlder = false;
		for (List<String> table : session.rows(TABLES)) {
			String definition = table.get(1);
			if (!hasOlder || definition.contains(StoredForm.MARK)) {
				TimeRule rule = TimeRule.of(new Table(definition, List.of()));
				if (rule == TimeRule.POSTGRESQL || rule == TimeRule.MIXED) {
					return true;
				}
				hasOlder |= rule == TimeRule.OLDER;
			}
		}
		return !hasOlder;
	}

}
