package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.stored.TimeTrigger.Condition;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A trigger function of PostgreSQL that does nothing but set columns to the current time.
 * It may ask for the operation, and whether the row or a column changes.
 */
final class TriggerFunction {

	static final String REMEDY = "there are no stored functions, except trigger functions that set a column to the "
			+ "current time. Move the code into the application, or into a trigger: CREATE TRIGGER name AFTER UPDATE ON "
			+ "table BEGIN statement; END";

	private static final int MAX_DEPTH = 20;

	private static final String DIFFERS = "(?:IS DISTINCT FROM|< >|! =)";

	private static final String ROW = "(?:ROW )?(?:NEW|OLD)(?: \\. \\*)?";

	private static final String FIELD = "(?:NEW|OLD) \\. (\\S+)";

	private static final Pattern ROW_CHANGED = Pattern.compile(ROW + " " + DIFFERS + " " + ROW);

	private static final Pattern CHANGED = Pattern.compile(FIELD + " " + DIFFERS + " (?:NEW|OLD) \\. \\1");

	private static final Pattern SAME = Pattern.compile(FIELD + " (?:IS NOT DISTINCT FROM|=) (?:NEW|OLD) \\. \\1");

	private static final Pattern NO_VALUE = Pattern.compile("NEW \\. (\\S+) IS NULL");

	private static final Pattern OPERATION = Pattern.compile("TG_OP = (INSERT|UPDATE|DELETE)");

	private final String name;

	private final SqlTokens tokens;

	private final List<Setting> settings = new ArrayList<>();

	private TriggerFunction(String name, String body) {
		this.name = name;
		this.tokens = new SqlTokens(body);
	}

	/**
	 * Read a function.
	 * @param name its name, for errors
	 * @param body its code
	 * @return what it sets
	 * @throws SQLException if it does anything else
	 */
	static List<Setting> read(String name, String body) throws SQLException {
		TriggerFunction function = new TriggerFunction(name, body);
		SqlTokens tokens = function.tokens;
		tokens.skip("DECLARE");
		function.require(tokens.skip("BEGIN"));
		function.require(function.readStatements(Guard.NONE, 0));
		function.require(tokens.skip("END"));
		tokens.skip(';');
		function.require(tokens.isAtEnd());
		return function.settings;
	}

	private void require(boolean understood) throws SQLException {
		if (!understood) {
			throw Refusals.unsupported(
					"The function " + this.name + ", with the code " + Refusals.shown(this.tokens.takeRest()) + ",",
					REMEDY);
		}
	}

	/**
	 * Read up to END, ELSE or ELSIF.
	 * @return whether the statements have returned the row
	 */
	private boolean readStatements(Guard guard, int depth) throws SQLException {
		SqlTokens tokens = this.tokens;
		boolean returned = false;
		boolean mayHaveReturned = false;
		while (!tokens.isAny(Set.of("END", "ELSE", "ELSIF", "ELSEIF"))) {
			if (tokens.skip("RETURN", "NEW") || guard.unchanged() && tokens.skip("RETURN", "OLD")) {
				returned = true;
			}
			else if (tokens.isAt("IF") && !returned && !mayHaveReturned && depth < MAX_DEPTH) {
				Branches branches = readIf(guard, depth + 1);
				returned = branches.allReturn();
				mayHaveReturned = branches.anyReturns();
			}
			else {
				require(!returned && !mayHaveReturned && !guard.opposite());
				readAssignment(guard);
			}
			require(tokens.skip(';'));
		}
		return returned;
	}

	private Branches readIf(Guard outer, int depth) throws SQLException {
		SqlTokens tokens = this.tokens;
		Guard remaining = outer;
		boolean all = true;
		boolean any = false;
		while (tokens.skipAny(Set.of("IF", "ELSIF", "ELSEIF"))) {
			int position = tokens.position();
			int start = tokens.start();
			tokens.skipTo(Set.of("THEN"));
			Guard condition = condition(tokens.since(start));
			if (condition == null || !remaining.compared().isEmpty() && !condition.compared().isEmpty()) {
				tokens.returnTo(position);
				require(false);
				break;
			}
			tokens.next();
			boolean returns = readStatements(remaining.and(condition), depth);
			all &= returns;
			any |= returns;
			remaining = remaining.andNot(condition);
		}
		boolean otherwise = tokens.skip("ELSE") && readStatements(remaining, depth);
		require(tokens.skip("END", "IF"));
		return new Branches(all && otherwise, any || otherwise);
	}

