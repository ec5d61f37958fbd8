package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.protocol.DatabaseName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;

/**
 * Rejects a backup that is damaged.
 */
final class IntegrityCheck implements BackupListener {

	private static final Logger logger = LoggerFactory.getLogger(IntegrityCheck.class);

	@Override
	public void complete(DatabaseName database, Path file) throws IOException {
		SQLiteConfig config = new SQLiteConfig();
		config.setReadOnly(true);
		try (Connection connection = config.createConnection("jdbc:sqlite:" + file)) {
			FileCheck check = FileCheck.full(connection);
			if (!check.damage().isEmpty()) {
				throw new IOException("The backup of database '" + database + "' is damaged: " + check.damage());
			}
			check.warnings()
				.forEach((warning) -> logger.warn("The backup of database '{}' is kept. {}", database, warning));
		}
		catch (SQLException ex) {
			throw new IOException("The backup of database '" + database + "' can't be read: " + ex.getMessage(), ex);
		}
	}

}
