package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.StoredValues;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.TimeRules;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.spellings.KeptSpellings;
import io.github.dqlite4j.jdbc.internal.translation.text.PaddedTexts;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.values.Difference;

/**
 * Stores values in the columns of a table.
 * <p>
 * SQLite ignores the scale and length of a column. So for a {@code NUMERIC(9,2)},
 * {@code SET price = 1.005} becomes {@code SET price = 1.01}.
 */
public final class Assignments {

	private final Context context;

	private final @Nullable Table table;

	private final KeptSpellings spellings;

	public Assignments(Context context, @Nullable Table table) {
		this.context = context;
		this.table = table;
		this.spellings = new KeptSpellings(context, table);
	}

	KeptSpellings spellings() {
		return this.spellings;
	}

	Table.@Nullable Column column(String name) {
		return (this.table != null) ? this.table.column(name) : null;
	}

	/**
	 * Return the SQL that stores an expression. A bare parameter is converted when it is
	 * bound, so that one translation serves values of all types.
	 */
	String sql(Table.@Nullable Column column, Expression expression, Expressions expressions) throws SQLException {
		if (column != null && isDefault(expression)) {
			return defaultSql(column);
		}
		if (!(expression instanceof Expression.Parameter parameter)) {
			return sql(column, expressions.toStore(expression, (column != null) ? column.type() : SqlType.UNKNOWN));
		}
		if (column == null) {
			return parameter.place().text();
		}
		Value given = Value.of(parameter.place().text(), Kind.UNKNOWN)
			.knownAs(new Value.Known(parameter.number(), null));
		this.context.timeRules().note(given, column);
		String sql = this.context.slots()
			.add(new Slot(parameter.number(), conversion(column), needsValue(column) ? column.fullName() : null));
		this.spellings.note(column, given, sql);
		return sql;
	}

	/**
	 * Return the SQL that stores a result column of a query.
	 * @param index its position, or -1 if that is not known
	 */
	String sql(Table.@Nullable Column column, Value value, Query query, int index) throws SQLException {
		return sql(column, (index < 0) ? value
				: value.from(value.origin().inResult(this.context.analysis().of(query).row().at(index))));
	}

	String sql(Table.@Nullable Column column, Value given) throws SQLException {
		Value value = (column != null && column.type().kind().isTemporal()) ? time(given, column) : given;
		if (column == null) {
			ArrayValues.refuse(value, "A view or an unknown column that is given");
			return DecimalSql.loose(this.context, value);
		}
		if (value.is(Kind.TEXT) && value.known() != null && FormlessType.of(column) instanceof FormlessType type
				&& type.isMapped()) {
			value = value.derived(this.context.derive(value, conversion(column)));
		}
		this.context.timeRules().note(value, column);
		TimeRules.requireSameRule(value, column);
		if (value.known() != null && PaddedTexts.isPadded(column)) {
			notePadding(column, value.known().literal());
		}
		if (value.known() == null || value.known().parameter() > 0) {
			PaddedTexts.noteUnseenValues(column);
		}

		if (value.column() == null && column.declaredType().equalsIgnoreCase("BINARY(16)")
				&& (value.origin().node() instanceof Expression.Literal && value.is(Kind.BINARY)
						|| value.origin().node() instanceof Expression.Call call && call.name().equals("UNHEX"))) {
			requireNoKey(column);
		}
		// a key may hold the literal as it is written
		Value written = (value != given && given.known() != null) ? value.knownAs(given.known()) : value;
		String sql = ArrayValues.stored(this.context, value, writtenType(column), column.fullName());
		this.spellings.note(column, written, sql);
		if (!needsValue(column) || value.known() != null && value.known().literal() != null
				|| value.origin().node() instanceof Expression.Call call && call.name().equals("NEXTVAL")) {
			return sql;
		}
		if (value.is(Kind.NULL) && value.known() != null && value.known().parameter() == 0) {
			throw Slot.nullInKey(column.fullName());
		}
		String message = Slot.nullMessage(column.fullName());
		// for the rowid, any engine would make up a value
		return isRowId(column)
				? "coalesce(" + sql + ", " + this.context.backend().failure(SqlState.NOT_NULL_VIOLATION, message) + ")"
				: this.context.backend().required(sql, SqlState.NOT_NULL_VIOLATION, message);
	}

	/**
	 * Scripts for MySQL write a UUID as 16 bytes, and the driver stores a Java one as its
	 * text. Keys and joins would tell them apart.
	 */
	private void requireNoKey(Table.Column column) throws SQLException {
		if (column.use() != Table.Use.NONE || parentOf(column) != null) {
			throw Unsupported.of(
					"A literal of bytes for the key " + column.fullName() + ", where a UUID is stored as its text,",
					"Write the text of the UUID, or declare a column for other bytes as BYTEA");
		}
	}

