package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.StoredCalculations;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds the constraint that a message of SQLite is about, and describes its violation in
 * the words of PostgreSQL, which applications and libraries search for. For example,
 * {@code UNIQUE constraint failed: u.id} is
 * {@code duplicate key value violates unique constraint "u_pkey"}.
 */
public final class ViolatedConstraints {

	private static final Pattern MESSAGE = Pattern.compile("(UNIQUE|CHECK|NOT NULL) constraint failed: (.+) \\(\\d+\\)",
			Pattern.DOTALL);

	private static final Pattern INDEX = Pattern.compile("index '(.+)'");

	/**
	 * The name that Hibernate makes up for the index of a unique key. In PostgreSQL, it
	 * leaves that key without a name, except with {@code ddl-auto=update}. Our dialect
	 * then quotes it.
	 */
	private static final Pattern HASHED = Pattern.compile("UK[0-9a-y]{22,25}");

	private static final String DUPLICATE = "duplicate key value violates unique constraint ";

	/**
	 * Ends a long message, such as one with the program of a regular expression.
	 */
	private static final String CUT = "…";

	private static final int MAX_LENGTH = 63;

	private final StoredSchema catalog;

	/**
	 * Create a search in the schema of a connection.
	 */
	public ViolatedConstraints(SchemaSession session) {
		this.catalog = new StoredSchema(session);
	}

	/**
	 * Describe a violation other than that of a foreign key.
	 * @param message the engine's message with its code
	 * @param target the table that the statement writes
	 * @return the description, or {@code null} if no constraint fits
	 */
	public @Nullable String describe(String message, String target) throws SQLException {
		Matcher parts = MESSAGE.matcher(message);
		if (!parts.matches()) {
			return null;
		}
		String subject = parts.group(2);
		return switch (parts.group(1)) {
			case "UNIQUE" -> ofKey(subject);
			case "CHECK" ->
				subject.equals(Constraint.Reference.FULL_MATCH) ? ofFullMatch(target) : ofCheck(subject, target);
			default -> ofNull(subject, target);
		};
	}

	/**
	 * Return a message of SQLite with the condition of its CHECK as it was written.
	 */
	public static String readable(String message) {
		Matcher parts = MESSAGE.matcher(message);
		if (!parts.matches() || !parts.group(1).equals("CHECK")) {
			return message;
		}
		String subject = parts.group(2);
		return message.substring(0, parts.start(2))
				+ StoredCalculations.withoutDecimalTexts(subject.endsWith(CUT)
						? StoredExpression.shownWithoutEnd(subject) : StoredExpression.shown(subject))
				+ message.substring(parts.end(2));
	}

	private static String ofNull(String column, String target) {
		int dot = column.regionMatches(true, 0, target + ".", 0, target.length() + 1) ? target.length()
				: column.indexOf('.');
		return "null value in column " + quoted(column.substring(dot + 1)) + " of relation "
				+ quoted(column.substring(0, Math.max(dot, 0))) + " violates not-null constraint";
	}

	/**
	 * The subject is {@code t.a, t.b}, or the name of an index that has expressions.
	 */
	private @Nullable String ofKey(String subject) throws SQLException {
		Matcher named = INDEX.matcher(subject);
		if (named.matches()) {
			SchemaObject index = this.catalog.named(new ObjectName("", named.group(1).replace("''", "'")));
			if (index != null && SortIndexes.isSortIndex(index)) {
				String key = SortIndexes
					.keyOf(this.catalog.get(new ObjectName(index.schema(), index.table())), index.name())
					.orElse(null);
				return (key != null) ? ofKey(key) : null;
			}
			return (index != null) ? duplicateIn(index) : null;
		}
		List<SchemaObject> partial = new ArrayList<>();
		for (SchemaObject object : this.catalog.objects("instr(?, tbl_name || '.') = 1", subject)) {
			if (object.isPlainTable()) {
				for (Map.Entry<Clause, String> each : names(this.catalog, new TableDraft(object)).entrySet()) {
					if (each.getKey().isKey() && lists(subject, object, each.getKey().columns())) {
						return DUPLICATE + name(each.getValue());
					}
				}
			}
			else if (object.isUniqueIndex() && lists(subject, object, StoredIndex.of(object).columns())) {
				if (StoredIndex.of(object).tree().where() == null) {
					return duplicateIn(object);
				}
				partial.add(object);
			}
		}
		return (partial.size() == 1) ? DUPLICATE + nameOfIndex(partial.get(0))
				: oneOf(partial.stream().map(SchemaObject::name).toList());
	}

	private static boolean lists(String subject, SchemaObject object, List<String> columns) {
		return subject.equalsIgnoreCase(
				columns.stream().map((column) -> object.table() + "." + column).collect(Collectors.joining(", ")));
	}

	private static String duplicateIn(SchemaObject index) {
		return DUPLICATE + nameOfIndex(index) + (index.mark().equals(SchemaObject.DEFERRABLE)
				? ". Although it is DEFERRABLE, it is checked after each row here: to exchange values, give one of the rows an unused value first"
				: "");
	}

