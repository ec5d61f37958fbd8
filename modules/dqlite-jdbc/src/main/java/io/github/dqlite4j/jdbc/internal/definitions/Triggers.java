package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SchemaChange;
import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import io.github.dqlite4j.jdbc.internal.stored.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.stored.TimeTrigger.Condition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogType;
import io.github.dqlite4j.jdbc.sql.ForeignSql;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements for PostgreSQL's trigger functions and their triggers. A function
 * is only remembered. A trigger becomes a {@link TimeTrigger} for each column and event.
 * Its name belongs to its table, as in PostgreSQL.
 */
final class Triggers {

	private static final String CREATE = "CREATE TRIGGER";

	/**
	 * The function of an extension, which sets the column that its argument names.
	 */
	private static final String MODDATETIME = "moddatetime";

	private final SchemaSession session;

	private final Remembered functions;

	Triggers(SchemaSession session) {
		this.session = session;
		this.functions = new Remembered(session, "function");
	}

	static SchemaChange planFunction(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		boolean replaces = tokens.skip("CREATE", "OR", "REPLACE");
		tokens.skipTo(Set.of("FUNCTION"));
		tokens.next();
		String name = Refusals.requireName(tokens, "CREATE FUNCTION");
		tokens.takeItems();
		if (!tokens.skip("RETURNS") || !tokens.takeQualifiedName().equalsIgnoreCase("trigger")) {
			throw Refusals.unsupported("The function " + name, TriggerFunction.REMEDY);
		}
		String body = body(tokens);
		TriggerFunction.read(name, body);
		return (session) -> new Triggers(session).createFunction(name, body, replaces);
	}

	private static String body(SqlTokens tokens) {
		tokens.skipTo(Set.of("AS"));
		tokens.next();
		return tokens.takeName();
	}

	private void createFunction(String name, String body, boolean replaces) throws SQLException {
		if (!replaces && this.functions.find(name) != null) {
			throw SqlExceptions.syntax("The function \"" + name + "\" already exists: write CREATE OR REPLACE",
					"42723");
		}
		this.functions.put(name, "CREATE FUNCTION " + Quoting.name(name) + "() RETURNS trigger LANGUAGE plpgsql AS "
				+ Quoting.literal(body));
		for (Stored trigger : callers(name)) {
			drop(trigger.table(), trigger.parsed().origin());
			create(trigger.parsed().origin(), trigger.table(), Call.of(trigger.parsed().call()));
		}
	}

	void dropFunctions(DropList drop) throws SQLException {
		for (String name : drop.names()) {
			if (!drop.conditional()) {
				requireFunction(name);
			}
			for (Stored trigger : callers(name)) {
				if (!drop.cascades()) {
					throw SqlExceptions.syntax("The trigger \"" + trigger.parsed().origin() + "\" on " + trigger.table()
							+ " calls the function \"" + name + "\": drop it first, or write CASCADE", "2BP01");
				}
				drop(trigger.table(), trigger.parsed().origin());
			}
			this.functions.remove(name);
		}
	}

	private String requireFunction(String name) throws SQLException {
		String definition = this.functions.find(name);
		if (definition == null) {
			throw SqlExceptions.syntax(
					"There is no function \"" + name + "\". " + ForeignSql.PREFIX + TriggerFunction.REMEDY, "42883");
		}
		return body(new SqlTokens(definition));
	}

	/**
	 * Return the steps of CREATE TRIGGER, or {@code null} if it is one of SQLite.
	 */
	static @Nullable SchemaChange planCreate(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		boolean replaces = tokens.skip("CREATE", "OR", "REPLACE");
		tokens.skipTo(Set.of("TRIGGER"));
		tokens.next();
		boolean conditional = tokens.skip("IF", "NOT", "EXISTS");
		String name = tokens.takeQualifiedName();
		int start = tokens.start();
		tokens.skipTo(Set.of("ON"));
		String events = tokens.since(start);
		tokens.next();
		String table = tokens.takeQualifiedName();
		String rest = tokens.takeRest();
		if (TimeTrigger.parse(sql) != null) {
			// that of ON UPDATE, whose name a renamed table may still have
			String tail = sql.substring(start);
			return (session) -> session
				.executeStored(List.of(CREATE + " " + Quoting.name(StoredObject.freeName(session, name)) + " " + tail));
		}
		SqlTokens action = new SqlTokens(rest);
		action.skipTo(Set.of("EXECUTE", "BEGIN"));
		if (!action.isAt("EXECUTE")) {
			return null;
		}
		Call call = Call.of(events + " " + rest);
		return (session) -> {
			Triggers triggers = new Triggers(session);
			if (replaces) {
				triggers.drop(table, name);
			}
			if (triggers.named(table, name).isEmpty()) {
				triggers.create(name, table, call);
			}
			else if (!conditional) {
				throw SqlExceptions.syntax("The trigger \"" + name + "\" on " + table + " already exists", "42710");
			}
		};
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
		CatalogType type = typeOf(table, trigger.column(), trigger).listed();
		for (String column : Stream.concat(trigger.assigned().stream(), trigger.compared().stream()).toList()) {
			typeOf(table, column, trigger);
		}
		String name = StoredObject.freeName(this.session, table + "." + trigger.origin());
		this.session.executeStored(List.of(trigger.definition(name, table, setting.clock().portable(type))));
	}

