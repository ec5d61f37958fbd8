package io.github.dqlite4j.jdbc.internal.alter;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.columns.SqlType;
import io.github.dqlite4j.jdbc.internal.stored.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.TableDefinition;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Adds, changes and drops columns.
 */
final class ColumnActions {

	private static final Pattern BROKEN_VIEW = Pattern.compile("error in view (.*?) after drop column", Pattern.DOTALL);

	private static final Pattern COUNTING = Pattern.compile("(SMALL|BIG)?SERIAL\\d?|IDENTITY|AUTO_INCREMENT",
			Pattern.CASE_INSENSITIVE);

	private ColumnActions() {
	}

	/**
	 * Add a column.
	 * @param place where it goes, or {@code null} for the end
	 */
	static void add(Alteration alteration, String definition, @Nullable Place place) throws SQLException {
		String name = new SqlTokens(definition).takeName();
		if (alteration.draft().find(name) != null) {
			throw SqlExceptions.syntax("duplicate column name: " + name + " in " + alteration.name(), "42701");
		}
		if (declaresPrimaryKey(definition)) {
			ConstraintActions.requireNoPrimaryKey(alteration);
			Identities.moveToSequence(alteration);
		}
		Draft translated = alteration.translate(definition, null);
		Column column = translated.columns().get(translated.columns().size() - 1);
		Draft draft = alteration.draft();
		draft.columns().add((place != null) ? place.index(draft) : draft.columns().size(), column);
		draft.constraints().addAll(translated.constraints());
		alteration.added(column);
		if (column.has(Clause.PRIMARY_KEY)) {
			column.setNotNull();
		}
		if (column.has(Clause.NOT_NULL) && !hasValue(column)
				&& alteration.catalog().hasRows(alteration.table().object())) {
			throw Violations.hasNulls(alteration.name(), name);
		}
		if (isAddable(column) && translated.constraints().isEmpty()
				&& draft.columns().indexOf(column) == draft.columns().size() - 1) {
			alteration.shortcut("ADD COLUMN " + column, () -> Violations.ofCheck(alteration.name(), column.toString()));
		}
		else {
			alteration.needsRebuild();
		}
		checkKeys(alteration, column, hasValue(column));
	}

	private static boolean declaresPrimaryKey(String definition) {
		return TableDefinition.parse("CREATE TABLE t (" + definition + ")")
			.keys()
			.stream()
			.anyMatch(TableDefinition.Key::primary);
	}

	/**
	 * Return whether a column, as the application writes it, gives all rows one value.
	 */
	static boolean isConstant(String definition) {
		String sql = "CREATE TABLE t (" + definition + ")";
		SqlTokens tokens = new SqlTokens(definition);
		tokens.next();
		return !isCounting(tokens.takeRest()) && TableDefinition.parse(sql)
			.columns()
			.stream()
			.allMatch((column) -> new Column(column, sql).isConstantByDefault());
	}

	private static boolean isCounting(String clauses) {
		return SqlTokens.all(clauses).stream().anyMatch((token) -> COUNTING.matcher(token.text()).matches());
	}

	private static boolean hasValue(Column column) {
		String value = column.defaultValue();
		return value != null && !value.equalsIgnoreCase("NULL") || column.isGenerated()
				|| column.has(Clause.PRIMARY_KEY);
	}

	/**
	 * Return whether SQLite can add a column to a table with rows.
	 */
	private static boolean isAddable(Column column) {
		if (column.clauses().stream().anyMatch(Clause::isKey) || column.isGenerated()) {
			Clause generated = column.clause("GENERATED");
			return generated != null && !generated.body().toUpperCase(Locale.ROOT).endsWith("STORED")
					&& column.clauses().stream().noneMatch(Clause::isKey);
		}
		return !hasValue(column) || column.isConstantByDefault() && !column.has(Clause.FOREIGN_KEY);
	}