	private static String nameOfIndex(SchemaObject index) {
		if (index.name().startsWith(index.table() + ".")) {
			// it has got this prefix because its name was taken
			return name(index.name().substring(index.table().length() + 1));
		}
		boolean madeUp = HASHED.matcher(index.name()).matches() && index.sql().contains(" " + index.name() + " ");
		return !madeUp ? name(index.name()) : name(
				ConstraintNames.shortened(index.table(), String.join("_", StoredIndex.of(index).columns()), "key"),
				index.name());
	}

	private @Nullable String ofFullMatch(String target) throws SQLException {
		StoredTable table = this.catalog.find(new ObjectName("", target));
		if (table == null || !table.object().isPlainTable()) {
			return null;
		}
		Map<Clause, String> keys = names(this.catalog, new TableDraft(table.object()));
		keys.keySet().removeIf((clause) -> !clause.node().has(Constraint.Option.Kind.FULL_MATCH));
		List<String> found = List.copyOf(keys.values());
		return (found.size() != 1) ? oneOf(found)
				: "insert or update on table " + quoted(table.name()) + " violates foreign key constraint "
						+ name(found.get(0)) + ", which must be NULL in all of its columns or in none";
	}

	/**
	 * The subject is the name, or else the condition. A trigger or a cascade may have
	 * written another table than the target.
	 */
	private @Nullable String ofCheck(String subject, String target) throws SQLException {
		List<SchemaObject> tables = this.catalog.objects("type = 'table' AND instr(sql, ?)", beginning(subject));
		List<SchemaObject> own = tables.stream().filter((table) -> table.name().equalsIgnoreCase(target)).toList();
		String found = ofCheck(subject, own);
		return (found != null) ? found : ofCheck(subject, tables);
	}

	private @Nullable String ofCheck(String subject, List<SchemaObject> tables) throws SQLException {
		List<String> found = new ArrayList<>();
		String relation = "";
		for (SchemaObject table : tables.stream().filter(SchemaObject::isPlainTable).toList()) {
			TableDraft draft = new TableDraft(table);
			Map<Clause, String> names = names(this.catalog, draft);
			List<Clause> checks = checksReportedAs(subject, draft);
			if (checks.stream().anyMatch(names::containsKey)) {
				checks.forEach((check) -> found.add(names.getOrDefault(check, check.name())));
				relation = table.name();
			}
		}
		return (found.size() != 1) ? oneOf(found)
				: "new row for relation " + quoted(relation) + " violates check constraint " + name(found.get(0));
	}

	/**
	 * SQLite gives a check without a name the last name in its column, so that it reports
	 * {@code a INT CONSTRAINT uq UNIQUE CHECK (a > 0)} as {@code uq}. The first
	 * constraint of the table counts as a part of the last column.
	 */
	private static List<Clause> checksReportedAs(String subject, TableDraft table) {
		List<List<Clause>> groups = new ArrayList<>();
		table.columns().forEach((column) -> groups.add(new ArrayList<>(column.clauses())));
		for (Clause constraint : table.constraints()) {
			groups.get(groups.size() - 1).add(constraint);
			groups.add(new ArrayList<>());
		}
		List<Clause> checks = new ArrayList<>();
		for (List<Clause> group : groups) {
			String name = "";
			for (Clause clause : group) {
				name = clause.name().isEmpty() ? name : clause.name();
				if (clause.is(Kind.CHECK) && isReported(name.isEmpty() ? subjectOf(clause) : name, subject)) {
					checks.add(clause);
				}
			}
		}
		return checks;
	}

	private static boolean isReported(String check, String subject) {
		return subject.endsWith(CUT) ? check.startsWith(beginning(subject)) : check.equals(subject);
	}

	private static String beginning(String subject) {
		return subject.endsWith(CUT) ? subject.substring(0, subject.length() - CUT.length()) : subject;
	}

	/**
	 * SQLite unquotes a condition like a name, so that it reports {@code "n" > 0} as
	 * {@code n}.
	 */
	private static String subjectOf(Clause check) {
		String body = check.body();
		String condition = body.substring(body.indexOf('(') + 1, body.lastIndexOf(')')).strip();
		return ("\"'`[".indexOf(condition.charAt(0)) >= 0) ? new SqlTokens(condition).takeName() : condition;
	}

	static Map<Clause, String> names(StoredSchema catalog, TableDraft table) throws SQLException {
		return ConstraintNames.among(table,
				catalog.objects("type = 'table' AND instr(sql, ?)", "CONSTRAINT \"" + table.table().name()));
	}

	/**
	 * List constraints that can't be told apart. The names have no quotes, so that no
	 * library takes one for the answer.
	 */
	static @Nullable String oneOf(List<String> names) {
		return names.isEmpty() ? null : "it is among the constraints " + String.join(", ", names);
	}

	static String name(String name) {
		return name(name, name);
	}

	private static String name(String name, String stored) {
		String shown = quoted(name);
		return shown.equals('"' + stored + '"') ? shown : shown + " (" + stored + ")";
	}

	/**
	 * Fold a name as PostgreSQL folds one without quotes. A stored definition no longer
	 * tells whether it had some.
	 */
	static String quoted(String name) {
		return '"' + name.substring(0, Math.min(name.length(), MAX_LENGTH)).toLowerCase(Locale.ROOT) + '"';
	}

}
