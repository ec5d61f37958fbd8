package io.github.dqlite4j.development;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.JournalMode;
import org.sqlite.SQLiteConfig.SynchronousMode;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.Codes;

/**
 * A database with its file and write lock.
 */
final class Database {

	/** How long a statement waits for other writers. The same as in the engine. */
	private static final int BUSY_TIMEOUT_MILLIS = 2000;

	private final Path file;

	private final ReentrantLock turn = new ReentrantLock(true);

	/** Prevents two connections from creating the file at the same time. */
	private final ReentrantLock opening = new ReentrantLock();

	private volatile @Nullable Client holder;

	private boolean checked;

	Database(Path file) {
		this.file = file;
	}

	boolean exists() {
		return Files.exists(this.file);
	}

	SQLiteConnection connect() throws SQLException {
		SQLiteConfig config = new SQLiteConfig();
		config.setJournalMode(JournalMode.WAL);
		config.setSynchronous(SynchronousMode.NORMAL);
		config.enforceForeignKeys(true);
		config.setBusyTimeout(BUSY_TIMEOUT_MILLIS);
		config.setGetGeneratedKeys(false);
		this.opening.lock();
		try {
			SQLiteConnection connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + this.file);
			Function.create(connection, "soundex", new Soundex(), 1, Function.FLAG_DETERMINISTIC);
			Function.create(connection, "dqlite_columns", new ResultColumns(connection), 1, 0);
			RefusedFunction.refusePointers(connection);
			if (!this.checked) {
				StaleIndexes.rebuild(connection, this.file);
				this.checked = true;
			}
			return connection;
		}
		finally {
			this.opening.unlock();
		}
	}

	/**
	 * Return whether the current thread holds the write lock.
	 */
	boolean hasTurn() {
		return this.turn.isHeldByCurrentThread();
	}

	/**
	 * Wait for the write lock, unless the current thread already holds it. A writer holds
	 * it until its transaction has ended.
	 */
	void awaitTurn(Client client) throws RequestFailure {
		if (hasTurn()) {
			return;
		}
		client.is("waiting for lock");
		long end = System.nanoTime()
				+ TimeUnit.MILLISECONDS.toNanos(Math.min(BUSY_TIMEOUT_MILLIS, client.lockWaitMillis()));
		long interval = TimeUnit.MILLISECONDS.toNanos(2L * ClientInput.INTERVAL_MILLIS);
		try {
			while (!this.turn.tryLock(Math.min(end - System.nanoTime(), interval), TimeUnit.NANOSECONDS)) {
				if (client.mustStop()) {
					client.requireNotEnded();
				}
				if (end - System.nanoTime() <= 0) {
					Client other = this.holder;
					throw new RequestFailure(Codes.SQLITE_BUSY,
							"database is locked" + ((other != null) ? " by " + other.asHolder() : ""));
				}
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new RequestFailure(Codes.SQLITE_INTERRUPT, "interrupted");
		}
		client.holds("write");
		this.holder = client;
	}

	/**
	 * Release the write lock, if the current thread holds it.
	 */
	void endTurn() {
		if (hasTurn()) {
			this.holder = null;
			this.turn.unlock();
		}
	}

	/**
	 * Replace the content of this database by that of another one.
	 */
	void restore(Database source, Client client) throws SQLException, RequestFailure {
		awaitTurn(client);
		try (SQLiteConnection connection = connect()) {
			int code = connection.getDatabase().restore("main", source.file.toString(), null);
			if (code != Codes.SQLITE_OK) {
				connection.getDatabase().throwex(code);
			}
		}
		finally {
			endTurn();
		}
	}

	/**
	 * Return a copy of the database between two transactions, as the bytes of a SQLite
	 * file.
	 */
	byte[] dump() throws SQLException {
		try (SQLiteConnection connection = connect()) {
			return connection.serialize("main");
		}
	}

}
