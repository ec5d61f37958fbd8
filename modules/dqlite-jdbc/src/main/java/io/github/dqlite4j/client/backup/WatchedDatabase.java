package io.github.dqlite4j.client.backup;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * A database at the leader, of which a backup must know whether it has changed, and which
 * it can keep from changing.
 */
final class WatchedDatabase implements Closeable {

	private final Cluster cluster;

	private final Session watcher;

	private @Nullable Session lock;

	private @Nullable Long marked;

	WatchedDatabase(ConnectionOptions options, DatabaseName name) throws IOException {
		this.cluster = new Cluster(options.toBuilder().database(name.value()).build());
		this.watcher = openSession();
	}

	private Session openSession() throws IOException {
		return this.cluster.openSession(Deadline.after(this.cluster.options().leaderTimeout()));
	}

	DatabaseName name() {
		return this.cluster.options().database();
	}

	/**
	 * Remember the present state, before the dump copies it.
	 */
	void mark(DatabaseDump dump) throws IOException {
		if (!this.watcher.node().equals(dump.node())) {
			throw new IOException("The leader has changed during the backup: run it again");
		}
		this.marked = version(this.watcher);
	}

	/**
	 * Return whether nothing was committed since the mark.
	 */
	boolean isAsMarked() throws IOException {
		return this.marked != null && this.marked == version(this.watcher);
	}

	private long version(Session session) throws IOException {
		try (RowStream rows = session.query("PRAGMA data_version", Parameters.NONE, this::deadline)) {
			if (!rows.next()) {
				throw new IOException("The node does not tell whether the database '" + name() + "' has changed");
			}
			return rows.row().getLong(0);
		}
		catch (EngineException ex) {
			throw failed(ex);
		}
	}

	/**
	 * Return the first column of a query, which must be text.
	 */
	List<String> texts(String query) throws IOException {
		try (RowStream rows = this.watcher.query(query, Parameters.NONE, this::deadline)) {
			List<String> texts = new ArrayList<>();
			while (rows.next()) {
				texts.add(rows.row().getText(0));
			}
			return texts;
		}
		catch (EngineException ex) {
			throw failed(ex);
		}
	}

	/**
	 * Take the write lock, unless another client keeps it for too long. If that one
	 * commits, it is noticed like any other change.
	 */
	void tryToLock() throws IOException {
		Session session = openSession();
		this.lock = session;
		try {
			session.begin("BEGIN IMMEDIATE", deadline());
			// the holder is told the version only when no commit is pending
			version(session);
		}
		catch (EngineException ex) {
			unlock();
			if (ex.kind() != FailureKind.BUSY) {
				throw failed(ex);
			}
		}
	}

	void unlock() {
		if (this.lock != null) {
			this.lock.close();
			this.lock = null;
		}
	}

	private Deadline deadline() {
		return Deadline.NEVER.forResponse(this.cluster.options().readTimeout(), this.cluster.options().busyTimeout());
	}

	private IOException failed(EngineException ex) {
		return new IOException("The database '" + name() + "' can't be read: " + ex.getMessage(), ex);
	}

	@Override
	public void close() {
		unlock();
		this.watcher.close();
	}

}
