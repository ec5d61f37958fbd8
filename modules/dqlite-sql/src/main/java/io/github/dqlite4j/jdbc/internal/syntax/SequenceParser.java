package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Clause;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Option;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand.Verb;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses the statements about sequences, and the same options in an identity.
 */
final class SequenceParser {

	private final Cursor cursor;

	SequenceParser(Cursor cursor) {
		this.cursor = cursor;
	}

	SequenceCommand command() throws SQLException {
		Verb verb = Verb.valueOf(word());
		this.cursor.skip("SEQUENCE");
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS") || this.cursor.skip("IF", "EXISTS");
		String name = name();
		if (verb == Verb.ALTER && this.cursor.skip("RENAME", "TO")) {
			String newName = name();
			if (!this.cursor.isAtEnd()) {
				throw malformed("RENAME TO can't be followed by '" + next() + "': use a second ALTER SEQUENCE");
			}
			return new SequenceCommand(verb, conditional, name, newName, List.of(), null);
		}
		List<Clause> clauses = new ArrayList<>();
		SequenceCommand.Owner owner = null;
		while (!this.cursor.isAtEnd()) {
			if (this.cursor.isAt("OWNED", "BY")) {
				owner = owner();
			}
			else {
				clauses.add(clause());
			}
		}
		return new SequenceCommand(verb, conditional, name, null, clauses, owner);
	}

	private String name() throws SQLException {
		if (!this.cursor.isAtAnyName()) {
			throw malformed("The name of the sequence is missing");
		}
		return this.cursor.identifier(Role.OTHER).text();
	}

	private SequenceCommand.Owner owner() throws SQLException {
		int start = this.cursor.start();
		this.cursor.skip("OWNED", "BY");
		Identifier column = this.cursor.identifier(Role.COLUMN);
		if (!column.isQualified() && !column.text().equalsIgnoreCase("NONE")) {
			throw malformed("OWNED BY needs table.column or NONE, not '" + column.text() + "'");
		}
		String table = column.isQualified() ? column.parts().get(column.parts().size() - 2).name() : "";
		return new SequenceCommand.Owner(this.cursor.since(start), table, column.text());
	}

	/**
	 * Read the parentheses of an identity. H2 also has the form
	 * {@code (start, increment)}. This never fails.
	 */
	List<Clause> ofIdentity() {
		int length = this.cursor.length(0);
		int outer = this.cursor.limit((length > 1 && this.cursor.is(length - 1, ')')) ? length - 1 : length);
		this.cursor.take();
		List<Clause> clauses = new ArrayList<>();
		while (!this.cursor.isAtEnd()) {
			// a dump names the sequence as the driver would
			if (this.cursor.skip("SEQUENCE", "NAME")) {
				this.cursor.identifier(Role.OTHER);
			}
			else if (!this.cursor.skip(',')) {
				clauses.add(clauseOfIdentity(clauses.isEmpty()));
			}
		}
		this.cursor.restore(outer);
		this.cursor.skip(')');
		return clauses;
	}

	private Clause clauseOfIdentity(boolean first) {
		Cursor.Mark mark = this.cursor.mark();
		int start = this.cursor.start();
		try {
			if (!hasValue()) {
				return clause();
			}
			String value = value("IDENTITY");
			return first ? new Clause(Option.START, value, "START WITH " + value)
					: new Clause(Option.INCREMENT, value, "INCREMENT BY " + value);
		}
		catch (SQLException ex) {
			this.cursor.returnTo(mark);
			this.cursor.skipOne();
			return new Clause(Option.UNKNOWN, null, this.cursor.since(start).text());
		}
	}

	/**
	 * Read an option.
	 */
	Clause clause() throws SQLException {
		int start = this.cursor.start();
		String written = next();
		String word = word();
		Clause clause = switch (word) {
			case "START", "INCREMENT", "MINVALUE", "MAXVALUE" -> of(Option.valueOf(word), value(word));
			case "RESTART" -> this.cursor.skip("AFTER") ? of(Option.RESTART_AFTER, value("RESTART AFTER"))
					: of(Option.RESTART, (this.cursor.skip("WITH") || hasValue()) ? value("RESTART WITH") : null);
			case "AS" -> of(Option.AS, Long.toString(largestValue(word())));
			case "CYCLE" -> of(Option.CYCLE, "1");
			case "NO" -> without(word());
			case "NOMINVALUE", "NOMAXVALUE", "NOCYCLE", "NOCACHE" -> without(word.substring(2));
			case "CACHE" -> of(Option.WITHOUT_EFFECT, hasValue() ? value(word) : null);
			case "CASCADE", "RESTRICT", "ORDER", "NOORDER", "BELONGS_TO_TABLE" -> of(Option.WITHOUT_EFFECT, null);
			default -> throw malformed("Unknown sequence option '" + written
					+ "': use AS, START WITH, INCREMENT BY, MINVALUE, MAXVALUE, CYCLE or RESTART WITH");
		};
		return new Clause(clause.option(), clause.value(), this.cursor.since(start).text());
	}

	private static Clause of(Option option, @Nullable String value) {
		return new Clause(option, value, "");
	}

	private static Clause without(String word) {
		return switch (word) {
			case "MINVALUE", "MAXVALUE" -> of(Option.valueOf(word), null);
			case "CYCLE" -> of(Option.CYCLE, "0");
			default -> of(Option.WITHOUT_EFFECT, null);
		};
	}

	private static long largestValue(String type) {
		return switch (type) {
			case "SMALLINT", "INT2" -> Short.MAX_VALUE;
			case "INTEGER", "INT", "INT4" -> Integer.MAX_VALUE;
			default -> Long.MAX_VALUE;
		};
	}

	private boolean hasValue() {
		return !this.cursor.isAtEndOfItem() && !this.cursor.is(0, SqlToken.Type.WORD);
	}

	/**
	 * Read a number, a parameter or an expression in parentheses.
	 */
	private String value(String option) throws SQLException {
		this.cursor.skipAny(Set.of("WITH", "BY"));
		this.cursor.skip('=');
		int start = this.cursor.start();
		if (!this.cursor.skip('-')) {
			this.cursor.skip('+');
		}
		if (!hasValue()) {
			throw malformed(option + " needs a number, a parameter or an expression in parentheses"
					+ (this.cursor.isAtEnd() ? "" : ", not '" + next() + "'"));
		}
		this.cursor.skipOne();
		return this.cursor.since(start).text();
	}

	private String next() {
		return this.cursor.isAtEnd() ? "" : this.cursor.token().text();
	}

	private String word() {
		return this.cursor.isAtEnd() ? "" : this.cursor.take().text().toUpperCase(Locale.ROOT);
	}

	private static SQLException malformed(String message) {
		return SqlErrors.syntax(message, SqlState.SYNTAX_ERROR);
	}

}
