package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TriggerOrigin;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * What a trigger function that only raises errors does for one event of one table. It is
 * stored as a trigger of SQLite with one CASE, so it holds for every program. It may take
 * locks first, which only our nodes can.
 * <p>
 * {@code IF new.id < 0 THEN RAISE EXCEPTION 'negative'; END IF} becomes
 * {@code SELECT CASE WHEN … new.id < 0 … THEN RAISE(ABORT, '[SQLSTATE P0001] negative') … END}.
 */
final class RaisingTrigger {

	private final StoredTable table;

	private final TriggerOrigin origin;

	private final Definition.Trigger trigger;

	private final String verb;

	/**
	 * The ways in which the function ends. The first one whose conditions hold applies.
	 */
	private final List<Ending> endings = new ArrayList<>();

	RaisingTrigger(StoredTable table, TriggerOrigin origin, String verb, Routine function) throws SQLException {
		this.table = table;
		this.origin = origin;
		this.trigger = origin.tree();
		this.verb = verb;
		if (!table.object().isPlainTable()
				|| !verb.equals("TRUNCATE") && !Objects.requireNonNull(this.trigger.call()).plain()) {
			throw refused(origin.call(),
					"call the function FOR EACH ROW of a table, without DEFERRABLE and REFERENCING");
		}
		Expression when = this.trigger.when();
		List<String> conditions = (when != null) ? List.of(holds(when)) : List.of();
		if (!follow(function.steps(), conditions)) {
			this.endings.add(new Ending(conditions, SqlState.FUNCTION_EXECUTED_NO_RETURN_STATEMENT,
					"The function " + origin.function() + " ended without RETURN"));
		}
	}

	/**
	 * Return whether a function raises errors or takes locks, and does nothing else.
	 */
	static boolean accepts(Routine function) {
		List<Routine.Step> steps = Routine.walk(function.steps());
		return steps.stream().anyMatch((step) -> step instanceof Routine.Raise || locks(step)) && steps.stream()
			.allMatch((step) -> step instanceof Routine.Choice || step instanceof Routine.Return || locks(step)
					|| step instanceof Routine.Raise raise && raise.fails() && !raise.texts().isEmpty());
	}

	private static boolean locks(Routine.Step step) {
		return step instanceof Routine.Perform perform && SqlParser.hasLock(perform.selection().text());
	}

	private SQLException refused(String code, String remedy) {
		return Refusals.unsupported(
				"The trigger " + this.origin.name() + ", with " + Place.shown(code) + " for " + this.verb + ",",
				remedy);
	}

	/**
	 * Note the endings of some statements, and return whether one is always reached.
	 */
	private boolean follow(List<Routine.Step> steps, List<String> conditions) throws SQLException {
		for (Routine.Step step : steps) {
			if (step instanceof Routine.Raise raise) {
				this.endings.add(new Ending(conditions, ErrorConditions.state(raise.condition()), message(raise)));
				return true;
			}
			if (step instanceof Routine.Return end) {
				String row = this.verb.equals("DELETE") ? "OLD" : "NEW";
				if (this.trigger.events().before() && !this.verb.equals("TRUNCATE")
						&& !List.of(row, "COALESCE").contains(end.value())) {
					throw refused("RETURN " + end.value(), "a function can't skip a change: write RETURN " + row);
				}
				this.endings.add(new Ending(conditions, null, ""));
				return true;
			}
			if (step instanceof Routine.Perform perform) {
				// a test that never holds, and for which the engine reads all rows
				String never = "(SELECT count(*) FROM (SELECT " + withValues(perform.selection().text(), null)
						+ ") AS locked) < 0";
				this.endings.add(new Ending(with(conditions, test(never)), null, ""));
			}
			else if (follow((Routine.Choice) step, conditions)) {
				return true;
			}
		}
		return false;
	}

