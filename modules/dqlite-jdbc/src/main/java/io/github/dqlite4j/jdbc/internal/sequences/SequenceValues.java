package io.github.dqlite4j.jdbc.internal.sequences;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.function.ToLongFunction;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.internal.identity.IdentityCounters;
import io.github.dqlite4j.jdbc.internal.sequences.RowValues.Block;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.transaction.Transaction;
import io.github.dqlite4j.jdbc.internal.transaction.TransactionActions;
import io.github.dqlite4j.jdbc.internal.translation.GeneratedValues;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.sql.NextValue;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.ColumnReader;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowsEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Takes, repeats and sets the values of sequences for one connection. The name of a
 * sequence may also be that which PostgreSQL gives the counter of a serial column.
 */
public final class SequenceValues {

	private static final SqlStatement WRITE = SqlParser
		.parse(SqlParser.verbatim("UPDATE sqlite_sequence SET seq = seq"))
		.get(0);

	private static final RowValues STAND_IN = new RowValues(Block.standIn(Long.MAX_VALUE));

	private final StatementExecutor executor;

	private final SequenceStatements definitions;

	/**
	 * The values that this connection took last, by generation.
	 */
	private final Map<String, Long> taken = new HashMap<>();

	/**
	 * The results with the ids that this connection was given last, by table;
	 * {@code null} if the engine has not told it.
	 */
	private final Map<String, Response.@Nullable Result> ids = new HashMap<>();

	/**
	 * What {@code lastval} repeats: the id of this table, or else the last value.
	 */
	private @Nullable String lastTable;

	private @Nullable Long lastValue;

	private Response.@Nullable Result lastInsert;

	SequenceValues(StatementExecutor executor, SequenceStatements definitions) {
		this.executor = executor;
		this.definitions = definitions;
		actions().onMovedKeys((before, now) -> {
			this.ids.replaceAll((table, result) -> (result == before) ? now : result);
			this.lastInsert = (this.lastInsert == before) ? now : this.lastInsert;
		});
	}

	private TransactionActions actions() {
		return this.executor.transaction().betweenStatements();
	}

	/**
	 * Take the next value of a sequence, or repeat the one that this connection took
	 * last.
	 * @param statement a statement of the kind {@link StatementKind#SEQUENCE_QUERY}
	 * @return a result with one row
	 * @throws SQLException if the sequence does not exist (42P01), has reached its end
	 * (2200H), or has no counter or no value to repeat (55000)
	 */
	public RowStream query(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		NextValue query = Objects.requireNonNull(NextValue.parse(statement.sql()));
		String name = name((query.sequence() != null) ? query.sequence() : String.valueOf(parameters.value(0)));
		List<@Nullable Object[]> rows = new ArrayList<>();
		rows.add(new Object[] { query.repeats() ? current(name, deadline) : next(name, 1, deadline).start() });
		return RowStream.of(RowsEncoder.encode(List.of(query.label()), rows));
	}

	private static String name(String text) throws SQLException {
		SqlTokens tokens = new SqlTokens(text);
		String name = tokens.takeQualifiedName();
		if (name.isEmpty() || !tokens.isAtEnd()) {
			throw SqlExceptions.syntax("'" + text + "' is not the name of a sequence: put it in double quotes if it "
					+ "has other characters than letters, digits and underscores", SqlState.INVALID_NAME);
		}
		return name;
	}

	/**
	 * Do what a statement asks of sequences, and send it. With row locks, others commit
	 * between the count of its rows and its run. If the values run out, the engine undoes
	 * the statement, and it is sent again with more.
	 * @param changedRows returns the update count of a result, or -1
	 */
	public <T> T run(Translated translated, @Nullable Object[] given, Deadline deadline, Sending<T> sending,
			ToLongFunction<T> changedRows) throws SQLException {
		if (!translated.translation().generation().asksDatabase()) {
			return sending.send(bind(translated, given, deadline));
		}
		Map<GeneratedValues.Step, RowValues> ofRows = new LinkedHashMap<>();
		@Nullable Object[] arguments = take(translated, given, ofRows, deadline);
		while (true) {
			try {
				T result = sending.send(translated.bind(arguments, clock(deadline)));
				used(ofRows.values(), changedRows.applyAsLong(result), translated);
				return result;
			}
			catch (SQLException ex) {
				if (ofRows.isEmpty() || !hasRunOut(ex)) {
					throw ex;
				}
				takeMore(translated, arguments, ofRows, deadline);
			}
		}
	}

