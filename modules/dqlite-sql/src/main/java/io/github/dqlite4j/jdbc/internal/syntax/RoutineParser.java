package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * Parses the body of a DO block or a trigger function.
 */
final class RoutineParser {

	private static final int MAX_DEPTH = 20;

	private static final Set<String> LEVELS = Set.of("DEBUG", "LOG", "INFO", "NOTICE", "WARNING", "EXCEPTION");

	private static final Set<String> VERBS = Set.of("CREATE", "ALTER", "DROP", "TRUNCATE", "INSERT", "UPDATE", "DELETE",
			"MERGE", "WITH", "GRANT", "REVOKE", "COMMENT", "SET", "RESET", "LOCK", "ANALYZE", "REINDEX", "REFRESH",
			"CALL");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private int openLoops;

	RoutineParser(Cursor cursor) {
		this.cursor = cursor;
		this.expressions = new QueryParser(cursor).expressions();
		this.expressions.allowRows();
	}

	Routine routine() {
		try {
			List<Routine.Step> steps = block(0);
			Place end = this.cursor.previous();
			this.cursor.skip(';');
			Cursor.require(this.cursor.isAtEnd());
			return new Routine(steps, end, true);
		}
		catch (NotUnderstoodException ex) {
			return new Routine(List.of(), rest(), false);
		}
	}

	private Place rest() {
		Cursor.Mark mark = this.cursor.mark();
		Place rest = this.cursor.rest();
		this.cursor.returnTo(mark);
		return rest;
	}

	private List<Routine.Step> block(int depth) {
		Place rest = rest();
		List<Routine.Declaration> declarations = declarations();
		this.cursor.expect("BEGIN");
		List<Routine.Step> steps = steps(depth);
		List<Routine.Handler> handlers = new ArrayList<>();
		if (this.cursor.skip("EXCEPTION")) {
			do {
				this.cursor.expect("WHEN");
				List<String> conditions = new ArrayList<>();
				do {
					conditions.add(condition());
				}
				while (this.cursor.skip("OR"));
				this.cursor.expect("THEN");
				handlers.add(new Routine.Handler(conditions, steps(depth)));
			}
			while (!this.cursor.is(0, "END"));
		}
		this.cursor.expect("END");
		List<Routine.Step> body = handlers.isEmpty() ? steps : List.of(new Routine.Guarded(rest, steps, handlers));
		return declarations.isEmpty() ? body : List.of(new Routine.Scope(rest, declarations, body));
	}

	private List<Routine.Declaration> declarations() {
		List<Routine.Declaration> declarations = new ArrayList<>();
		boolean declares = this.cursor.is(0, "DECLARE");
		while (declares && !this.cursor.is(0, "BEGIN")) {
			if (!this.cursor.skip("DECLARE")) {
				declarations.add(declaration());
				this.cursor.expect(';');
			}
		}
		return declarations;
	}

	private Routine.Declaration declaration() {
		String name = variable();
		boolean constant = this.cursor.skip("CONSTANT");
		Cursor.Mark start = this.cursor.mark();
		Identifier column = this.cursor.identifier();
		boolean ofColumn = column.isQualified() && this.cursor.skip('%') && this.cursor.skip("TYPE");
		if (!ofColumn) {
			this.cursor.returnTo(start);
		}
		Place type = ofColumn ? column.place() : new TypeParser(this.cursor).ofCast().place();
		boolean required = this.cursor.skip("NOT", "NULL");
		Place value = (this.cursor.skip("DEFAULT") || skipAssignment()) ? upToSemicolon() : null;
		return new Routine.Declaration(name, type.text(), ofColumn, constant, required, value);
	}

	private String variable() {
		Cursor.require(this.cursor.isAtName() && !this.cursor.is(0, SqlToken.Type.LITERAL));
		return Reference.folded(this.cursor.take());
	}

	private List<String> targets() {
		List<String> targets = new ArrayList<>();
		do {
			targets.add(variable());
		}
		while (this.cursor.skip(','));
		Cursor.require(!this.cursor.is(0, '.'));
		return targets;
	}

