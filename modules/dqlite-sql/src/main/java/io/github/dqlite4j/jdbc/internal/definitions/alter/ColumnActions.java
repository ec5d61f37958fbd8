package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ExistingRowErrors;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ParentKeys;
import io.github.dqlite4j.jdbc.internal.definitions.create.DependentViews;
import io.github.dqlite4j.jdbc.internal.definitions.create.SchemaLookup;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Adds, changes and drops columns.
 * <p>
 * {@code ALTER b SET NOT NULL} becomes SQLite's {@code ALTER COLUMN "b" SET NOT NULL}.
 * SQLite has nothing like {@code ALTER c TYPE bigint}, so that needs a new definition.
 */
final class ColumnActions {

	private static final Pattern BROKEN_VIEW = Pattern.compile("error in view (.*?) after drop column", Pattern.DOTALL);

	private static final Pattern LITERAL = Pattern.compile("-?[\\d.]++|'[^']*+'");

	private ColumnActions() {
	}

	/**
	 * Add a column.
	 */
	static void add(TableAlteration alteration, TableAction.AddColumn action) throws SQLException {
		TableDefinition.Column definition = Objects.requireNonNull(action.item().column());
		String name = definition.name();
		if (action.conditional() && alteration.draft().find(name) != null) {
			return;
		}
		if (alteration.draft().find(name) != null) {
			throw SqlErrors.syntax("duplicate column name: " + name + " in " + alteration.name(),
					SqlState.DUPLICATE_COLUMN);
		}
		if (definition.has(Kind.PRIMARY_KEY)) {
			ConstraintActions.requireNoPrimaryKey(alteration);
			Identities.moveToSequence(alteration);
		}
		keepViews(alteration, List.of(name));
		ColumnDraft column = alteration.translateColumn(action.item());
		TableDraft draft = alteration.draft();
		draft.add((action.position() != null) ? index(action.position(), draft) : draft.columns().size(), column);
		alteration.added(column);
		if (column.has(Kind.PRIMARY_KEY)) {
			column.setNotNull();
		}
		if (column.has(Kind.NOT_NULL) && !hasValue(column)
				&& alteration.catalog().hasRows(alteration.table().object())) {
			throw ExistingRowErrors.hasNulls(alteration.name(), name);
		}
		if (isAddable(column) && draft.columns().indexOf(column) == draft.columns().size() - 1) {
			alteration.shortcut("ADD COLUMN " + column,
					() -> ExistingRowErrors.ofCheck(alteration.name(), column.toString()));
		}
		else {
			alteration.needsNewDefinition();
		}
		checkKeys(alteration, column, hasValue(column));
	}

	private static void keepViews(TableAlteration alteration, List<String> columns) throws SQLException {
		new DependentViews(alteration.catalog(), alteration.table()).keep(columns);
	}

	private static boolean hasValue(ColumnDraft column) {
		String value = column.defaultValue();
		return value != null && !value.equalsIgnoreCase("NULL") || column.isGenerated() || column.has(Kind.PRIMARY_KEY);
	}

	/**
	 * Return whether SQLite can add a column to a table with rows.
	 */
	private static boolean isAddable(ColumnDraft column) {
		if (column.clauses().stream().anyMatch(Clause::judgesOnlyWrites)) {
			// SQLite would take the rows for some that it has accepted before
			return false;
		}
		if (column.clauses().stream().anyMatch(Clause::isKey) || column.isGenerated()) {
			Clause generated = column.clause(Kind.GENERATED);
			return generated != null && !generated.node().has(Constraint.Option.Kind.STORED)
					&& column.clauses().stream().noneMatch(Clause::isKey);
		}
		// only a literal is stored in the form of its column
		return !hasValue(column) || column.isConstantByDefault() && !column.has(Kind.FOREIGN_KEY)
				&& (!column.form().hasFunction() || LITERAL.matcher(String.valueOf(column.defaultValue())).matches());
	}