	private boolean hasRunOut(SQLException failure) {
		Transaction transaction = this.executor.transaction();
		return transaction.isUsable() && transaction.rowLocks().isParkable()
				&& SqlState.NOT_SUPPORTED.equals(failure.getSQLState())
				&& String.valueOf(failure.getMessage()).contains(SequenceUses.TOO_MANY_ROWS);
	}

	private void takeMore(Translated translated, @Nullable Object[] arguments,
			Map<GeneratedValues.Step, RowValues> ofRows, Deadline deadline) throws SQLException {
		@Nullable Object[] standIns = arguments.clone();
		ofRows.keySet().forEach((step) -> STAND_IN.put(standIns, step));
		for (Map.Entry<GeneratedValues.Step, RowValues> entry : ofRows.entrySet()) {
			GeneratedValues.Step step = entry.getKey();
			long rows = count(rows(Objects.requireNonNull(step.query()), translated, standIns, deadline));
			String name = name(String.valueOf(step.name().value(arguments)));
			entry.setValue(entry.getValue().with(next(name, entry.getValue().missing(rows), deadline)));
			entry.getValue().put(arguments, step);
		}
	}

	/**
	 * Let {@code currval} repeat the value of the last row, if the write has had fewer
	 * rows than values. One that skips rows does not tell how many it has had.
	 */
	private void used(Collection<RowValues> taken, long rows, Translated translated) {
		if (rows > 0 && taken.stream().anyMatch((values) -> rows < values.count())
				&& SqlTokens.all(translated.statement().sql())
					.stream()
					.noneMatch((token) -> token.is("CONFLICT") || token.is("IGNORE"))) {
			String inserted = this.lastTable;
			taken.forEach((values) -> values.first().current().accept(values.at(rows)));
			this.lastTable = (inserted != null) ? inserted : this.lastTable;
		}
	}

	private static long count(List<@Nullable Object[]> rows) {
		return ((Number) Objects.requireNonNull(rows.get(0)[0])).longValue();
	}

	/**
	 * Do what a statement asks of sequences, and return its parameters with the results.
	 */
	public Parameters bind(Translated translated, @Nullable Object[] given, Deadline deadline) throws SQLException {
		boolean plain = translated.translation().generation().steps().isEmpty();
		return translated.bind(plain ? given : take(translated, given, new HashMap<>(), deadline), clock(deadline));
	}

	/**
	 * Return the arguments with the results of all steps.
	 * @param ofRows receives the values of the steps that have counted rows
	 */
	private @Nullable Object[] take(Translated translated, @Nullable Object[] given,
			Map<GeneratedValues.Step, RowValues> ofRows, Deadline deadline) throws SQLException {
		GeneratedValues generation = translated.translation().generation();
		List<GeneratedValues.Step> steps = generation.steps();
		@Nullable Object[] arguments = withStandIns(translated, given);
		Set<String> forEachRow = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (int i = 0; i < steps.size(); i++) {
			GeneratedValues.Step step = steps.get(i);
			Object name = step.name().value(arguments);
			Translation query = step.query();
			List<@Nullable Object[]> rows = (query != null) ? rows(query, translated, arguments, deadline) : List.of();
			if (name == null) {
				arguments[step.argument()] = null;
			}
			else if (step.action() == SequenceUses.Action.SET) {
				set(rows, deadline);
			}
			else if (step.action() != SequenceUses.Action.NEXT) {
				arguments[step.argument()] = repeat(step.action(), name.toString(), generation, forEachRow, deadline);
			}
			else if (query != null) {
				ofRows.put(step, new RowValues(next(name(name.toString()), count(rows), deadline)));
				forEachRow.add(name(name.toString()));
			}
			else {
				i += nextForSteps(steps.subList(i, steps.size()), name, arguments, deadline) - 1;
			}
		}
		ofRows.forEach((step, values) -> values.put(arguments, step));
		return arguments;
	}

	/**
	 * Return the arguments with stand-ins for the values of sequences, with which rows
	 * are counted and plans are made.
	 */
	public static @Nullable Object[] withStandIns(Translated translated, @Nullable Object[] given) {
		List<GeneratedValues.Step> steps = translated.translation().generation().steps();
		if (steps.isEmpty()) {
			return given;
		}
		@Nullable Object[] arguments = Arrays.copyOf(given, steps.get(0).argument() + steps.size() * SequenceUses.RESULTS);
		for (GeneratedValues.Step step : steps) {
			STAND_IN.put(arguments, step);
		}
		return arguments;
	}

