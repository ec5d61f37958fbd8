package io.github.dqlite4j.jdbc.sql;

import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A plain {@code INSERT INTO t (…) VALUES (…)} of one row that can be extended to several
 * rows. Its values are only unnumbered placeholders and literals, so that no row depends
 * on another one or on the time. The exception is {@link #withLookups}.
 *
 * @param statement the statement with one row
 * @param table the name of the table, without quotes and schema
 * @param row the SQL text of the row, with parentheses
 * @param replaces whether the statement deletes conflicting rows
 * @param looksUp whether the row has subqueries
 */
public record MultiRowInsert(SqlStatement statement, String table, String row, boolean replaces, boolean looksUp) {

	private static final Set<String> LITERALS = Set.of("NULL", "TRUE", "FALSE");

	/**
	 * Return the insertion if a statement has this form.
	 * @param statement the statement
	 * @return the insertion, or {@code null} if the statement has another form
	 */
	public static @Nullable MultiRowInsert of(SqlStatement statement) {
		return of(statement, false);
	}

	/**
	 * Return the insertion for a row to which the driver has added subqueries. The caller
	 * knows that they don't find other rows of the batch.
	 * @param statement the statement
	 * @return the insertion, or {@code null} if the statement has another form, or may
	 * delete what the subqueries find
	 */
	public static @Nullable MultiRowInsert withLookups(SqlStatement statement) {
		MultiRowInsert insert = of(statement, true);
		return (insert != null && !insert.replaces) ? insert : null;
	}

	private static @Nullable MultiRowInsert of(SqlStatement statement, boolean looksUp) {
		if (statement.kind() != StatementKind.INSERT || statement.has(SqlStatement.Trait.MAY_ROLL_BACK)) {
			return null;
		}
		SqlTokens tokens = new SqlTokens(statement.sql());
		boolean replaces = tokens.skip("REPLACE") || tokens.skip("INSERT", "OR", "REPLACE");
		if (!replaces && tokens.skip("INSERT") && tokens.skip("OR")) {
			tokens.skipOne();
		}
		String table = tokens.skip("INTO") ? tokens.takeQualifiedName() : "";
		tokens.takeNames();
		boolean values = tokens.skip("VALUES");
		int row = tokens.start();
		if (looksUp) {
			tokens.skipOne();
		}
		if (table.isEmpty() || !values || !looksUp && !skipRow(tokens) || !tokens.isAtEnd()) {
			return null;
		}
		return new MultiRowInsert(statement, table, statement.sql().substring(row), replaces, looksUp);
	}

	private static boolean skipRow(SqlTokens tokens) {
		if (!tokens.skip('(')) {
			return false;
		}
		do {
			if (!skipValue(tokens)) {
				return false;
			}
		}
		while (tokens.skip(','));
		return tokens.skip(')');
	}

	/**
	 * Skip a value.
	 * @param tokens the tokens, at the value
	 * @return whether it is a literal or an unnumbered placeholder
	 */
	public static boolean skipValue(SqlTokens tokens) {
		boolean signed = tokens.skip('-') || tokens.skip('+');
		SqlToken.Type type = tokens.type();
		boolean plain = type == SqlToken.Type.NUMBER || !signed && (type == SqlToken.Type.LITERAL
				|| tokens.isAny(LITERALS) || type == SqlToken.Type.PARAMETER && tokens.text().equals("?"));
		tokens.skipOne();
		return plain;
	}

	/**
	 * Return the number of parameters per row.
	 * @return the number
	 */
	public int parametersOfRow() {
		return this.statement.parameterCount();
	}

	/**
	 * Return the statement with several rows.
	 * @param rows the number of rows, at least 1
	 * @return the statement; its parameters are those of the first row, followed by those
	 * of the second, and so on
	 */
	public SqlStatement withRows(int rows) {
		if (rows == 1) {
			return this.statement;
		}
		String sql = this.looksUp ? selecting(rows) : this.statement.sql() + (", " + this.row).repeat(rows - 1);
		return new SqlStatement(sql, StatementKind.INSERT, this.statement.words(), null, rows * parametersOfRow(),
				this.statement.traits());
	}

	/**
	 * The engine is slow to prepare many subqueries, so all rows share those of one.
	 * {@code VALUES (f(?, ?1))} becomes
	 * {@code SELECT f(r.column1, r.column1) FROM (VALUES (?), (?)) AS r}.
	 */
	private String selecting(int rows) {
		String sql = this.statement.sql();
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("VALUES"));
		StringBuilder text = new StringBuilder(sql.substring(0, tokens.start())).append("SELECT ");
		int copied = sql.length() - this.row.length() + 1;
		while (!tokens.isAtEnd()) {
			if (tokens.type() == SqlToken.Type.PARAMETER) {
				text.append(sql, copied, tokens.start()).append("dqlite_rows.column").append(tokens.takeParameter());
				copied = tokens.previousEnd();
			}
			else {
				tokens.next();
			}
		}
		String values = "(?" + ", ?".repeat(parametersOfRow() - 1) + ")";
		return text.append(sql, copied, sql.length() - 1) + " FROM (VALUES " + values + (", " + values).repeat(rows - 1)
				+ ") AS dqlite_rows";
	}

}
