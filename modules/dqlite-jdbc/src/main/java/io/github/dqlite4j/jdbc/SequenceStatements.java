package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.sql.NextValue;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowsEncoder;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements for sequences on one connection. The definitions are rows of a
 * table, which this connection reads and writes in its transaction. The values come from
 * {@link SequenceCounters}. A sequence gets a new counter each time it is created or
 * restarted, so that it never continues an old one.
 */
final class SequenceStatements {

	/**
	 * The last three columns are for nodes of an earlier version, which read them during
	 * an upgrade.
	 */
	private static final String CREATE_TABLE = """
			CREATE TABLE IF NOT EXISTS main.dqlite_sequence (
				name TEXT NOT NULL PRIMARY KEY COLLATE NOCASE,
				generation TEXT NOT NULL,
				start_value INTEGER NOT NULL,
				first_value INTEGER NOT NULL,
				increment_by INTEGER NOT NULL,
				minimum_value INTEGER NOT NULL,
				maximum_value INTEGER NOT NULL,
				cycles INTEGER NOT NULL)""";

	private static final SqlStatement FIND = SqlStatement
		.ofCatalog("SELECT name, generation, start_value, first_value, increment_by FROM main.dqlite_sequence "
				+ "WHERE name = ?", 1);

	private static final Set<String> OPTIONS = Set.of("START", "INCREMENT", "RESTART");

	/**
	 * Options of other databases that have no effect.
	 */
	private static final Set<String> IGNORED = Set.of("AS", "MINVALUE", "MAXVALUE", "CACHE", "NO", "CASCADE",
			"RESTRICT");

	private final DqliteConnection connection;

	private @Nullable SequenceCounters counters;

	SequenceStatements(DqliteConnection connection) {
		this.connection = connection;
	}

	/**
	 * Take the next value of a sequence.
	 * @param statement a statement of the kind {@link StatementKind#SEQUENCE_QUERY}
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @return a result with one row
	 * @throws SQLException if the sequence does not exist (42P01), or its counter is
	 * missing (55000)
	 */
	RowStream query(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		NextValue query = NextValue.parse(statement.sql());
		if (query == null) {
			throw new IllegalStateException(statement.sql());
		}
		String text = (query.sequence() != null) ? query.sequence() : String.valueOf(parameters.value(0));
		String name = new SqlTokens(text).takeQualifiedName();
		Definition sequence = find(name, deadline);
		if (sequence == null) {
			throw missing(name);
		}
		List<@Nullable Object[]> rows = new ArrayList<>();
		rows.add(new Object[] { next(sequence, deadline) });
		return RowStream.of(RowsEncoder.encode(List.of(query.label()), rows));
	}

	private long next(Definition sequence, Deadline deadline) throws SQLException {
		try {
			return counters().next(sequence.generation(), sequence.first(), sequence.increment(), deadline);
		}
		catch (SQLSyntaxErrorException ex) {
			throw SqlExceptions.state(
					"The sequence \"" + sequence.name() + "\" has no counter, because a "
							+ "backup was restored without its sequences. Set the next value: ALTER SEQUENCE \""
							+ sequence.name()
							+ "\" RESTART WITH (SELECT coalesce(max(id), 0) + 1 FROM …) with the table that uses it",
					"55000");
		}
	}

	private SequenceCounters counters() {
		SequenceCounters current = this.counters;
		if (current == null) {
			current = SequenceCounters.of(this.connection.options());
			this.counters = current;
		}
		return current;
	}

	/**
	 * Create, alter or drop a sequence.
	 * @param statement a statement of the kind {@link StatementKind#SEQUENCE_DEFINITION}
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @throws SQLException if it fails; nothing has changed then
	 */
	void define(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		this.connection.executor().requireWritable(statement);
		SqlTokens tokens = new SqlTokens(statement.sql());
		boolean create = tokens.skip("CREATE", "SEQUENCE");
		boolean drop = tokens.skip("DROP", "SEQUENCE");
		tokens.skip("ALTER", "SEQUENCE");
		boolean conditional = tokens.skip("IF", "NOT", "EXISTS") || tokens.skip("IF", "EXISTS");
		String name = tokens.takeQualifiedName();
		if (name.isEmpty()) {
			throw SqlExceptions.syntax("The name of the sequence is missing", "42601");
		}
		this.connection.atomically(() -> {
			Map<String, @Nullable Long> options = options(statement.sql(), tokens, parameters, deadline);
			Definition existing = find(name, deadline);
			if (create != (existing == null)) {
				if (!conditional) {
					throw create ? SqlExceptions.syntax("The sequence \"" + name + "\" already exists", "42P07")
							: missing(name);
				}
			}
			else if (drop) {
				execute("DELETE FROM main.dqlite_sequence WHERE name = ?", Parameters.of(name), deadline);
			}
			else {
				write(name, existing, options, deadline);
			}
			return true;
		});
	}

