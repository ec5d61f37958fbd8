package io.github.dqlite4j.jdbc.internal.replay;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.type.ColumnReader;
import io.github.dqlite4j.protocol.Parameters;

/**
 * Runs statements in the open transaction of a session, unrecorded and without retries.
 *
 * @param session the session
 * @param deadlines supplies the deadline of each exchange
 */
public record Exchanges(Session session, Supplier<Deadline> deadlines) {

	/**
	 * Scripts are split at this length, which is below the least maxMessageSize.
	 */
	private static final int SCRIPT_LENGTH = 32 * 1024;

	/**
	 * The most characters of rows that are kept in memory.
	 */
	public static final long MAX_CHARACTERS = 64 * 1024 * 1024;

	public static NotRepeatableException tooLarge() {
		return new NotRepeatableException("the rows that it has changed exceed " + MAX_CHARACTERS + " bytes as text");
	}

	public void run(List<String> statements) throws IOException, EngineException {
		StringBuilder script = new StringBuilder();
		for (String statement : statements) {
			if (!script.isEmpty() && script.length() + statement.length() > SCRIPT_LENGTH) {
				run(script.toString());
				script.setLength(0);
			}
			script.append(script.isEmpty() ? "" : ";\n").append(statement);
		}
		if (!script.isEmpty()) {
			run(script.toString());
		}
	}

	public void run(String script) throws IOException, EngineException {
		this.session.define(script, this.deadlines.get());
	}

	public List<List<String>> rows(String query) throws IOException, EngineException, NotRepeatableException {
		return rows(query, Parameters.NONE);
	}

	/**
	 * Return all rows as text, with an empty one for NULL. The query is never prepared:
	 * the engine would not compile an EXPLAIN again after a change of the schema.
	 */
	public List<List<String>> rows(String query, Parameters parameters)
			throws IOException, EngineException, NotRepeatableException {
		List<List<String>> rows = new ArrayList<>();
		long characters = 0;
		try (RowStream stream = this.session.queryAfterSchemaCheck(query, parameters, this.deadlines)) {
			while (stream.next()) {
				List<String> row = new ArrayList<>();
				for (int i = 0; i < stream.columnNames().size(); i++) {
					String value = ColumnReader.getString(stream.row(), i);
					row.add((value != null) ? value : "");
					characters += row.get(i).length();
				}
				if (characters > MAX_CHARACTERS) {
					throw tooLarge();
				}
				rows.add(row);
			}
		}
		return rows;
	}

	public List<String> column(String query) throws IOException, EngineException, NotRepeatableException {
		return rows(query).stream().map((row) -> row.get(0)).toList();
	}

}
