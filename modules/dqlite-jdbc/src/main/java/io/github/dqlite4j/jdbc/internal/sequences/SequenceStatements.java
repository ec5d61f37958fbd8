package io.github.dqlite4j.jdbc.internal.sequences;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.identity.IdentityCounters;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Clause;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Verb;
import io.github.dqlite4j.jdbc.internal.translation.ddl.SerialKeys;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements for sequences on one connection. The definitions are rows of a
 * table, which this connection reads and writes in its transaction. The values come from
 * {@link SequenceCounters}. A sequence gets a new counter each time it is created or
 * restarted, so that it never continues an old one. The counters of serial and identity
 * columns are those of the engine, see {@link IdentityCounters}.
 */
public final class SequenceStatements {

	private static final SqlStatement FIND = SqlStatement.ofCatalog(SequenceDefinition.SELECT + " WHERE name = ?", 1);

	private final Supplier<ConnectionOptions> options;

	private final StepRunner steps;

	private final StatementExecutor executor;

	private final SequenceValues values;

	private @Nullable SequenceCounters counters;

	public SequenceStatements(StatementExecutor executor, Supplier<ConnectionOptions> options, StepRunner steps) {
		this.executor = executor;
		this.options = options;
		this.steps = steps;
		this.values = new SequenceValues(this.executor, this);
	}

	public SequenceValues values() {
		return this.values;
	}

