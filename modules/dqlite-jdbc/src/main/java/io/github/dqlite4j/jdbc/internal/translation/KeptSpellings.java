package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.columns.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.columns.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.columns.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import org.jspecify.annotations.Nullable;

/**
 * Stores a text for a boolean, a UUID or a time in another form than the usual one where
 * a constraint needs that. Keys compare spellings, so a row gets the one that its parent
 * or its twin already has. A CHECK may demand the spelling of the statement.
 */
final class KeptSpellings {

	/**
	 * In one statement. Each is a subquery, and the engine's time grows with their
	 * square.
	 */
	private static final int MOST_SEARCHES = 2000;

	private static final Set<String> ABOUT_SPELLING = Set.of("DATETIME", "TIME", "STRFTIME", "LENGTH", "UPPER",
			"TYPEOF", "GLOB", "LIKE");

	private final Context context;

	private final @Nullable Table table;

	/**
	 * The values of the current row that are not in the stored form, by their columns.
	 */
	private final Map<String, Value> written = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private int searches;

	KeptSpellings(Context context, @Nullable Table table) {
		this.context = context;
		this.table = context.isDefinition() ? null : table;
	}

	/**
	 * Return whether the SQL that stores a value may get a subquery.
	 */
	boolean concerns(Table.@Nullable Column column, Value value) {
		if (this.table == null || column == null || OtherSpellings.of(column.type().kind()).isEmpty()) {
			return false;
		}
		boolean inKey = Stream
			.concat(this.table.keys().stream(),
					this.table.foreignKeys().stream().map(TableDefinition.ForeignKey::columns))
			.flatMap(List::stream)
			.anyMatch(column.name()::equalsIgnoreCase);
		if (!inKey && checks(this.table, column).isEmpty()) {
			return false;
		}
		return (value.known() != null) ? this.context.isOtherSpelling(value.known(), column.type().kind())
				: !this.context.isStrict() && (value.is(Kind.TEXT) || value.is(Kind.UNKNOWN)
						|| value.is(Kind.TIME) && value.column() == null || value.is(Form.SPELLED));
	}

	/**
	 * Note a value of the current row.
	 * @param stored the SQL for its usual form
	 * @return that, or the SQL for the value as it is written if a CHECK of its spelling
	 * refuses the usual form
	 */
	String note(Table.Column column, Value value, String stored) {
		if (this.table == null || !concerns(column, value)) {
			return stored;
		}
		this.written.put(column.name(), value);
		List<String> checks = checks(this.table, column);
		String name = Quoting.identifier(column.name());
		return checks.isEmpty() ? stored
				: "iif((SELECT NOT ((" + String.join(") AND (", checks) + ")) FROM (SELECT " + stored + " AS " + name
						+ ") AS " + Quoting.identifier(column.table()) + "), " + value.sql() + ", " + stored + ")";
	}

	/**
	 * Return the conditions that are only about the spelling of a column. Another
	 * spelling must not be a way around any other.
	 */
	private List<String> checks(Table owner, Table.Column column) {
		return this.context.isStrict() ? List.of() : owner.checks().stream().filter((check) -> {
			List<SqlToken> tokens = SqlTokens.all(check);
			List<Table.Column> used = owner.columns()
				.stream()
				.filter((each) -> tokens.stream()
					.anyMatch((token) -> token.type() != SqlToken.Type.LITERAL
							&& token.name().equalsIgnoreCase(each.name())))
				.toList();
			return used.equals(List.of(column))
					&& tokens.stream()
						.noneMatch((token) -> token.is('<') || token.is('>') || token.is('!') || token.is("BETWEEN")
								|| token.is("NOT"))
					&& tokens.stream()
						.anyMatch((token) -> ABOUT_SPELLING.stream().anyMatch(token::is)
								|| token.type() == SqlToken.Type.LITERAL && column.type().kind() == Kind.BOOLEAN);
		}).toList();
	}

	boolean hasNotes() {
		return !this.written.isEmpty();
	}

	/**
	 * Give the noted values of a row the spellings that its keys have, and begin the next
	 * row.
	 * @param row the SQL of each assigned column
	 * @param target the name under which an update sees the other columns; {@code null}
	 * for an insert
	 */
	void adopt(Map<String, String> row, @Nullable String target) throws SQLException {
		if (this.table == null || this.written.isEmpty()) {
			return;
		}
		Map<String, String> usual = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (Table.Column column : this.table.columns()) {
			String omitted = (target != null) ? Quoting.identifier(target) + "." + Quoting.identifier(column.name())
					: "NULL";
			usual.put(column.name(), row.getOrDefault(column.name(), omitted));
		}
		for (List<String> key : this.table.keys()) {
			adopt(row, usual, key, this.table, key);
		}
		for (TableDefinition.ForeignKey key : this.table.foreignKeys()) {
			Table parent = key.columns().stream().anyMatch(this.written::containsKey)
					? this.context.table(null, key.parent()) : null;
			if (parent != null) {
				adopt(row, usual, key.columns(), parent,
						key.parentColumns().isEmpty() ? parent.key(null) : key.parentColumns());
			}
		}
		this.written.clear();
	}

	private void adopt(Map<String, String> row, Map<String, String> usual, List<String> columns, Table owner,
			List<String> key) throws SQLException {
		if (columns.size() != key.size() || columns.stream().noneMatch(this.written::containsKey)
				|| this.searches++ >= MOST_SEARCHES) {
			return;
		}
		// under names of their own, the columns of the key hide none that a value uses
		StringJoiner renamed = new StringJoiner(", ", " FROM (SELECT ",
				" FROM " + Quoting.identifier(owner.name()) + ")");
		StringJoiner equal = new StringJoiner(" AND ", " WHERE ", "");
		for (int i = 0; i < key.size(); i++) {
			renamed.add(Quoting.identifier(key.get(i)) + " AS dqlite_key" + i);
			equal.add("dqlite_key" + i + " IN (" + spellings(columns.get(i), String.valueOf(usual.get(columns.get(i))))
					+ ")");
		}
		for (int i = 0; i < key.size(); i++) {
			String name = columns.get(i);
			if (this.written.containsKey(name) && row.containsKey(name)) {
				// a row that exists in two spellings is met in its usual one
				row.put(name,
						"coalesce((SELECT dqlite_key" + i + " FROM (SELECT *, dqlite_key" + i + " = " + usual.get(name)
								+ " AS dqlite_usual" + renamed + equal + ") ORDER BY dqlite_usual DESC), "
								+ row.get(name) + ")");
			}
		}
	}

	private String spellings(String name, String usual) throws SQLException {
		Value value = this.written.get(name);
		Table.Column column = Objects.requireNonNull(this.table).column(name);
		if (value == null || column == null) {
			return "+(" + usual + ")";
		}
		return usual + ", "
				+ ((value.known() != null) ? EqualSpellings.list(this.context, column.type(), value) : value.sql());
	}

}