	private boolean isAssignment(int ahead) {
		return this.cursor.is(this.cursor.is(ahead, ':') ? ahead + 1 : ahead, '=');
	}

	private boolean skipAssignment() {
		if (!isAssignment(0)) {
			return false;
		}
		this.cursor.skip(':');
		return this.cursor.skip('=');
	}

	private String condition() {
		this.cursor.skip("SQLSTATE");
		return this.cursor.name();
	}

	private List<Routine.Step> steps(int depth) {
		Cursor.require(depth <= MAX_DEPTH);
		List<Routine.Step> steps = new ArrayList<>();
		while (!this.cursor.isAny(Set.of("END", "ELSE", "ELSIF", "ELSEIF", "EXCEPTION", "WHEN"))) {
			if (this.cursor.is(0, "BEGIN") || this.cursor.is(0, "DECLARE")) {
				steps.addAll(block(depth + 1));
			}
			else if (!this.cursor.skip("NULL")) {
				steps.add(step(rest(), depth));
			}
			this.cursor.expect(';');
		}
		return steps;
	}

	private Routine.Step step(Place rest, int depth) {
		if (isAssignment(1)) {
			String variable = variable();
			skipAssignment();
			return new Routine.SetVariable(rest, variable, upToSemicolon());
		}
		if (this.cursor.skip("FOR")) {
			return loop(rest, depth + 1);
		}
		if (this.openLoops > 0 && this.cursor.isAny(Set.of("EXIT", "CONTINUE"))) {
			return new Routine.Jump(rest, this.cursor.take().is("EXIT"),
					this.cursor.skip("WHEN") ? upToSemicolon() : null);
		}
		if (isAtSelectInto()) {
			return selectInto(rest);
		}
		if (this.cursor.skip("RETURN")) {
			String value = upToSemicolon().text().toUpperCase(Locale.ROOT).replaceAll("\\s", "");
			return new Routine.Return(rest, value.equals("COALESCE(NEW,OLD)") ? "COALESCE" : value);
		}
		if (this.cursor.skip("RAISE")) {
			return raise(rest);
		}
		if (this.cursor.skip("PERFORM")) {
			return new Routine.Perform(rest, upToSemicolon());
		}
		if (this.cursor.skip("EXECUTE")) {
			if (this.cursor.is(0, SqlToken.Type.LITERAL) && this.cursor.is(1, ';')) {
				return new Routine.Sql(rest, this.cursor.name(), true);
			}
			upToSemicolon();
			return new Routine.Dynamic(rest);
		}
		if (this.cursor.isAny(VERBS)) {
			return new Routine.Sql(rest, upToSemicolon().text(), false);
		}
		return this.cursor.is(0, "IF") ? choice(rest, depth + 1) : assignment(rest);
	}

	/**
	 * A write behind WITH has an INTO of its own.
	 */
	private boolean isAtSelectInto() {
		int into = lengthBefore("INTO");
		return this.cursor.isAtQuery(0) && this.cursor.is(into, "INTO")
				&& Stream.of("INSERT", "MERGE", "REPLACE", "IGNORE")
					.noneMatch((verb) -> this.cursor.is(into - 1, verb));
	}

	private Routine.Step selectInto(Place rest) {
		Place before = take(lengthBefore("INTO"));
		this.cursor.expect("INTO");
		boolean strict = this.cursor.skip("STRICT");
		List<String> targets = targets();
		return new Routine.SelectInto(rest, before.text() + " " + upToSemicolon().text(), targets, strict);
	}

	private Routine.Step loop(Place rest, int depth) {
		List<String> targets = targets();
		this.cursor.expect("IN");
		int length = lengthBefore("LOOP");
		boolean enclosed = this.cursor.length(0) == length && length > 2 && this.cursor.skip('(');
		Cursor.require(this.cursor.isAtQuery(0));
		Place query = take(enclosed ? length - 2 : length);
		Cursor.require(!enclosed || this.cursor.skip(')'));
		this.cursor.expect("LOOP");
		this.openLoops++;
		List<Routine.Step> steps = steps(depth);
		this.openLoops--;
		this.cursor.expect("END", "LOOP");
		return new Routine.Loop(rest, targets, query.text(), steps);
	}

