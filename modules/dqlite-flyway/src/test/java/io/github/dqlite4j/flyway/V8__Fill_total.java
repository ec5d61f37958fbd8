package io.github.dqlite4j.flyway;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;

/**
 * The guide's backfill in portions.
 */
public class V8__Fill_total extends BaseJavaMigration {

	@Override
	public boolean canExecuteInTransaction() {
		return false;
	}

	@Override
	public void migrate(Context context) throws SQLException {
		try (PreparedStatement portion = context.getConnection().prepareStatement("""
				UPDATE purchase SET total = price * quantity
				WHERE id IN (SELECT id FROM purchase WHERE id > ? ORDER BY id LIMIT 1000)
				RETURNING id""")) {
			long last = Long.MIN_VALUE;
			long before;
			do {
				before = last;
				portion.setLong(1, last);
				try (ResultSet ids = portion.executeQuery()) {
					while (ids.next()) {
						last = Math.max(last, ids.getLong(1));
					}
				}
			}
			while (last > before);
		}
	}

}