	private void write(String name, @Nullable Definition existing, Map<String, @Nullable Long> options,
			Deadline deadline) throws SQLException {
		Definition old = (existing != null) ? existing : new Definition(name, "", 1, 1, 1);
		long increment = Objects.requireNonNullElse(options.get("INCREMENT"), old.increment());
		long start = Objects.requireNonNullElse(options.get("START"), old.start());
		if (increment == 0) {
			throw SqlExceptions.syntax("The increment of a sequence must not be 0", "22023");
		}
		String generation = old.generation();
		long first = old.first();
		if (existing == null || options.containsKey("RESTART")) {
			// create the counter first: a definition without one means that a backup was
			// restored
			generation = UUID.randomUUID().toString().replace("-", "");
			first = Objects.requireNonNullElse(options.get("RESTART"), start);
			counters().create(generation, deadline);
		}
		execute(CREATE_TABLE, Parameters.NONE, deadline);
		execute("INSERT OR REPLACE INTO main.dqlite_sequence VALUES (?, ?, ?, ?, ?, ?, ?, 0)",
				Parameters.of(old.name(), generation, start, first, increment, Long.MIN_VALUE, Long.MAX_VALUE),
				deadline);
	}

	/**
	 * Parse the options after the name of a sequence. RESTART may have no value.
	 */
	private Map<String, @Nullable Long> options(String sql, SqlTokens tokens, Parameters parameters, Deadline deadline)
			throws SQLException {
		Map<String, @Nullable Long> options = new HashMap<>();
		while (!tokens.isAtEnd()) {
			String option = tokens.text().toUpperCase(Locale.ROOT);
			boolean ignored = tokens.isAny(IGNORED);
			if (!ignored && !tokens.isAny(OPTIONS)) {
				throw SqlExceptions.syntax("Unknown sequence option '" + tokens.text()
						+ "': use START WITH, INCREMENT BY or, in ALTER SEQUENCE, RESTART WITH", "42601");
			}
			tokens.skipOne();
			boolean hasValue = tokens.skip("WITH") || tokens.skip("BY") || tokens.type() != SqlToken.Type.WORD;
			int start = tokens.start();
			if (ignored || hasValue && !tokens.isAtEnd()) {
				tokens.skip('-');
				tokens.skipOne();
			}
			if (!ignored) {
				String value = sql.substring(start, Math.max(start, tokens.previousEnd()));
				boolean alone = value.isEmpty() && option.equals("RESTART");
				options.put(option, alone ? null : compute(value, parameters, deadline));
			}
		}
		return options;
	}

	/**
	 * Let the engine evaluate a value: a number, a parameter or a query in parentheses.
	 */
	private Long compute(String value, Parameters parameters, Deadline deadline) throws SQLException {
		SqlStatement query = SqlStatement.ofCatalog("SELECT " + value, parameters.count());
		Long number = this.connection.executor()
			.first(query, parameters, deadline, (row) -> (row.type(0) == ValueType.INTEGER) ? row.getLong(0) : null);
		if (number == null) {
			throw SqlExceptions.syntax("A sequence needs a 64-bit integer, not " + value, "42601");
		}
		return number;
	}

	private void execute(String sql, Parameters parameters, Deadline deadline) throws SQLException {
		this.connection.executor().execute(SqlParser.parse(sql).get(0), parameters, deadline);
	}

	private @Nullable Definition find(String name, Deadline deadline) throws SQLException {
		try {
			return this.connection.executor()
				.first(FIND, Parameters.of(name), deadline, (row) -> new Definition(row.getText(0), row.getText(1),
						row.getLong(2), row.getLong(3), row.getLong(4)));
		}
		catch (SQLSyntaxErrorException ex) {
			// the table is created with the first sequence
			return null;
		}
	}

	private static SQLException missing(String name) {
		return SqlExceptions.syntax("There is no sequence \"" + name + "\": create it with CREATE SEQUENCE " + name
				+ ", for JPA with INCREMENT BY 50", "42P01");
	}

	/**
	 * Release the counters when the connection is closed.
	 */
	void close() {
		if (this.counters != null) {
			this.counters.release();
			this.counters = null;
		}
	}

	/**
	 * The definition of a sequence.
	 *
	 * @param name its name
	 * @param generation the name of its counter
	 * @param start the value after a restart without a value
	 * @param first the first value of the counter
	 * @param increment the difference between two values
	 */
	private record Definition(String name, String generation, long start, long first, long increment) {

	}

}
