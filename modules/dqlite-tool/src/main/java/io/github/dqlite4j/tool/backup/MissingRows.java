package io.github.dqlite4j.tool.backup;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.sqlite.RowReader;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;
import io.github.dqlite4j.tool.cli.Progress;
import org.jspecify.annotations.Nullable;

/**
 * Undoes a DELETE in a database that is in use: inserts the rows of a file whose keys the
 * database lacks. Each transaction is small, obeys all constraints, and has no effect if
 * it runs a second time. So nothing marks the database as unfinished.
 * <p>
 * Parent tables come first. That is not enough for an employee whose manager comes later
 * in the same table, or for tables that refer to each other. There, a transaction also
 * inserts the missing rows that its own rows refer to.
 */
final class MissingRows {

	private static final int MOST_ROWS = 1_000;

	private static final int MOST_PARAMETERS = 20_000;

	private static final long MOST_BYTES = 1 << 20;

	/**
	 * Limits the time for which one transaction follows references with the write lock.
	 */
	private static final int MOST_LOOKUPS = 2_000;

	private final SourceFile source;

	private final RestoreTarget target;

	private final Progress progress;

	private final Consumer<String> warnings;

	/** The tables that may still lack rows. */
	private final Map<String, KeyedTable> pending = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, Long> restored = new HashMap<>();

	private final boolean utf8;

	MissingRows(SourceFile source, RestoreTarget target, Progress progress, Consumer<String> warnings)
			throws SQLException {
		this.source = source;
		this.target = target;
		this.progress = progress;
		this.warnings = warnings;
		this.utf8 = source.isUtf8();
	}

	/**
	 * Restore the missing rows of some tables.
	 * @return a line of the report for each table
	 */
	List<Map<String, Object>> run(List<String> names) throws SQLException {
		for (String name : names) {
			this.pending.put(name, KeyedTable.of(name, this.source, this.target, this.warnings));
		}
		warnOfCascades();
		List<KeyedTable> order = new ArrayList<>();
		Set<KeyedTable> seen = new HashSet<>();
		this.pending.values().forEach((table) -> addAfterParents(table, seen, order));
		List<Map<String, Object>> report = new ArrayList<>();
		for (KeyedTable table : order) {
			long changed = copy(table);
			this.pending.remove(table.name());
			if (changed > 0) {
				this.warnings.accept(changed + " rows of '" + table.name() + "' have other values now, and keep them."
						+ " They were updated, or their keys were given to new rows.");
			}
			Map<String, Object> line = new LinkedHashMap<>();
			line.put("table", table.name());
			line.put("rows", table.source().rows());
			line.put("restored", this.restored.getOrDefault(table.name(), 0L));
			line.put("changed", changed);
			report.add(line);
		}
		return report;
	}

	private void warnOfCascades() throws SQLException {
		for (String child : this.target.names("table")) {
			String parents = "SELECT \"table\" FROM pragma_foreign_key_list(" + Quoting.literal(child)
					+ ") WHERE on_delete ";
			if (!this.pending.containsKey(child)
					&& this.target.texts(parents + "= 'CASCADE'").stream().anyMatch(this.pending::containsKey)) {
				this.warnings.accept("The table '" + child
						+ "' may have lost rows by ON DELETE CASCADE. Add it to --missing-rows to restore them.");
			}
			if (this.target.texts(parents + "GLOB 'SET *'").stream().anyMatch(this.pending::containsKey)) {
				this.warnings.accept(
						"References in the table '" + child + "' that ON DELETE has set to NULL or a default stay so.");
			}
		}
	}

	private void addAfterParents(@Nullable KeyedTable table, Set<KeyedTable> seen, List<KeyedTable> order) {
		if (table != null && seen.add(table)) {
			table.references()
				.forEach((reference) -> addAfterParents(this.pending.get(reference.parent()), seen, order));
			order.add(table);
		}
	}