	private boolean follow(Routine.Choice choice, List<String> outer) throws SQLException {
		List<String> remaining = outer;
		boolean ends = true;
		for (Routine.Branch branch : choice.branches()) {
			Boolean known = known(branch.condition());
			if (known == null) {
				String condition = holds(branch.condition());
				ends &= follow(branch.steps(), with(remaining, condition));
				remaining = with(remaining, "NOT " + condition);
			}
			else if (known) {
				return follow(branch.steps(), remaining) && ends;
			}
		}
		return choice.otherwise() != null && follow(choice.otherwise(), remaining) && ends;
	}

	private static List<String> with(List<String> conditions, String another) {
		return Stream.concat(conditions.stream(), Stream.of(another)).toList();
	}

	/**
	 * Return the value of a condition that the event decides, or {@code null}.
	 */
	private @Nullable Boolean known(Expression condition) {
		if (condition.bare() instanceof Expression.In list && list.query() == null) {
			return isAmong(list.value(), list.items(), list.negated());
		}
		if (!(condition.bare() instanceof Expression.Binary test)) {
			return null;
		}
		if (test.operator().matches("AND|OR")) {
			Boolean deciding = test.operator().equals("OR");
			Boolean left = known(test.left());
			Boolean right = known(test.right());
			return (deciding.equals(left) || deciding.equals(right)) ? deciding : (left != null) ? right : null;
		}
		return test.operator().matches("=|<>")
				? isAmong(test.left(), List.of(test.right()), test.operator().equals("<>")) : null;
	}

	private @Nullable Boolean isAmong(Expression value, List<Expression> items, boolean negated) {
		String text = variable(value.bare().place().text());
		return (text != null && items.stream().allMatch((item) -> Defaults.text(item) != null))
				? items.stream().anyMatch((item) -> text.equals(Defaults.text(item))) != negated : null;
	}

	private @Nullable String variable(String name) {
		return switch (name.toUpperCase(Locale.ROOT)) {
			case "TG_OP" -> this.verb;
			case "TG_NAME" -> this.origin.name();
			case "TG_WHEN" -> this.trigger.events().before() ? "BEFORE" : "AFTER";
			case "TG_TABLE_NAME", "TG_RELNAME" -> this.table.object().sql().contains(Quoting.name(this.table.name()))
					? this.table.name() : this.table.name().toLowerCase(Locale.ROOT);
			default -> null;
		};
	}

	/**
	 * SQLite before 3.47 can't read a schema in which a message is calculated, so a value
	 * of the row is only named.
	 */
	private String message(Routine.Raise raise) {
		StringBuilder message = new StringBuilder(raise.texts().get(0));
		for (int i = 0; i < raise.values().size(); i++) {
			Expression value = raise.values().get(i);
			String text = (value instanceof Expression.Literal literal) ? literal.value()
					: variable(value.place().text());
			message.append((text != null) ? text : "<" + value.place().text() + ">").append(raise.texts().get(i + 1));
		}
		return message.toString();
	}

	/**
	 * Return a test that is never NULL. Its cast gives it the rules of PostgreSQL.
	 */
	private String holds(Expression condition) throws SQLException {
		return test(withValues(condition.place().text(), condition));
	}

	private static String test(String condition) {
		return "coalesce((" + condition + ")::boolean, false)";
	}