	/**
	 * Return the type in which a column is written. One without a form takes that of the
	 * column that it refers to, because the engine compares what is stored.
	 */
	private SqlType writtenType(Table.Column column) throws SQLException {
		SqlType type = column.type();
		boolean mayDiffer = type.form() == StoredForm.NONE
				&& (type.kind() == Kind.TEXT || column.lacksForm(StoredForm.REAL));
		Table.Column parent = mayDiffer ? parentOf(column) : null;
		return (parent != null && parent.type().form().isSimple() && parent.type().kind() == type.kind())
				? type.withForm(parent.type().form()) : type;
	}

	private Table.@Nullable Column parentOf(Table.Column column) throws SQLException {
		for (Constraint key : (this.table != null) ? this.table.foreignKeys() : List.<Constraint>of()) {
			for (int i = 0; i < key.columns().size(); i++) {
				if (key.columns().get(i).equalsIgnoreCase(column.name())
						&& key.detail() instanceof Constraint.Reference reference
						&& this.context.table(null, reference.parent().text()) instanceof Table parent) {
					List<String> targets = reference.parentColumns().isEmpty() ? parent.key(null)
							: reference.parentColumns().stream().map(Identifier::text).toList();
					return (i < targets.size()) ? parent.column(targets.get(i)) : null;
				}
			}
		}
		return null;
	}

	private Slot.Conversion conversion(Table.Column column) throws SQLException {
		StoredValues stored = new StoredValues(writtenType(column), column.fullName(), true);

		if (column.type().kind() == Kind.BOOLEAN) {
			return (value) -> withoutCode(column, value, stored.apply(value));
		}
		if (FormlessType.of(column) instanceof FormlessType type && type.isMapped()) {
			return (value) -> stored.apply(FormlessType.withoutBareNumber(column, value));
		}
		if (column.lacksForm(StoredForm.INET) || column.lacksForm(StoredForm.CIDR)) {
			return (value) -> {
				if (value instanceof byte[]) {
					Difference.ADDRESS_AS_BYTES.appliesTo(column.fullName());
				}
				return stored.apply(value);
			};
		}
		return !PaddedTexts.isPadded(column) ? stored : (value) -> {
			notePadding(column, value);
			return stored.apply(value);
		};
	}

	/**
	 * Refuse a code such as {@code Y} for a boolean. A converter that binds it would read
	 * 1, take that for false, and store false with its next update.
	 */
	private static @Nullable Object withoutCode(Table.Column column, Object value, @Nullable Object stored)
			throws SQLException {
		if (TypedText.plain(value) instanceof String text && stored instanceof Long
				&& !text.strip().matches("[tf01]|(?i)true|false")) {
			throw SqlErrors.syntax(
					"The String '" + text + "' for the boolean " + column.fullName() + " would be read back as "
							+ stored + ". Bind a boolean, and remove a converter if there is one",
					SqlState.DATATYPE_MISMATCH);
		}
		return stored;
	}

	private static void notePadding(Table.Column column, @Nullable Object value) {
		if (value instanceof String text && (text.length() < column.type().size() || text.endsWith(" "))) {
			Difference.PADDING.appliesTo(column.fullName());
		}
	}

	static boolean isDefault(Expression expression) {
		return expression instanceof Expression.Name name && name.isWord("DEFAULT");
	}

	/**
	 * Return the value of a column's default, or {@code null} if the parser can't read
	 * it.
	 */
	@Nullable Value defaultValue(Table.Column column) throws SQLException {
		String sql = Objects.requireNonNullElse(column.defaultValue(), "NULL");
		Expression expression = StatementParser.expression(DialectRewriter.expression(sql));
		return (expression != null) ? new Expressions(this.context, new Scope()).orArray(expression) : null;
	}

	String defaultSql(Table.Column column) throws SQLException {
		Value value = defaultValue(column);
		if (value != null && value.is(Kind.NULL) && this.table != null && this.table.isNumbered(column)) {
			return value.sql();
		}
		return (value != null) ? sql(column, value) : String.valueOf(column.defaultValue());
	}

	/**
	 * Refuse a value for a column that is GENERATED ALWAYS AS IDENTITY.
	 * @param remedy what the statement can do instead
	 */
	void requireWritable(Table.@Nullable Column column, String remedy) throws SQLException {
		if (column != null && this.table != null && this.table.isAlwaysGenerated(column)) {
			throw SqlErrors.syntax("The column " + column.fullName()
					+ " is GENERATED ALWAYS AS IDENTITY, so it can't be given a value. " + remedy
					+ ", or declare it as GENERATED BY DEFAULT", SqlState.GENERATED_ALWAYS);
		}
	}

