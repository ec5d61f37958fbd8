package io.github.dqlite4j.development;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.node.internal.disk.OwnerOnly;
import org.sqlite.Function;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConfig.JournalMode;
import org.sqlite.SQLiteConfig.SynchronousMode;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.core.Codes;

/**
 * A database with its file and write lock.
 */
final class Database {

	private final Path file;

	private final WriteLock writeLock = new WriteLock();

	/** Prevents two connections from creating the file at the same time. */
	private final ReentrantLock opening = new ReentrantLock();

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
		config.setBusyTimeout(WriteLock.BUSY_TIMEOUT_MILLIS);
		config.setGetGeneratedKeys(false);
		this.opening.lock();
		try {
			createIfMissing();
			SQLiteConnection connection = (SQLiteConnection) config.createConnection("jdbc:sqlite:" + this.file);
			Function.create(connection, "soundex", new Soundex(), 1, Function.FLAG_DETERMINISTIC);
			Function.create(connection, "dqlite_columns", new ResultColumns(connection), 1, 0);
			RefusedFunction.refusePointers(connection);
			new SqlFunctions(connection);
			if (!this.checked) {
				// a CHECK may call them
				new SessionFunctions(connection);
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
	 * SQLite would let everybody read the file. It gives the file's mode to its WAL.
	 */
	private void createIfMissing() throws SQLException {
		try {
			if (!Files.exists(this.file, LinkOption.NOFOLLOW_LINKS)) {
				Files.createFile(this.file, OwnerOnly.file(this.file));
			}
		}
		catch (IOException ex) {
			throw new SQLiteException("the file " + this.file + " can't be created: " + ex,
					SQLiteErrorCode.SQLITE_CANTOPEN);
		}
	}

	WriteLock writeLock() {
		return this.writeLock;
	}

	/**
	 * Replace the content of this database by that of another one.
	 */
	void restore(Database source, Client client) throws SQLException, RequestFailure {
		this.writeLock.acquire(client);
		try (SQLiteConnection connection = connect()) {
			int code = connection.getDatabase().restore("main", source.file.toString(), null);
			if (code != Codes.SQLITE_OK) {
				connection.getDatabase().throwex(code);
			}
		}
		finally {
			this.writeLock.release(client);
		}
	}

	/**
	 * Return a copy of the database between two transactions, as a SQLite file beside it
	 * that is deleted when it is closed.
	 */
	FileChannel dump() throws SQLException, RequestFailure {
		try {
			Path copy = Files.createTempFile(this.file.getParent(), "dump", ".tmp");
			try (SQLiteConnection connection = connect()) {
				// in one step, since each write between two steps would restart the copy
				int code = connection.getDatabase().backup("main", copy.toString(), null, 100, 3, -1);
				if (code != Codes.SQLITE_OK) {
					connection.getDatabase().throwex(code);
				}
				return openOnce(copy);
			}
			catch (IOException | SQLException ex) {
				openOnce(copy).close();
				throw ex;
			}
		}
		catch (IOException ex) {
			throw new RequestFailure(Codes.SQLITE_IOERR, "no copy can be written beside " + this.file + ": " + ex);
		}
	}

	/**
	 * Open a file that the system deletes when it is closed.
	 */
	private static FileChannel openOnce(Path file) throws IOException {
		return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.DELETE_ON_CLOSE);
	}

}
