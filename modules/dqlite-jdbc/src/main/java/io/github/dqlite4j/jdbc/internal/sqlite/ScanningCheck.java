package io.github.dqlite4j.jdbc.internal.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import io.github.dqlite4j.jdbc.internal.backup.FileCheck;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the result of {@link FileCheck#full}, but sooner if the file is sound.
 * <p>
 * SQLite's {@code integrity_check} is its {@code quick_check}, and then a search for each
 * row in each index. A search compares about twenty keys. With one of our collations,
 * each comparison is a call into Java, whose two strings SQLite's driver keeps on the
 * heap until the whole check has ended. Here an {@link IndexScan} takes the place of the
 * searches, and several can run at once. A table that they don't suit gets
 * {@code integrity_check} for itself.
 * <p>
 * These parts only tell that all is well. At any doubt, the whole {@code integrity_check}
 * runs, and its findings are the result.
 * <p>
 * This is for backups, which have no write-ahead log and which nobody writes to. It opens
 * the file beside SQLite, and closing it again ends all locks that the process has there.
 */
public final class ScanningCheck {

	private static final Logger logger = LoggerFactory.getLogger(ScanningCheck.class);

	private static final String TABLES = """
			SELECT name, type <> 'virtual' AND NOT wr AND encoding = 'UTF-8' FROM pragma_table_list, pragma_encoding
			WHERE schema = 'main' AND type <> 'view'""";

	private final Path file;

	private final Queue<Part> parts = new ConcurrentLinkedQueue<>();

	private volatile boolean inDoubt;

	private ScanningCheck(Path file) {
		this.file = file;
	}

	/**
	 * Check a file.
	 * @param sqlite a connection {@linkplain SchemaFunctions#openFile to the file}
	 * @param file the file, which each further thread opens for itself
	 * @param threads the most threads that work, with the caller's
	 * @throws SQLException as for {@link FileCheck#full}
	 */
	public static FileCheck run(Connection sqlite, Path file, int threads) throws SQLException {
		ScanningCheck check = new ScanningCheck(file);
		check.attempt(sqlite, check::divide);
		if (!check.inDoubt) {
			FileCheck quick = check.runParts(sqlite, threads);
			if (!check.inDoubt) {
				return quick;
			}
		}
		return FileCheck.full(sqlite);
	}

	private boolean divide(Connection sqlite) throws SQLException {
		try (Statement statement = sqlite.createStatement(); ResultSet tables = statement.executeQuery(TABLES)) {
			while (tables.next()) {
				String table = tables.getString(1);
				List<IndexScan> scans = tables.getBoolean(2) ? IndexScan.allOf(sqlite, table) : null;
				if (scans != null) {
					scans.forEach((scan) -> this.parts.add((connection) -> scan.isSound(connection, this.file)));
				}
				else {
					this.parts.add((connection) -> passesIntegrityCheck(connection, table));
				}
			}
		}
		return true;
	}

	private static boolean passesIntegrityCheck(Connection sqlite, String table) throws SQLException {
		try (Statement statement = sqlite.createStatement();
				ResultSet findings = statement
					.executeQuery("PRAGMA main.integrity_check(" + Quoting.literal(table) + ")")) {
			return findings.next() && findings.getString(1).equals("ok");
		}
	}

	private FileCheck runParts(Connection sqlite, int threads) throws SQLException {
		List<CompletableFuture<Void>> workers = new ArrayList<>();
		try (ExecutorService executor = Executors
			.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().name("dqlite-check-", 1).factory())) {
			try {
				for (int i = Math.min(threads - 1, this.parts.size()); i > 0; i--) {
					workers.add(CompletableFuture.runAsync(this::takePartsOnOwnConnection, executor));
				}
				FileCheck quick = FileCheck.quick(sqlite);
				if (!quick.damage().isEmpty() || !quick.warnings().isEmpty()) {
					this.inDoubt = true;
				}
				takeParts(sqlite);
				workers.forEach(CompletableFuture::join);
				return quick;
			}
			finally {
				this.parts.clear();
			}
		}
	}

	private void takePartsOnOwnConnection() {
		try (Connection own = SchemaFunctions.openFile(this.file)) {
			takeParts(own);
		}
		catch (SQLException ex) {
			logger.debug("The other threads go on with the check of {}", this.file, ex);
		}
	}

	private void takeParts(Connection sqlite) {
		for (Part part = this.parts.poll(); part != null && !this.inDoubt; part = this.parts.poll()) {
			attempt(sqlite, part);
		}
	}

	private void attempt(Connection sqlite, Part part) {
		try {
			if (!part.succeeds(sqlite)) {
				this.inDoubt = true;
			}
		}
		catch (SQLException | IOException ex) {
			logger.debug("A part of the check has failed, so integrity_check decides", ex);
			this.inDoubt = true;
		}
	}

	@FunctionalInterface
	private interface Part {

		boolean succeeds(Connection sqlite) throws SQLException, IOException;

	}

}
