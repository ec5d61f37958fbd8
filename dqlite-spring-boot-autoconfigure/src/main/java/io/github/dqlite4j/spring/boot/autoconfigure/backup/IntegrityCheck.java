package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.protocol.DatabaseName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConfig;

/**
 * Rejects a backup that is damaged or was taken during a restore.
 */
final class IntegrityCheck implements BackupListener {

	private static final Logger logger = LoggerFactory.getLogger(IntegrityCheck.class);

	/**
	 * The table that {@code dqlite restore} removes when it has finished.
	 */
	private static final String UNFINISHED_RESTORE = "dqlite_unfinished_restore";

	@Override
	public void complete(DatabaseName database, Path file) throws IOException {
		SQLiteConfig config = new SQLiteConfig();
		config.setReadOnly(true);
		try (Connection connection = config.createConnection("jdbc:sqlite:" + file)) {
			FileCheck check = FileCheck.full(connection);
			if (!check.damage().isEmpty()) {
				throw new IOException("The backup of database '" + database + "' is damaged: " + check.damage());
			}
			if (!texts(connection, "SELECT name FROM sqlite_schema WHERE name = '" + UNFINISHED_RESTORE + "'")
				.isEmpty()) {
				throw new IOException("The restore of database '" + database + "' was not finished: run it again");
			}
			check.warnings()
				.forEach((warning) -> logger.warn("The backup of database '{}' is kept. {}", database, warning));
		}
		catch (SQLException ex) {
			throw new IOException("The backup of database '" + database + "' can't be read: " + ex.getMessage(), ex);
		}
	}

	private static List<String> texts(Connection connection, String sql) throws SQLException {
		List<String> texts = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			while (rows.next()) {
				texts.add(rows.getString(1));
			}
		}
		return texts;
	}

}
