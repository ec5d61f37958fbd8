package io.github.dqlite4j.jdbc.internal.identity;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.CounterQueries;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Sets the next id of serial and identity columns. The engine keeps the last one in
 * {@code sqlite_sequence}, and continues after it or the highest id in the table. The
 * caller must have a transaction with the write lock.
 *
 * @param executor runs the statements
 * @param deadline when to give up
 */
public record IdentityCounters(StatementExecutor executor, Deadline deadline) {

	/**
	 * PostgreSQL shortens the name of a sequence to this length.
	 */
	private static final int MAX_NAME_LENGTH = 63;

	private static final String SUFFIX = "_seq";

	/**
	 * Create a table, and let its ids start where it says. A table that exists keeps its
	 * counter.
	 */
	public void createTable(SqlStatement statement, Parameters parameters) throws SQLException {
		TableDefinition table = TableDefinition.parse(statement.sql());
		String schema = table.isTemporary() ? "temp" : "main";
		Long existing = number(ObjectQueries.nameInUse(schema, table.name()));
		this.executor.execute(statement, parameters, this.deadline);
		if (existing == null) {
			raise(schema, table.name(), StoredIdentity.firstId(table));
		}
	}

	/**
	 * Find the column to which PostgreSQL would give a sequence of some name.
	 * @return its counter, or {@code null} if there is no such column
	 */
	public @Nullable Counter find(String sequence) throws SQLException {
		List<Counter> counters = new ArrayList<>();
		for (String schema : List.of("temp", "main")) {
			RowStream rows = this.executor.query(SqlStatement.ofCatalog(ObjectQueries.tablesWithCounters(schema), 0),
					Parameters.NONE, this.deadline);
			this.executor.reading(() -> {
				while (rows.next()) {
					addCounter(schema, rows.row().getText(0), counters);
				}
				rows.close();
				return true;
			});
		}
		return counters.stream().filter((counter) -> counter.isNamed(sequence)).findFirst().orElse(null);
	}

	private static void addCounter(String schema, String sql, List<Counter> counters) {
		TableDefinition table = TableDefinition.parse(sql);
		TableDefinition.Column column = table.rowidAlias();
		if (column != null && table.hasCounter()) {
			counters.add(new Counter(schema, table.name(), column.name(), StoredIdentity.firstId(table),
					DeclaredId.largestId(table)));
		}
	}