	private static void checkKeys(Alteration alteration, Column column, boolean hasValues) throws SQLException {
		Parents parents = new Parents(alteration.catalog());
		for (Reference key : alteration.draft().references()) {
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
	static void drop(Alteration alteration, String name, boolean cascade) throws SQLException {
		Column column = alteration.column(name);
		Draft draft = alteration.draft();
		for (Clause clause : draft.clauses()) {
			boolean goesWithIt = column.clauses().contains(clause) && !clause.isKey();
			if (clause.uses(name) && !goesWithIt) {
				draft.remove(clause);
				alteration.needsRebuild();
			}
		}
		alteration.indexes().removeIf((index) -> Name.occursIn(name, index.terms()));
		if (cascade) {
			alteration.cascade();
		}
		alteration.apply();
		dropTimeTriggers(alteration, name, true);
		dropItself(alteration, column, cascade);
		Identities.dropSequence(alteration, column);
	}

	private static void dropItself(Alteration alteration, Column column, boolean cascade) throws SQLException {
		try {
			alteration.applyAnd("DROP COLUMN " + Quoting.name(column.name()));
		}
		catch (SQLSyntaxErrorException ex) {
			Matcher broken = BROKEN_VIEW.matcher(String.valueOf(ex.getMessage()));
			SchemaObject view = broken.find() ? alteration.catalog().named(new Name("", broken.group(1))) : null;
			if (view == null) {
				throw ex;
			}
			if (!cascade) {
				throw new SQLSyntaxErrorException(ex.getMessage() + ". Drop the view first, or add CASCADE", "2BP01",
						ex);
			}
			Set<SchemaObject> views = alteration.catalog().viewsOf(view.name());
			views.add(view);
			alteration.session().executeStored(views.stream().map(SchemaObject::drop).toList());
			dropItself(alteration, column, true);
		}
	}

	/**
	 * Drop the triggers that set a column to the current time.
	 * @param all whether also those that the application has created by name
	 */
	private static void dropTimeTriggers(Alteration alteration, String column, boolean all) throws SQLException {
		for (SchemaObject trigger : alteration.table().triggers()) {
			TimeTrigger time = TimeTrigger.parse(trigger.sql());
			if (time != null && time.column().equalsIgnoreCase(column) && (all || time.isOfColumn())) {
				alteration.afterwards((session) -> session.executeStored(List.of(trigger.drop())));
			}
		}
	}

	/**
	 * Change the type of a column, and keep its clauses.
	 * @param using the new value, or {@code null} to convert the old one
	 */
	static void setType(Alteration alteration, String name, String type, @Nullable String using) throws SQLException {
		Column column = alteration.columnToConvert(name);
		String value = column.defaultValue();
		Column translated = alteration.translateColumn(
				Quoting.name(column.name()) + " " + type + ((value != null) ? " DEFAULT " + value : ""), column);
		if (translated.has(Clause.DEFAULT)) {
			column.set(Clause.DEFAULT, translated.clause(Clause.DEFAULT));
		}
		keepCollation(column, translated, type);
		takeType(alteration, column, translated, using);
	}

	/**
	 * A text keeps its collation unless the new type names one. In MySQL, it is that of
	 * the table.
	 */
	private static void keepCollation(Column column, Column translated, String written) throws SQLException {
		if (!translated.has("COLLATE") && SqlTokens.all(written).stream().noneMatch((token) -> token.is("COLLATE"))
				&& !column.type().equalsIgnoreCase("citext") && Conversion.isText(translated.type())) {
			translated.set("COLLATE", column.clause("COLLATE"));
		}
	}

	/**
	 * Give all texts a collation, as MySQL's CONVERT TO does.
	 * @param collation the clause
	 */
	static void setCollations(Alteration alteration, String collation) throws SQLException {
		Clause clause = alteration.translateColumn("c TEXT " + collation, null).clause("COLLATE");
		for (Column column : alteration.draft().columns()) {
			if (Conversion.isText(column.type()) && (clause != null || column.has("COLLATE"))) {
				column.set("COLLATE", (clause != null) ? Clause.of(column.name(), clause.body()) : null);
				alteration.needsRebuild();
			}
		}
	}

	private static void takeType(Alteration alteration, Column column, Column translated, @Nullable String using)
			throws SQLException {
		boolean staysRowid = column == alteration.draft().rowidAlias()
				&& Conversion.typeOf(translated.type()).kind() == SqlType.Kind.INTEGER;
		boolean converts = using != null || !staysRowid && !column.type().equalsIgnoreCase(translated.type());
		if (converts && !column.isGenerated()) {
			alteration.convert(column, (using != null) ? using : Conversion.value(column, translated.type()));
		}
		if (!staysRowid) {
			if (column == alteration.draft().rowidAlias()) {
				column.setNotNull();
			}
			Identities.drop(alteration, column);
			column.takeType(translated);
			alteration.needsRebuild();
		}
	}

	/**
	 * Give a column another definition. Its keys and checks stay.
	 * @param rest what follows the name
	 * @param keepsNotNull whether it stays NOT NULL unless it says NULL, as in H2
	 * @param place where it moves to, or {@code null}
	 */
	static void redefine(Alteration alteration, String name, String rest, boolean keepsNotNull, @Nullable Place place)
			throws SQLException {
		Column column = alteration.columnToConvert(name);
		dropTimeTriggers(alteration, name, false);
		Draft draft = alteration.draft();
		String definition = Quoting.name(column.name()) + " " + rest;
		boolean addsKey = declaresPrimaryKey(definition);
		boolean isKey = Name.areSame(draft.primaryColumns(), List.of(name));
		if (addsKey && !isKey) {
			ConstraintActions.requireNoPrimaryKey(alteration);
		}
		Column translated = alteration.translateColumn(definition + ((isKey && !addsKey) ? " PRIMARY KEY" : ""),
				column);
		boolean notNull = translated.has(Clause.NOT_NULL) || addsKey || Name.isAmong(name, draft.primaryColumns())
				|| keepsNotNull && column.has(Clause.NOT_NULL) && !translated.has("NULL");
		if (translated.isIdentity()) {
			Identities.count(draft, column, translated);
			if (!isKey) {
				Objects.requireNonNull(draft.primaryKey()).rename("");
			}
		}
		else {
			Identities.drop(alteration, column);
			keepCollation(column, translated, rest);
			takeType(alteration, column, translated, null);
			column.set(Clause.DEFAULT, translated.clause(Clause.DEFAULT));
			column.set("GENERATED", translated.clause("GENERATED"));
			if (isCounting(rest)) {
				Identities.passRows(alteration, column);
			}
		}
		column.set(Clause.NOT_NULL, null);
		if (notNull) {
			column.setNotNull();
		}
		translated.clauses().stream().filter((clause) -> isNew(clause, draft)).forEach(column::add);
		checkKeys(alteration, translated, true);
		if (place != null) {
			draft.columns().remove(column);
			draft.columns().add(place.index(draft), column);
		}
		alteration.needsRebuild();
	}

	private static boolean isNew(Clause clause, Draft draft) {
		return clause.is(Clause.CHECK) && !clause.isOfEnum() || clause.is(Clause.FOREIGN_KEY)
				|| clause.is(Clause.PRIMARY_KEY) && draft.primaryKey() == null
				|| clause.is(Clause.UNIQUE) && !draft.hasKey(clause.columns(), List.of());
	}

	/**
	 * Set or drop the default of a column. That of a serial column is its counter.
	 */
	static void setDefault(Alteration alteration, String name, @Nullable String value) throws SQLException {
		Column column = alteration.column(name);
		Identities.release(alteration, column);
		Clause clause = (value == null) ? null
				: alteration.translateColumn(
						Quoting.name(column.name()) + " " + Conversion.plainType(column) + " DEFAULT " + value, column)
					.clause(Clause.DEFAULT);
		if (clause != null || column.has(Clause.DEFAULT)) {
			column.set(Clause.DEFAULT, clause);
			alteration.needsRebuild();
		}
	}

	/**
	 * Make a column NOT NULL.
	 * @param conflict SQLite's conflict clause, or an empty text
	 */
	static void setNotNull(Alteration alteration, String name, String conflict) throws SQLException {
		Column column = alteration.column(name);
		if (!column.has(Clause.NOT_NULL) || !conflict.isEmpty()) {
			column.set("NULL", null);
			column.set(Clause.NOT_NULL, Clause.of(name, "NOT NULL " + conflict));
			alteration.shortcut("ALTER COLUMN " + Quoting.name(column.name()) + " SET NOT NULL " + conflict,
					() -> Violations.hasNulls(alteration.name(), name));
		}
	}

	static void dropNotNull(Alteration alteration, String name) throws SQLException {
		Column column = alteration.column(name);
		if (alteration.session().isStrict() && Name.isAmong(name, alteration.draft().primaryColumns())) {
			throw SqlExceptions.syntax("The column " + name
					+ " must stay NOT NULL, because it is in the primary key of " + alteration.name(), "42P16");
		}
		if (column.has(Clause.NOT_NULL)) {
			column.set(Clause.NOT_NULL, null);
			alteration.shortcut("ALTER COLUMN " + Quoting.name(column.name()) + " DROP NOT NULL", null);
		}
	}

	/**
	 * Where MySQL and H2 put a column.
	 *
	 * @param other the column beside it; empty for the first place
	 * @param behind whether it comes after that
	 */
	record Place(String other, boolean behind) {

		int index(Draft draft) throws SQLException {
			return this.other.isEmpty() ? 0 : draft.columns().indexOf(draft.column(this.other)) + (this.behind ? 1 : 0);
		}

	}

}