	private static void checkKeys(TableAlteration alteration, ColumnDraft column, boolean hasValues)
			throws SQLException {
		ParentKeys parents = new ParentKeys(alteration.catalog());
		for (ForeignKey key : alteration.draft().references()) {
			if (column.clauses().contains(key.clause())) {
				alteration.afterwards((session) -> {
					parents.checkDeclared(key);
					if (hasValues) {
						parents.requireRows(key, 0);
					}
				});
			}
		}
	}

	/**
	 * Drop a column with the constraints and indexes that use it. SQLite does the last
	 * step, because it knows whether a view or trigger needs the column.
	 */
	static void drop(TableAlteration alteration, String name, boolean cascade) throws SQLException {
		dropGeneratedFrom(alteration, name, cascade);
		ColumnDraft column = alteration.column(name);
		TableDraft draft = alteration.draft();
		if (draft.columns().size() == 1) {
			throw Refusals.unsupported("Dropping the last column of " + alteration.name(),
					"a table needs a column: add the new one first, or drop the table");
		}
		for (Clause clause : draft.clauses()) {
			boolean goesWithIt = column.clauses().contains(clause) && !clause.isKey()
					&& !ConstraintNames.numbersOthers(draft, column, clause);
			if (clause.uses(name) && !goesWithIt) {
				draft.remove(clause);
				alteration.needsNewDefinition();
			}
		}
		alteration.indexes().removeIf((index) -> StoredIndex.of(index).uses(name));
		if (cascade) {
			alteration.cascade();
		}
		alteration.apply();
		dropTimeTriggers(alteration, name, true);
		keepViews(alteration, List.of(name));
		dropItself(alteration, column, cascade);
		Identities.dropSequence(alteration, column);
	}

