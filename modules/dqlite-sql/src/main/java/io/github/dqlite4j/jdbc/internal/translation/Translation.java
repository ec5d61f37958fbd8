package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.ConvertedString;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.schema.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.text.Strings;
import io.github.dqlite4j.jdbc.internal.translation.backend.Slots;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Premise;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Premises;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;
import io.github.dqlite4j.jdbc.internal.translation.spellings.KeyLookups;
import io.github.dqlite4j.jdbc.internal.translation.statements.CreateTableAs;
import io.github.dqlite4j.jdbc.internal.translation.statements.ResultColumn;
import io.github.dqlite4j.jdbc.internal.values.JsonbText;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * A translated statement, with the way from the application's values to its parameters.
 */
public final class Translation {

	private final SqlStatement statement;

	private final Slot[] slots;

	private final boolean usesClock;

	private final List<ResultColumn> results;

	private final @Nullable Kind[] kinds;

	private final @Nullable ZoneId zone;

	private final GeneratedValues generation;

	private final @Nullable Doubt doubt;

	private final @Nullable CreateTableAs copy;

	private final @Nullable KeyLookups keyLookups;

	private final List<OtherSpellings.Assumption> assumptions;

	private final List<ConvertedString> converted;

	/**
	 * The rule of each parameter.
	 */
	private final List<TimeRule> timeRules;

	/**
	 * The rule of the tables, for results whose columns are not known.
	 */
	private final TimeRule timeRule;

	private Set<Rewrite> rewrites = Set.of();

	private List<Premise> premises = List.of();

	private boolean missedValues;

	/**
	 * The parameters that a rewrite has dropped, and whose values can still be refused.
	 */
	private List<Slot> unsent = List.of();

	Translation(SqlStatement statement, List<Slot> slots, List<ResultColumn> results, Context context,
			@Nullable CreateTableAs copy, @Nullable KeyLookups keyLookups) throws SQLException {
		this.statement = statement;
		this.slots = slots.toArray(Slot[]::new);
		this.usesClock = slots.stream().anyMatch(Translation::isClock);
		this.results = results;
		this.kinds = context.arguments().usedKinds();
		this.zone = context.slots().usedZone();
		this.generation = GeneratedValues.of(context.sequences(), context.slots());
		this.doubt = context.findings().firstDoubt();
		this.copy = copy;
		this.keyLookups = keyLookups;
		this.assumptions = context.arguments().assumptions();
		this.converted = context.arguments().converted();
		this.timeRules = context.timeRules().ofParameters();
		this.timeRule = context.timeRules().of(null);
	}

	/**
	 * Create a translation that fits all values.
	 */
	Translation(SqlStatement statement, List<Slot> slots, @Nullable Doubt doubt) {
		this.statement = statement;
		this.slots = slots.toArray(Slot[]::new);
		this.usesClock = slots.stream().anyMatch(Translation::isClock);
		this.results = List.of();
		this.kinds = new Kind[0];
		this.zone = null;
		this.generation = GeneratedValues.NONE;
		this.copy = null;
		this.keyLookups = null;
		this.doubt = doubt;
		this.assumptions = List.of();
		this.converted = List.of();
		this.timeRules = List.of();
		this.timeRule = TimeRule.NONE;
	}

	/**
	 * Combine the SQL of a rewritten statement with the results of the written one. Both
	 * were translated with the same {@code Arguments}, which thus know what either has
	 * asked about the values.
	 */
	private Translation(Translation written, Translation rewritten) {
		this.statement = rewritten.statement;
		this.slots = rewritten.slots;
		this.usesClock = rewritten.usesClock;
		this.results = written.results;
		this.kinds = rewritten.kinds;
		this.zone = (rewritten.zone != null) ? rewritten.zone : written.zone;
		this.generation = rewritten.generation;
		this.doubt = null;
		this.copy = null;
		this.keyLookups = rewritten.keyLookups;
		this.assumptions = rewritten.assumptions;
		this.converted = written.converted;
		this.timeRules = written.timeRules;
		this.timeRule = written.timeRule;
	}

	/**
	 * Return a translation that sends the SQL of a rewritten statement. It is this one if
	 * the other has a doubt, or would lock or read its results in another way.
	 * @param dropped the numbers of the parameters that have lost a use
	 */
	Translation sentAs(Translation rewritten, Set<Rewrite> passes, Set<Integer> dropped) {
		boolean alike = rewritten.doubt == null && rewritten.timeRule == this.timeRule
				&& rewritten.statement.traits().equals(this.statement.traits())
				&& rewritten.results.size() == this.results.size()
				&& (!this.results.isEmpty() || this.statement.kind().countsRows())
				&& IntStream.range(0, this.results.size())
					.allMatch((i) -> this.results.get(i).isReadLike(rewritten.results.get(i)));
		if (!alike) {
			return this;
		}
		Translation combined = new Translation(this, rewritten);
		combined.rewrites = passes;
		combined.unsent = Arrays.stream(this.slots).filter((slot) -> dropped.contains(slot.source())).toList();
		return combined;
	}

