package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

import io.github.dqlite4j.jdbc.internal.sqlite.SchemaFunctions;
import io.github.dqlite4j.jdbc.internal.sqlite.SqlFunction;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.internal.values.Distributions;

/**
 * The SQL functions of a connection with which the driver gets PostgreSQL's answers. They
 * are the same as in the engine. This class adds the aggregates and locks to the
 * {@link SchemaFunctions}.
 */
final class SqlFunctions {

	/** SQLITE_DIRECTONLY, which keeps a function out of the schema. */
	private static final int DIRECT_ONLY = 0x80000;

	private final SQLiteConnection connection;

	SqlFunctions(SQLiteConnection connection) throws SQLException {
		this.connection = connection;
		SchemaFunctions.addTo(connection);
		addSums();
		addLocks();
		addShortcuts();
	}

	/**
	 * A shortcut may always answer NULL, and so leave the work to the SQL behind it.
	 */
	private void addShortcuts() throws SQLException {
		for (String name : List.of("field", "format", "truncate", "date", "days", "has_zone", "json_part", "json_text",
				"json_has")) {
			Function.create(this.connection, "dqlite_quick_" + name, new SqlFunction(0, (_) -> null), -1,
					Function.FLAG_DETERMINISTIC | DIRECT_ONLY);
		}
	}

	private void addSums() throws SQLException {
		for (DecimalSum.Result result : DecimalSum.Result.values()) {
			addWindow(result.name().toLowerCase(Locale.ROOT), () -> new DecimalSum(result),
					(x) -> DecimalSum.ofList(x.text(0), result));
		}
		addWindow("double_var_pop", () -> new DoubleVariance(false), (x) -> DoubleVariance.ofList(x.text(0), false));
		addWindow("double_var_samp", () -> new DoubleVariance(true), (x) -> DoubleVariance.ofList(x.text(0), true));
		Function.create(this.connection, "dqlite_percentile", new SqlAggregate(Percentile::new), 2,
				SchemaFunctions.FLAGS);
		// for EmptyFrames
		add("summand", 1, (x) -> Decimals.of(x.value(0)));
		Function.create(this.connection, "dqlite_summand",
				new SqlFunction(1, (x) -> Decimals.scaled(x.value(0), x.integer(1))), 2, SchemaFunctions.FLAGS);
		add("double_summand", 2, (x) -> Double.toString(Distributions.toDouble(x.value(0))));
	}

	private void addWindow(String name, Supplier<SqlAggregate.State> start, SqlFunction.Body ofList)
			throws SQLException {
		for (int arguments = 1; arguments <= 2; arguments++) {
			Function.create(this.connection, "dqlite_" + name, new SqlAggregate(start), arguments,
					SchemaFunctions.FLAGS);
		}
		add(name + "_of_list", 1, ofList);
	}

	/**
	 * A trigger may call these. Its transaction has the whole lock, which covers all rows
	 * and keys.
	 */
	private void addLocks() throws SQLException {
		Function.create(this.connection, "dqlite_lock_row", new SqlFunction(0, (x) -> 1L), 4, 0);
		for (int keys = 1; keys <= 2; keys++) {
			Function.create(this.connection, "dqlite_lock_key", new SqlFunction(2 + keys, (x) -> 1L), 2 + keys, 0);
			Function.create(this.connection, "dqlite_hash_key", new SqlFunction(1, (x) -> (long) x.text(0).hashCode()),
					keys, 0);
		}
	}

	private void add(String name, int arguments, SqlFunction.Body body) throws SQLException {
		Function.create(this.connection, "dqlite_" + name, new SqlFunction(arguments, body), arguments,
				SchemaFunctions.FLAGS);
	}

}
