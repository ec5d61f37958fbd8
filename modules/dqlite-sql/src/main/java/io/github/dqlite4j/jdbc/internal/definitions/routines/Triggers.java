package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.create.Views;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TriggerOrigin;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger.Condition;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements for PostgreSQL's trigger functions and their triggers. A function
 * is only remembered. A trigger becomes a {@link TimeTrigger} for each column and event,
 * or a {@link RaisingTrigger} for each event. Its name belongs to its table, as in
 * PostgreSQL.
 * <p>
 * If {@code f} sets {@code new.made = now()},
 * {@code CREATE TRIGGER touch BEFORE UPDATE ON d … EXECUTE FUNCTION f()} becomes
 * {@code CREATE TRIGGER "d.touch" BEFORE UPDATE ON "d" … BEGIN … UPDATE "d" SET "made" = …; END}.
 */
public final class Triggers {

	private static final String CREATE = "CREATE TRIGGER";

	/**
	 * The function of an extension, which sets the column that its argument names.
	 */
	private static final String MODDATETIME = "moddatetime";

	/**
	 * Has a row if the functions of locks exist, and lack the flag SQLITE_DIRECTONLY.
	 */
	private static final String STORED_LOCKS = "SELECT 1 FROM pragma_function_list WHERE name = 'dqlite_lock_key' AND NOT flags & 0x80000";

	private final SchemaSession session;

	private final StoredDefinitions functions;

	public Triggers(SchemaSession session) {
		this.session = session;
		this.functions = new StoredDefinitions(session, "function");
	}

	public static SchemaChange planFunction(Definition.CreateFunction function) throws SQLException {
		String name = function.head().name().text();
		String body = function.body();
		if (body == null) {
			throw Refusals.unsupported("The function " + name, Refusals.NO_FUNCTIONS);
		}
		if (!RaisingTrigger.accepts(Routine.parse(body))) {
			TriggerFunction.read(name, body);
		}
		return (session) -> new Triggers(session).createFunction(name, body, function.head().replaces());
	}

	private void createFunction(String name, String body, boolean replaces) throws SQLException {
		if (!replaces && this.functions.find(name) != null) {
			throw SqlErrors.syntax("The function \"" + name + "\" already exists: write CREATE OR REPLACE",
					SqlState.DUPLICATE_FUNCTION);
		}
		this.functions.put(name, "CREATE FUNCTION " + Quoting.name(name) + "() RETURNS trigger LANGUAGE plpgsql AS "
				+ Quoting.literal(body));
		for (Stored trigger : callers(name)) {
			drop(trigger.table(), trigger.origin().name());
			create(trigger.table(), trigger.origin());
		}
	}

