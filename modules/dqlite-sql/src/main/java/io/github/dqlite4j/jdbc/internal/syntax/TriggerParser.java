package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;

/**
 * Parses CREATE TRIGGER, in the forms of SQLite and of PostgreSQL.
 */
final class TriggerParser {

	private static final String STATEMENT = "CREATE TRIGGER";

	private static final Set<String> VERBS = Set.of("INSERT", "UPDATE", "DELETE", "TRUNCATE");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	TriggerParser(Cursor cursor) {
		this.cursor = cursor;
		this.expressions = new QueryParser(cursor).expressions();
	}

	/**
	 * Read from behind the name to the end.
	 */
	Definition.Trigger trigger(Definition.Head head) throws SQLException {
		Definition.Events events = events();
		this.cursor.expect("ON");
		Identifier table = this.cursor.identifier(Role.TABLE);
		Cursor.Mark action = this.cursor.mark();
		this.cursor.skipTo(Set.of("EXECUTE", "BEGIN"));
		boolean calls = this.cursor.isAt("EXECUTE", "FUNCTION") || this.cursor.isAt("EXECUTE", "PROCEDURE");
		this.cursor.returnTo(action);
		return calls ? withCall(head, events, table) : withStatements(head, events, table);
	}

	/**
	 * Read the events and the action of a trigger that calls a function.
	 */
	Definition.Trigger withoutNames() throws SQLException {
		Identifier none = new Identifier(this.cursor.place(0, 0), List.of());
		try {
			return withCall(new Definition.Head(none, false, false, false, List.of()), events(), none);
		}
		catch (NotUnderstoodException ex) {
			throw this.cursor.unexpected(STATEMENT);
		}
	}

	private Definition.Events events() {
		int start = this.cursor.start();
		boolean before = this.cursor.skip("BEFORE");
		if (!before && !this.cursor.skip("AFTER")) {
			this.cursor.skip("INSTEAD", "OF");
		}
		Set<String> verbs = new HashSet<>();
		List<String> columns = new ArrayList<>();
		do {
			Cursor.require(this.cursor.isAny(VERBS));
			verbs.add(this.cursor.take().text().toUpperCase(Locale.ROOT));
			while (this.cursor.skip("OF") || this.cursor.skip(',')) {
				columns.add(this.cursor.identifier().text());
			}
		}
		while (this.cursor.skip("OR"));
		return new Definition.Events(this.cursor.since(start), before, verbs, columns);
	}

	private Definition.Trigger withStatements(Definition.Head head, Definition.Events events, Identifier table)
			throws SQLException {
		int start = this.cursor.start();
		this.cursor.skip("FOR", "EACH", "ROW");
		Expression when = this.cursor.skip("WHEN") ? this.expressions.expression() : null;
		this.cursor.expect("BEGIN");
		List<Place> statements = new ArrayList<>();
		do {
			int first = this.cursor.start();
			int outer = this.cursor.limit(this.cursor.lengthBefore(';'));
			new StatementParser(this.cursor).queryOrWrite();
			Cursor.require(this.cursor.isAtEnd());
			statements.add(this.cursor.since(first));
			this.cursor.restore(outer);
			this.cursor.expect(';');
		}
		while (!this.cursor.skip("END"));
		return new Definition.Trigger(head, events, table, this.cursor.since(start), when, statements, null);
	}

	private Definition.Trigger withCall(Definition.Head head, Definition.Events events, Identifier table)
			throws SQLException {
		int start = this.cursor.start();
		boolean eachRow = this.cursor.skip("FOR", "EACH", "ROW") || this.cursor.skip("FOR", "ROW");
		this.expressions.allowRows();
		Expression when = this.cursor.skip("WHEN") ? this.expressions.enclosed() : null;
		boolean plain = eachRow && this.cursor.is(0, "EXECUTE");
		this.cursor.skipTo(Set.of("EXECUTE"));
		Cursor.require(this.cursor.skip("EXECUTE", "FUNCTION") || this.cursor.skip("EXECUTE", "PROCEDURE"));
		String function = this.cursor.identifier(STATEMENT).text();
		List<String> arguments = this.cursor.takeItems()
			.stream()
			.map((argument) -> Identifier.parse(argument.text()).text())
			.toList();
		this.cursor.expectEnd(STATEMENT);
		return new Definition.Trigger(head, events, table, this.cursor.since(start), when, List.of(),
				new Definition.Call(function, arguments, plain));
	}

}
