package io.github.dqlite4j.versions.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.versions.internal.storage.Literals;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a statement to SQL that the engine supports: functions become their values,
 * and system tables and earlier states become queries. It changes nothing, so a statement
 * that it refuses has had no effect.
 *
 * @param connection the connection
 * @param execution the statement of the application, which has the parameters
 */
record Rewriter(VersionedConnection connection, Execution execution) {

	/**
	 * Occurs in each text that has to be rewritten, and saves scanning the others.
	 */
	private static final Pattern HINT = Pattern.compile("dolt_|active_branch|hashof|\\b(of|dual)\\b",
			Pattern.CASE_INSENSITIVE);

	private static final String DIFF = "dolt_diff_";

	private static final Set<String> TYPES_OF_INSTANTS = Set.of("timestamp", "date");

	private static final Set<String> WORDS_WITH_VALUES = Set.of("null", "current_date", "current_time",
			"current_timestamp", "current_user");

	private static final Set<String> BEFORE_TARGET = Set.of("into", "update", "table", "view", "exists");

	static boolean concerns(String sql) {
		if (!HINT.matcher(sql).find()) {
			return false;
		}
		SqlText text = SqlText.parse(sql);
		for (int i = 0; i < text.size(); i++) {
			if (text.name(i).startsWith("dolt_") || isCall(text, i) || isDual(text, i) || text.has(i, "as", "of")) {
				return true;
			}
		}
		return false;
	}

	private static boolean isCall(SqlText text, int index) {
		return text.has(index + 1, "(") && Procedures.exists(text.name(index));
	}

	private static boolean isDual(SqlText text, int index) {
		return text.name(index).equals("dual") && index > 0
				&& (text.has(index - 1, "from") || text.has(index - 1, "join"));
	}

	/**
	 * Return whether {@code dual} is the table of one row that other databases have.
	 */
	boolean hasDual() throws SQLException {
		return !new Catalog(this.connection).has("dual");
	}

	String rewrite(SqlText text) throws SQLException {
		TextEdit edit = new TextEdit(text);
		putEarlierTables(edit, text);
		if (!text.has(0, "drop") && text.hasNameWith("dolt_")) {
			this.connection.versions().prepare();
		}
		for (int i = 0; i < text.size(); i++) {
			i = rewrite(edit, text, i);
		}
		return edit.result();
	}

	/**
	 * Rewrite what begins at a token.
	 * @return the index of its last token
	 */
	private int rewrite(TextEdit edit, SqlText text, int index) throws SQLException {
		String name = text.name(index);
		if (text.has(index, "main", ".") && (text.has(index + 3, "as", "of") || !this.connection.past().isEmpty()
				|| SystemTables.isTable(text.name(index + 2)))) {
			edit.replace(index, index + 1, "");
			return index + 1;
		}
		int reference = text.has(index + 1, "as", "of") ? endOfReference(text, index + 3) : -1;
		if (reference >= 0) {
			requireNotStored(text, "AS OF");
			edit.putTable(index, reference, this.connection.versions()
				.rowsAt(text.token(index).name(), reference(text.part(index + 3, reference + 1))));
			return reference;
		}
		if (text.has(index + 1, "(") && !text.has(Math.max(0, index - 1), "into")
				&& (TableFunctions.exists(name) || Procedures.exists(name))) {
			return putResult(edit, text, index);
		}
		if (SystemTables.isTable(name) && !text.has(index + 1, ".")) {
			requireNotWritten(text, index);
			requireNotStored(text, name);
			edit.putTable(name, new SystemTables(this.connection.versions()).query(name));
		}
		else if (name.equals("dolt_diff") && !isStored(text) && !text.has(0, "drop")) {
			new SystemTables(this.connection.versions()).diffWithNewTables()
				.ifPresent((query) -> edit.putTable(name, query));
		}
		else if (name.startsWith(DIFF) && !edit.hasTable(name) && !text.has(index + 1, ".") && !isStored(text)
				&& !text.has(0, "drop")) {
			this.connection.versions()
				.review()
				.missingDiffView(text.token(index).name().substring(DIFF.length()))
				.ifPresent((query) -> edit.putTable(text.tokens().get(index).name(), query));
		}
		else if (isDual(text, index) && !isStored(text) && hasDual()) {
			edit.putTable(name, "SELECT 'X' AS dummy");
		}
		return index;
	}

	/**
	 * Return the last token of what follows {@code AS OF}, or -1 if {@code of} is an
	 * alias.
	 */
	private static int endOfReference(SqlText text, int first) throws SQLException {
		if (first >= text.size() || text.has(first, "from") || text.isAny(first, TextEdit.CLAUSES)) {
			return -1;
		}
		int last;
		if (SqlText.isText(text.token(first)) || text.parameter(first) > 0) {
			last = first;
		}
		else if (text.has(first, "(") || text.has(first + 1, "(")) {
			last = text.closing(text.has(first, "(") ? first : first + 1);
		}
		else if (text.isAny(first, TYPES_OF_INSTANTS)) {
			last = first + 1;
		}
		else {
			return -1;
		}
		return text.has(last + 1, "|", "|") ? endOfReference(text, last + 3) : last;
	}

	private String reference(SqlText expression) throws SQLException {
		boolean typed = expression.size() == 2 && expression.isAny(0, TYPES_OF_INSTANTS);
		String value = evaluate(typed ? expression.from(1) : expression);
		if (value == null) {
			throw new SQLException("AS OF has the value NULL: use a hash, a branch, a tag, HEAD or an instant",
					SqlState.NULL_VALUE_NOT_ALLOWED);
		}
		return value;
	}