	/**
	 * Restrict a new translation to the values for which some premises hold.
	 * @return this translation
	 */
	Translation under(Premises asked) {
		this.premises = asked.all();
		this.missedValues = asked.missedValues();
		return this;
	}

	/**
	 * Return the passes that have changed the statement.
	 */
	public Set<Rewrite> rewrites() {
		return this.rewrites;
	}

	/**
	 * Return whether a pass has looked at the values of parameters, so that other values
	 * of the same types may need another translation.
	 */
	public boolean hasPremises() {
		return !this.premises.isEmpty();
	}

	/**
	 * Return whether it was made {@linkplain Rewriting#withoutValues() without values}
	 * that might have given a faster one.
	 */
	public boolean missedValues() {
		return this.missedValues;
	}

	/**
	 * Return the translation that passes a statement and its values on.
	 * @param statement the statement
	 * @param values the number of its values
	 * @return the translation
	 */
	public static Translation none(SqlStatement statement, int values) {
		return new Translation(statement, slots(values), null);
	}

	static List<Slot> slots(int values) {
		return IntStream.rangeClosed(1, values).mapToObj((number) -> new Slot(number, null, null)).toList();
	}

	/**
	 * Return the statement to send.
	 * @return the statement
	 */
	public SqlStatement statement() {
		return this.statement;
	}

	/**
	 * Return the first part of the statement that may not give PostgreSQL's answer.
	 */
	public @Nullable Doubt doubt() {
		return this.doubt;
	}

	/**
	 * Return what is generated for each execution.
	 */
	public GeneratedValues generation() {
		return this.generation;
	}

	/**
	 * Return the type that a result column is read as, if the engine can't tell it.
	 * @param column the index, from 0
	 * @return a decimal, a boolean, a UUID, a date or a time, or {@code null}
	 */
	public @Nullable SqlType resultType(int column) {
		return (column < this.results.size()) ? this.results.get(column).type() : null;
	}

	/**
	 * Return what the values of a result column are.
	 * @param column the index, from 0
	 */
	public ResultType values(int column) {
		return (column < this.results.size()) ? this.results.get(column).values() : ResultType.UNKNOWN;
	}

	/**
	 * Return what the times in a result column mean.
	 * @param column the index, from 0
	 */
	public TimeRule timeRule(int column) {
		return (column < this.results.size()) ? this.results.get(column).timeRule() : this.timeRule;
	}

	/**
	 * Return whether a result column is read as a time of day, and not as its text.
	 */
	public boolean isTimeOfDay(int column) {
		SqlType type = resultType(column);
		return type != null && type.kind() == Kind.TIME;
	}

	/**
	 * Return the labels of the result columns; the same list if none differs.
	 * @param names those that the engine gives them
	 */
	public List<String> labels(List<String> names) {
		if (names.size() != this.results.size()) {
			return names;
		}
		List<String> labels = names;
		for (int i = 0; i < names.size(); i++) {
			String label = this.results.get(i).label(names.get(i));
			if (!label.equals(names.get(i))) {
				labels = (labels == names) ? new ArrayList<>(names) : labels;
				labels.set(i, label);
			}
		}
		return labels;
	}

	/**
	 * Return the text of a result column as it is shown: that of a time has no zeros at
	 * its end, and a {@code char(n)} has its blanks.
	 */
	public String shown(int column, String text) {
		SqlType type = values(column).type();
		if (type.form() == StoredForm.CHAR) {
			return text + " ".repeat(Math.max(type.size() - text.codePointCount(0, text.length()), 0));
		}
		if (column < this.results.size() && this.results.get(column).jsonb()) {
			return JsonbText.orUnchanged(text);
		}
		if (column < this.results.size() && this.results.get(column).interval()) {
			return Interval.shown(text);
		}
		if (column < this.results.size() && this.results.get(column).local()) {
			return TimeValue.inLocalZone(text);
		}
		return (column < this.results.size() && this.results.get(column).time()) ? TimeValue.withoutZeros(text) : text;
	}

	/**
	 * Return whether this translation is right for the types of some values, and for the
	 * present zone of the JVM. NULL has every type.
	 * @param given values of the engine or {@link TypedText}s
	 * @return whether it can be used
	 */
	public boolean fits(@Nullable Object[] given) {
		return fits(given, true) && (this.zone == null || this.zone.equals(ZoneId.systemDefault()));
	}

