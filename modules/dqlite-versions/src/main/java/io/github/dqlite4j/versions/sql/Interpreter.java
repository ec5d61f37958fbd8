package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.versions.history.TableChange;
import io.github.dqlite4j.versions.internal.storage.Literals;

/**
 * Runs procedures for versions, and rewrites other statements that use versions to SQL
 * that the engine supports.
 */
final class Interpreter {

	private static final String SPACE = "(\\s|/\\*(?s:.*?)\\*/|--.*\\n)+";

	private static final Pattern TABLE_CHANGE = Pattern.compile(
			"\\b(DROP|ALTER)" + SPACE + "TABLE\\b|\\bCREATE" + SPACE + "(TRIGGER|UNIQUE)\\b", Pattern.CASE_INSENSITIVE);

	private static final Pattern SUPPORTED = Pattern.compile(
			"dolt_(?!conflicts_(?!resolve\\b))|active_branch|\\bAS\\s+OF\\b|\\bVACUUM\\b|" + TABLE_CHANGE,
			Pattern.CASE_INSENSITIVE);

	private final VersionedConnection connection;

	private final Procedures procedures;

	private final SystemTables tables;

	Interpreter(VersionedConnection connection) {
		this.connection = connection;
		this.procedures = new Procedures(connection);
		this.tables = new SystemTables(connection);
	}

	/**
	 * Return whether a statement has to be interpreted.
	 */
	boolean supports(String sql) {
		return !this.connection.past().isEmpty() || SUPPORTED.matcher(sql).find();
	}

	/**
	 * Return whether the only statement of a text changes a table, or creates a trigger
	 * or unique index, which takes several steps.
	 */
	boolean changesTable(String sql) {
		if (!TABLE_CHANGE.matcher(sql).find()) {
			return false;
		}
		SqlText text = SqlText.parse(sql);
		return text.has(0, "create", "trigger") || text.has(0, "create", "unique")
				|| (text.has(0, "drop", "table") || text.has(0, "alter", "table")) && text.tokens()
					.stream()
					.limit(text.tokens().size() - 1)
					.noneMatch((token) -> token.text().equals(";"));
	}

	Interpretation interpret(String sql, List<@Nullable Object> parameters) throws SQLException {
		SqlText text = SqlText.parse(sql);
		int first = text.has(0, "{") ? 1 : 0;
		if (text.has(0, "vacuum")) {
			TableChange.requireKeysForVacuum(this.connection.connection());
		}
		return text.has(first, "call") ? runCall(text, first + 1, parameters) : rewrite(text, parameters);
	}

	private Interpretation runCall(SqlText text, int index, List<@Nullable Object> parameters) throws SQLException {
		Map<String, @Nullable Object> row = this.procedures.call(SqlText.name(text.token(index)),
				arguments(text, index, parameters));
		if (row == null) {
			throw new SQLException(
					"There is no procedure " + text.tokens().get(index).text() + ": only the dolt_… procedures exist",
					"42000");
		}
		String columns = row.entrySet()
			.stream()
			.map((column) -> Literals.of(column.getValue()) + " AS " + column.getKey())
			.collect(Collectors.joining(", "));
		return new Interpretation(SqlParser.verbatim("SELECT " + columns), 0, true);
	}

	/**
	 * Return the arguments in parentheses after a name.
	 */
	private static List<@Nullable Object> arguments(SqlText text, int name, List<@Nullable Object> parameters)
			throws SQLException {
		List<@Nullable Object> arguments = new ArrayList<>();
		for (int i = name + 2; text.has(name + 1, "(") && !text.has(i, ")"); i++) {
			SqlToken token = text.token(i);
			if (text.parameter(i) > 0) {
				arguments.add(parameters.get(text.parameter(i) - 1));
			}
			else if (!token.text().equals(",")) {
				arguments.add(token.name());
			}
		}
		return arguments;
	}