	/**
	 * Copy what a table lacks, and return how many of its rows have other values now.
	 */
	private long copy(KeyedTable table) {
		long done = 0;
		long changed = 0;
		try (Statement statement = this.source.connection().createStatement();
				ResultSet rows = statement.executeQuery(table.selectSql(List.of()))) {
			boolean more = rows.next();
			while (more) {
				Batch batch = new Batch(table);
				while (more && !batch.isFull()) {
					batch.add(rows);
					more = rows.next();
				}
				Comparison found = this.target.repeatable((connection) -> compare(connection, table, batch.rows));
				write(table, found.missing());
				changed += found.changed();
				done += batch.rows.size();
				this.progress.show("restore " + table.name(), done, table.source().rows(), "rows");
			}
			return changed;
		}
		catch (SQLException ex) {
			throw failure(table, ex);
		}
		finally {
			this.progress.clear();
		}
	}

	private void write(KeyedTable table, List<SourceRow> rows) throws SQLException {
		if (rows.isEmpty()) {
			return;
		}
		// the repetition of a commit in doubt may find nothing left to insert
		Map<String, Long> most = new HashMap<>();
		try {
			this.target.repeatable((connection) -> {
				connection.setAutoCommit(false);
				insertWithParents(connection, table, rows).forEach((name, count) -> most.merge(name, count, Math::max));
				connection.commit();
				return most;
			}).forEach((name, count) -> this.restored.merge(name, count, Long::sum));
		}
		catch (SQLException ex) {
			if (!TableCopy.TOO_LARGE.equals(ex.getSQLState()) || rows.size() == 1) {
				throw ex;
			}
			write(table, rows.subList(0, rows.size() / 2));
			write(table, rows.subList(rows.size() / 2, rows.size()));
		}
	}

	private Map<String, Long> insertWithParents(Connection connection, KeyedTable table, List<SourceRow> rows)
			throws SQLException {
		Deque<Lookup> lookups = new ArrayDeque<>(parentsOf(table, rows));
		if (!lookups.isEmpty()) {
			// after a write, the driver can't continue in a session without the setting
			RestoreTarget.execute(connection, "DELETE FROM " + Quoting.name(table.name()) + " WHERE 0");
			RestoreTarget.set(connection, "defer_foreign_keys = ON");
		}
		Map<String, Long> inserted = new HashMap<>(Map.of(table.name(), insert(connection, table, rows)));
		for (int count = 0; !lookups.isEmpty(); count++) {
			if (count == MOST_LOOKUPS) {
				throw new SQLException("A chain of rows that refer to later rows is too long for one transaction."
						+ " Drop that foreign key until the rows are back", TableCopy.TOO_LARGE);
			}
			Lookup lookup = lookups.element();
			List<SourceRow> missing = compare(connection, lookup.table(), read(lookup)).missing();
			if (!lookup.keys().hasNext()) {
				lookups.remove();
			}
			if (!missing.isEmpty()) {
				inserted.merge(lookup.table().name(), insert(connection, lookup.table(), missing), Long::sum);
				lookups.addAll(parentsOf(lookup.table(), missing));
			}
		}
		return inserted;
	}

	private List<Lookup> parentsOf(KeyedTable table, List<SourceRow> rows) {
		List<Lookup> lookups = new ArrayList<>();
		for (KeyedTable.Reference reference : table.references()) {
			KeyedTable parent = this.pending.get(reference.parent());
			List<Integer> positions = reference.from().stream().map(table.source()::position).toList();
			if (parent != null && !positions.contains(-1)) {
				lookups.add(new Lookup(parent, reference.to(),
						rows.stream()
							.map((row) -> row.key(positions))
							.filter((key) -> !key.isEmpty())
							.distinct()
							.toList()
							.iterator()));
			}
		}
		return lookups;
	}