	/**
	 * Refuse what an UPDATE can't assign to an identity. The engine only counts for new
	 * rows.
	 */
	private void requireUpdatable(Table.@Nullable Column column, @Nullable Expression value) throws SQLException {
		if (value == null || !isDefault(value)) {
			requireWritable(column, "Leave it out of SET");
		}
		else if (column != null && this.table != null && this.table.isNumbered(column)) {
			throw Unsupported.of("SET " + column.name() + " = DEFAULT for the generated key of " + column.table(),
					"Lock the row with SELECT … FOR UPDATE, insert it anew, and delete the old one");
		}
	}

	boolean isRowId(Table.Column column) {
		return this.table != null && column.name().equals(this.table.rowidAlias());
	}

	boolean needsValue(Table.Column column) {
		return column.nullableKey();
	}

	/**
	 * Translate the assignments of an UPDATE.
	 * @param target the name of the changed table in the statement
	 */
	public void put(Splice text, List<Statement.Assignment> assignments, String target, Scope scope)
			throws SQLException {
		Expressions expressions = new Expressions(this.context, scope);
		Map<String, Expression> places = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (Statement.Assignment assignment : assignments) {
			List<String> names = assignment.columns();
			this.spellings.warnOfComparedTexts(names);
			List<Expression> items = (names.size() > 1 && assignment.value() instanceof Expression.Group row)
					? row.items() : List.of(assignment.value());
			for (int i = 0; i < names.size(); i++) {
				requireUpdatable(column(names.get(i)), (items.size() == names.size()) ? items.get(i) : null);
			}
			if (items.size() == names.size()) {
				for (int i = 0; i < items.size(); i++) {
					Expression earlier = places.put(names.get(i), items.get(i));
					String replaced = values.put(names.get(i), sql(column(names.get(i)), items.get(i), expressions));
					if (earlier != null && replaced != null) {
						text.put(earlier, replaced);
					}
				}
			}
			else if (assignment.value() instanceof Expression.Subquery subquery) {
				TranslatedQuery rows = TranslatedQuery.of(this.context, subquery.query(), scope);
				text.put(subquery.query().place(),
						rows.asOneRow(rows.write((index, value) -> sql(
								(index >= 0 && index < names.size()) ? column(names.get(index)) : null, value,
								subquery.query(), index))));
			}
			else {
				expressions.put(text, assignment.value());
			}
		}
		this.spellings.adopt(values, this.spellings.takeNotes(), target);
		new UniqueIgnoringCase(this.context, this.table).guard(values, target);
		SearchingTriggers searches = new SearchingTriggers(this.context, this.table, "UPDATE");
		values.replaceAll((name, sql) -> searches.locking(sql));
		for (TimeTrigger trigger : (this.table != null) ? this.table.timeTriggers() : List.<TimeTrigger>of()) {
			values.computeIfPresent(trigger.column(), (name, sql) -> ClockSql.ofRepeatableStatement(this.context, sql));
		}
		values.forEach((name, sql) -> text.put(Objects.requireNonNull(places.get(name)), sql));
		if (!assignments.isEmpty() && this.table != null && !this.table.timeTriggers().isEmpty()) {
			Set<String> assigned = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			assignments.forEach((assignment) -> assigned.addAll(assignment.columns()));
			text.put(assignments.get(assignments.size() - 1).value().place().behind(),
					new TimeTriggerColumns(this.context, this.table).assignments(assigned, values, target));
		}
	}

	/**
	 * Return a literal for a column of times in the standard spelling, and warn of one
	 * that could not be read from there. A number can, and words are left to
	 * {@code Coercions}.
	 */
	private Value time(Value given, Table.Column column) throws SQLException {
		Value value = TimeLiterals.standard(given);
		String text = value.text();
		// an earlier release may have stored such a default
		if (text != null && !TimeLiterals.isReadable(text) && !column.type().copied()
				&& !text.strip()
					.matches("(?i)-?infinity|epoch|today|tomorrow|yesterday|now(\\(\\))?|-?\\d++(\\.\\d++)?")
				&& !isDefault(text, column)) {
			new TimeValue(text).stored(column.type().kind(), -1, column.fullName());
			this.context.findings()
				.doubt("A text that is no valid date or time is stored in " + column.fullName(), new Place("", 0, 0),
						"write NULL, or a date such as 2026-11-21");
		}
		return value;
	}

	private static boolean isDefault(String text, Table.Column column) throws SQLException {
		Expression stored = StatementParser
			.expression(DialectRewriter.expression(String.valueOf(column.defaultValue())));
		return stored != null && stored.walk()
			.stream()
			.anyMatch((part) -> part instanceof Expression.Literal literal && literal.value().equals(text));
	}

}