	/**
	 * Replace the call of a function with its value or rows.
	 * @return the index of the closing parenthesis
	 */
	private int putResult(TextEdit edit, SqlText text, int index) throws SQLException {
		String name = text.name(index);
		if (Procedures.changes(name)) {
			throw new SQLSyntaxErrorException(
					"Nothing was changed: " + name + " can't be a part of this statement, which may not call it "
							+ "exactly once. Use CALL " + name + "(…), and pass its result as a parameter",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		requireNotStored(text, name);
		int last = text.closing(index + 1);
		List<@Nullable String> arguments = arguments(text, index);
		if (TableFunctions.exists(name)) {
			edit.putTable(index, last, new TableFunctions(this.connection.versions()).query(name, arguments));
		}
		else {
			edit.replace(index, last,
					Literals.of(new Procedures(this.connection, this.execution).value(name, arguments)));
		}
		return last;
	}

	private static boolean isStored(SqlText text) {
		return text.has(0, "alter") || text.has(0, "create") && !text.createsTableByQuery();
	}

	/**
	 * Reject a definition that would keep today's value for ever.
	 */
	private static void requireNotStored(SqlText text, String what) throws SQLException {
		if (isStored(text)) {
			throw new SQLSyntaxErrorException(
					"A view, trigger or other definition can't contain " + what
							+ ": use it in a query, or in CREATE TABLE … AS SELECT",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
	}

	private static void requireNotWritten(SqlText text, int index) throws SQLException {
		int before = (index > 1 && text.has(index - 1, ".")) ? index - 3 : index - 1;
		if (before >= 0 && text.isAny(before, BEFORE_TARGET) || before > 0 && text.has(before - 1, "delete", "from")) {
			throw new SQLFeatureNotSupportedException(
					"The system table " + text.name(index)
							+ " can't be changed by this statement: call a procedure such as dolt_branch or dolt_tag",
					SqlState.NOT_SUPPORTED);
		}
	}

	/**
	 * Evaluate the arguments of the call that begins at a token of a statement.
	 */
	List<@Nullable String> arguments(SqlText text, int index) throws SQLException {
		int last = text.closing(index + 1);
		List<String> around = IntStream.range(0, text.size())
			.filter((each) -> (each < index || each > last) && !text.has(Math.max(0, each - 1), "into"))
			.mapToObj(text::name)
			.toList();
		return arguments(text.name(index), text.part(index + 2, last), around);
	}

	/**
	 * Evaluate the arguments of a call. A name stands for itself, unless it is a column.
	 * @param name the name of what is called
	 * @param list the expressions, separated by commas
	 * @param around the names among which are the tables of the statement
	 */
	List<@Nullable String> arguments(String name, SqlText list, List<String> around) throws SQLException {
		List<@Nullable String> values = new ArrayList<>();
		for (SqlText argument : list.split()) {
			try {
				boolean isText = isName(argument)
						&& !new Catalog(this.connection).hasColumn(around, argument.token(0).name());
				values.add(isText ? argument.token(0).name() : evaluate(argument));
			}
			catch (SQLSyntaxErrorException ex) {
				throw new SQLSyntaxErrorException("Argument " + (values.size() + 1) + " of " + name
						+ " must have one value for the whole statement, such as a text in quotes: " + ex.getMessage(),
						ex.getSQLState(), ex.getErrorCode(), ex);
			}
		}
		return values;
	}

	private static boolean isName(SqlText expression) throws SQLException {
		SqlToken.Type type = expression.token(0).type();
		return expression.size() == 1 && (type == SqlToken.Type.QUOTED_NAME
				|| type == SqlToken.Type.WORD && !expression.isAny(0, WORDS_WITH_VALUES));
	}

	/**
	 * Return the value of an expression as text. A name in double quotes is a text, as in
	 * Dolt.
	 */
	private @Nullable String evaluate(SqlText expression) throws SQLException {
		SqlToken first = expression.token(0);
		if (expression.size() == 1 && SqlText.isText(first)) {
			return first.name();
		}
		if (expression.size() == 1 && expression.parameter(0) > 0) {
			Object value = this.execution.parameter(expression.parameter(0));
			if (value instanceof byte[]) {
				throw new SQLException("The parameter " + expression.parameter(0) + " is binary: use a text",
						SqlState.INVALID_PARAMETER_VALUE);
			}
			return (value != null) ? value.toString() : null;
		}
		List<List<@Nullable String>> rows = rows("SELECT (" + expression.sql() + ")");
		return rows.get(0).get(0);
	}

	/**
	 * Return the rows of a query that is a part of the statement, as texts.
	 */
	List<List<@Nullable String>> rows(String query) throws SQLException {
		List<List<@Nullable String>> rows = new ArrayList<>();
		try (ResultSet result = this.execution.query(rewrite(SqlText.parse(query)))) {
			while (result.next()) {
				List<@Nullable String> row = new ArrayList<>();
				for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
					row.add(result.getString(i));
				}
				rows.add(row);
			}
		}
		return rows;
	}

	/**
	 * Replace all tables and views with their earlier state, if the connection reads one.
	 */
	private void putEarlierTables(TextEdit edit, SqlText text) {
		for (SqlToken token : text.tokens()) {
			String query = this.connection.past().get(token.name());
			if (query != null && edit.putTable(token.name(), query)) {
				putEarlierTables(edit, SqlText.parse(query));
				// the driver types a view by the tables before it
				edit.moveToEnd(token.name());
			}
		}
	}

}
