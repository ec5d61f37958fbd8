package io.github.dqlite4j.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;

import javax.sql.DataSource;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A thread that alternates between single statements and transactions of two, each row
 * with an ID from a sequence, and records the outcome of each write.
 */
final class Writer {

	private static final Logger logger = LoggerFactory.getLogger(Writer.class);

	static final String ACKNOWLEDGED = "acknowledged";

	/**
	 * The content of each row, large enough for databases of a few megabytes.
	 */
	static final String CONTENT = "printf('%02000d', id)";

	/**
	 * The file extension of the records.
	 */
	static final String RECORD = ".records";

	private static final String INSERT = "INSERT INTO entries SELECT id, attempt, " + CONTENT
			+ " FROM (SELECT ? AS id, ? AS attempt)";

	private final DataSource dataSource;

	private final Path records;

	private final CountDownLatch written = new CountDownLatch(1);

	private final Thread thread = new Thread(this::run);

	private volatile boolean stopping;

	/**
	 * Start writing.
	 * @param dataSource the database
	 * @param records the file for the records: the name of each write, its number of
	 * rows, and the outcome, which is the SQLState unless it was acknowledged
	 */
	Writer(DataSource dataSource, Path records) {
		this.dataSource = dataSource;
		this.records = records;
		this.thread.start();
	}

	void awaitFirstWrite() throws InterruptedException {
		this.written.await();
	}

	private void run() {
		for (int i = 0; !this.stopping; i++) {
			int rows = 1 + i % 2;
			String attempt = this.records.getFileName() + "/" + ProcessHandle.current().pid() + "/" + i;
			String outcome = write(attempt, rows);
			try {
				Files.writeString(this.records, attempt + " " + rows + " " + outcome + "\n", StandardOpenOption.CREATE,
						StandardOpenOption.APPEND);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			if (outcome.equals(ACKNOWLEDGED)) {
				this.written.countDown();
			}
		}
	}

	private String write(String attempt, int rows) {
		try (Connection connection = this.dataSource.getConnection()) {
			connection.setAutoCommit(rows == 1);
			for (int i = 0; i < rows; i++) {
				long id = nextId(connection);
				try (PreparedStatement insert = connection.prepareStatement(INSERT)) {
					insert.setLong(1, id);
					insert.setString(2, attempt);
					insert.executeUpdate();
				}
			}
			if (rows > 1) {
				connection.commit();
			}
			return ACKNOWLEDGED;
		}
		catch (SQLException ex) {
			logger.info("{} failed", attempt, ex);
			return ex.getSQLState();
		}
	}

	private static long nextId(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet id = statement.executeQuery("SELECT nextval('ids')")) {
			id.next();
			return id.getLong(1);
		}
	}

	/**
	 * Stop after the current write.
	 */
	void stop() {
		this.stopping = true;
		try {
			this.thread.join();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
