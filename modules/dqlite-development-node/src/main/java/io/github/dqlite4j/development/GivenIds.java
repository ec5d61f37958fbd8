package io.github.dqlite4j.development;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Keeps a rollback from freeing IDs, like the engine. SQLite has no hook for a new ID
 * here, so the counters are read after each write of a transaction, and raised again
 * after a rollback. The session still has the write lock then.
 * <p>
 * A transaction that steps aside is rehearsed from its start, and must get the same IDs.
 * So its counters stay rolled back, and skip only where they did the first time.
 */
final class GivenIds {

	private final Connection connection;

	/**
	 * The highest ID of each table in this transaction.
	 */
	private final Map<String, Long> given = new HashMap<>();

	/**
	 * The same from before a counter was restarted. It only counts after a rollback.
	 */
	private final Map<String, Long> restarted = new HashMap<>();

	private final List<Skip> skips = new ArrayList<>();

	private Map<String, Long> counters = Map.of();

	private boolean rehearses;

	GivenIds(Connection connection) {
		this.connection = connection;
	}

	void beforeWrite() throws SQLException {
		for (Skip skip : this.rehearses ? this.skips : List.<Skip>of()) {
			long counter = read().getOrDefault(skip.table(), 0L);
			if (skip.from() <= counter && counter < skip.to()) {
				raise(skip.table(), skip.to());
			}
		}
	}

	/**
	 * Follow a statement that leaves the transaction open.
	 * @param reserves whether the session has reserved the write lock
	 */
	void ran(String sql, boolean writes, boolean reserves) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		if (tokens.isAt("ROLLBACK")) {
			this.rehearses |= reserves && sql.endsWith(Recording.START_NAME);
			if (!this.rehearses) {
				this.skips.addAll(raiseAll());
			}
			this.counters = read();
		}
		else if (writes) {
			note(read(), tokens.isAt("UPDATE") || !sql.contains("sqlite_sequence"));
		}
	}

	private void note(Map<String, Long> now, boolean gives) {
		this.counters.forEach((table, before) -> {
			Long highest = (now.getOrDefault(table, Long.MIN_VALUE) < before) ? this.given.remove(table) : null;
			if (highest != null) {
				this.restarted.merge(table, highest, Math::max);
			}
		});
		now.forEach((table, counter) -> {
			if (gives && counter > this.counters.getOrDefault(table, Long.MIN_VALUE)) {
				this.given.merge(table, counter, Math::max);
			}
		});
		this.counters = now;
	}

	/**
	 * Follow the statement that has ended the transaction.
	 */
	void ended(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.isAt("COMMIT") && !tokens.isAt("END") && !tokens.isAt("RELEASE")) {
			this.restarted.forEach((table, id) -> this.given.merge(table, id, Math::max));
		}
		try {
			raiseAll();
		}
		finally {
			this.given.clear();
			this.restarted.clear();
			this.skips.clear();
			this.counters = Map.of();
			this.rehearses = false;
		}
	}

	private List<Skip> raiseAll() throws SQLException {
		List<Skip> raised = new ArrayList<>();
		Map<String, Long> stored = this.given.isEmpty() ? Map.of() : read();
		for (Map.Entry<String, Long> id : this.given.entrySet()) {
			long counter = stored.getOrDefault(id.getKey(), 0L);
			if (counter < id.getValue() && exists(id.getKey())) {
				raise(id.getKey(), id.getValue());
				raised.add(new Skip(id.getKey(), counter, id.getValue()));
			}
		}
		return raised;
	}

	private void raise(String table, long id) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			for (String sql : CounterQueries.take("main", table, id)) {
				statement.execute(sql);
			}
		}
	}

	private boolean exists(String table) throws SQLException {
		try (var query = this.connection
			.prepareStatement("SELECT 1 FROM main.sqlite_schema WHERE type = 'table' AND name = ?")) {
			query.setString(1, table);
			return query.executeQuery().next();
		}
	}

	private Map<String, Long> read() throws SQLException {
		Map<String, Long> stored = new HashMap<>();
		if (exists("sqlite_sequence")) {
			try (Statement query = this.connection.createStatement();
					ResultSet rows = query.executeQuery("SELECT name, seq FROM main.sqlite_sequence")) {
				while (rows.next()) {
					stored.put(rows.getString(1), rows.getLong(2));
				}
			}
		}
		return stored;
	}

	/**
	 * IDs that a rollback to a savepoint has left out.
	 *
	 * @param table the table
	 * @param from its counter after the rollback
	 * @param to the last of them
	 */
	private record Skip(String table, long from, long to) {
	}

}
