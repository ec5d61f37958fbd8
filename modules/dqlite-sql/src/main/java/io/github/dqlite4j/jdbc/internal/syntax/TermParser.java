package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * Parses the lists of indexes and keys.
 */
final class TermParser {

	private final Cursor cursor;

	private final ExpressionParser expressions;

	TermParser(Cursor cursor, ExpressionParser expressions) {
		this.cursor = cursor;
		this.expressions = expressions;
	}

	/**
	 * Read terms in parentheses, if there are any.
	 */
	List<Term> list() {
		List<Term> terms = new ArrayList<>();
		if (this.cursor.skip('(') && !this.cursor.skip(')')) {
			do {
				int outer = this.cursor.limit(this.cursor.lengthBefore(','));
				terms.add(term());
				this.cursor.restore(outer);
			}
			while (this.cursor.skip(','));
			this.cursor.skip(')');
		}
		return terms;
	}

	private Term term() {
		int start = this.cursor.start();
		int length = this.cursor.isAtEnd() ? 0 : this.cursor.length(0);
		while (length < this.cursor.remaining() && !isSuffix(length)) {
			length += this.cursor.length(length);
		}
		boolean prefixed = this.cursor.is(1, '(') && this.cursor.is(3, ')')
				&& Objects.requireNonNull(this.cursor.peek(2)).text().matches("\\d+");
		int behind = prefixed ? 4 : 1;
		boolean named = this.cursor.isAtAnyName()
				&& (length == behind || length == behind + 2 && this.cursor.is(behind, "COLLATE"));
		Identifier column = named ? this.cursor.identifier() : null;
		String prefix = "";
		Expression expression;
		if (column != null) {
			prefix = prefixed ? this.cursor.takeItems().get(0).text() : "";
			expression = collated(new Expression.Name(this.cursor.since(start), null, column.text()));
		}
		else {
			expression = this.expressions.ofLength(length);
		}
		Constraint.Collation collation = (expression instanceof Expression.Unary unary
				&& unary.operator().equals("COLLATE"))
						? new Constraint.Collation(
								this.cursor.since(Objects.requireNonNull(this.cursor.peek(-2)).start()),
								Objects.requireNonNull(this.cursor.peek(-1)).name())
						: null;
		List<Place> ignored = suffixes();
		return new Term(this.cursor.since(start), expression, collation, column, prefix, ignored);
	}

	private Expression collated(Expression column) {
		if (!this.cursor.skip("COLLATE")) {
			return column;
		}
		this.cursor.skipOne();
		return new Expression.Unary(this.cursor.since(column.place().start()), "COLLATE", column);
	}

	private boolean isSuffix(int ahead) {
		boolean operand = this.cursor.is(ahead - 1, SqlToken.Type.SYMBOL) && !this.cursor.is(ahead - 1, ')')
				|| this.cursor.is(ahead - 1, "COLLATE");
		return !operand && (this.cursor.is(ahead, "ASC") || this.cursor.is(ahead, "DESC")
				|| this.cursor.is(ahead, "AUTOINCREMENT") || this.cursor.isAt(ahead, "NULLS", "FIRST")
				|| this.cursor.isAt(ahead, "NULLS", "LAST") || isOperatorClass(ahead));
	}

	private boolean isOperatorClass(int ahead) {
		SqlToken name = this.cursor.peek(this.cursor.is(ahead + 1, '.') ? ahead + 2 : ahead);
		return this.cursor.readsDialects() && name != null && name.name().toLowerCase(Locale.ROOT).endsWith("_ops");
	}

	/**
	 * Read the words behind the expression, and return those that SQLite lacks.
	 */
	private List<Place> suffixes() {
		List<Place> ignored = new ArrayList<>();
		while (!this.cursor.isAtEnd()) {
			int start = this.cursor.start();
			if (isOperatorClass(0) || this.cursor.skip("NULLS")) {
				this.cursor.identifier();
				this.cursor.takeItems();
				ignored.add(this.cursor.since(start));
			}
			else if (!this.cursor.skipAny(Set.of("ASC", "DESC", "AUTOINCREMENT"))) {
				this.cursor.stop();
				this.cursor.skipOne();
			}
		}
		return ignored;
	}

}