	private Interpretation rewrite(SqlText text, List<@Nullable Object> parameters) throws SQLException {
		TextEdit edit = new TextEdit(text);
		putEarlierTables(edit, text);
		if (!text.has(0, "drop")
				&& text.tokens().stream().anyMatch((token) -> SqlText.name(token).startsWith("dolt_"))) {
			this.connection.versions().prepare();
		}
		for (int i = 0; i < text.tokens().size(); i++) {
			if (text.has(i, "drop", "table") || text.has(i, "alter", "table")) {
				beforeTableChange(text, text.has(i + 2, "if", "exists") ? i + 4 : i + 2);
			}
			else if (text.has(i, "main", ".") && (text.has(i + 3, "as", "of") || !this.connection.past().isEmpty())) {
				edit.replace(i, i + 1, "");
				i++;
			}
			else if (text.has(i, ";", "call")) {
				throw new SQLSyntaxErrorException("A procedure must be called by a statement of its own", "42000");
			}
			else if (text.has(i + 1, "as", "of") && (SqlText.isText(text.token(i + 3)) || text.parameter(i + 3) > 0)) {
				if (text.has(0, "create") && !text.has(1, "table") && !text.has(2, "table")) {
					throw new SQLSyntaxErrorException("A view or trigger can't contain AS OF: create a table", "42000");
				}
				SqlToken ref = text.token(i + 3);
				Object value = (text.parameter(i + 3) > 0) ? parameters.get(text.parameter(i + 3) - 1) : ref.name();
				edit.putTable(i, i + 3, this.connection.versions().rowsAt(text.token(i).name(), reference(value)));
				i += 3;
			}
			else if (SqlText.name(text.token(i)).startsWith("dolt_") || text.has(i, "active_branch", "(")) {
				i = putResult(edit, text, i, arguments(text, i, parameters));
			}
			else if (text.parameter(i) > 0) {
				edit.keepParameter(i);
			}
		}
		return edit.result();
	}

	/**
	 * Return a reference to a commit, which can also be a date and time.
	 */
	private static String reference(@Nullable Object value) {
		return (value instanceof Timestamp timestamp) ? timestamp.toInstant().toString()
				: (value instanceof Date date) ? Instant.ofEpochMilli(date.getTime()).toString()
						: (value instanceof OffsetDateTime date) ? date.toInstant().toString() : String.valueOf(value);
	}

	/**
	 * Replace a system table with its rows, or a function call with its value.
	 * @return the index of the last token of the table or call
	 */
	private int putResult(TextEdit edit, SqlText text, int index, List<@Nullable Object> arguments)
			throws SQLException {
		String name = SqlText.name(text.token(index));
		int last = text.has(index + 1, "(") ? text.indexOf(")", index) : index;
		String table = this.tables.query(name, arguments);
		Map<String, @Nullable Object> row = (table == null && last > index) ? this.procedures.call(name, arguments)
				: null;
		if (table != null && last > index) {
			edit.putTable(index, last, table);
		}
		else if (table != null) {
			edit.putTable(name, table);
			edit.replace(index, last, name);
		}
		else if (row != null) {
			edit.replace(index, last, Literals.of(row.values().iterator().next()));
		}
		return last;
	}

	/**
	 * Replace all tables and views with their earlier state, if the connection reads one.
	 */
	private void putEarlierTables(TextEdit edit, SqlText text) {
		for (SqlToken token : text.tokens()) {
			String query = this.connection.past().get(token.name());
			if (query != null && edit.putTable(token.name(), query)) {
				putEarlierTables(edit, SqlText.parse(query));
			}
		}
	}

	/**
	 * Save the rows of a table before its definition changes. This is not needed if only
	 * columns are added.
	 */
	private void beforeTableChange(SqlText text, int name) throws SQLException {
		int table = text.has(name + 1, ".") ? name + 2 : name;
		if (!text.has(table + 1, "add")) {
			TableChange.saveRows(this.connection.connection(), text.token(table).name());
		}
		int column = text.has(table + 2, "column") ? table + 3 : table + 2;
		if (text.has(table + 1, "rename") && text.has(column + 1, "to")) {
			TableChange.recordRename(this.connection.connection(), text.token(table).name(), text.token(column).name(),
					text.token(column + 2).name());
		}
	}

}
