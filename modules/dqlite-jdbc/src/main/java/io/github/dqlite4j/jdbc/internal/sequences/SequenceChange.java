package io.github.dqlite4j.jdbc.internal.sequences;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Clause;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Option;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * The options of one CREATE or ALTER SEQUENCE with their values, and the definition that
 * results from them. A bound that nobody has named is the end of the 64-bit numbers, so
 * that a sequence can start anywhere. Only CYCLE needs PostgreSQL's default of 1 or -1.
 */
final class SequenceChange {

	private static final int CHECK_VIOLATION = 275;

	private static final BigDecimal SMALLEST = BigDecimal.valueOf(Long.MIN_VALUE);

	private static final BigDecimal LARGEST = BigDecimal.valueOf(Long.MAX_VALUE);

	private static final Set<Long> TYPE_MINIMA = Set.of((long) Short.MIN_VALUE, (long) Integer.MIN_VALUE,
			Long.MIN_VALUE);

	private static final Set<Long> TYPE_MAXIMA = Set.of((long) Short.MAX_VALUE, (long) Integer.MAX_VALUE,
			Long.MAX_VALUE);

	private final Set<Option> named = EnumSet.noneOf(Option.class);

	private final Map<Option, Long> values = new EnumMap<>(Option.class);

	/**
	 * Add an option.
	 * @param clause the option
	 * @param number the result of its value, or {@code null} if that is not a number
	 * @throws SQLException if the option has a value that is not a 64-bit integer (42601)
	 */
	void add(Clause clause, @Nullable BigDecimal number) throws SQLException {
		Option option = clause.option();
		this.named.add(option);
		this.values.remove(option);
		if (clause.value() == null || option == Option.WITHOUT_EFFECT) {
			return;
		}
		// the bounds of other databases can have more digits
		boolean bound = option == Option.MINVALUE || option == Option.MAXVALUE;
		BigDecimal value = (bound && number != null) ? number.max(SMALLEST).min(LARGEST) : number;
		if (value == null || value.compareTo(BigDecimal.valueOf(value.longValue())) != 0) {
			throw SqlExceptions.syntax("A sequence needs a 64-bit integer, not " + clause.value(),
					SqlState.SYNTAX_ERROR);
		}
		this.values.put(option, value.longValue());
	}

	/**
	 * Return the value after RESTART AFTER, or {@code null} if there is none.
	 */
	@Nullable Long lastValue() {
		return this.values.get(Option.RESTART_AFTER);
	}

	/**
	 * Return the next id of an identity column, or {@code null} if it does not restart.
	 * @param start the start that its table declares
	 */
	@Nullable Long nextId(long start) {
		Long last = lastValue();
		if (last != null) {
			return last + 1;
		}
		return this.named.contains(Option.RESTART) ? value(Option.RESTART, value(Option.START, start)) : null;
	}

	/**
	 * Return the options that an identity column can't follow.
	 * @param start the start that its table declares
	 */
	List<String> ignoredByIdentity(long start) {
		List<String> ignored = new ArrayList<>();
		Long next = nextId(start);
		if (next != null && next < 1) {
			ignored.add("RESTART WITH " + next);
		}
		if (next == null && value(Option.START, start) != start) {
			ignored.add("START WITH " + value(Option.START, start) + " without RESTART");
		}
		if (value(Option.INCREMENT, 1) != 1) {
			ignored.add("INCREMENT BY " + value(Option.INCREMENT, 1));
		}
		if (!TYPE_MAXIMA.contains(value(Option.MAXVALUE, Long.MAX_VALUE))) {
			ignored.add("MAXVALUE " + value(Option.MAXVALUE, Long.MAX_VALUE));
		}
		if (value(Option.CYCLE, 0) != 0) {
			ignored.add("CYCLE");
		}
		return ignored;
	}

	/**
	 * Return the definition of a new sequence.
	 * @param name its name
	 * @return the definition
	 * @throws SQLException if the options contradict each other
	 */
	SequenceDefinition create(String name) throws SQLException {
		long increment = value(Option.INCREMENT, 1);
		long start = (increment > 0) ? value(Option.MINVALUE, 1) : value(Option.MAXVALUE, -1);
		return apply(new SequenceDefinition(name, "", start, start, increment, Long.MIN_VALUE, Long.MAX_VALUE, false),
				true);
	}

