package io.github.dqlite4j.spring.internal.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;
import org.sqlite.SQLiteJDBCLoader;

import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.jdbc.internal.sqlite.ScanningCheck;
import io.github.dqlite4j.jdbc.internal.sqlite.SchemaFunctions;
import io.github.dqlite4j.node.internal.libraries.NativeDependency;
import io.github.dqlite4j.protocol.DatabaseName;

/**
 * Rejects a backup that is damaged.
 */
public final class IntegrityCheck implements BackupListener {

	private static final Logger logger = LoggerFactory.getLogger(IntegrityCheck.class);

	private static final boolean HAS_NODE_MODULE = ClassUtils.isPresent("io.github.dqlite4j.node.DqliteNode",
			IntegrityCheck.class.getClassLoader());

	private final @Nullable Path dataDirectory;

	/**
	 * Create the check.
	 * @param dataDirectory that of the embedded node, or {@code null} if there is none
	 */
	public IntegrityCheck(@Nullable Path dataDirectory) {
		this.dataDirectory = dataDirectory;
	}

	@Override
	public void complete(DatabaseName database, Path file) throws IOException {
		loadSqlite(file);
		try (Connection connection = SchemaFunctions.openFile(file)) {
			// the other cores are for the application
			FileCheck check = ScanningCheck.run(connection, file, 1);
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

	/**
	 * After a failure in a connection, the driver would never try to load it again.
	 */
	private void loadSqlite(Path backup) throws IOException {
		try {
			if (HAS_NODE_MODULE) {
				NativeDependency.SQLITE_JDBC.load(
						(this.dataDirectory != null) ? this.dataDirectory : backup.getParent(),
						SQLiteJDBCLoader::initialize);
			}
			else {
				SQLiteJDBCLoader.initialize();
			}
		}
		catch (Exception ex) {
			throw new IOException(
					"The backup can't be checked with SQLite, which needs a writable directory without noexec, such as java.io.tmpdir: "
							+ ex.getMessage(),
					ex);
		}
	}

}
