package io.github.dqlite4j.oracle;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * What a part of a query can name, and the expressions on it.
 *
 * @param columns the few columns that this query is about, so that its filters, groups
 * and orders meet
 */
record QueryScope(Dice dice, List<Source> sources, List<QueryColumn> columns) {

	QueryScope with(List<Source> sources) {
		return new QueryScope(this.dice, sources, this.columns);
	}

	QueryScope plus(Source source) {
		return with(Stream.concat(this.sources.stream(), Stream.of(source)).toList());
	}

	Source source() {
		return this.dice.oneIn(3) ? this.sources.getFirst() : this.dice.among(this.sources);
	}

	Term column() {
		return source().column(this.dice.among(this.columns));
	}

	/**
	 * Return a column that can be compared with a term.
	 */
	Term columnLike(Term other) {
		// beside a char(n), the driver also ignores the blanks at the end of a calculated
		// text
		List<QueryColumn> fitting = this.columns.stream()
			.filter(other.type()::isComparableWith)
			.filter((column) -> column != QueryColumn.TAG || !other.sql().contains("("))
			.toList();
		boolean same = this.columns.contains(other.type()) && !this.dice.oneIn(3);
		return source().column((same || fitting.isEmpty()) ? other.type() : this.dice.among(fitting));
	}

	/**
	 * Return a column or an expression that can be sorted.
	 */
	Term term() {
		Term column = column();
		return (column.type() == QueryColumn.DOC || this.dice.oneIn(column.type().isTime() ? 2 : 5))
				? calculation(column) : column;
	}

	private Term calculation(Term column) {
		String sql = column.sql();
		QueryColumn type = column.type();
		if (type.isTime()) {
			return ofTime(column);
		}
		if (type == QueryColumn.DOC) {
			return ofDocument(sql);
		}
		// PostgreSQL does not pad the literal of a char(n)
		if (type != QueryColumn.TAG && this.dice.oneIn(3)) {
			return new Term("coalesce(" + sql + ", " + type.literal(type.texts.getFirst()) + ")", type);
		}
		return switch (type) {
			case NAME -> new Term(this.dice.of("lower(%s)", "(%s collate \"C\")", "(%s || '')").formatted(sql), type);
			case PRICE, TOTAL -> new Term(product(column), QueryColumn.AMOUNT);
			case QTY, ID, PARENT ->
				new Term(this.dice.of("(%s %% 3)", "(%s + 1)", "nullif(%s, 1)").formatted(sql), type);
			case RATIO -> new Term("(-" + sql + ")", type);
			default -> new Term("(" + sql + " is null)", QueryColumn.ACTIVE);
		};
	}

	String product(Term decimal) {
		return this.dice
			.of("(%s * %s.qty)", "(%s * (1 - %s.price))", "(%s * %2$s.price * (1 + %2$s.qty))", "(%s - %s.price)",
					"(%s * 1.19)", "round(%s * 0.5, 1)")
			.formatted(decimal.sql(), source().alias());
	}

	private Term ofTime(Term column) {
		String sql = column.sql();
		boolean hasTime = column.type() != QueryColumn.DUE;
		if (column.type() == QueryColumn.SEEN && this.dice.oneIn(6)) {
			return ofTime(new Term("(" + sql + " at time zone '" + this.dice.of("UTC", "Europe/Berlin") + "')",
					QueryColumn.CREATED));
		}
		return switch (this.dice.below(7)) {
			case 0, 1 -> new Term("date_trunc('" + this.dice.of("year", "quarter", "month", "month", "week", "day",
					"day", "hour", "minute", "second") + "', " + sql + ")", hasTime ? column.type() : QueryColumn.SEEN);
			case 2, 3 ->
				new Term(
						"to_char(" + sql + ", '"
								+ this.dice.of("YYYY-MM", "YYYY-MM-DD", "YYYY", "HH24:MI", "DD.MM.YY HH12:MI:SS",
										"IYYY-IW", "YYYY-\"Q\"Q", "Mon DD", "YYYYMMDD HH24:MI:SS.MS")
								+ "')",
						QueryColumn.NAME);
			case 4, 5 -> new Term("extract("
					+ ((hasTime && this.dice.oneIn(3)) ? this.dice.of("hour", "minute", "second", "epoch")
							: this.dice.of("year", "month", "day", "dow", "isodow", "doy", "week", "quarter"))
					+ " from " + sql + ")", QueryColumn.AMOUNT);
			default -> new Term(hasTime ? "cast(" + sql + " as date)" : "(" + sql + " + 1)", QueryColumn.DUE);
		};
	}

	private Term ofDocument(String sql) {
		return switch (this.dice.below(8)) {
			case 0 -> new Term("cast(" + sql + " ->> 'n' as numeric)", QueryColumn.AMOUNT);
			case 1 -> new Term("cast(" + sql + " ->> 'ok' as boolean)", QueryColumn.ACTIVE);
			case 2 -> new Term("(" + sql
					+ this.dice.of(" -> 'o' ->> 's'", " -> 's' ->> 'b'", " -> 'a' ->> 1", " ->> 1", " #>> '{o,n}'")
					+ ")", QueryColumn.NAME);
			case 3, 4 ->
				new Term("(" + sql + " ->> '" + this.dice.of("n", "ok", "a", "o", "S", "é", "a\"b", "a.b", "0") + "')",
						QueryColumn.NAME);
			default -> new Term("(" + sql + " ->> 's')", QueryColumn.NAME);
		};
	}

	/**
	 * An expression without parameters.
	 *
	 * @param type the column whose values it can be compared with
	 */
	record Term(String sql, QueryColumn type) {
	}

	/**
	 * An item of {@code FROM}. It has all columns of {@link QueryColumn}.
	 *
	 * @param table its table, or {@code null} for a view, a subquery or a result of
	 * {@code WITH}
	 */
	record Source(String alias, Node sql, @Nullable QueryTable table) {

		Term column(QueryColumn column) {
			return new Term(this.alias + "." + column.sql(), column);
		}

		/**
		 * Return a column that differs in each row.
		 */
		Term tieBreaker() {
			boolean byId = this.table != null && this.table.hasUniqueId()
					&& this.table.required().contains(QueryColumn.ID);
			return column(byId ? QueryColumn.ID : QueryColumn.N);
		}

	}

}