	private ColumnType typeOf(String table, String column, TimeTrigger trigger) throws SQLException {
		List<String> types = this.session.texts("SELECT type FROM pragma_table_info(?) WHERE name = ? COLLATE NOCASE",
				table, column);
		if (types.isEmpty()) {
			throw SqlExceptions.syntax("The trigger \"" + trigger.origin() + "\" needs the column " + table + "."
					+ column + ", which does not exist: create it first", "42703");
		}
		return ColumnType.take(new SqlTokens(types.get(0)));
	}

	/**
	 * Return the steps of DROP TRIGGER, or {@code null} if it names no table.
	 */
	static @Nullable SchemaChange planDrop(String sql) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skip("DROP", "TRIGGER");
		boolean conditional = tokens.skip("IF", "EXISTS");
		String name = tokens.takeQualifiedName();
		if (!tokens.skip("ON")) {
			return null;
		}
		String table = Refusals.requireName(tokens, "DROP TRIGGER");
		tokens.skipAny(Set.of("CASCADE", "RESTRICT"));
		Refusals.requireEnd(tokens, "DROP TRIGGER");
		return (session) -> {
			if (!new Triggers(session).drop(table, name) && !conditional) {
				throw SqlExceptions.syntax("There is no trigger \"" + name + "\" on " + table, "42704");
			}
		};
	}

	private boolean drop(String table, String name) throws SQLException {
		List<StoredObject> triggers = named(table, name);
		this.session
			.executeStored(triggers.stream().map((trigger) -> "DROP TRIGGER " + Quoting.name(trigger.name())).toList());
		return !triggers.isEmpty();
	}

	private List<StoredObject> named(String table, String name) throws SQLException {
		return StoredObject.where(this.session, "type = 'trigger' AND tbl_name = ? COLLATE NOCASE", table)
			.stream()
			.filter((trigger) -> {
				TimeTrigger parsed = TimeTrigger.parse(trigger.sql());
				return name.equalsIgnoreCase((parsed != null) ? parsed.origin() : trigger.name());
			})
			.toList();
	}

	/**
	 * Return one stored trigger for each of the application that calls a function.
	 */
	private List<Stored> callers(String function) throws SQLException {
		Map<String, Stored> callers = new TreeMap<>();
		for (StoredObject trigger : StoredObject.where(this.session, "type = 'trigger'")) {
			TimeTrigger parsed = TimeTrigger.parse(trigger.sql());
			if (parsed != null && !parsed.isOfColumn()
					&& Call.of(parsed.call()).function().equalsIgnoreCase(function)) {
				callers.put(Quoting.name(trigger.table()) + parsed.origin(), new Stored(trigger.table(), parsed));
			}
		}
		return List.copyOf(callers.values());
	}

	private record Stored(String table, TimeTrigger parsed) {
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

		static Call of(String text) throws SQLException {
			SqlTokens tokens = new SqlTokens(text);
			boolean understood = tokens.skip("BEFORE");
			boolean onInsert = false;
			boolean onUpdate = false;
			List<String> assigned = new ArrayList<>();
			do {
				onInsert |= tokens.skip("INSERT");
				onUpdate |= tokens.skip("UPDATE");
				while (tokens.skip("OF") || tokens.skip(',')) {
					assigned.add(tokens.takeName());
				}
			}
			while (tokens.skip("OR"));
			understood &= tokens.skip("FOR", "EACH", "ROW") || tokens.skip("FOR", "ROW");
			TriggerFunction.Guard when = tokens.skip("WHEN")
					? TriggerFunction.condition(String.join(",", tokens.takeItems())) : TriggerFunction.Guard.NONE;
			if (!understood || when == null
					|| !tokens.skip("EXECUTE", "FUNCTION") && !tokens.skip("EXECUTE", "PROCEDURE")) {
				throw refused(text);
			}
			String function = Refusals.requireName(tokens, CREATE);
			List<String> arguments = tokens.takeNames();
			Refusals.requireEnd(tokens, CREATE);
			TriggerFunction.Guard events = new TriggerFunction.Guard(onInsert, onUpdate, Set.of(), List.of(), List.of(),
					false, false);
			return new Call(text, events.and(when), assigned, function, arguments.isEmpty() ? "" : arguments.get(0));
		}

		static SQLException refused(String text) {
			return Refusals.unsupported("The trigger " + Refusals.shown(text),
					"a function can only be called BEFORE INSERT or UPDATE, FOR EACH ROW, to set a time. Write other "
							+ "triggers with their statements: CREATE TRIGGER name AFTER UPDATE ON table BEGIN statement; END");
		}

	}

}
