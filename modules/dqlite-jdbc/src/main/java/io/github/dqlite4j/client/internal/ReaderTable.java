package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * The table of valid readers. It is in the {@linkplain Request#CLUSTER_DATABASE database
 * of the cluster}, which no restore brings back. All its requests can be repeated.
 */
public final class ReaderTable {

	private static final String CREATE = "CREATE TABLE IF NOT EXISTS reader (name TEXT PRIMARY KEY, serial INTEGER NOT NULL)";

	private ReaderTable() {
	}

	/**
	 * Return the requests that add a reader, unless its name is taken.
	 */
	public static List<Request> add(ReaderId reader) {
		return change("INSERT OR IGNORE INTO reader VALUES (?, ?)", reader);
	}

	/**
	 * Return the requests that remove a reader.
	 */
	public static List<Request> remove(ReaderId reader) {
		return change("DELETE FROM reader WHERE name = ? AND serial = ?", reader);
	}

	private static List<Request> change(String sql, ReaderId reader) {
		return List.of(Request.execute("BEGIN IMMEDIATE", Parameters.NONE), Request.execute(CREATE, Parameters.NONE),
				Request.execute(sql, Parameters.of(reader.name(), reader.serial())),
				Request.execute("COMMIT", Parameters.NONE));
	}

	/**
	 * Read the table on a connection that has opened the database.
	 */
	public static <E extends Exception> List<ReaderId> read(Queries<E> leader) throws IOException, E {
		if (!leader.ask(Request.query(ObjectQueries.named("reader"), Parameters.NONE)).next()) {
			return List.of();
		}
		// one row, which always comes in the first message
		RowBatch row = leader.ask(Request
			.query("SELECT coalesce(group_concat(name || ' ' || serial, char(10)), '') FROM reader", Parameters.NONE));
		return row.next() ? row.getText(0).lines().sorted().map(ReaderId::parse).toList() : List.of();
	}

	/**
	 * Sends a query.
	 *
	 * @param <E> its refusal
	 */
	@FunctionalInterface
	public interface Queries<E extends Exception> {

		/**
		 * Return the first message of the result.
		 */
		RowBatch ask(Request query) throws IOException, E;

	}

}
