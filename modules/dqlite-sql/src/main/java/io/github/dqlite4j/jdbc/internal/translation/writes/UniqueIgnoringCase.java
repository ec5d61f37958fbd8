package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.values.Cases;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Extends an older unique index on SQLite's {@code lower} or {@code upper} of a column
 * beyond ASCII. A write first looks for a row that the index does not take for equal,
 * although it is. A new index has {@code dqlite_lower}, and needs none of this.
 * <p>
 * In an INSERT, the value {@code 'Ä'} becomes
 * {@code CASE WHEN EXISTS (SELECT … dqlite_spellings(…) …) … END}, which finds a stored
 * {@code 'ä'}.
 * <p>
 * With row locks, that query misses the rows of open transactions. So a write first locks
 * its folded key, and the next writer of that key looks only when the first has ended.
 */
final class UniqueIgnoringCase {

	private static final long BEYOND_ADVISORY_KEYS = 1L << 40;

	private final Context context;

	private final @Nullable Table table;

	private final List<Statement.Index> indexes = new ArrayList<>();

	/**
	 * The literals of this statement, which can't see its own rows, by their folded form.
	 */
	private final Map<List<String>, String> literals = new HashMap<>();

	UniqueIgnoringCase(Context context, @Nullable Table table) {
		this.context = context;
		this.table = table;
		if (table != null && context.backend().hasTextFunctions()) {
			for (Statement.Index index : table.indexes()) {
				if (index.unique() && terms(index).stream().anyMatch((term) -> folded(term) != null)
						&& terms(index).stream()
							.allMatch((term) -> term instanceof Expression.Name || folded(term) != null)) {
					this.indexes.add(index);
				}
			}
		}
	}

	private static List<Expression> terms(Statement.Index index) {
		return index.terms().stream().map(Expression::bare).toList();
	}

	private static Expression.@Nullable Name folded(Expression term) {
		return (term instanceof Expression.Call call && (call.name().equals("LOWER") || call.name().equals("UPPER"))
				&& call.arguments().size() == 1 && call.arguments().get(0).bare() instanceof Expression.Name name)
						? name : null;
	}

	private static String column(Expression term) {
		return Objects.requireNonNullElseGet(folded(term), () -> (Expression.Name) term).name();
	}

	boolean applies() {
		return !this.indexes.isEmpty();
	}

	/**
	 * Put the checks into the values of a row.
	 * @param row the SQL of the values that are written, by column
	 * @param target the name of the row that is changed, or {@code null} for a new one
	 */
	void guard(Map<String, String> row, @Nullable String target) throws SQLException {
		Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		values.putAll(row);
		for (Statement.Index index : this.indexes) {
			List<String> columns = columns(index);
			String written = columns.stream().filter(values::containsKey).findFirst().orElse(null);
			if (written != null) {
				String message = "UNIQUE constraint failed: index '" + index.name() + "'";
				if (target == null) {
					requireNew(index, values, message);
				}
				row.put(written, "CASE WHEN " + conflict(index, columns, values, target) + " THEN dqlite_fail('23505', "
						+ Quoting.literal(message) + ") ELSE " + row.get(written) + " END");
			}
		}
	}

	/**
	 * Return the columns of the terms and of the condition.
	 */
	private List<String> columns(Statement.Index index) {
		List<String> names = new ArrayList<>(terms(index).stream().map(UniqueIgnoringCase::column).toList());
		if (index.where() != null) {
			SqlTokens.all(index.where().place().text()).forEach((token) -> names.add(token.name()));
		}
		return names.stream()
			.map(Objects.requireNonNull(this.table)::column)
			.filter(Objects::nonNull)
			.map(Table.Column::name)
			.distinct()
			.toList();
	}

	private void requireNew(Statement.Index index, Map<String, String> values, String message) throws SQLException {
		List<String> key = new ArrayList<>(List.of(index.name()));
		StringBuilder beyondAscii = new StringBuilder();
		for (Expression term : terms(index)) {
			if (!(StatementParser
				.expression(values.getOrDefault(column(term), "NULL")) instanceof Expression.Literal literal)
					|| literal.kind() == Expression.Literal.Kind.NULL) {
				return;
			}
			String text = literal.value();
			key.add(!(term instanceof Expression.Call call) ? text
					: call.name().equals("LOWER") ? Cases.lower(text) : Cases.upper(text));
			beyondAscii.append(text.replaceAll("\\p{ASCII}", ""));
		}
		String earlier = this.literals.putIfAbsent(key, beyondAscii.toString());
		if (earlier == null || earlier.contentEquals(beyondAscii)) {
			return;
		}
		Expression condition = index.where();
		if (condition == null) {
			throw new SQLIntegrityConstraintViolationException(message, SqlState.UNIQUE_VIOLATION);
		}
		this.context.findings()
			.doubt("Two rows differ only in the case of letters that the index " + index.name() + " does not know",
					condition.place(), "insert them in statements of their own");
	}