	private void readAssignment(Guard guard) throws SQLException {
		SqlTokens tokens = this.tokens;
		int position = tokens.position();
		String column = (tokens.skip("NEW") && tokens.skip('.')) ? tokens.takeName() : "";
		tokens.skip(':');
		boolean assigns = tokens.skip('=');
		int start = tokens.start();
		while (!tokens.isAtEnd() && !tokens.is(';')) {
			tokens.skipOne();
		}
		String value = tokens.since(start);
		SqlTokens call = new SqlTokens(value);
		List<String> choices = call.skip("COALESCE") ? call.takeItems() : List.of();
		Guard guarded = guard;
		if (choices.size() == 2 && call.isAtEnd() && words(choices.get(0)).equalsIgnoreCase("NEW . " + column)) {
			value = choices.get(1);
			guarded = guard.and(Guard.of(Condition.NO_VALUE, column));
		}
		Clock clock = Clock.of(value);
		if (!assigns || column.isEmpty() || clock == null
				|| !guarded.subjects().stream().allMatch(column::equalsIgnoreCase)) {
			tokens.returnTo(position);
			require(false);
			return;
		}
		this.settings.add(new Setting(column, clock, guarded));
	}

	/**
	 * Read the condition of IF, or of WHEN in a trigger.
	 * @return what it asks, or {@code null} if it asks anything else
	 */
	static @Nullable Guard condition(String condition) {
		String words = words(condition);
		if (words.contains(" OR ")) {
			List<String> compared = new ArrayList<>();
			for (String part : words.split(" OR ")) {
				Matcher changed = CHANGED.matcher(part);
				if (!changed.matches()) {
					return null;
				}
				compared.add(changed.group(1));
			}
			return Guard.comparing(compared);
		}
		Guard guard = Guard.NONE;
		for (String part : words.split(" AND ")) {
			Guard next = comparison(part);
			if (next == null || !guard.compared().isEmpty() && !next.compared().isEmpty()) {
				return null;
			}
			guard = guard.and(next);
		}
		return guard;
	}

	private static @Nullable Guard comparison(String words) {
		Matcher matcher = OPERATION.matcher(words);
		if (matcher.matches()) {
			return new Guard(matcher.group(1).equals("INSERT"), matcher.group(1).equals("UPDATE"), Set.of(), List.of(),
					List.of(), false, false);
		}
		if (matcher.usePattern(ROW_CHANGED).matches()) {
			return Guard.of(Condition.ROW_CHANGED);
		}
		if (matcher.usePattern(CHANGED).matches()) {
			return Guard.comparing(List.of(matcher.group(1)));
		}
		if (matcher.usePattern(SAME).matches()) {
			return Guard.of(Condition.SAME_VALUE, matcher.group(1));
		}
		return matcher.usePattern(NO_VALUE).matches() ? Guard.of(Condition.NO_VALUE, matcher.group(1)) : null;
	}

	/**
	 * Return the tokens of a condition in upper case, without quotes and parentheses.
	 */
	private static String words(String condition) {
		return SqlTokens.all(condition)
			.stream()
			.filter((token) -> !token.is('(') && !token.is(')'))
			.map((token) -> token.name().toUpperCase(Locale.ROOT))
			.collect(Collectors.joining(" "));
	}

	/**
	 * An assignment of the time.
	 *
	 * @param column the column
	 * @param clock the time
	 * @param guard when it happens
	 */
	record Setting(String column, Clock clock, Guard guard) {
	}

	private record Branches(boolean allReturn, boolean anyReturns) {
	}

	/**
	 * When a statement of the function runs.
	 *
	 * @param onInsert whether it can for an insert
	 * @param onUpdate whether it can for an update
	 * @param conditions what must hold
	 * @param subjects the columns that these conditions are about
	 * @param compared the columns of which one must change
	 * @param opposite whether one of the conditions must not hold instead
	 * @param unchanged whether that is the change of the row
	 */
	record Guard(boolean onInsert, boolean onUpdate, Set<Condition> conditions, List<String> subjects,
			List<String> compared, boolean opposite, boolean unchanged) {

		static final Guard NONE = comparing(List.of());

		static Guard of(Condition condition, String... subjects) {
			return new Guard(true, true, Set.of(condition), List.of(subjects), List.of(), false, false);
		}

		static Guard comparing(List<String> columns) {
			return new Guard(true, true, Set.of(), List.of(), columns, false, false);
		}

		Guard and(Guard other) {
			return new Guard(this.onInsert && other.onInsert, this.onUpdate && other.onUpdate,
					Stream.concat(this.conditions.stream(), other.conditions.stream()).collect(Collectors.toSet()),
					Stream.concat(this.subjects.stream(), other.subjects.stream()).toList(),
					this.compared.isEmpty() ? other.compared : this.compared, this.opposite, this.unchanged);
		}

		Guard andNot(Guard other) {
			if (other.conditions.isEmpty() && other.compared.isEmpty()) {
				return and(new Guard(!other.onInsert, !other.onUpdate, Set.of(), List.of(), List.of(), false, false));
			}
			return new Guard(this.onInsert, this.onUpdate, this.conditions, this.subjects, this.compared, true,
					other.equals(of(Condition.ROW_CHANGED)));
		}

	}

}