	/**
	 * Return the number of tokens before a word outside of parentheses, or before the end
	 * of the statement.
	 */
	private int lengthBefore(String word) {
		int length = 0;
		while (length < this.cursor.remaining() && !this.cursor.is(length, word) && !this.cursor.is(length, ';')) {
			length += this.cursor.length(length);
		}
		return length;
	}

	private Place upToSemicolon() {
		return take(this.cursor.lengthBefore(';'));
	}

	private Place take(int length) {
		int outer = this.cursor.limit(length);
		Place text = this.cursor.rest();
		this.cursor.restore(outer);
		return text;
	}

	private Routine.Step raise(Place rest) {
		boolean again = this.cursor.is(0, ';');
		String level = this.cursor.isAny(LEVELS) ? this.cursor.name().toUpperCase(Locale.ROOT) : "EXCEPTION";
		String condition = SqlState.RAISE_EXCEPTION;
		List<String> texts = new ArrayList<>();
		List<Expression> values = new ArrayList<>();
		if (this.cursor.is(0, SqlToken.Type.LITERAL)) {
			StringBuilder format = new StringBuilder();
			while (this.cursor.is(0, SqlToken.Type.LITERAL)) {
				format.append(this.cursor.name());
			}
			texts.addAll(parts(format.toString()));
			while (this.cursor.skip(',')) {
				values.add(value());
			}
			Cursor.require(texts.size() == values.size() + 1);
		}
		else if (this.cursor.isAtName()) {
			condition = condition();
		}
		while (this.cursor.skip("USING") || this.cursor.skip(',')) {
			String option = this.cursor.name().toUpperCase(Locale.ROOT);
			this.cursor.skip(':');
			this.cursor.expect('=');
			if (option.equals("ERRCODE")) {
				condition = condition();
			}
			else {
				String before = texts.isEmpty() ? "" : texts.remove(texts.size() - 1) + " ";
				texts.addAll(List.of(before + (option.equals("MESSAGE") ? "" : option + ": "), ""));
				values.add(value());
			}
		}
		return new Routine.Raise(rest, level, (texts.isEmpty() && !again) ? List.of(condition) : texts, values,
				condition);
	}

	/**
	 * Split a message at each percent sign that is not doubled.
	 */
	private static List<String> parts(String format) {
		return Stream.of(format.replace("%%", "\0").split("%", -1)).map((part) -> part.replace('\0', '%')).toList();
	}

	private Expression value() {
		int length = 0;
		while (length < this.cursor.remaining() && !this.cursor.is(length, ',') && !this.cursor.is(length, ';')
				&& !this.cursor.is(length, "USING")) {
			length += this.cursor.length(length);
		}
		return this.expressions.ofLength(length);
	}

	private Routine.Step choice(Place rest, int depth) {
		List<Routine.Branch> branches = new ArrayList<>();
		while (this.cursor.skipAny(Set.of("IF", "ELSIF", "ELSEIF"))) {
			Place from = rest();
			Expression condition = this.expressions.ofLength(lengthBefore("THEN"));
			this.cursor.expect("THEN");
			branches.add(new Routine.Branch(from, condition, steps(depth)));
		}
		List<Routine.Step> otherwise = this.cursor.skip("ELSE") ? steps(depth) : null;
		this.cursor.expect("END", "IF");
		return new Routine.Choice(rest, branches, otherwise);
	}

	private Routine.Step assignment(Place rest) {
		Cursor.require(this.cursor.is(0, "NEW") && this.cursor.is(1, '.') && isAssignment(3));
		String column = this.cursor.identifier().text();
		skipAssignment();
		return new Routine.Assignment(rest, column, this.expressions.ofLength(this.cursor.lengthBefore(';')));
	}

}