	public void dropFunctions(Definition.Drop drop) throws SQLException {
		for (String name : drop.texts()) {
			if (!drop.conditional()) {
				requireFunction(name);
			}
			for (Stored trigger : callers(name)) {
				if (!drop.cascades()) {
					throw SqlErrors.syntax(
							"The trigger \"" + trigger.origin().name() + "\" on " + trigger.table()
									+ " calls the function \"" + name + "\": drop it first, or write CASCADE",
							SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
				}
				drop(trigger.table(), trigger.origin().name());
			}
			this.functions.remove(name);
		}
	}

	private String requireFunction(String name) throws SQLException {
		String definition = this.functions.find(name);
		if (definition == null) {
			throw SqlErrors.syntax(
					"There is no function \"" + name + "\". " + DialectAdvice.sentence(Refusals.NO_FUNCTIONS),
					SqlState.UNDEFINED_FUNCTION);
		}
		return Objects.requireNonNull(((Definition.CreateFunction) StatementParser.parse(definition)).body());
	}

	/**
	 * Return the steps of CREATE TRIGGER, or {@code null} if the engine needs none.
	 */
	public static @Nullable SchemaChange planCreate(Definition.Trigger trigger) throws SQLException {
		String name = trigger.head().name().text();
		String table = trigger.table().text();
		if (TimeTrigger.of(trigger) != null) {
			// that of ON UPDATE, whose name a renamed table may still have
			Place tail = trigger.action().part(trigger.events().place().start(), trigger.action().end());
			return (session) -> storeTime(session,
					CREATE + " " + Quoting.name(new StoredSchema(session).freeName(name)) + " " + tail.text());
		}
		if (trigger.call() == null) {
			boolean locks = SqlParser.hasLock(trigger.action().text());
			return (!Views.readsRows(trigger) && !locks) ? null : (session) -> {
				if (locks) {
					requireStoredLocks(session, name);
				}
				session.executeWithoutRules(trigger.action().sql());
				Views.translateWritable(session);
			};
		}
		TriggerOrigin origin = new TriggerOrigin(name, trigger.events().place().text() + " " + trigger.action().text());
		return (session) -> {
			Triggers triggers = new Triggers(session);
			if (trigger.head().replaces()) {
				triggers.drop(table, name);
			}
			if (triggers.named(table, name).isEmpty()) {
				triggers.create(table, origin);
			}
			else if (!trigger.head().conditional()) {
				throw SqlErrors.syntax("The trigger \"" + name + "\" on " + table + " already exists",
						SqlState.DUPLICATE_OBJECT);
			}
		};
	}

	/**
	 * Refuse a trigger with a lock if the leader would fail each write that fires it.
	 */
	static void requireStoredLocks(SchemaSession session, String trigger) throws SQLException {
		if (!session.hasFunctions() || session.rows(STORED_LOCKS).isEmpty()) {
			throw Unsupported.of("A lock in the trigger " + trigger + " on this leader",
					"Upgrade all nodes first. Another engine runs one writer at a time: remove the lock there");
		}
	}

	private void create(String table, TriggerOrigin origin) throws SQLException {
		Routine function = origin.function().equalsIgnoreCase(MODDATETIME) ? null
				: Routine.parse(requireFunction(origin.function()));
		if (function == null || !RaisingTrigger.accepts(function)) {
			create(origin.name(), table, Call.of(origin));
			return;
		}
		StoredTable stored = new StoredSchema(this.session).get(new ObjectName("", table));
		for (String verb : new TreeSet<>(origin.tree().events().verbs())) {
			new RaisingTrigger(stored, origin, verb, function).create(this.session);
		}
	}

	/**
	 * Run the functions that guard a table against TRUNCATE.
	 */
	public void beforeTruncate(StoredTable table) throws SQLException {
		for (SchemaObject trigger : table.triggers()) {
			TriggerOrigin origin = TriggerOrigin.of(trigger);
			if (origin != null && !origin.name().isEmpty() && origin.tree().events().verbs().contains("TRUNCATE")) {
				new RaisingTrigger(table, origin, "TRUNCATE", Routine.parse(requireFunction(origin.function())))
					.fire(this.session);
			}
		}
	}

	private void create(String name, String table, Call call) throws SQLException {
		List<TriggerFunction.Setting> settings = call.function().equalsIgnoreCase(MODDATETIME)
				? TriggerFunction.read(MODDATETIME,
						"BEGIN NEW." + Quoting.name(call.argument()) + " = now(); RETURN NEW; END")
				: TriggerFunction.read(call.function(), requireFunction(call.function()));
		int created = 0;
		for (TriggerFunction.Setting setting : settings) {
			TriggerFunction.Guard guard = setting.guard().and(call.guard());
			if (!guard.subjects().stream().allMatch(setting.column()::equalsIgnoreCase)
					|| !setting.guard().compared().isEmpty() && !call.guard().compared().isEmpty()) {
				throw Call.refused(call.text());
			}
			String time = setting.clock().original();
			// an insert has no old row: all of it has changed, and nothing is the same
			if (guard.onInsert() && !guard.conditions().contains(Condition.SAME_VALUE)) {
				if (!guard.compared().isEmpty()) {
					throw Call.refused(call.text());
				}
				store(table, setting, new TimeTrigger(name, call.text(), setting.column(), time, true,
						guard.conditions(), List.of(), List.of()));
				created++;
			}
			if (guard.onUpdate()) {
				store(table, setting, new TimeTrigger(name, call.text(), setting.column(), time, false,
						guard.conditions(), call.assigned(), guard.compared()));
				created++;
			}
		}
		if (created == 0) {
			throw Refusals.unsupported("The trigger " + name + ", whose function sets nothing for it,",
					"drop the trigger");
		}
	}

	private void store(String table, TriggerFunction.Setting setting, TimeTrigger trigger) throws SQLException {
		CatalogType type = typeOf(table, trigger.column(), trigger);
		for (String column : Stream.concat(trigger.assigned().stream(), trigger.compared().stream()).toList()) {
			typeOf(table, column, trigger);
		}
		String name = new StoredSchema(this.session).freeName(table + "." + trigger.origin());
		storeTime(this.session, trigger.definition(name, table, setting.clock().portable(type)));
	}

	/**
	 * Plain SQLite has only the zone and the clock of its own process. Our engine has
	 * those of the connection that writes.
	 */
	private static void storeTime(SchemaSession session, String portable) throws SQLException {
		session.executeStored(List.of(session.allHaveForms() ? session.translate(portable) : portable));
	}

	private @Nullable CatalogType typeOf(String table, String column, TimeTrigger trigger) throws SQLException {
		List<String> types = this.session.texts("SELECT type FROM pragma_table_info(?) WHERE name = ? COLLATE NOCASE",
				table, column);
		if (types.isEmpty()) {
			throw SqlErrors.syntax("The trigger \"" + trigger.origin() + "\" needs the column " + table + "." + column
					+ ", which does not exist: create it first", SqlState.UNDEFINED_COLUMN);
		}
		return CatalogType.named(TypeName.parse(types.get(0)).name());
	}

	/**
	 * Return the steps of DROP TRIGGER, or {@code null} if it names no table.
	 */
	public static @Nullable SchemaChange planDrop(Definition.Drop drop) {
		if (drop.table() == null) {
			return null;
		}
		String table = drop.table().text();
		return (session) -> {
			for (String name : drop.texts()) {
				if (!new Triggers(session).drop(table, name) && !drop.conditional()) {
					throw SqlErrors.syntax("There is no trigger \"" + name + "\" on " + table,
							SqlState.UNDEFINED_OBJECT);
				}
			}
		};
	}

	private boolean drop(String table, String name) throws SQLException {
		List<SchemaObject> triggers = named(table, name);
		this.session
			.executeStored(triggers.stream().map((trigger) -> "DROP TRIGGER " + Quoting.name(trigger.name())).toList());
		return !triggers.isEmpty();
	}

	private List<SchemaObject> named(String table, String name) throws SQLException {
		List<SchemaObject> triggers = new ArrayList<>();
		for (SchemaObject trigger : new StoredSchema(this.session)
			.objects("type = 'trigger' AND tbl_name = ? COLLATE NOCASE", table)) {
			TriggerOrigin origin = TriggerOrigin.of(trigger);
			if (name.equalsIgnoreCase((origin != null) ? origin.name() : trigger.name())) {
				triggers.add(trigger);
			}
		}
		return triggers;
	}

	/**
	 * Return one stored trigger for each of the application that calls a function.
	 */
	private List<Stored> callers(String function) throws SQLException {
		Map<String, Stored> callers = new TreeMap<>();
		for (SchemaObject trigger : new StoredSchema(this.session).objects("type = 'trigger'")) {
			TriggerOrigin origin = TriggerOrigin.of(trigger);
			if (origin != null && !origin.name().isEmpty() && origin.function().equalsIgnoreCase(function)) {
				callers.put(Quoting.name(trigger.table()) + origin.name(), new Stored(trigger.table(), origin));
			}
		}
		return List.copyOf(callers.values());
	}

	private record Stored(String table, TriggerOrigin origin) {
	}

	/**
	 * When a trigger calls which function.
	 *
	 * @param text the statement without its name and table
	 * @param guard its events and condition
	 * @param assigned the columns of UPDATE OF
	 * @param function the name of the function
	 * @param argument its first argument, or an empty text
	 */
	private record Call(String text, TriggerFunction.Guard guard, List<String> assigned, String function,
			String argument) {

		static Call of(TriggerOrigin origin) throws SQLException {
			Definition.Trigger trigger = origin.tree();
			Definition.Events events = trigger.events();
			Definition.Call call = Objects.requireNonNull(trigger.call());
			String text = origin.call();
			TriggerFunction.Guard when = (trigger.when() != null) ? TriggerFunction.condition(trigger.when())
					: TriggerFunction.Guard.NONE;
			if (!events.before() || !Set.of("INSERT", "UPDATE").containsAll(events.verbs()) || !call.plain()
					|| when == null) {
				throw refused(text);
			}
			TriggerFunction.Guard verbs = new TriggerFunction.Guard(events.verbs().contains("INSERT"),
					events.verbs().contains("UPDATE"), Set.of(), List.of(), List.of(), false, false);
			return new Call(text, verbs.and(when), events.columns(), call.function(),
					call.arguments().isEmpty() ? "" : call.arguments().get(0));
		}

		static SQLException refused(String text) {
			return Refusals.unsupported("The trigger " + Place.shown(text),
					"a function can only be called BEFORE INSERT or UPDATE, FOR EACH ROW, to set a time. Write other "
							+ "triggers with their statements: CREATE TRIGGER name AFTER UPDATE ON table BEGIN statement; END");
		}

	}

}