	/**
	 * Return whether this translation is right for one execution of a batch. It was made
	 * for the widest types among them, which only stand for others of their family.
	 */
	public boolean fitsInBatch(@Nullable Object[] given) {
		return fits(given, false);
	}

	private boolean fits(@Nullable Object[] given, boolean exactly) {
		@Nullable Object[] arguments;
		try {
			arguments = ConvertedString.convert(this.converted, given);
		}
		catch (SQLException _) {
			// the next translation reports it
			return false;
		}
		for (int i = 0; i < this.premises.size(); i++) {
			if (!this.premises.get(i).holds(arguments)) {
				return false;
			}
		}
		for (int i = 0; i < this.kinds.length && i < arguments.length; i++) {
			Kind kind = (this.kinds[i] != null && arguments[i] != null) ? TypedText.kindOf(arguments[i])
					: this.kinds[i];
			if (kind != this.kinds[i] && (exactly || !areAlike(kind, this.kinds[i]) || given[i] != arguments[i])) {
				return false;
			}
		}
		for (int i = 0; i < this.assumptions.size(); i++) {
			if (!this.assumptions.get(i).holds(arguments)) {
				return false;
			}
		}
		return true;
	}

	private static boolean areAlike(@Nullable Kind one, @Nullable Kind other) {
		return one != null && other != null
				&& (one.isNumber() && other.isNumber() || one.isTemporal() && other.isTemporal());
	}

	/**
	 * Return the values for the engine.
	 * @param clock is asked first, and only if the statement uses the time
	 */
	public @Nullable Object[] bind(@Nullable Object[] given, Clock clock) throws SQLException {
		@Nullable Object[] arguments = underTimeRules(ConvertedString.convert(this.converted, given));
		for (int i = 0; i < this.unsent.size(); i++) {
			Slot slot = this.unsent.get(i);
			if (slot.value(arguments) instanceof String text && !Strings.canBeSent(text)) {
				throw SqlErrors.data(
						"Parameter " + slot.source() + " contains the character U+0000 or an unpaired surrogate, "
								+ "which can't be sent as text: bind it as bytes",
						SqlState.CHARACTER_NOT_IN_REPERTOIRE);
			}
		}
		@Nullable Object[] values = new Object[this.slots.length];
		for (int i = 0; this.usesClock && i < values.length; i++) {
			if (isClock(this.slots[i])) {
				values[i] = clock.time(this.slots[i] == Slots.STATEMENT_CLOCK);
			}
		}
		for (int i = 0; i < values.length; i++) {
			if (!isClock(this.slots[i])) {
				values[i] = this.slots[i].value(arguments);
			}
		}
		return values;
	}

	private @Nullable Object[] underTimeRules(@Nullable Object[] given) throws SQLException {
		@Nullable Object[] arguments = given;
		for (int i = 0; i < given.length && i < this.timeRules.size(); i++) {
			if (given[i] instanceof TypedText time && time.formed() != null) {
				arguments = (arguments == given) ? given.clone() : arguments;
				arguments[i] = time.under(this.timeRules.get(i));
			}
		}
		return arguments;
	}

	private static boolean isClock(Slot slot) {
		return slot == Slots.CLOCK || slot == Slots.STATEMENT_CLOCK;
	}

	/**
	 * Return the types to translate for: those of the values, and for NULL those of an
	 * earlier translation. So optional parameters do not multiply the translations.
	 */
	static Kind[] kinds(int count, @Nullable Object[] arguments, @Nullable Translation earlier) {
		Kind[] kinds = new Kind[count];
		for (int i = 0; i < count; i++) {
			Object argument = (i < arguments.length) ? arguments[i] : null;
			Kind before = (earlier != null && i < earlier.kinds.length) ? earlier.kinds[i] : null;
			kinds[i] = (argument == null && before != null) ? before : TypedText.kindOf(argument);
		}
		return kinds;
	}

	/**
	 * Return the steps to run in place of a {@code CREATE TABLE … AS}, if it needs any.
	 */
	public @Nullable CreateTableAs copy() {
		return this.copy;
	}

	/**
	 * Return the lookups of an INSERT of one row, if it calculates nothing else.
	 */
	public @Nullable KeyLookups keyLookups() {
		return this.keyLookups;
	}

	/**
	 * Gives the times that a statement takes as parameters.
	 */
	@FunctionalInterface
	public interface Clock {

		/**
		 * Return when the transaction or the statement began, or {@code null} to let the
		 * engine read its clock.
		 */
		@Nullable String time(boolean ofStatement) throws SQLException;

	}

}
