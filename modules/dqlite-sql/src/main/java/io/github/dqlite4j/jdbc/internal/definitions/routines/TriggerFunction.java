package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.clauses.CurrentTime;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger.Condition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import org.jspecify.annotations.Nullable;

/**
 * A trigger function of PostgreSQL that does nothing but set columns to the current time.
 * It may ask for the operation, and whether the row or a column changes.
 */
public final class TriggerFunction {

	private static final Set<String> DIFFERS = Set.of("IS NOT", "<>");

	private final String name;

	private final List<Setting> settings = new ArrayList<>();

	private TriggerFunction(String name) {
		this.name = name;
	}

	/**
	 * Read a function.
	 * @param name its name, for errors
	 * @param body its code
	 * @return what it sets
	 * @throws SQLException if it does anything else
	 */
	static List<Setting> read(String name, String body) throws SQLException {
		TriggerFunction function = new TriggerFunction(name);
		Routine routine = Routine.parse(body);
		if (!routine.understood() || !function.follow(routine.steps(), Guard.NONE)) {
			throw function.refused(routine.end());
		}
		return function.settings;
	}

	private SQLException refused(Place code) {
		return Refusals.unsupported("The function " + this.name + ", with the code " + Place.shown(code.text()) + ",",
				Refusals.NO_FUNCTIONS);
	}

	/**
	 * Note what statements set.
	 * @return whether every way through them returns the row
	 */
	private boolean follow(List<Routine.Step> steps, Guard guard) throws SQLException {
		boolean returned = false;
		boolean mayHaveReturned = false;
		for (Routine.Step step : steps) {
			boolean reached = !returned && !mayHaveReturned;
			if (step instanceof Routine.Return row
					&& (row.value().equals("NEW") || row.value().equals("OLD") && guard.unchanged())) {
				returned = true;
			}
			else if (step instanceof Routine.Choice choice && reached) {
				Branches branches = follow(choice, guard);
				returned = branches.allReturn();
				mayHaveReturned = branches.anyReturns();
			}
			else if (step instanceof Routine.Assignment assignment && reached && !guard.opposite()) {
				note(assignment, guard);
			}
			else {
				throw refused(step.rest());
			}
		}
		return returned;
	}

	private Branches follow(Routine.Choice choice, Guard outer) throws SQLException {
		Guard remaining = outer;
		boolean all = true;
		boolean any = false;
		for (Routine.Branch branch : choice.branches()) {
			Guard condition = condition(branch.condition());
			if (condition == null || !remaining.compared().isEmpty() && !condition.compared().isEmpty()) {
				throw refused(branch.rest());
			}
			boolean returns = follow(branch.steps(), remaining.and(condition));
			all &= returns;
			any |= returns;
			remaining = remaining.andNot(condition);
		}
		boolean otherwise = choice.otherwise() != null && follow(choice.otherwise(), remaining);
		return new Branches(all && otherwise, any || otherwise);
	}

	private void note(Routine.Assignment assignment, Guard guard) throws SQLException {
		String column = assignment.column();
		Expression value = assignment.value();
		Guard guarded = guard;
		if (value instanceof Expression.Call call && call.name().equals("COALESCE") && call.arguments().size() == 2
				&& column.equalsIgnoreCase(field(call.arguments().get(0), "NEW"))) {
			value = call.arguments().get(1);
			guarded = guard.and(Guard.of(Condition.NO_VALUE, column));
		}
		CurrentTime clock = CurrentTime.of(value);
		if (clock == null || !guarded.subjects().stream().allMatch(column::equalsIgnoreCase)) {
			throw refused(assignment.rest());
		}
		this.settings.add(new Setting(column, clock, guarded));
	}

	/**
	 * Read the condition of IF, or of WHEN in a trigger.
	 * @return what it asks, or {@code null} if it asks anything else
	 */
	static @Nullable Guard condition(Expression condition) {
		if (!(condition.bare() instanceof Expression.Binary binary)) {
			return null;
		}
		boolean either = binary.operator().equals("OR");
		if (!either && !binary.operator().equals("AND")) {
			return comparison(binary.left().bare(), binary.operator(), binary.right().bare());
		}
		Guard left = condition(binary.left());
		Guard right = condition(binary.right());
		if (left == null || right == null) {
			return null;
		}
		if (!either) {
			return (left.compared().isEmpty() || right.compared().isEmpty()) ? left.and(right) : null;
		}
		boolean onlyCompare = Stream.of(left, right)
			.allMatch((each) -> !each.compared().isEmpty() && each.equals(Guard.comparing(each.compared())));
		return onlyCompare
				? Guard.comparing(Stream.concat(left.compared().stream(), right.compared().stream()).toList()) : null;
	}

	private static @Nullable Guard comparison(Expression left, String operator, Expression right) {
		String operation = Objects.requireNonNullElse(Defaults.text(right), "").toUpperCase(Locale.ROOT);
		if (left instanceof Expression.Name name && name.isWord("TG_OP") && operator.equals("=")
				&& operation.matches("INSERT|UPDATE|DELETE")) {
			return new Guard(operation.equals("INSERT"), operation.equals("UPDATE"), Set.of(), List.of(), List.of(),
					false, false);
		}
		if (isRow(left) && isRow(right)) {
			return DIFFERS.contains(operator) ? Guard.of(Condition.ROW_CHANGED) : null;
		}
		String column = field(left, "NEW", "OLD");
		if (column != null && column.equals(field(right, "NEW", "OLD"))) {
			return DIFFERS.contains(operator) ? Guard.comparing(List.of(column))
					: (operator.equals("IS") || operator.equals("=")) ? Guard.of(Condition.SAME_VALUE, column) : null;
		}
		boolean isNull = operator.equals("IS") && right instanceof Expression.Literal literal
				&& literal.kind() == Expression.Literal.Kind.NULL;
		return (isNull && column != null && field(left, "NEW") != null) ? Guard.of(Condition.NO_VALUE, column) : null;
	}

	private static boolean isRow(Expression expression) {
		if (expression instanceof Expression.Call call) {
			return call.name().equals("ROW") && call.arguments().size() == 1 && isRow(call.arguments().get(0));
		}
		return expression instanceof Expression.Name name && (name.isWord("NEW") || name.isWord("OLD"))
				|| "*".equals(field(expression, "NEW", "OLD"));
	}

	/**
	 * Return the column in upper case if an expression is a field of one of some rows.
	 */
	private static @Nullable String field(Expression expression, String... rows) {
		return (expression.bare() instanceof Expression.Name name
				&& Stream.of(rows).anyMatch((row) -> row.equalsIgnoreCase(name.qualifier())))
						? name.name().toUpperCase(Locale.ROOT) : null;
	}

	/**
	 * An assignment of the time.
	 *
	 * @param column the column
	 * @param clock the time
	 * @param guard when it happens
	 */
	record Setting(String column, CurrentTime clock, Guard guard) {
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
