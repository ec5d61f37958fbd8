package io.github.dqlite4j.jdbc.internal.transaction;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * The savepoints of a transaction that has not written yet. There is nothing to undo
 * until then, so they are sent together with the first write.
 */
public final class EarlySavepoints {

	private final List<String> savepoints = new ArrayList<>();

	/**
	 * Run SAVEPOINT, RELEASE or ROLLBACK TO.
	 * @throws SQLException if the savepoint does not exist
	 */
	void run(SqlStatement statement) throws SQLException {
		String name = statement.savepointName();
		String verb = statement.words().get(0);
		if (verb.equals("SAVEPOINT")) {
			this.savepoints.add(name);
			return;
		}
		int index = this.savepoints.size() - 1;
		while (index >= 0 && !this.savepoints.get(index).equalsIgnoreCase(name)) {
			index--;
		}
		if (index < 0) {
			throw SqlExceptions.state("Unknown savepoint: " + name, SqlState.INVALID_SAVEPOINT_SPECIFICATION);
		}
		this.savepoints.subList(verb.equals("RELEASE") ? index : index + 1, this.savepoints.size()).clear();
	}

	/**
	 * Return and clear the savepoints that have to be sent.
	 */
	List<String> take() {
		List<String> taken = List.copyOf(this.savepoints);
		this.savepoints.clear();
		return taken;
	}

	public boolean exist() {
		return !this.savepoints.isEmpty();
	}

	void clear() {
		this.savepoints.clear();
	}

}