	private static void dropGeneratedFrom(TableAlteration alteration, String name, boolean cascade)
			throws SQLException {
		for (Clause clause : alteration.draft().clauses()) {
			Expression value = clause.is(Kind.GENERATED) ? clause.node().expression() : null;
			String other = (value != null && value.uses(name)) ? clause.columns().get(0) : name;
			if (!other.equalsIgnoreCase(name) && alteration.draft().find(other) != null) {
				if (!cascade) {
					throw SqlErrors.syntax(
							"The column " + other + " is generated from " + name + ". Drop that first, or add CASCADE",
							SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
				}
				drop(alteration, other, true);
			}
		}
	}

	private static void dropItself(TableAlteration alteration, ColumnDraft column, boolean cascade)
			throws SQLException {
		try {
			alteration.applyAnd("DROP COLUMN " + Quoting.name(column.name()));
		}
		catch (SQLSyntaxErrorException ex) {
			Matcher broken = BROKEN_VIEW.matcher(String.valueOf(ex.getMessage()));
			SchemaObject view = broken.find() ? alteration.catalog().named(new ObjectName("", broken.group(1))) : null;
			if (view == null) {
				throw ex;
			}
			dropView(alteration, view, column, cascade);
			dropItself(alteration, column, true);
		}
	}

	private static void dropView(TableAlteration alteration, SchemaObject view, ColumnDraft column, boolean cascade)
			throws SQLException {
		if (!cascade) {
			throw SqlErrors.syntax(
					"The column " + alteration.name() + "." + column.name() + " can't be dropped, because the view "
							+ view.name() + " needs it. Drop the view first, or add CASCADE",
					SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
		}
		Set<SchemaObject> views = alteration.catalog().viewsOf(view.name());
		views.add(view);
		alteration.session().executeStored(views.stream().map(SchemaObject::drop).toList());
	}

	/**
	 * Drop the triggers that set a column to the current time.
	 * @param all whether also those that the application has created by name
	 */
	private static void dropTimeTriggers(TableAlteration alteration, String column, boolean all) throws SQLException {
		for (SchemaObject trigger : alteration.table().triggers()) {
			TimeTrigger time = TimeTrigger.parse(trigger.sql());
			if (time != null && time.column().equalsIgnoreCase(column) && (all || time.isOfColumn())) {
				alteration.afterwards((session) -> session.executeStored(List.of(trigger.drop())));
			}
		}
	}

	/**
	 * Change the type of a column, and keep its clauses.
	 */
	static void setType(TableAlteration alteration, String name, TableAction.SetType change) throws SQLException {
		ColumnDraft column = alteration.columnToConvert(name);
		if (column.isGenerated() && OldDefinitions.asksAnew(change.type())) {
			alteration.translateAnew(column);
			return;
		}
		JsonKeyCollations.remove(alteration, column);
		String value = defaultFor(change.type().text(), column, alteration.session());
		if (EnumColumn.name(column.type()) != null && isEnum(alteration, change.type().text())) {
			// a label that is renamed gets its new default next
			value = null;
		}
		ColumnDraft translated = alteration.translateColumn(column,
				new ColumnForms(alteration, column).ofNewType(change.type())
						+ ((value != null) ? " DEFAULT " + value : ""));
		if (translated.has(Kind.DEFAULT)) {
			column.set(Kind.DEFAULT, translated.clause(Kind.DEFAULT));
		}
		keepCollation(column, translated, change.collated());
		if (change.using() == null) {
			new ColumnForms(alteration, column).requireNoLostDigits(translated);
		}
		takeType(alteration, column, translated, calculation(change, column, translated));
	}

	/**
	 * Return the default of a column as it is written for another type. As in PostgreSQL,
	 * a number is the one that was written, and a text in quotes has had the old type.
	 */
	private static @Nullable String defaultFor(String type, ColumnDraft column, SchemaSession session)
			throws SQLException {
		String value = column.defaultValue();
		if (value == null) {
			return null;
		}
		SqlType.Kind former = SqlType.declared(column.type()).kind();
		SqlType.Kind next = SqlType.declared(type).kind();
		if (former == SqlType.Kind.BOOLEAN && next == SqlType.Kind.TEXT) {
			return value.matches("(?i)true|1") ? "'true'" : value.matches("(?i)false|0") ? "'false'" : value;
		}
		if (former.isTemporal() && next != former && (next.isTemporal() || next == SqlType.Kind.TEXT)
				&& value.matches("'\\d[^']*'")) {
			String cast = "SELECT (" + value + "::" + TypeName.parse(column.type()).name() + ")::" + type;
			return Quoting.literal(session.query(cast).getFirst().getFirst());
		}
		return (former == SqlType.Kind.DECIMAL) ? value.replaceFirst("^'(-?[\\d.]+)'$", "$1") : value;
	}

	private static boolean isEnum(TableAlteration alteration, String type) throws SQLException {
		return SchemaLookup.of(alteration.session()).labels(Identifier.parse(type).text()) != null;
	}

	/**
	 * Return what follows USING, unless it only casts the column to its new, wider type.
	 */
	private static @Nullable String calculation(TableAction.SetType change, ColumnDraft column,
			ColumnDraft translated) {
		Expression using = change.using();
		return (using == null || TypeConversion.onlyCasts(using, column.name(), change.type().text())
				&& TypeConversion.isWider(column.markedType(), translated.markedType())) ? null : using.place().text();
	}

	/**
	 * A new type without COLLATE has the order of the database, as in PostgreSQL. But a
	 * text keeps a collation that ignores the case, which in MySQL is that of the table,
	 * and one without a collation stays so until it is converted.
	 */
	private static void keepCollation(ColumnDraft column, ColumnDraft translated, boolean collated) {
		if (collated || !DatabaseOrder.appliesTo(TypeName.parse(column.type()))
				|| !DatabaseOrder.appliesTo(TypeName.parse(translated.type()))) {
			return;
		}
		Clause own = column.clause(Kind.COLLATE);
		if (own == null || own.node().detail() instanceof Constraint.Collation collation
				&& !CollationNames.hasExactEquality(collation.name())) {
			translated.set(Kind.COLLATE, own);
		}
	}

	/**
	 * Give all texts a collation, as MySQL's CONVERT TO does.
	 * @param collation the clause
	 */
	static void setCollations(TableAlteration alteration, Constraint.Collation collation) throws SQLException {
		String clause = CollationNames.ignoresCase(collation.name())
				? Collations.ignoringCase(alteration.session().allHaveForms()) : Collations.stored(collation);
		for (ColumnDraft column : alteration.draft().columns()) {
			if (TypeConversion.isText(column.type()) && (!clause.isEmpty() || column.has(Kind.COLLATE))) {
				column.set(Kind.COLLATE, clause.isEmpty() ? null : Clause.of(column.name(), clause));
				alteration.retyped(column);
			}
		}
	}

	private static void takeType(TableAlteration alteration, ColumnDraft column, ColumnDraft translated,
			@Nullable String using) throws SQLException {
		DeclaredId id = DeclaredId.ofType(TypeName.parse(translated.type()));
		boolean isRowid = column == alteration.draft().rowidAlias();
		// SQLite's own rowid keeps its 64 bits
		boolean staysRowid = isRowid && (column.declared() == null || id == null)
				&& SqlType.declared(translated.type()).kind() == SqlType.Kind.INTEGER;
		boolean converts = using != null
				|| !staysRowid && !column.markedType().equalsIgnoreCase(translated.markedType())
						&& !TypeConversion.keepsValues(column.markedType(), translated.markedType());
		if (converts && SqlType.declared(column.type()).isWide()) {
			// both come back if the new type needs them
			alteration.draft()
				.constraints()
				.removeIf((clause) -> WideDecimals.isTrimCheck(clause.node(), column.name()));
			alteration.indexes().removeIf(SortIndexes::isSortIndex);
		}
		if (converts && !column.isGenerated()) {
			alteration.convert(column, (using != null) ? using : TypeConversion.value(column, translated.type()));
		}
		if (staysRowid) {
			Identities.setType(alteration, column, "bigint");
			return;
		}
		if (id != null && column.declared() != null) {
			Identities.setType(alteration, column, id.type());
		}
		else {
			if (isRowid) {
				column.setNotNull();
			}
			Identities.drop(alteration, column);
			column.takeType(translated);
			JsonKeyCollations.add(alteration, column);
			if (id != null && alteration.draft().isWholeKey(column) && alteration.draft().hasRowid()) {
				column.declare(id);
			}
		}
		alteration.retyped(column);
	}

	/**
	 * Give a column another definition. Its keys and checks stay.
	 */
	static void redefine(TableAlteration alteration, String name, TableAction.Redefine change) throws SQLException {
		ColumnDraft column = alteration.columnToConvert(name);
		JsonKeyCollations.remove(alteration, column);
		dropTimeTriggers(alteration, name, false);
		TableDraft draft = alteration.draft();
		TableDefinition.Column definition = change.definition();
		Place type = definition.type().place();
		String rest = new ColumnForms(alteration, column).ofNewDefinition(type)
				+ definition.place().part(type.end(), definition.place().end()).text();
		boolean addsKey = definition.has(Kind.PRIMARY_KEY);
		boolean isKey = ObjectName.areSame(draft.primaryColumns(), List.of(name));
		if (addsKey && !isKey) {
			ConstraintActions.requireNoPrimaryKey(alteration);
		}
		ColumnDraft translated = alteration.translateColumn(column, rest + ((isKey && !addsKey) ? " PRIMARY KEY" : ""));
		boolean notNull = translated.has(Kind.NOT_NULL) || addsKey || ObjectName.isAmong(name, draft.primaryColumns())
				|| change.keepsNotNull() && column.has(Kind.NOT_NULL) && !translated.has(Kind.NULL);
		if (translated.isIdentity()) {
			Identities.count(draft, column, translated);
			if (!isKey) {
				Objects.requireNonNull(draft.primaryKey()).rename("");
			}
		}
		else {
			Identities.drop(alteration, column);
			keepCollation(column, translated, definition.has(Kind.COLLATE));
			if (CitextColumn.isType(column.type()) && CitextColumn.isType(translated.type())
					&& !definition.has(Kind.COLLATE)) {
				translated.set(Kind.COLLATE, column.clause(Kind.COLLATE));
			}
			takeType(alteration, column, translated, null);
			column.set(Kind.DEFAULT, translated.clause(Kind.DEFAULT));
			column.set(Kind.GENERATED, translated.clause(Kind.GENERATED));
			if (definition.identity() != null) {
				DeclaredId id = translated.declared();
				if (id != null) {
					column.declare(id);
				}
				Identities.passRows(alteration, column);
			}
		}
		column.set(Kind.NOT_NULL, null);
		if (notNull) {
			column.setNotNull();
		}
		translated.clauses().stream().filter((clause) -> isNew(clause, draft)).forEach(column::add);
		checkKeys(alteration, translated, true);
		if (change.position() != null) {
			keepViews(alteration, List.of());
			draft.columns().remove(column);
			draft.columns().add(index(change.position(), draft), column);
		}
		alteration.needsNewDefinition();
	}

	private static boolean isNew(Clause clause, TableDraft draft) {
		return clause.is(Kind.CHECK) && !clause.isOfEnum() || clause.is(Kind.FOREIGN_KEY)
				|| clause.is(Kind.PRIMARY_KEY) && draft.primaryKey() == null
				|| clause.is(Kind.UNIQUE) && !draft.hasKey(clause.columns(), List.of());
	}

	/**
	 * Set or drop the default of a column. That of a serial column is its counter.
	 */
	static void setDefault(TableAlteration alteration, String name, @Nullable Expression value) throws SQLException {
		ColumnDraft column = alteration.column(name);
		Identities.release(alteration, column);
		Defaults.requireLabel(column.name(), value,
				EnumColumn.labels(Objects.requireNonNull(TableDefinition.Item.parse(column.toString()).column())));
		Clause clause = (value == null) ? null
				: alteration
					.translateColumn(column, TypeConversion.plainType(column) + " DEFAULT " + value.place().text())
					.clause(Kind.DEFAULT);
		if (clause != null || column.has(Kind.DEFAULT)) {
			column.set(Kind.DEFAULT, clause);
			alteration.needsNewDefinition();
		}
	}

	/**
	 * Make a column NOT NULL.
	 * @param conflict SQLite's conflict clause, or an empty text
	 */
	static void setNotNull(TableAlteration alteration, String name, String conflict) throws SQLException {
		ColumnDraft column = alteration.column(name);
		if (!column.has(Kind.NOT_NULL) || !conflict.isEmpty()) {
			column.set(Kind.NULL, null);
			column.set(Kind.NOT_NULL, Clause.of(name, "NOT NULL " + conflict));
			alteration.shortcut("ALTER COLUMN " + Quoting.name(column.name()) + " SET NOT NULL " + conflict,
					() -> ExistingRowErrors.hasNulls(alteration.name(), name));
		}
	}

	static void dropNotNull(TableAlteration alteration, String name) throws SQLException {
		ColumnDraft column = alteration.column(name);
		if (ObjectName.isAmong(name, alteration.draft().primaryColumns())) {
			throw SqlErrors.syntax("The column " + name + " must stay NOT NULL, because it is in the primary key of "
					+ alteration.name(), SqlState.INVALID_TABLE_DEFINITION);
		}
		if (column.has(Kind.NOT_NULL)) {
			column.set(Kind.NOT_NULL, null);
			alteration.shortcut("ALTER COLUMN " + Quoting.name(column.name()) + " DROP NOT NULL", null);
		}
	}

	private static int index(TableAction.Position position, TableDraft draft) throws SQLException {
		return position.other().isEmpty() ? 0
				: draft.columns().indexOf(draft.column(position.other())) + (position.behind() ? 1 : 0);
	}

}