	/**
	 * Return code of the function with the values that its variables have in this event.
	 * @param condition its tree, or {@code null} if it only takes a lock
	 */
	private String withValues(String sql, @Nullable Expression condition) throws SQLException {
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		List<SqlToken> tokens = SqlTokens.all(sql);
		int usesOfId = 0;
		for (int i = 0; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			String variable = variable(token.text());
			SystemValue system = SystemValue.named(token.text().toUpperCase(Locale.ROOT),
					i + 1 < tokens.size() && tokens.get(i + 1).is('('));
			if (system != null && !system.isClock()) {
				throw refused(sql, "a trigger has no user and makes no UUID: check that in the application");
			}
			if (variable != null) {
				text.put(new Place(sql, token.start(), token.end()), Quoting.literal(variable));
			}
			else if (token.is("NEW") || token.is("OLD")) {
				if (i + 2 >= tokens.size() || !tokens.get(i + 1).is('.') || tokens.get(i + 2).is('*')) {
					throw refused(sql, "a row is no value: compare its columns");
				}
				Place field = new Place(sql, token.start(), tokens.get(i + 2).end());
				ComingId id = comingId(tokens.get(i + 2).name());
				if (!this.verb.equals("UPDATE") && !this.verb.equals(token.is("NEW") ? "INSERT" : "DELETE")) {
					text.put(field, "NULL");
				}
				else if (id != null) {
					if (condition != null && ++usesOfId > id.harmlessUses(condition)) {
						throw refused(sql, field.text()
								+ " is not generated yet: only test whether it equals a column, or use AFTER INSERT");
					}
					text.put(field, id.sql(field.text()));
				}
			}
			else if (token.is("SELECT") && !this.trigger.events().before()) {
				throw refused(sql,
						"a query in an AFTER trigger would not see the later rows of the statement: use BEFORE");
			}
		}
		return text.text();
	}

	private @Nullable ComingId comingId(String column) throws SQLException {
		boolean counts = new TableDraft(this.table.object()).column(column).isIdentity();
		return (counts && this.verb.equals("INSERT") && this.trigger.events().before())
				? new ComingId(this.table.name(), column) : null;
	}

	/**
	 * Store the trigger. That for TRUNCATE never fires, and only has the note.
	 */
	void create(SchemaSession session) throws SQLException {
		String name = Quoting.name(this.table.name());
		StringBuilder choice = new StringBuilder("CASE");
		if (this.endings.stream().anyMatch((ending) -> SqlParser.hasLock(ending.condition()))) {
			Triggers.requireStoredLocks(session, this.origin.name());
		}
		for (Ending ending : this.endings) {
			// SQLite would only find a mistake when the trigger fires
			session.query("SELECT " + ending.condition() + " FROM " + name + " AS new, " + name + " AS old LIMIT 0");
			choice.append(" WHEN ")
				.append(ending.condition())
				.append(" THEN ")
				.append((ending.state != null)
						? "RAISE(ABORT, " + Quoting.literal("[SQLSTATE " + ending.state + "] " + ending.message) + ")"
						: "NULL");
		}
		boolean truncates = this.verb.equals("TRUNCATE");
		List<String> columns = this.verb.equals("UPDATE") ? this.trigger.events().columns() : List.of();
		for (String column : columns) {
			new TableDraft(this.table.object()).column(column);
		}
		String sql = session.translate("CREATE TRIGGER "
				+ Quoting.name(new StoredSchema(session).freeName(this.table.name() + "." + this.origin.name()))
				+ (this.trigger.events().before() ? " BEFORE " : " AFTER ") + (truncates ? "DELETE" : this.verb)
				+ (columns.isEmpty() ? "" : " OF " + ObjectName.list(columns)) + " ON " + name + " BEGIN "
				+ this.origin.note() + " SELECT " + (truncates ? "NULL" : choice + " END") + "; END");
		session.executeStored(List.of(sql));
	}

	/**
	 * Run the function for a TRUNCATE.
	 */
	void fire(SchemaSession session) throws SQLException {
		for (Ending ending : this.endings) {
			if (!session.query("SELECT 1 WHERE " + ending.condition()).isEmpty()) {
				if (ending.state != null) {
					throw SqlErrors.raised(ending.message, ending.state);
				}
				return;
			}
		}
	}

	/**
	 * An error, or without an SQLState a RETURN.
	 */
	private record Ending(List<String> conditions, @Nullable String state, String message) {

		String condition() {
			return this.conditions.isEmpty() ? "1 = 1" : String.join(" AND ", this.conditions);
		}

	}

}
