package io.github.dqlite4j.versions;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Runs one statement, and prints its error or how many temporary files of merges are
 * open.
 */
final class StatementMain {

	private StatementMain() {
	}

	public static void main(String[] args) throws IOException {
		try (Connection connection = DriverManager.getConnection(args[0]);
				Statement statement = connection.createStatement()) {
			statement.execute(args[1]);
			System.out.println("done, " + openFiles() + " open files");
		}
		catch (SQLException ex) {
			System.out.println(ex.getSQLState() + " " + ex.getMessage());
		}
	}

	private static int openFiles() throws IOException {
		int count = 0;
		try (DirectoryStream<Path> files = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
			for (Path file : files) {
				count += Files.readSymbolicLink(file).toString().contains("dqlite-merge-") ? 1 : 0;
			}
		}
		return count;
	}

}