	private List<SourceRow> read(Lookup lookup) throws SQLException {
		Batch batch = new Batch(lookup.table());
		try (PreparedStatement query = this.source.connection()
			.prepareStatement(lookup.table().selectSql(lookup.columns()))) {
			while (lookup.keys().hasNext() && !batch.isFull()) {
				int index = 1;
				for (Object value : lookup.keys().next()) {
					query.setObject(index++, (value instanceof ByteBuffer bytes) ? bytes.array() : value);
				}
				try (ResultSet row = query.executeQuery()) {
					if (row.next()) {
						batch.add(row);
					}
				}
			}
		}
		return batch.rows;
	}

	private static Comparison compare(Connection connection, KeyedTable table, List<SourceRow> rows)
			throws SQLException {
		if (rows.isEmpty()) {
			return new Comparison(rows, 0);
		}
		List<SourceRow> missing = new ArrayList<>();
		long changed = 0;
		try (PreparedStatement query = RestoreTarget.prepare(connection, table.compareSql(values(rows)));
				ResultSet found = SourceRow.bind(query, rows).executeQuery()) {
			while (found.next()) {
				if (found.getBoolean(2)) {
					missing.add(rows.get(found.getInt(1)));
				}
				else {
					changed++;
				}
			}
		}
		return new Comparison(missing, changed);
	}

	private static long insert(Connection connection, KeyedTable table, List<SourceRow> rows) throws SQLException {
		try (PreparedStatement insert = RestoreTarget.prepare(connection, table.insertSql(values(rows)))) {
			return SourceRow.bind(insert, rows).executeUpdate();
		}
	}

	private static String values(List<SourceRow> rows) {
		StringBuilder sql = new StringBuilder("VALUES ");
		for (int i = 0; i < rows.size(); i++) {
			sql.append((i > 0) ? ", (" : "(");
			for (boolean asBytes : rows.get(i).asBytes()) {
				sql.append(asBytes ? "CAST(? AS TEXT) || '', " : "?, ");
			}
			sql.append(i).append(')');
		}
		return sql.toString();
	}

	private CommandFailure failure(KeyedTable table, SQLException ex) {
		String remedy = switch (String.valueOf(ex.getSQLState())) {
			case SqlState.FOREIGN_KEY_VIOLATION -> "Add the tables that it refers to, "
					+ table.references().stream().map(KeyedTable.Reference::parent).distinct().toList()
					+ ", to --missing-rows";
			case SqlState.UNIQUE_VIOLATION -> "Change or delete the newer row that has the same value";
			default -> "Remove the cause";
		};
		boolean inDoubt = FailureReporter.statusOf(ex) == ExitStatus.UNKNOWN_OUTCOME;
		return new CommandFailure(inDoubt ? ExitStatus.UNKNOWN_OUTCOME : ExitStatus.FAILED,
				"Rows of the table '" + table.name() + "' can't be restored: " + FailureReporter.describe(ex) + ". The "
						+ this.restored.values().stream().mapToLong(Long::longValue).sum()
						+ " rows that were restored before stay. " + remedy + ", and run the command again.",
				ex);
	}

	/**
	 * As many rows of the file as one statement takes.
	 */
	private final class Batch {

		private final List<SourceRow> rows = new ArrayList<>();

		private final int width;

		private long bytes;

		Batch(KeyedTable table) {
			this.width = table.source().columns().size();
		}

		void add(ResultSet result) throws SQLException {
			SourceRow row = SourceRow.of(new RowReader(result, MissingRows.this.utf8).read(), MissingRows.this.utf8);
			this.rows.add(row);
			this.bytes += row.bytes();
		}

		boolean isFull() {
			return this.rows.size() >= Math.min(MOST_ROWS, MOST_PARAMETERS / this.width) || this.bytes >= MOST_BYTES;
		}

	}

	private record Comparison(List<SourceRow> missing, long changed) {
	}

	/**
	 * Rows of a parent table that are yet to be read from the file, by the values of some
	 * columns.
	 */
	private record Lookup(KeyedTable table, List<String> columns, Iterator<List<Object>> keys) {
	}

}
