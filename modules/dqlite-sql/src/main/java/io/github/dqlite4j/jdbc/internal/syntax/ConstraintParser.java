package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Option;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses constraints, the other clauses of columns, and the terms of indexes. It never
 * fails: what it does not know becomes a node of its own.
 */
final class ConstraintParser {

	static final Set<String> KINDS = Set.of("PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

	private static final Set<String> INDEX = Set.of("KEY", "INDEX");

	private static final Set<String> SEARCH = Set.of("FULLTEXT", "SPATIAL");

	private static final Set<String> WITHOUT_EFFECT = Set.of("VISIBLE", "INVISIBLE", "ENFORCED", "NOINDEX");

	/**
	 * Options with one value that say nothing about the data.
	 */
	private static final Set<String> WITH_VALUE = Set.of("USING", "COMMENT", "KEY_BLOCK_SIZE", "INCLUDE", "WITH",
			"CHARSET", "COMPRESSION", "STORAGE", "SELECTIVITY", "COLUMN_FORMAT", "SRID");

	private static final Set<String> ACTIONS = Set.of("SET", "NO", "CASCADE", "RESTRICT");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private final TypeParser types;

	private final TermParser terms;

	ConstraintParser(Cursor cursor) {
		this.cursor = cursor;
		this.expressions = new QueryParser(cursor).expressions();
		this.types = new TypeParser(cursor);
		this.terms = new TermParser(cursor, this.expressions);
	}

	/**
	 * Return whether an item of a table begins that is not a column. KEY and INDEX can be
	 * names: {@code key varchar(9)} is a column, and {@code key name (a)} an index.
	 */
	boolean isAtConstraint() {
		if (this.cursor.is(0, "CONSTRAINT") || this.cursor.isAny(KINDS)) {
			return true;
		}
		if (!this.cursor.readsDialects()) {
			return false;
		}
		Cursor.Mark start = this.cursor.mark();
		boolean found = this.cursor.isAt("EXCLUDE", "USING") || this.cursor.is(0, "EXCLUDE") && this.cursor.is(1, '(')
				|| skipsToTerms();
		this.cursor.returnTo(start);
		return found;
	}

	private boolean skipsToTerms() {
		boolean search = this.cursor.skipAny(SEARCH);
		if (!this.cursor.skipAny(INDEX) && !search) {
			return false;
		}
		if (this.cursor.isAt("IF", "NOT", "EXISTS")) {
			return true;
		}
		if (!this.cursor.is(0, '(') && !this.cursor.isAny(Set.of("USING", "CHECK", "DEFAULT", "AS"))) {
			this.cursor.skipOne();
		}
		return this.cursor.is(0, "USING")
				|| this.cursor.skip('(') && !this.cursor.is(0, "MAX") && (this.cursor.is(0, SqlToken.Type.WORD)
						|| this.cursor.is(0, SqlToken.Type.QUOTED_NAME) || this.cursor.is(0, '('));
	}

	/**
	 * Read a constraint of a table, or one of MySQL's indexes.
	 */
	Constraint ofTable() {
		Parts parts = new Parts(List.of());
		if (this.cursor.skip("FOREIGN", "KEY")) {
			Constraint.Reference reference = reference(
					this.cursor.is(0, "REFERENCES") ? "" : this.cursor.identifier().text());
			parts.columns = reference.columns().stream().map(Identifier::text).toList();
			return parts.end(Kind.FOREIGN_KEY, null, reference);
		}
		if (this.cursor.isAt("PRIMARY", "KEY") || this.cursor.is(0, "UNIQUE") || this.cursor.isAny(INDEX)
				|| this.cursor.isAny(SEARCH)) {
			return key(parts);
		}
		if (this.cursor.is(0, "EXCLUDE")) {
			this.cursor.rest();
			return parts.end(Kind.EXCLUDE, null, null);
		}
		return checkOrOther(parts);
	}

	private Constraint key(Parts parts) {
		Kind kind = this.cursor.skip("PRIMARY", "KEY") ? Kind.PRIMARY_KEY
				: this.cursor.skip("UNIQUE") ? Kind.UNIQUE : Kind.INDEX;
		int head = this.cursor.start();
		boolean search = this.cursor.skipAny(SEARCH);
		this.cursor.skipAny(INDEX);
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
		boolean nullsEqual = this.cursor.skip("NULLS", "NOT", "DISTINCT");
		this.cursor.skip("NULLS", "DISTINCT");
		String name = this.cursor.is(0, "USING") ? "" : this.cursor.identifier().text();
		if (this.cursor.skip("USING")) {
			this.cursor.skipOne();
		}
		boolean foreign = this.cursor.start() > head;
		List<Term> list = this.terms.list();
		if (list.isEmpty()) {
			this.cursor.stop();
		}
		else if (this.cursor.is(-2, "AUTOINCREMENT")) {
			parts.options.add(new Option(this.cursor.previous().behind(), Option.Kind.AUTOINCREMENT));
		}
		parts.columns = list.stream().map(Term::name).toList();
		return parts.end(kind, null, new Constraint.Key(foreign, name, conditional, search, nullsEqual, list));
	}

	/**
	 * Read a clause of a column.
	 */
	Constraint ofColumn(String column) {
		Parts parts = new Parts(List.of(column));
		if (this.cursor.skip("NOT", "NULL")) {
			return parts.end(Kind.NOT_NULL, null, null);
		}
		if (this.cursor.skip("NULL")) {
			return parts.end(Kind.NULL, null, null);
		}
		if (this.cursor.skip("DEFAULT")) {
			return parts.end(Kind.DEFAULT, this.cursor.skip("ON", "NULL") ? null : value(), null);
		}
		if (this.cursor.skip("ON", "UPDATE")) {
			return parts.end(Kind.ON_UPDATE, value(), null);
		}
		if (this.cursor.is(0, "REFERENCES")) {
			return parts.end(Kind.FOREIGN_KEY, null, reference(""));
		}
		if (this.cursor.skip("COLLATE")) {
			this.cursor.skip('=');
			String name = this.cursor.identifier(Role.OTHER).text();
			return parts.end(Kind.COLLATE, null, new Constraint.Collation(this.cursor.since(parts.main), name));
		}
		Constraint.Identity identity = identity(false);
		if (identity != null) {
			return parts.end(Kind.IDENTITY, null, identity);
		}
		if (this.cursor.skip("GENERATED", "ALWAYS", "AS") || this.cursor.skip("GENERATED", "AS")
				|| this.cursor.skip("AS")) {
			return parts.end(Kind.GENERATED, this.expressions.enclosed(), null);
		}
		return (this.cursor.isAt("PRIMARY", "KEY") || this.cursor.isAny(Set.of("UNIQUE", "KEY"))) ? keyOfColumn(parts)
				: checkOrOther(parts);
	}

	private Constraint keyOfColumn(Parts parts) {
		boolean unique = this.cursor.skip("UNIQUE");
		boolean primary = !unique && this.cursor.skip("PRIMARY", "KEY");
		boolean nullsEqual = unique && this.cursor.skip("NULLS", "NOT", "DISTINCT");
		boolean foreign = nullsEqual || !primary && (this.cursor.skip("KEY") || this.cursor.skip("NULLS", "DISTINCT"));
		return parts.end(unique ? Kind.UNIQUE : Kind.PRIMARY_KEY, null,
				new Constraint.Key(foreign, "", false, false, nullsEqual, List.of()));
	}

	private Constraint checkOrOther(Parts parts) {
		if (this.cursor.is(1, '(') && this.cursor.skip("CHECK")) {
			return parts.end(Kind.CHECK, this.expressions.enclosed(), null);
		}
		Cursor.Mark start = this.cursor.mark();
		boolean empty = option() != null || this.cursor.isAtEnd() || this.cursor.is(0, "CONSTRAINT");
		this.cursor.returnTo(start);
		if (!empty) {
			this.cursor.stop();
			this.cursor.skipOne();
		}
		return parts.end(empty ? Kind.EMPTY : Kind.UNKNOWN, null, null);
	}

	/**
	 * Read the value behind DEFAULT or ON UPDATE. SQLite needs parentheses around all but
	 * a literal, and other databases read up to the next clause.
	 */
	Expression value() {
		Cursor.Mark start = this.cursor.mark();
		int before = this.cursor.remaining();
		int cases = 0;
		boolean needsOperand = true;
		while (!this.cursor.isAtEnd() && (needsOperand || cases > 0 || this.cursor.is(0, '(')
				|| this.cursor.readsDialects() && !this.types.isAtClause())) {
			cases += this.cursor.is(0, "CASE") ? 1 : (cases > 0 && this.cursor.is(0, "END")) ? -1 : 0;
			needsOperand = this.cursor.is(0, SqlToken.Type.SYMBOL) && !this.cursor.is(0, '(')
					&& this.cursor.length(0) == 1;
			this.cursor.skipOne();
		}
		int length = before - this.cursor.remaining();
		this.cursor.returnTo(start);
		return this.expressions.ofLength(length);
	}

	/**
	 * Read what generates the values of a column, if it follows.
	 * @param inType whether it is a word of the type, such as SERIAL
	 */
	Constraint.@Nullable Identity identity(boolean inType) {
		int start = this.cursor.start();
		boolean onNull = this.cursor.skip("GENERATED", "BY", "DEFAULT", "ON", "NULL", "AS", "IDENTITY");
		boolean found = onNull || this.cursor.skip("GENERATED", "ALWAYS", "AS", "IDENTITY")
				|| this.cursor.skip("GENERATED", "BY", "DEFAULT", "AS", "IDENTITY")
				|| this.cursor.skip("AUTO_INCREMENT") || this.cursor.skip("IDENTITY")
				|| inType && this.cursor.skipAny(TypeName.serials());
		if (!found) {
			return null;
		}
		List<SequenceCommand.Clause> options = this.cursor.is(0, '(') ? new SequenceParser(this.cursor).ofIdentity()
				: null;
		return new Constraint.Identity(this.cursor.since(start), onNull, options);
	}

	/**
	 * Read the columns of a foreign key, if it has any, and REFERENCES with its table,
	 * columns and actions.
	 */
	private Constraint.Reference reference(String index) {
		int headEnd = this.cursor.previousEnd();
		List<Identifier> columns = columns();
		if (!this.cursor.skip("REFERENCES")) {
			this.cursor.stop();
		}
		Identifier parent = this.cursor.identifier(Role.TABLE);
		List<Identifier> parentColumns = columns();
		Constraint.Action onDelete = Constraint.Action.NO;
		Constraint.Action onUpdate = Constraint.Action.NO;
		boolean matchesFully = false;
		while (this.cursor.is(0, "MATCH")
				|| this.cursor.is(0, "ON") && ACTIONS.stream().anyMatch((word) -> this.cursor.is(2, word))) {
			matchesFully |= this.cursor.isAt("MATCH", "FULL");
			for (Constraint.Action action : Constraint.Action.values()) {
				onDelete = this.cursor.isAt("ON", "DELETE", action.name()) ? action : onDelete;
				onUpdate = this.cursor.isAt("ON", "UPDATE", action.name()) ? action : onUpdate;
			}
			this.cursor.skip("ON");
			this.cursor.skipOne();
			this.cursor.skipAny(Set.of("SET", "NO"));
			this.cursor.skipOne();
		}
		return new Constraint.Reference(index, headEnd, columns, parent, parentColumns, onDelete, onUpdate,
				matchesFully);
	}

	private List<Identifier> columns() {
		return this.terms.list()
			.stream()
			.map((term) -> Objects.requireNonNullElseGet(term.column(), () -> new Identifier(term.place(), List.of())))
			.toList();
	}

	private Option.@Nullable Kind option() {
		if (this.cursor.skip("NOT", "ENFORCED")) {
			return Option.Kind.NOT_ENFORCED;
		}
		if (this.cursor.skip("NOT", "VALID") || this.cursor.skip("NOCHECK")) {
			return Option.Kind.NOT_VALID;
		}
		if (this.cursor.skip("USING", "INDEX", "TABLESPACE") || this.cursor.skip("WITH", "PARSER")
				|| this.cursor.skip("CHARACTER", "SET") || this.cursor.skipAny(WITH_VALUE)) {
			skipValue();
			return Option.Kind.WITHOUT_EFFECT;
		}
		// H2 ends a constraint with CHECK to say that the rows are checked
		if (this.cursor.skipAny(WITHOUT_EFFECT) || this.cursor.skip("NO", "INHERIT")
				|| this.cursor.remaining() == 1 && this.cursor.skip("CHECK")) {
			return Option.Kind.WITHOUT_EFFECT;
		}
		if (this.cursor.skip("ON", "CONFLICT")) {
			this.cursor.skipOne();
			return Option.Kind.NATIVE;
		}
		return this.cursor.skipAny(Set.of("ASC", "VIRTUAL")) ? Option.Kind.NATIVE
				: this.cursor.skip("DESC") ? Option.Kind.DESCENDING : this.cursor.skip("AUTOINCREMENT")
						? Option.Kind.AUTOINCREMENT : this.cursor.skip("STORED") ? Option.Kind.STORED : timing();
	}

	/**
	 * In a stored definition, the words of a COMMENT go on with the type.
	 */
	private void skipValue() {
		if (this.cursor.readsDialects()) {
			this.cursor.skip('=');
			this.cursor.skipOne();
		}
		else {
			while (!this.cursor.isAtEnd() && !this.types.isAtClause()
					&& !this.cursor.isAny(Set.of("AUTO_INCREMENT", "IDENTITY"))) {
				this.cursor.skipOne();
			}
		}
	}

	/**
	 * Read when a constraint is checked, if that follows.
	 */
	Option.@Nullable Kind timing() {
		boolean never = this.cursor.skip("NOT", "DEFERRABLE");
		boolean deferrable = !never && this.cursor.skip("DEFERRABLE");
		boolean deferred = this.cursor.skip("INITIALLY", "DEFERRED");
		boolean immediate = !deferred && this.cursor.skip("INITIALLY", "IMMEDIATE");
		if (never || deferrable) {
			return never ? Option.Kind.NOT_DEFERRABLE : deferred ? Option.Kind.DEFERRED : Option.Kind.DEFERRABLE;
		}
		return deferred ? Option.Kind.INITIALLY_DEFERRED : immediate ? Option.Kind.INITIALLY_IMMEDIATE : null;
	}

	private boolean skipFullMatch() {
		Cursor.Mark start = this.cursor.mark();
		Constraint.Label label = label();
		if (label != null && label.name().text().equals(Constraint.Reference.FULL_MATCH) && this.cursor.skip("CHECK")) {
			this.cursor.skipOne();
			return true;
		}
		this.cursor.returnTo(start);
		return false;
	}

	private Constraint.@Nullable Label label() {
		int start = this.cursor.start();
		if (!this.cursor.skip("CONSTRAINT")) {
			return null;
		}
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
		Identifier name = this.cursor.isAny(KINDS) ? new Identifier(this.cursor.previous().behind(), List.of())
				: this.cursor.identifier();
		return new Constraint.Label(this.cursor.since(start), name, conditional);
	}

	/**
	 * A constraint whose label has been read.
	 */
	private final class Parts {

		private final int start = ConstraintParser.this.cursor.start();

		private final Constraint.@Nullable Label label = label();

		private final int main = ConstraintParser.this.cursor.start();

		private final List<Option> options = new ArrayList<>();

		private List<String> columns;

		Parts(List<String> columns) {
			this.columns = columns;
		}

		/**
		 * Read the options.
		 */
		Constraint end(Kind kind, @Nullable Expression expression, Constraint.@Nullable Detail detail) {
			Cursor tokens = ConstraintParser.this.cursor;
			Place words = tokens.since(this.main);
			int next = tokens.start();
			for (Option.Kind option = option(); option != null; option = option()) {
				this.options.add(new Option(tokens.since(next), option));
				next = tokens.start();
			}
			if (kind == Kind.FOREIGN_KEY && skipFullMatch()) {
				this.options.add(new Option(tokens.since(next), Option.Kind.FULL_MATCH));
			}
			return new Constraint(tokens.since(this.start), this.label, kind, words, this.columns, expression, detail,
					this.options);
		}

	}

}