	/**
	 * Take the values at once for the first steps that each ask one sequence for one.
	 * @return their number
	 */
	private int nextForSteps(List<GeneratedValues.Step> steps, Object name, @Nullable Object[] arguments,
			Deadline deadline) throws SQLException {
		String sequence = name(name.toString());
		SequenceDefinition definition = this.definitions.find(sequence, deadline);
		int count = 1;
		while (count < steps.size() && (definition == null || !definition.cycles())
				&& steps.get(count).action() == SequenceUses.Action.NEXT && steps.get(count).query() == null
				&& name.equals(steps.get(count).name().value(arguments))) {
			count++;
		}
		Block values = next(sequence, definition, count, deadline);
		for (int i = 0; i < count; i++) {
			arguments[steps.get(i).argument()] = values.at(i + 1);
		}
		return count;
	}

	private Translation.Clock clock(Deadline deadline) {
		return (ofStatement) -> this.executor.time(ofStatement, deadline);
	}

	private List<@Nullable Object[]> rows(Translation query, Translated main, @Nullable Object[] arguments,
			Deadline deadline) throws SQLException {
		RowStream stream = this.executor.query(query.statement(),
				Parameters.forSchema(main.schemaVersion(), query.bind(arguments, clock(deadline))), deadline);
		return this.executor.reading(() -> {
			List<@Nullable Object[]> rows = new ArrayList<>();
			while (stream.next()) {
				@Nullable Object[] row = new Object[stream.columnNames().size()];
				for (int i = 0; i < row.length; i++) {
					row[i] = ColumnReader.raw(stream.row(), i);
				}
				rows.add(row);
			}
			stream.close();
			return rows;
		});
	}

	private Block next(String name, long count, Deadline deadline) throws SQLException {
		return next(name, this.definitions.find(name, deadline), count, deadline);
	}

	private Block next(String name, @Nullable SequenceDefinition sequence, long count, Deadline deadline)
			throws SQLException {
		if (sequence == null) {
			return nextIds(name, count, deadline);
		}
		if (count == 0) {
			return Block.EMPTY;
		}
		long last = this.definitions.take(sequence, count, deadline);
		this.executor.sequenceUsed();
		LongConsumer current = (value) -> {
			this.taken.put(sequence.generation(), value);
			this.lastTable = null;
			this.lastValue = value;
		};
		current.accept(last);
		return new Block(last - (count - 1) * sequence.increment(), sequence.increment(), count, current);
	}

	private Block nextIds(String name, long count, Deadline deadline) throws SQLException {
		IdentityCounters identities = new IdentityCounters(this.executor, deadline);
		IdentityCounters.Counter counter = counter(identities, name);
		this.executor.requireWritable(WRITE);
		Long first = identities.tryToTake(counter, count);
		if (first != null) {
			this.executor.sequenceUsed();
		}
		else {
			first = takeInTransaction(identities, counter, count);
		}
		LongConsumer current = (value) -> given(key(counter), new Response.Result(value, count));
		if (count > 0) {
			current.accept(first + count - 1);
		}
		return new Block(first, 1, count, current);
	}

	private long takeInTransaction(IdentityCounters identities, IdentityCounters.Counter counter, long count)
			throws SQLException {
		return Atomically.writing(this.executor, WRITE, counter.schema().equals("main"), identities.deadline(), () -> {
			long next = identities.take(counter, count);
			actions().idsTaken(next, next + count - 1);
			return next;
		});
	}

	private static IdentityCounters.Counter counter(IdentityCounters identities, String name) throws SQLException {
		IdentityCounters.Counter counter = identities.find(name);
		if (counter == null) {
			throw SequenceStatements.missing(name);
		}
		return counter;
	}

	private static String key(IdentityCounters.Counter counter) {
		return counter.table().toLowerCase(Locale.ROOT);
	}

