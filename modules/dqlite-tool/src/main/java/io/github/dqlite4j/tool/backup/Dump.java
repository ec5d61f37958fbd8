package io.github.dqlite4j.tool.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.regex.Pattern;

import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.ScriptFile;
import io.github.dqlite4j.tool.sql.Script;
import org.jspecify.annotations.Nullable;

/**
 * A script that creates and fills a whole database.
 */
final class Dump {

	private static final String FIRST_LINE = "-- PostgreSQL database dump";

	/**
	 * What pg_dump writes before the first table, with or without its comments.
	 */
	private static final Pattern OF_POSTGRESQL = Pattern
		.compile(FIRST_LINE + "|SET standard_conforming_strings = on;|SELECT pg_catalog\\.set_config\\(");

	/**
	 * The first line of what {@code .dump} writes in SQLite's shell, after its comments.
	 */
	private static final String OF_SQLITE = "PRAGMA foreign_keys=OFF;";

	private static final int LINES_OF_SETTINGS = 50;

	private Dump() {
	}

	/**
	 * Return whether a file is taken for a script, as all are that lack SQLite's header.
	 */
	static boolean isOne(Path file) throws IOException {
		return Files.isRegularFile(file) && Files.size(file) > 0 && !FileKind.isDatabase(file);
	}

	/**
	 * Return whether a dump is in SQLite's dialect, and not in the one that the driver
	 * translates. The program that has written it decides.
	 * @param otherwise the answer for a script that does not show its origin
	 */
	static boolean isForSqlite(Path file, @Nullable Charset encoding, boolean mysql, boolean otherwise)
			throws IOException {
		try (BufferedReader text = new BufferedReader(ScriptFile.open(file, encoding))) {
			for (int i = 0; i < LINES_OF_SETTINGS; i++) {
				String line = Objects.toString(text.readLine(), "");
				if (mysql || OF_POSTGRESQL.matcher(line).lookingAt()) {
					return false;
				}
				if (line.equals(OF_SQLITE)) {
					return true;
				}
			}
			return otherwise;
		}
	}

	/**
	 * Run a dump in an empty database, without printing its results.
	 * @throws CommandFailure at the first error, with its line and statement
	 */
	static void load(Path file, @Nullable Charset encoding, boolean mysql, Connection connection, Progress progress)
			throws IOException, SQLException {
		try (Statement statement = connection.createStatement()) {
			if (mysql) {
				// its dumps fill the tables in the order of their names
				statement.execute("PRAGMA foreign_keys = OFF");
			}
			Script.runDump(file, encoding, mysql, connection, progress);
		}
		catch (CommandFailure ex) {
			throw new CommandFailure(ex.status(),
					"Nothing was restored: " + ex.getMessage()
							+ "\nCorrect that in the other database and make the dump again, or edit the file."
							+ " A script that was written for SQLite needs -o verbatim=true.",
					ex.getCause());
		}
		try (Statement statement = connection.createStatement()) {
			if (!statement.executeQuery("SELECT 1 FROM sqlite_schema").next()) {
				throw new CommandFailure("Nothing was restored: " + file + " creates no table");
			}
		}
	}

	/**
	 * Refuse a file that is no text, or is cut off. The keys and indexes of a dump come
	 * last, so it could still run.
	 */
	static void requireComplete(Path file, @Nullable Charset encoding, boolean mysql) throws IOException {
		String missing = null;
		try (BufferedReader text = new BufferedReader(ScriptFile.open(file, encoding))) {
			for (String line = text.readLine(); line != null; line = text.readLine()) {
				if (line.equals(FIRST_LINE)) {
					missing = FIRST_LINE + " complete";
				}
				else if (line.startsWith("-- MySQL dump ") || line.startsWith("-- MariaDB dump ")) {
					if (!mysql) {
						throw new CommandFailure("Nothing was restored: " + file + " is a dump of MySQL. Add --mysql");
					}
					missing = "-- Dump completed";
				}
				else if (missing != null && line.startsWith(missing)) {
					missing = null;
				}
			}
		}
		catch (ScriptFile.NotTextException ex) {
			throw new CommandFailure(ExitStatus.FAILED,
					"Nothing was restored: the file is not a database, so it can't be a backup, and it "
							+ "can't be read as a script.\nIf it is a script: " + ex.getMessage() + ".\nOtherwise: "
							+ FileKind.REMEDY,
					ex);
		}
		if (missing != null) {
			throw new CommandFailure("Nothing was restored: " + file + " lacks the line '" + missing
					+ "', so it is cut off. Make the dump again");
		}
	}

}
