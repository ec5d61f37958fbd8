package io.github.dqlite4j.liquibase.internal;

import java.sql.SQLException;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.metadata.CatalogConnection;
import liquibase.changelog.ChangeSet;
import liquibase.changelog.DatabaseChangeLog;
import liquibase.changelog.visitor.ChangeExecListener;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.exception.PreconditionErrorException;
import liquibase.exception.PreconditionFailedException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.exception.ValidationErrors;
import liquibase.exception.Warnings;
import liquibase.precondition.AbstractPrecondition;
import liquibase.precondition.Precondition;
import liquibase.precondition.core.TableExistsPrecondition;
import liquibase.precondition.core.ViewExistsPrecondition;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@code tableExists} and {@code viewExists} fail for an object of another schema.
 * Liquibase's snapshots of this database have the objects of all schemas.
 */
final class SchemaPrecondition extends AbstractPrecondition {

	private final Precondition exists;

	private final @Nullable String schema;

	private final String table;

	private SchemaPrecondition(Precondition exists, @Nullable String schema, String table) {
		this.exists = exists;
		this.schema = schema;
		this.table = table;
	}

	/**
	 * Return what to check in place of a precondition.
	 */
	static Precondition around(Precondition precondition) {
		if (precondition instanceof TableExistsPrecondition table) {
			return new SchemaPrecondition(table, table.getSchemaName(), table.getTableName());
		}
		return (precondition instanceof ViewExistsPrecondition view)
				? new SchemaPrecondition(view, view.getSchemaName(), view.getViewName()) : precondition;
	}

	/**
	 * Return the schema of a table if it is not the expected one, or else {@code null}.
	 * @param expected the schema. One that was never created means the default, as in a
	 * change
	 */
	static @Nullable String otherSchema(Database database, @Nullable String expected, String table) {
		if (!(database.getConnection() instanceof JdbcConnection connection)) {
			return null;
		}
		try {
			SearchPath path = connection.getUnderlyingConnection().unwrap(CatalogConnection.class).searchPath();
			String name = (expected != null) ? expected.toLowerCase(Locale.ROOT) : "";
			String meant = (name.equals(Schemas.PUBLIC) || path.schemas().isCreated(name)) ? name : path.current();
			String actual = path.schemas().of(new Schemas.Member(Schemas.Kind.TABLE, table));
			return (actual == null || path.finds(meant, actual)) ? null : actual;
		}
		catch (SQLException ex) {
			throw new UnexpectedLiquibaseException("The schema of " + table + " can't be read", ex);
		}
	}

	@Override
	public void check(Database database, DatabaseChangeLog changeLog, ChangeSet changeSet, ChangeExecListener listener)
			throws PreconditionFailedException, PreconditionErrorException {
		this.exists.check(database, changeLog, changeSet, listener);
		String other = otherSchema(database, this.schema, this.table);
		if (other != null) {
			throw new PreconditionFailedException(this.table + " exists only in the schema " + other, changeLog,
					this.exists);
		}
	}

	@Override
	public String getName() {
		return this.exists.getName();
	}

	@Override
	public Warnings warn(Database database) {
		return this.exists.warn(database);
	}

	@Override
	public ValidationErrors validate(Database database) {
		return this.exists.validate(database);
	}

	@Override
	public String getSerializedObjectNamespace() {
		return this.exists.getSerializedObjectNamespace();
	}

}