	/**
	 * Take several values, and return the last one.
	 */
	long take(SequenceDefinition sequence, long count, Deadline deadline) throws SQLException {
		try {
			return counters().next(sequence, count, deadline);
		}
		catch (SQLSyntaxErrorException ex) {
			throw SqlExceptions.state(
					"The sequence \"" + sequence.name() + "\" has no counter, because a "
							+ "backup was restored without its sequences. Set the next value: ALTER SEQUENCE \""
							+ sequence.name()
							+ "\" RESTART WITH (SELECT coalesce(max(id), 0) + 1 FROM …) with the table that uses it",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	private SequenceCounters counters() {
		SequenceCounters current = this.counters;
		if (current == null) {
			current = SequenceCounters.of(this.options.get());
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
	public void define(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		SequenceCommand command = SequenceCommand.parse(statement.sql());
		Atomically.writing(this.executor, statement, true, deadline, () -> {
			SequenceDefinition existing = find(command.name(), deadline);
			if (existing == null && command.verb() == Verb.ALTER
					&& alterIdentity(statement, command, parameters, deadline)) {
				return true;
			}
			boolean applies = (command.verb() == Verb.CREATE) == (existing == null);
			if (applies || !command.conditional()) {
				run(command, existing, evaluate(command.clauses(), parameters, deadline), deadline);
			}
			return true;
		});
	}

	/**
	 * Create a table whose ids start above 1, together with its counter.
	 * @param statement its translated definition
	 * @param parameters the parameter values
	 * @param deadline when to give up
	 * @throws SQLException if it fails; nothing has changed then
	 */
	public void createTable(SqlStatement statement, Parameters parameters, Deadline deadline) throws SQLException {
		boolean defines = !this.executor.transaction().rowLocks().sparesDefinitions();
		Atomically.writing(this.executor, statement, defines, deadline, () -> {
			new IdentityCounters(this.executor, deadline).createTable(statement, parameters);
			return true;
		});
	}

	/**
	 * Alter the counter of a serial or identity column.
	 * @return whether the command names such a counter
	 */
	private boolean alterIdentity(SqlStatement statement, SequenceCommand command, Parameters parameters,
			Deadline deadline) throws SQLException {
		IdentityCounters identities = new IdentityCounters(this.executor, deadline);
		IdentityCounters.Counter counter = identities.find(command.name());
		String newName = command.newName();
		if (counter == null) {
			// the name of a counter has already followed its renamed table
			return newName != null && identities.find(newName) != null;
		}
		SequenceChange change = evaluate(command.clauses(), parameters, deadline);
		List<String> ignored = change.ignoredByIdentity(counter.firstId());
		if (newName != null || !ignored.isEmpty()) {
			if (parameters.count() > 0 || counter.schema().equals("temp")) {
				throw new SQLFeatureNotSupportedException(SerialKeys.ignoredOptions(counter.table(), counter.column(),
						(newName != null) ? "RENAME" : String.join(", ", ignored)), SqlState.NOT_SUPPORTED);
			}
			this.steps.run(statement, (session) -> {
				OwnedSequences.replaceCounter(session, counter.table(), counter.column(), command.name(),
						counter.firstId());
				session.execute(statement.sql());
			}, deadline);
			return true;
		}
		Long next = change.nextId(counter.firstId());
		if (next != null && next >= 1) {
			identities.restart(counter, next);
		}
		return true;
	}

	private void run(SequenceCommand command, @Nullable SequenceDefinition existing, SequenceChange change,
			Deadline deadline) throws SQLException {
		String newName = command.newName();
		if (command.verb() == Verb.CREATE) {
			if (existing != null) {
				throw exists(command.name());
			}
			restart(change.create(command.name()), change.lastValue(), deadline);
		}
		else if (existing == null) {
			throw missing(command.name());
		}
		else if (command.verb() == Verb.DROP) {
			execute("DELETE FROM main.dqlite_sequence WHERE name = ?", Parameters.of(existing.name()), deadline);
		}
		else if (newName != null) {
			rename(existing, newName, deadline);
		}
		else {
			alter(existing, change, deadline);
		}
	}

	private void rename(SequenceDefinition sequence, String name, Deadline deadline) throws SQLException {
		SequenceDefinition other = find(name, deadline);
		if (other != null && !other.equals(sequence)) {
			throw exists(name);
		}
		execute("UPDATE main.dqlite_sequence SET name = ? WHERE name = ?", Parameters.of(name, sequence.name()),
				deadline);
	}

	private void alter(SequenceDefinition old, SequenceChange change, Deadline deadline) throws SQLException {
		SequenceDefinition sequence = change.alter(old);
		if (!sequence.generation().equals(old.generation())) {
			restart(sequence, change.lastValue(), deadline);
			return;
		}
		boolean sameEnd = sequence.minimum() == old.minimum() && sequence.maximum() == old.maximum()
				&& sequence.cycles() == old.cycles()
				&& Long.signum(sequence.increment()) == Long.signum(old.increment());
		if (!sameEnd) {
			SequenceChange.requireNotPastItsEnd(sequence, last(sequence, deadline));
		}
		write(sequence, deadline);
	}

	private @Nullable Long last(SequenceDefinition sequence, Deadline deadline) throws SQLException {
		try {
			return counters().last(sequence.generation(), deadline);
		}
		catch (SQLSyntaxErrorException ex) {
			// without a counter, the sequence returns no value until it is restarted
			return null;
		}
	}

	/**
	 * Create the counter first: a definition without one means that a backup was
	 * restored.
	 */
	private void restart(SequenceDefinition sequence, @Nullable Long last, Deadline deadline) throws SQLException {
		SequenceChange.requireNotPastItsEnd(sequence, last);
		counters().create(sequence.generation(), deadline);
		if (last != null) {
			counters().set(sequence.generation(), last, deadline);
		}
		execute(SequenceDefinition.CREATE_TABLE, Parameters.NONE, deadline);
		write(sequence, deadline);
	}

	private void write(SequenceDefinition sequence, Deadline deadline) throws SQLException {
		execute("INSERT OR REPLACE INTO main.dqlite_sequence VALUES (?, ?, ?, ?, ?, ?, ?, ?)",
				Parameters.of(sequence.name(), sequence.generation(), sequence.startValue(), sequence.firstValue(),
						sequence.increment(), sequence.minimum(), sequence.maximum(), sequence.cycles() ? 1L : 0L),
				deadline);
	}

	/**
	 * Let the engine evaluate the values of the options. They are in one query and in
	 * their order, so that each gets its parameters.
	 */
	private SequenceChange evaluate(List<Clause> clauses, Parameters parameters, Deadline deadline)
			throws SQLException {
		SequenceChange change = new SequenceChange();
		if (clauses.isEmpty()) {
			return change;
		}
		String sql = clauses.stream()
			.map((clause) -> "CAST(" + Objects.requireNonNullElse(clause.value(), "NULL") + " AS TEXT)")
			.collect(Collectors.joining(", ", "SELECT ", ""));
		List<@Nullable BigDecimal> numbers = new ArrayList<>();
		this.executor.first(SqlStatement.ofCatalog(sql, parameters.count()), parameters, deadline, (row) -> {
			for (int i = 0; i < clauses.size(); i++) {
				numbers.add((row.type(i) == ValueType.TEXT) ? number(row.getText(i)) : null);
			}
			return numbers;
		});
		for (int i = 0; i < clauses.size(); i++) {
			change.add(clauses.get(i), numbers.get(i));
		}
		return change;
	}

	private static @Nullable BigDecimal number(String text) {
		try {
			return new BigDecimal(text.strip());
		}
		catch (NumberFormatException ex) {
			return null;
		}
	}

	private void execute(String sql, Parameters parameters, Deadline deadline) throws SQLException {
		this.executor.execute(SqlParser.parse(SqlParser.asStored(sql)).get(0), parameters, deadline);
	}

	@Nullable SequenceDefinition find(String name, Deadline deadline) throws SQLException {
		try {
			return this.executor.first(FIND, Parameters.of(name), deadline, SequenceDefinition::read);
		}
		catch (SQLSyntaxErrorException ex) {
			// the table is created with the first sequence
			return null;
		}
	}

	private static SQLException exists(String name) {
		return SqlExceptions.syntax("The sequence \"" + name + "\" already exists", SqlState.DUPLICATE_TABLE);
	}

	static SQLException missing(String name) {
		return SqlExceptions.syntax("There is no sequence \"" + name + "\": create it with CREATE SEQUENCE " + name
				+ ", for JPA with INCREMENT BY 50", SqlState.UNDEFINED_TABLE);
	}

	/**
	 * Release the counters when the connection is closed.
	 */
	public void close() {
		this.executor.transaction().briefWrites().close();
		if (this.counters != null) {
			this.counters.release();
			this.counters = null;
		}
	}

	/**
	 * Runs the steps of a change of the schema, all or none.
	 */
	@FunctionalInterface
	public interface StepRunner {

		void run(SqlStatement statement, SchemaChange steps, Deadline deadline) throws SQLException;

	}

}