	/**
	 * Set the next id.
	 * @throws SQLException if the table has this id or a higher one (55000)
	 */
	public void restart(Counter counter, long next) throws SQLException {
		if (next > last(counter.schema(), counter.table())) {
			raise(counter.schema(), counter.table(), next);
			return;
		}
		Long highest = number("SELECT " + Quoting.identifier(counter.column()) + " FROM " + counter.schema() + "."
				+ Quoting.name(counter.table()) + " ORDER BY 1 DESC LIMIT 1");
		if (highest != null && highest >= next) {
			throw SqlExceptions.state(
					"The ids of " + counter.table() + "." + counter.column() + " can't restart with " + next
							+ ": the table has the id " + highest + ", and dqlite (SQLite) always continues after "
							+ "the highest one. Restart with a higher value, or delete the rows first",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		set(counter.schema(), counter.table(), next);
	}

	/**
	 * Return the highest id that a table has stored, in a row or in its counter.
	 */
	private long last(String schema, String table) throws SQLException {
		String query = "SELECT " + lastId(schema, table, false);
		return asBookkeeping(schema, table, () -> Objects.requireNonNullElse(number(query), 0L));
	}

	/**
	 * Take ids in the open transaction.
	 * @return the first one
	 * @throws SQLException if the type of the column has not so many left (2200H)
	 */
	public long take(Counter counter, long count) throws SQLException {
		String schema = counter.schema();
		String table = counter.table();
		boolean knowsGivenIds = this.executor.transaction().betweenStatements().knowsGivenIds();
		return asBookkeeping(schema, table, () -> {
			long last = Objects.requireNonNullElse(number("SELECT " + lastId(schema, table, knowsGivenIds)), 0L);
			if (last > counter.largestId() - count) {
				throw SqlExceptions.data(
						"The IDs of table \"" + table + "\" have reached their maximum of " + counter.largestId()
								+ ": give the column " + counter.column() + " a wider type, or restart its sequence",
						SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED);
			}
			run(CounterQueries.take(schema, table, last + count));
			return last + 1;
		});
	}

	/**
	 * Run work on a counter. Bookkeeping takes the whole lock, and a temporary table of a
	 * transaction with row locks needs none: that neither steps aside nor is replayed.
	 */
	private <T> T asBookkeeping(String schema, String table, Bookkeeping.Work<T> work) throws SQLException {
		Transaction transaction = this.executor.transaction();
		return (schema.equals("temp") && transaction.rowLocks().isParkable()) ? work.run()
				: transaction.betweenStatements().asBookkeeping(table, work);
	}

	private static String lastId(String schema, String table, boolean withGivenIds) {
		return "max(ifnull((SELECT max(_rowid_) FROM " + schema + "." + Quoting.name(table) + "), 0), "
				+ CounterQueries.last(schema, table, withGivenIds) + ")";
	}

	/**
	 * With row locks, take ids for good, without the whole lock. The caller needs no
	 * transaction for this.
	 * @return the first one, or {@code null} if that is not possible
	 */
	public @Nullable Long tryToTake(Counter counter, long count) throws SQLException {
		if (!counter.schema().equals("main")) {
			return null;
		}
		String table = counter.table();
		Long last = this.executor.transaction().briefWrites().tryToCommit((exchanges) -> {
			long highest = Long.parseLong(
					exchanges
						.column("SELECT max(" + lastId("main", table, exchanges.session().knowsGivenIds())
								+ ", ifnull(dqlite_parked_id(" + Quoting.literal(table) + "), 0))")
						.get(0));
			if (highest <= counter.largestId() - count) {
				exchanges.run(CounterQueries.take("main", table, highest + count));
			}
			return highest;
		}, this.deadline);
		return (last != null && last <= counter.largestId() - count) ? last + 1 : null;
	}

	/**
	 * Return the last id that the open transaction has got in a table. With row locks,
	 * the counter also has those of others.
	 */
	public long lastOwn(String schema, String table) throws SQLException {
		Long own = (this.executor.transaction().rowLocks().mayHaveCompany() && schema.equals("main")) ? number(
				"SELECT id FROM (SELECT dqlite_last_id(" + Quoting.literal(table) + ") AS id) WHERE id IS NOT NULL")
				: null;
		return (own != null) ? own : last(schema, table);
	}

	private void raise(String schema, String table, long next) throws SQLException {
		asBookkeeping(schema, table, () -> {
			set(schema, table, next);
			return true;
		});
	}

	private void set(String schema, String table, long next) throws SQLException {
		run(CounterQueries.restart(schema, table));
		run(List.of("INSERT INTO " + schema + ".sqlite_sequence VALUES (" + Quoting.literal(table) + ", " + (next - 1)
				+ ")"));
	}

	private void run(List<String> script) throws SQLException {
		for (SqlStatement statement : SqlParser.parse(SqlParser.verbatim(String.join("; ", script)))) {
			this.executor.execute(statement, Parameters.NONE, this.deadline);
		}
	}

	private @Nullable Long number(String query) throws SQLException {
		return this.executor.first(SqlStatement.ofCatalog(query, 0), Parameters.NONE, this.deadline,
				(row) -> row.getLong(0));
	}

	/**
	 * The counter of a column.
	 *
	 * @param schema {@code main} or {@code temp}
	 * @param table the name of the table
	 * @param column the name of the column
	 * @param firstId the start that the table declares
	 * @param largestId the end of its type
	 */
	public record Counter(String schema, String table, String column, long firstId, long largestId) {

		/**
		 * Return whether a name is {@code table_column_seq}. If that is too long, the
		 * longer of the two parts may be shortened.
		 */
		boolean isNamed(String sequence) {
			int room = MAX_NAME_LENGTH - 1 - SUFFIX.length();
			int ofColumn = Math.min(this.column.length(), Math.max(room / 2, room - this.table.length()));
			int ofTable = Math.min(this.table.length(), room - ofColumn);
			return sequence.equalsIgnoreCase(this.table + "_" + this.column + SUFFIX) || sequence
				.equalsIgnoreCase(this.table.substring(0, ofTable) + "_" + this.column.substring(0, ofColumn) + SUFFIX);
		}

	}

}
