package io.github.dqlite4j.liquibase.internal;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.liquibase.DqliteDatabase;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.DatabaseException;
import liquibase.snapshot.DatabaseSnapshot;
import liquibase.snapshot.SnapshotGenerator;
import liquibase.snapshot.jvm.UniqueConstraintSnapshotGenerator;
import liquibase.structure.DatabaseObject;
import liquibase.structure.core.Column;
import liquibase.structure.core.UniqueConstraint;
import org.jspecify.annotations.Nullable;

/**
 * Finds the key that {@code uniqueConstraintExists} asks for. A unique index counts,
 * because {@code addUniqueConstraint} creates one.
 */
@SuppressWarnings({ "rawtypes", "unchecked" })
public final class UniqueKeys extends UniqueConstraintSnapshotGenerator {

	private static final String DEFINITIONS = SqlParser.verbatim("""
			SELECT sql FROM sqlite_schema WHERE tbl_name = ? COLLATE NOCASE AND type IN ('table', 'index')
			AND sql NOTNULL ORDER BY type DESC""");

	@Override
	public int getPriority(Class<? extends DatabaseObject> type, Database database) {
		return (database instanceof DqliteDatabase) ? super.getPriority(type, database) : PRIORITY_NONE;
	}

	@Override
	public Class<? extends SnapshotGenerator>[] replaces() {
		return new Class[] { UniqueConstraintSnapshotGenerator.class };
	}

	/**
	 * The snapshot of a table has these keys among its indexes.
	 */
	@Override
	protected void addTo(DatabaseObject table, DatabaseSnapshot snapshot) {
	}

	@Override
	protected @Nullable DatabaseObject snapshotObject(DatabaseObject example, DatabaseSnapshot snapshot)
			throws DatabaseException {
		UniqueConstraint wanted = (UniqueConstraint) example;
		JdbcConnection connection = (JdbcConnection) snapshot.getDatabase().getConnection();
		try (PreparedStatement statement = connection.prepareStatement(DEFINITIONS)) {
			statement.setString(1, wanted.getRelation().getName());
			List<String> stored = new ArrayList<>();
			ResultSet rows = statement.executeQuery();
			while (rows.next()) {
				stored.add(rows.getString(1));
			}
			return (!stored.isEmpty() && has(new Table(stored.get(0), stored.subList(1, stored.size())), wanted))
					? new UniqueConstraint().setName(wanted.getName()).setRelation(wanted.getRelation()) : null;
		}
		catch (SQLException ex) {
			throw new DatabaseException(ex);
		}
	}

	private static boolean has(Table table, UniqueConstraint wanted) {
		if (wanted.getName() != null) {
			return !table.key(wanted.getName()).isEmpty();
		}
		String columns = wanted.getColumns().stream().map(Column::getName).toList().toString();
		return table.keys()
			.stream()
			.anyMatch((key) -> !key.equals(table.key(null)) && columns.equalsIgnoreCase(key.toString()));
	}

}
