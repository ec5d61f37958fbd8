package io.github.dqlite4j.jdbc.internal.translation.spellings;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.OtherSpellings;
import io.github.dqlite4j.jdbc.internal.schema.SpellingUses;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import org.jspecify.annotations.Nullable;

/**
 * Stores a text for a boolean, a UUID or a time in another form than the usual one where
 * its table {@linkplain SpellingUses tells spellings apart}. A key gets the spelling that
 * its parent or its twin already has.
 * <p>
 * For a unique boolean, the value {@code 'true'} becomes
 * {@code coalesce(…, (SELECT dqlite_key0 FROM … WHERE dqlite_key0 IN ('true', 't', …)), 1)},
 * so it collides with a stored {@code 't'}.
 */
public final class KeptSpellings {

	private final Context context;

	private final @Nullable Table table;

	private Map<String, List<String>> notes = byName();

	public KeptSpellings(Context context, @Nullable Table table) {
		this.context = context;
		this.table = context.isInSchema() ? null : table;
	}

	public static <T> Map<String, T> byName() {
		return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
	}

	private SpellingUses uses() {
		return Objects.requireNonNull(this.table).spellingUses();
	}

	/**
	 * Warn if stored SQL compares a written column with a text. No spelling then serves
	 * both that SQL and a query such as {@code WHERE active}.
	 */
	public void warnOfComparedTexts(Collection<String> written) {
		if (this.table != null) {
			written.forEach(uses()::warnOfComparedText);
		}
	}

	/**
	 * Return whether a value may be stored in another form than the usual one.
	 */
	public boolean concerns(Table.@Nullable Column column, Value value) {
		return this.table != null && column != null && !OtherSpellings.of(column.type().kind()).isEmpty()
				&& uses().isInKey(column.name()) && value.known() != null
				&& EqualSpellings.isOther(this.context, value.known(), column.type().kind());
	}

	/**
	 * Note a value of the current row.
	 * @param stored the SQL for its usual form
	 */
	public void note(Table.Column column, Value value, String stored) throws SQLException {
		if (concerns(column, value)) {
			List<String> others = new ArrayList<>(EqualSpellings.list(this.context, column.type(), value));
			others.remove(stored);
			this.notes.put(column.name(), others);
		}
	}

	/**
	 * Return the other spellings of the noted values by their columns, and begin the next
	 * row.
	 */
	public Map<String, List<String>> takeNotes() {
		Map<String, List<String>> taken = this.notes;
		this.notes = byName();
		return taken;
	}

	/**
	 * Give the noted values of a row the spellings that its keys have.
	 * @param row the SQL of each assigned column
	 * @param others what {@link #takeNotes} has returned
	 * @param target the name under which an update sees the other columns; {@code null}
	 * for an insert
	 */
	public void adopt(Map<String, String> row, Map<String, List<String>> others, @Nullable String target)
			throws SQLException {
		others.keySet().removeIf((name) -> !row.containsKey(name));
		if (this.table == null || others.isEmpty()) {
			return;
		}
		Map<String, String> usual = byName();
		for (Table.Column column : this.table.columns()) {
			if (uses().isInKey(column.name())) {
				usual.put(column.name(), row.containsKey(column.name()) ? row.get(column.name())
						: (target != null) ? old(target, column.name()) : defaultOf(column));
			}
		}
		others.values().removeIf(List::isEmpty);
		Search search = new Search(row, usual, others);
		for (SpellingUses.Key key : uses().keys()) {
			search.adopt(key.columns(), this.table, key);
		}
		for (Constraint key : this.table.foreignKeys()) {
			Table parent = key.columns().stream().anyMatch(others::containsKey)
					? this.context.table(null, key.reference().parent().text()) : null;
			if (parent != null) {
				search.adopt(key.columns(), parent, new SpellingUses.Key(
						key.reference().targets().isEmpty() ? parent.key(null) : key.reference().targets(), null));
			}
		}
	}

	private static String old(String target, String column) {
		return Quoting.identifier(target) + "." + Quoting.identifier(column);
	}

	/**
	 * The engine takes a name in a default for a text.
	 */
	private static String defaultOf(Table.Column column) throws SQLException {
		String sql = Objects.requireNonNullElse(column.defaultValue(), "NULL");
		return (StatementParser.expression(sql) instanceof Expression.Name name
				&& Stream.of("TRUE", "FALSE", "CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP")
					.noneMatch(name::isWord)) ? Quoting.literal(name.name()) : sql;
	}

	/**
	 * Looks for the keys of a row.
	 *
	 * @param row gets the SQL that finds them
	 * @param usual the SQL of all columns in keys
	 * @param others that of the other spellings of some
	 */
	private record Search(Map<String, String> row, Map<String, String> usual, Map<String, List<String>> others) {

		void adopt(List<String> columns, Table owner, SpellingUses.Key key) {
			if (columns.size() != key.columns().size() || columns.stream().noneMatch(this.others::containsKey)) {
				return;
			}
			// under names of their own, the columns of the key hide none that a value
			// uses
			StringJoiner rows = new StringJoiner(", ", " FROM (SELECT ", " FROM " + Quoting.identifier(owner.name())
					+ ((key.condition() != null) ? " WHERE " + key.condition() : "") + ") WHERE ");
			StringJoiner same = new StringJoiner(" AND ");
			StringJoiner equal = new StringJoiner(" AND ");
			boolean several = columns.stream().filter(this.others::containsKey).count() > 1;
			for (int i = 0; i < columns.size(); i++) {
				String value = this.usual.get(columns.get(i));
				List<String> spellings = this.others.getOrDefault(columns.get(i), List.of());
				String test = "dqlite_key" + i + " = +(" + value + ")";
				rows.add(Quoting.identifier(key.columns().get(i)) + " AS dqlite_key" + i);
				same.add(test);
				equal.add(spellings.isEmpty() ? test : "dqlite_key" + i + " IN (" + (several ? value + ", " : "")
						+ String.join(", ", spellings) + ")");
			}
			for (int i = 0; i < columns.size(); i++) {
				String name = columns.get(i);
				if (this.others.containsKey(name)) {
					// a row that exists in two spellings is met in its usual one
					String select = "(SELECT dqlite_key" + i + rows;
					this.row.put(name,
							"coalesce(" + select + same + "), " + select + equal + "), " + this.row.get(name) + ")");
				}
			}
		}

	}

}
