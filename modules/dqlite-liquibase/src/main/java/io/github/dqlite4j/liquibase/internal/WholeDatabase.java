package io.github.dqlite4j.liquibase.internal;

import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.database.Database;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.SchemaSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Schema;

/**
 * Gives a snapshot one schema with all objects, whose names are unique in the database.
 * Liquibase can't tell the schemas of a database without catalogs apart.
 */
@SuppressWarnings({ "rawtypes", "unchecked" })
public final class WholeDatabase extends SchemaSnapshotGenerator {

	@Override
	public int getPriority(Class<? extends DatabaseObject> type, Database database) {
		return (database instanceof DqliteDatabase) ? super.getPriority(type, database) : PRIORITY_NONE;
	}

	@Override
	public Class<? extends SnapshotGenerator>[] replaces() {
		return new Class[] { SchemaSnapshotGenerator.class };
	}

	@Override
	protected DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot) {
		return new Schema((String) null, snapshot.getDatabase().getDefaultSchemaName()).setDefault(true);
	}

}