	private String conflict(Statement.Index index, List<String> columns, Map<String, String> values,
			@Nullable String target) {
		Table written = Objects.requireNonNull(this.table);
		String old = (target != null) ? Quoting.identifier(target) + "." : null;
		List<String> row = new ArrayList<>();
		List<String> changes = new ArrayList<>();
		for (String column : columns) {
			String name = Quoting.identifier(column);
			String omitted = (old != null) ? old + name : Objects.requireNonNull(written.column(column)).defaultValue();
			row.add(values.getOrDefault(column, String.valueOf(omitted)) + " AS " + name);
			changes.add("dqlite_new." + name + " IS NOT " + old + name);
		}
		List<String> equal = new ArrayList<>();
		List<String> missed = new ArrayList<>();
		List<String> same = new ArrayList<>();
		for (Expression term : terms(index)) {
			String name = Quoting.identifier(column(term));
			if (term instanceof Expression.Call call) {
				String function = call.name().toLowerCase(Locale.ROOT);
				String text = "dqlite_" + function + "(dqlite_new." + name + ")";
				equal.add(CaseFolding.spellings(function, function + "(dqlite_old." + name + ")", text));
				equal.add("dqlite_" + function + "(dqlite_old." + name + ") = " + text);
				missed.add(function + "(dqlite_old." + name + ") <> " + function + "(dqlite_new." + name + ")");
				same.add(function + "(dqlite_old." + name + ") = " + function + "(dqlite_new." + name + ")");
			}
			else {
				equal.add("dqlite_old." + name + " = dqlite_new." + name);
				same.add("dqlite_old." + name + " = dqlite_new." + name);
			}
		}
		equal.add("(" + String.join(" OR ", missed) + ")");
		if (old != null) {
			// rows that were both there before may still be changed
			equal.add("(" + String.join(" OR ", changes) + ")");
			equal.add(otherRow(written, columns.get(0), old));
		}
		String partial = (index.where() != null) ? "(" + index.where().place().withoutQualifiers() + ") AND " : "";
		String stored = " FROM " + Quoting.identifier(written.name()) + " AS dqlite_old WHERE " + partial;
		String twin = "EXISTS (SELECT 1" + stored + String.join(" AND ", equal) + ")";
		if (this.context.target().rowLocks()) {
			if (written.hasRowid() && written.column("_rowid_") == null) {
				// another transaction may be removing the twin
				twin = "(SELECT dqlite_lock_row('SHARE', 'WAIT', " + Quoting.literal(written.name())
						+ ", dqlite_old._rowid_)" + stored + String.join(" AND ", equal) + ")";
			}
			// a key that the index already has keeps its twins out by itself
			twin = "CASE WHEN iif(EXISTS (SELECT 1" + stored + String.join(" AND ", same) + "), 1, " + lock(index)
					+ ") THEN " + twin + " END";
		}
		return "EXISTS (SELECT 1 FROM (SELECT " + String.join(", ", row) + ") AS dqlite_new WHERE " + partial + twin
				+ ")";
	}

	/**
	 * Return the call that locks the key of the new row. It is NULL if a part of the key
	 * is. An advisory lock with two numbers has 32 bits in each, so it never names this
	 * key.
	 */
	private static String lock(Statement.Index index) {
		StringJoiner key = new StringJoiner(" || ',' || ");
		for (Expression term : terms(index)) {
			String value = "dqlite_new." + Quoting.identifier(column(term));
			// values that any affinity or collation takes for equal must have one text
			key.add((term instanceof Expression.Call call)
					? "dqlite_" + call.name().toLowerCase(Locale.ROOT) + "(" + value + ")"
					: "iif(%1$s = CAST(%1$s AS NUMERIC), CAST(%1$s || '' AS NUMERIC), lower(rtrim(%1$s)))"
						.formatted(value));
		}
		return "dqlite_lock_key('UPDATE', 'WAIT', " + (BEYOND_ADVISORY_KEYS + index.name().hashCode())
				+ ", dqlite_hash_key(" + key + ", 0))";
	}

	private static String otherRow(Table table, String column, String old) {
		String key = table.hasRowid() ? "_rowid_" : Quoting.identifier(column);
		return "dqlite_old." + key + " IS NOT " + old + key;
	}

}