	private long repeat(SequenceUses.Action action, String text, GeneratedValues statement, Set<String> forEachRow,
			Deadline deadline) throws SQLException {
		if (action == SequenceUses.Action.CURRENT) {
			String name = name(text);
			String table = statement.countedTable();
			IdentityCounters.Counter counter = (table != null && this.definitions.find(name, deadline) == null)
					? new IdentityCounters(this.executor, deadline).find(name) : null;
			if (forEachRow.contains(name) || counter != null && key(counter).equals(table)) {
				throw SqlExceptions.state("currval of \"" + name
						+ "\" can't repeat a value that the same statement takes for each row. Use a second statement",
						SqlState.NOT_SUPPORTED);
			}
			return current(name, deadline);
		}
		Long value = (action == SequenceUses.Action.FIRST_ID) ? firstId()
				: (this.lastTable != null) ? Long.valueOf(id("main", this.lastTable, deadline)) : this.lastValue;
		if (value == null) {
			throw SqlExceptions.state(
					"This connection knows no generated value for "
							+ ((action == SequenceUses.Action.LAST) ? "lastval" : "LAST_INSERT_ID")
							+ ": insert a row first, or use the generated keys",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return value;
	}

	private @Nullable Long firstId() {
		actions().countersRead();
		return (this.lastInsert != null) ? this.lastInsert.lastInsertId() - this.lastInsert.rowsAffected() + 1 : null;
	}

	private long current(String name, Deadline deadline) throws SQLException {
		SequenceDefinition sequence = this.definitions.find(name, deadline);
		if (sequence == null) {
			IdentityCounters.Counter counter = counter(new IdentityCounters(this.executor, deadline), name);
			if (this.ids.containsKey(key(counter))) {
				return id(counter.schema(), key(counter), deadline);
			}
		}
		Long value = (sequence != null) ? this.taken.get(sequence.generation()) : null;
		if (value == null) {
			throw SqlExceptions.state(
					"This connection has not taken a value of the sequence \"" + name
							+ "\" yet: call nextval before currval, on the same connection",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return value;
	}

	/**
	 * While this connection has the write lock, the counter has its id, unless it has
	 * stepped aside.
	 */
	private long id(String schema, String table, Deadline deadline) throws SQLException {
		actions().countersRead();
		Response.Result id = this.ids.get(table);
		Transaction transaction = this.executor.transaction();
		OptionalLong beforeAside = (id != null) ? OptionalLong.empty()
				: transaction.betweenStatements().lastKeyBeforeAside(table);
		if (beforeAside.isPresent()) {
			return beforeAside.getAsLong();
		}
		if (id == null && (!transaction.isBegun() || transaction.hasOnlyRead())) {
			throw SqlExceptions.state("The last id of this connection in " + table
					+ " is only known in the transaction of its INSERT: use one transaction, or the generated keys",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		if (id != null) {
			return id.lastInsertId();
		}
		long counter = new IdentityCounters(this.executor, deadline).lastOwn(schema, table);
		// that query may have led to a replay
		return actions().lastKeyBeforeAside(table).orElse(counter);
	}

	private void set(List<@Nullable Object[]> calls, Deadline deadline) throws SQLException {
		for (@Nullable
		Object[] call : calls) {
			if (call[0] != null && call[1] instanceof Number number && call[2] != null) {
				String name = name(call[0].toString());
				boolean called = !call[2].toString().equals("0");
				String sql = "ALTER SEQUENCE " + Quoting.name(name) + (called ? " RESTART AFTER " : " RESTART WITH ")
						+ number;
				this.definitions.define(SqlParser.parse(sql).get(0), Parameters.NONE, deadline);
				SequenceDefinition sequence = called ? this.definitions.find(name, deadline) : null;
				if (sequence != null) {
					this.taken.put(sequence.generation(), number.longValue());
				}
				else if (called) {
					this.ids.put(key(counter(new IdentityCounters(this.executor, deadline), name)),
							new Response.Result(number.longValue(), 1));
				}
			}
		}
	}

	/**
	 * Note an INSERT that may take ids from the counter of its table.
	 * @param result its result, or {@code null} if that is not known
	 */
	public void inserted(GeneratedValues statement, Response.@Nullable Result result) {
		String table = statement.countedTable();
		if (table != null) {
			Response.Result known = (result != null && statement.onlyInserts() && result.rowsAffected() > 0) ? result
					: null;
			given(table, known);
			this.lastInsert = known;
		}
	}

	private void given(String table, Response.@Nullable Result id) {
		this.ids.put(table, id);
		this.lastTable = table;
	}

	/**
	 * Sends a statement.
	 *
	 * @param <T> the type of its result
	 */
	@FunctionalInterface
	public interface Sending<T> {

		T send(Parameters parameters) throws SQLException;

	}

}
