package io.github.dqlite4j.hibernate;

import io.github.dqlite4j.hibernate.internal.IdColumnDelegate;
import org.hibernate.dialect.identity.IdentityColumnSupportImpl;
import org.hibernate.id.insert.GetGeneratedKeysDelegate;
import org.hibernate.persister.entity.EntityPersister;

/**
 * Declares identity columns as {@code INTEGER PRIMARY KEY AUTOINCREMENT}, an alias of
 * SQLite's rowid.
 * <p>
 * With {@code AUTOINCREMENT} the ID of a deleted row is never used again, as on other
 * databases. {@link DqliteTableExporter} omits the separate primary key clause for such
 * tables.
 */
final class DqliteIdentityColumnSupport extends IdentityColumnSupportImpl {

	static final DqliteIdentityColumnSupport INSTANCE = new DqliteIdentityColumnSupport();

	// upper case, because Hibernate omits this text
	// if the lower-case column list contains it
	private static final String COLUMN_DEFINITION = "INTEGER PRIMARY KEY AUTOINCREMENT";

	private DqliteIdentityColumnSupport() {
	}

	@Override
	public boolean supportsIdentityColumns() {
		return true;
	}

	@Override
	public boolean hasDataTypeInIdentityColumn() {
		return false;
	}

	@Override
	public String getIdentityColumnString(int type) {
		return COLUMN_DEFINITION;
	}

	@Override
	public String getIdentitySelectString(String table, String column, int type) {
		return "select " + column + " from " + table + " where _rowid_ = last_insert_rowid()";
	}

	@Override
	public GetGeneratedKeysDelegate buildGetGeneratedKeysDelegate(EntityPersister persister) {
		return new IdColumnDelegate(persister);
	}

}