	/**
	 * Return the changed definition of a sequence.
	 * @param old its current definition
	 * @return the definition, with another generation if the sequence restarts
	 * @throws SQLException if the options contradict each other or the current definition
	 */
	SequenceDefinition alter(SequenceDefinition old) throws SQLException {
		return apply(old, this.named.contains(Option.RESTART) || this.named.contains(Option.RESTART_AFTER));
	}

	private SequenceDefinition apply(SequenceDefinition old, boolean restarts) throws SQLException {
		long increment = value(Option.INCREMENT, old.increment());
		if (increment == 0) {
			throw SqlExceptions.syntax("The increment of a sequence must not be 0", SqlState.INVALID_PARAMETER_VALUE);
		}
		long start = value(Option.START, old.startValue());
		long first = restarts ? value(Option.RESTART, start) : old.firstValue();
		boolean cycles = value(Option.CYCLE, old.cycles() ? 1 : 0) != 0;
		long minimum = minimum(old, increment);
		long maximum = maximum(old, increment);
		if (cycles && minimum == Long.MIN_VALUE && needsDefault(Option.MINVALUE, old, increment)) {
			minimum = Math.min(1, Math.min(start, first));
		}
		if (cycles && maximum == Long.MAX_VALUE && needsDefault(Option.MAXVALUE, old, increment)) {
			maximum = Math.max(-1, Math.max(start, first));
		}
		if (!restarts) {
			// the sequence skips the values before a new bound
			first = (increment > 0) ? Math.max(first, minimum) : Math.min(first, maximum);
		}
		SequenceDefinition changed = new SequenceDefinition(old.name(),
				restarts ? SequenceDefinition.newGeneration() : old.generation(), start, first, increment, minimum,
				maximum, cycles);
		requireWithinBounds(changed, "start with", start);
		requireWithinBounds(changed, "restart with", first);
		return changed;
	}

	private long minimum(SequenceDefinition old, long increment) {
		long ofType = (increment < 0) ? -value(Option.AS, Long.MAX_VALUE) - 1 : Long.MIN_VALUE;
		boolean replaced = this.named.contains(Option.MINVALUE)
				|| this.named.contains(Option.AS) && increment < 0 && TYPE_MINIMA.contains(old.minimum());
		return replaced ? value(Option.MINVALUE, ofType) : old.minimum();
	}

	private long maximum(SequenceDefinition old, long increment) {
		long ofType = (increment > 0) ? value(Option.AS, Long.MAX_VALUE) : Long.MAX_VALUE;
		boolean replaced = this.named.contains(Option.MAXVALUE)
				|| this.named.contains(Option.AS) && increment > 0 && TYPE_MAXIMA.contains(old.maximum());
		return replaced ? value(Option.MAXVALUE, ofType) : old.maximum();
	}

	/**
	 * Return whether the bound at which a cycling sequence begins is removed now, or was
	 * not needed so far.
	 */
	private boolean needsDefault(Option bound, SequenceDefinition old, long increment) {
		boolean lower = bound == Option.MINVALUE;
		if (this.named.contains(bound)) {
			return !this.values.containsKey(bound) && lower == (increment > 0);
		}
		return !old.cycles() && lower == (old.increment() > 0);
	}

	private long value(Option option, long otherwise) {
		return this.values.getOrDefault(option, otherwise);
	}

	/**
	 * Check that a sequence without CYCLE has not passed its end already.
	 * @param sequence the sequence
	 * @param last its last value, or {@code null} if it has none
	 * @throws SQLException if it has (23514)
	 */
	static void requireNotPastItsEnd(SequenceDefinition sequence, @Nullable Long last) throws SQLException {
		if (last != null && !sequence.cycles() && sequence.isPastItsEnd(last)) {
			requireWithinBounds(sequence, "continue after", last);
		}
	}

	private static void requireWithinBounds(SequenceDefinition sequence, String action, long value)
			throws SQLException {
		if (value < sequence.minimum() || value > sequence.maximum()) {
			throw new SQLIntegrityConstraintViolationException(
					"The sequence \"" + sequence.name() + "\" can't " + action + " " + value
							+ ", which is not between its MINVALUE " + sequence.minimum() + " and its MAXVALUE "
							+ sequence.maximum() + ": change the bounds, START WITH or RESTART WITH",
					SqlState.CHECK_VIOLATION, CHECK_VIOLATION);
		}
	}

}
