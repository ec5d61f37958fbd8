package io.github.dqlite4j.jdbc.internal.definitions.create;

import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Collations;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.CurrentTime;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Defaults;
import io.github.dqlite4j.jdbc.internal.definitions.clauses.Edits;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.EnumArrayColumn;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.KnownTypes;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TypeName;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;

/**
 * Translates the definition of one column. What SQLite understands stays as it is
 * written.
 * <p>
 * {@code tags text[]} becomes {@code tags JSON_ARRAY_OF_TEXT}.
 */
final class DialectColumn {

	private static final Set<String> IGNORING_CASE = Set.of("CITEXT", "VARCHAR_IGNORECASE");

	private static final Pattern SIZE = Pattern.compile("(\\d++)\\s*+([KMG])?+\\s*+(?:CHAR|CHARACTERS|BYTE|OCTETS)?+",
			Pattern.CASE_INSENSITIVE);

	private final TableDefinition.Column column;

	private final TableContext table;

	private final Edits edits;

	private final String name;

	private final TypeName type;

	/**
	 * What it declares, unless it is a stored column that has the comment already.
	 */
	private final @Nullable DeclaredId id;

	/**
	 * The clauses to put at the end.
	 */
	private final List<String> added = new ArrayList<>();

	/**
	 * Whether the last key was a foreign one, to which SQLite applies a DEFERRABLE.
	 */
	private boolean refers;

	/**
	 * Whether it keeps a COLLATE that it was written with.
	 */
	private boolean collated;

	/**
	 * The options of the sequence for a column that counts and is not the primary key.
	 */
	private @Nullable String sequenceOptions;

	DialectColumn(TableDefinition.Column column, TableContext table) {
		this.column = column;
		this.table = table;
		this.edits = new Edits(column.place());
		this.name = column.name();
		this.type = column.type();
		this.id = (DeclaredId.of(column) == null) ? DeclaredId.written(column) : null;
	}

	String translate() throws SQLException {
		this.edits.quote(this.column.identifier());
		if (!this.type.place().isEmpty()) {
			putType(storedType());
		}
		for (Constraint clause : this.column.constraints()) {
			if (clause.detail() instanceof Constraint.Key key && DialectConstraint.becomesIndex(clause, key)) {
				DialectConstraint.addIndex(clause, key, this.table);
				this.edits.remove(clause.place());
				continue;
			}
			DialectConstraint.label(clause, this.edits);
			translate(clause);
			DialectConstraint.options(clause, this.edits, this.refers);
		}
		String collation = this.collated ? "" : impliedCollation();
		if (!collation.isEmpty()) {
			this.added.add(0, collation);
		}
		if (this.sequenceOptions != null) {
			String sequence = this.table.surroundings().freeSequenceName(this.table.name() + "_" + this.name + "_seq");
			this.table.before()
				.add("CREATE SEQUENCE " + Quoting.name(sequence) + ((this.id != null) ? " AS " + this.id.type() : "")
						+ " " + this.sequenceOptions + " OWNED BY " + Quoting.name(this.table.name()) + ".rowid");
			this.added.add(0, (this.column.notNull() ? "" : "NOT NULL ") + "DEFAULT " + Defaults.nextValue(sequence));
		}
		return this.edits.text() + this.added.stream().map((clause) -> " " + clause).collect(Collectors.joining());
	}

	/**
	 * Put the type, with the mark of its {@link StoredForm} unless a comment has decided
	 * on that.
	 */
	private void putType(String stored) throws SQLException {
		Place place = this.type.place();
		StoredForm form = StoredForm.ofType(stored);
		String comment = StoredForm.commentBefore(place);
		boolean marked = (comment != null) ? comment.equals(StoredForm.MARK)
				: form != StoredForm.NONE && this.table.surroundings().gives(form);
		int start = (comment != null) ? place.sql().lastIndexOf(comment, place.start()) : place.start();
		this.edits.replace(place.part(start, place.end()), withDeclaration(marked ? form.marked(stored) : stored));
	}

	/**
	 * Return the collation that its type, its table or its database gives it, or an empty
	 * text.
	 */
	private String impliedCollation() throws SQLException {
		if (IGNORING_CASE.contains(this.type.name())) {
			return ignoringCase();
		}
		if (!DatabaseOrder.appliesTo(this.type) || !EnumColumn.labels(this.column).isEmpty()) {
			return "";
		}
		if (!this.table.collation().isEmpty()) {
			return this.table.collation().equals(Collations.IGNORING_CASE) ? ignoringCase() : this.table.collation();
		}
		return (this.table.takesOrder() && this.table.surroundings().sortsAlphabetically()) ? DatabaseOrder.MARK : "";
	}

	private String ignoringCase() throws SQLException {
		return Collations.ignoringCase(this.table.surroundings().knowsAllCases());
	}

	/**
	 * In PostgreSQL, a {@code citext} ignores the case under each collation.
	 */
	private void translateCollation(Constraint clause, Constraint.Collation collation) throws SQLException {
		String stored = CollationNames.ignoresCase(collation.name()) ? ignoringCase() : Collations.stored(collation);
		if (IGNORING_CASE.contains(this.type.name()) && CollationNames.isForeign(collation.name())) {
			if (CollationNames.isByCodePoint(collation.name())) {
				throw Unsupported.of("The collation " + collation.name() + " of the CITEXT " + this.name,
						"Remove it, or declare TEXT");
			}
			stored = "";
		}
		this.collated = !stored.isEmpty();
		replace(clause.main(), stored);
	}

	/**
	 * Put the {@link DeclaredId} before the type of a key or an identity, and make the
	 * key the rowid. A key with SQLite's AUTOINCREMENT keeps SQLite's meaning.
	 */
	private String withDeclaration(String stored) {
		if (this.id == null) {
			return stored;
		}
		if (!this.table.isOnlyKey(this.name)) {
			return this.id.isGenerated() ? this.id.comment(false) + " " + stored : stored;
		}
		if (!this.table.allowsRowId() || this.table.hasCounter() || this.column.generated() != null) {
			return stored;
		}
		return this.id.comment(true) + " " + (this.id.isGenerated() ? stored : "INTEGER");
	}

	private String storedType() throws SQLException {
		if (isArray()) {
			return arrayType();
		}
		String ofSerial = this.type.ofSerial();
		if (ofSerial != null) {
			return serialType(ofSerial);
		}
		String custom = customName();
		List<String> labels = (custom != null) ? this.table.surroundings().labels(custom) : this.type.labels();
		if (labels != null && (custom != null || !labels.isEmpty())) {
			Defaults.requireLabel(this.name, this.column.defaultValue(), labels);
			this.added.add(EnumColumn.check((custom != null) ? custom : this.name, this.name, labels));
			return EnumColumn.type(custom);
		}
		if (this.type.isUnsigned() && !this.table.isOnlyKey(this.name)) {
			this.added.add("CHECK (" + Quoting.identifier(this.name) + " >= 0)");
		}
		String stored = KnownTypes.stored(this.type);
		if (stored != null) {
			return stored;
		}
		String plain = plainType();
		if (this.type.name().contains("CHAR") && SqlType.declared(plain).size() == 0) {
			throw SqlErrors.data(
					"The type " + plain + " of " + this.name + " has no room. Give it a length of at least 1",
					SqlState.INVALID_PARAMETER_VALUE);
		}
		if (KnownTypes.isUnknown(plain) && this.table.surroundings().createsTable()) {
			throw SqlErrors.syntax(
					"The type " + plain + " of " + this.table.name() + "." + this.name
							+ " is unknown. Correct its name, create it before with CREATE TYPE, or declare TEXT",
					SqlState.UNDEFINED_OBJECT);
		}
		String json = JsonColumns.keepingText(plain);
		if (!json.equals(plain)) {
			return json;
		}
		boolean widens = WideDecimals.isNarrow(plain) && this.column.identity() == null
				&& this.table.surroundings().widensDecimals();
		return widens ? WideDecimals.widened(plain) : plain;
	}

	/**
	 * SQLite accepts {@code text array} as the name of a type, and stores any value. That
	 * stays so for elements that an array can't have.
	 */
	private boolean isArray() throws SQLException {
		if (!isWrittenWithWord()) {
			return this.type.array();
		}
		String words = this.type.name();
		return ArrayType.ofElements(words.substring(0, words.lastIndexOf(' '))) != null || !elementLabels().isEmpty();
	}

	private boolean isWrittenWithWord() {
		return !this.type.irregular() && this.type.name().endsWith(" ARRAY");
	}

	private String arrayType() throws SQLException {
		for (Constraint clause : this.column.constraints()) {
			if (clause.detail() instanceof Constraint.Collation collation
					&& (CollationNames.ignoresCase(collation.name()) || !CollationNames.isForeign(collation.name()))) {
				throw Refusals.unsupported("A collation of the array " + this.name, "remove it");
			}
		}
		String element = EnumArrayColumn.elementName(this.type.place().text());
		List<String> labels = elementLabels();
		if (element != null && !this.table.surroundings().createsTable()) {
			// the table is translated again once the enums can be looked up
			return ArrayType.ofEnum(labels).declaration();
		}
		if (element != null && !labels.isEmpty()) {
			EnumArrayColumn.requireCountable(element, labels);
			this.added.add(EnumArrayColumn.check(element, this.name, labels));
			return ArrayType.ofEnum(labels).declaration();
		}
		return ArrayType.written(this.type.place().text()).declaration();
	}

	private List<String> elementLabels() throws SQLException {
		String element = EnumArrayColumn.elementName(this.type.place().text());
		List<String> labels = (element != null) ? this.table.surroundings().labels(element) : null;
		return (labels != null) ? labels : List.of();
	}

	/**
	 * Return the name of the type if only CREATE TYPE can have defined it, or else
	 * {@code null}.
	 */
	private @Nullable String customName() {
		List<SqlToken> words = this.type.words();
		boolean custom = words.size() == 1 && !this.type.hasSize() && !this.type.name().endsWith("_TEXT")
				&& (CatalogType.named(this.type.name()) == null || words.get(0).text().startsWith("\""));
		return custom ? words.get(0).name() : null;
	}

	/**
	 * Return the type for SQLite, which allows only numbers in parentheses, and nothing
	 * behind them.
	 */
	private String plainType() throws SQLException {
		String written = this.type.place().text();
		if (this.type.name().equals("SET") && this.type.hasSize()) {
			throw Refusals.unsupported("The array " + Place.shown(this.name + " " + written),
					"declare it as text[], or store the values as the rows of another table");
		}
		if (this.type.words().stream().anyMatch((word) -> word.is("TO"))) {
			throw Refusals.unsupported("The type " + Place.shown(written),
					"an interval has no fields: declare INTERVAL, or keep a number of seconds");
		}
		List<String> arguments = this.type.arguments().stream().map(Place::text).toList();
		List<String> sizes = arguments.stream()
			.filter((size) -> !size.equalsIgnoreCase("MAX"))
			.map(DialectColumn::size)
			.toList();
		if (!this.type.irregular() && sizes.equals(arguments)) {
			return written;
		}
		return this.type.wordsWithoutSign().stream().map(SqlToken::text).collect(Collectors.joining(" "))
				+ ((this.type.isUnsigned() && this.type.name().contains("INT")) ? " unsigned" : "")
				+ (sizes.isEmpty() ? "" : "(" + String.join(", ", sizes) + ")");
	}

	private static String size(String argument) {
		Matcher size = SIZE.matcher(argument);
		if (!size.matches()) {
			return argument;
		}
		int power = (size.group(2) != null) ? "KMG".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1 : 0;
		return (power == 0) ? size.group(1) : new BigInteger(size.group(1)).shiftLeft(10 * power).toString();
	}

	private String serialType(String ofValues) throws SQLException {
		if (this.table.isOnlyKey(this.name)) {
			return plainType() + (this.type.hasSize() ? "" : firstId());
		}
		if (this.type.name().equals("IDENTITY") && this.table.primaryKey().isEmpty()) {
			// H2 makes it the primary key
			return plainType() + " PRIMARY KEY";
		}
		takeSequence(this.column.identity());
		return ofValues;
	}

	private String firstId() {
		String first = this.table.firstId();
		return first.matches("[01]?") ? "" : "(START WITH " + first + ")";
	}

	private void takeSequence(Constraint.@Nullable Identity identity) {
		List<SequenceCommand.Clause> options = (identity != null) ? identity.options() : null;
		this.sequenceOptions = (options == null || options.isEmpty()) ? firstId().replaceAll("[()]", "")
				: options.stream().map(SequenceCommand.Clause::written).collect(Collectors.joining(" "));
	}

	private void translate(Constraint clause) throws SQLException {
		Expression value = clause.expression();
		if (clause.kind() == Constraint.Kind.DEFAULT) {
			translateDefault(value);
		}
		else if (clause.kind() == Constraint.Kind.ON_UPDATE && value != null) {
			addTrigger(value);
			this.edits.remove(clause.main());
		}
		else if (clause.detail() instanceof Constraint.Reference reference) {
			this.refers = true;
			DialectConstraint.reference(reference, this.edits);
		}
		else if (clause.detail() instanceof Constraint.Collation collation) {
			translateCollation(clause, collation);
		}
		else if (clause.detail() instanceof Constraint.Identity identity) {
			translateIdentity(identity);
		}
		else if (clause.detail() instanceof Constraint.Key key) {
			this.refers = false;
			translateKey(clause, key);
		}
	}

	private void replace(Place place, String clause) {
		if (clause.isEmpty()) {
			this.edits.remove(place);
		}
		else {
			this.edits.replace(place, clause);
		}
	}

	private void translateDefault(@Nullable Expression value) throws SQLException {
		if (value == null) {
			throw defaultOnNull();
		}
		if (!value.place().isEmpty()) {
			String stored = Defaults.stored(value, this.type);
			if (Defaults.isBareWord(stored) && !Collations.isText(this.type) && !this.type.place().isEmpty()) {
				throw Unsupported.of("The bare word " + stored + " as the default of " + this.name,
						"Write a value of its type, or put a text in single quotes");
			}
			this.edits.replace(value.place(), stored);
			this.table.defaults().add(stored);
		}
	}

	private static SQLException defaultOnNull() {
		return Refusals.unsupported("DEFAULT ON NULL",
				"a default is only for a column that an insert leaves out: write coalesce(value, default) there");
	}

	private void addTrigger(Expression value) throws SQLException {
		String written = value.place().text();
		CurrentTime clock = CurrentTime.of(value);
		if (clock == null) {
			throw Refusals.unsupported("ON UPDATE " + Place.shown(written),
					"ON UPDATE can only set the current time: set the column in the UPDATE");
		}
		// as in its default, CURRENT_TIMESTAMP alone is what it is in SQLite
		boolean plain = written.equalsIgnoreCase("CURRENT_TIMESTAMP");
		String time = plain ? "CURRENT_TIMESTAMP" : clock.original();
		CatalogType listed = CatalogType.named(this.type.name());
		TimeTrigger trigger = new TimeTrigger("", "", this.name, time, false,
				Set.of(TimeTrigger.Condition.ROW_CHANGED, TimeTrigger.Condition.NOT_ASSIGNED), List.of(), List.of());
		this.table.after()
			.add(trigger.definition(this.table.name() + "." + this.name + " on update", this.table.name(),
					(plain && listed != CatalogType.TIMESTAMP_WITH_TIMEZONE) ? time : clock.portable(listed)));
	}

	/**
	 * The counter of a primary key also replaces NULL, but a sequence does not.
	 */
	private void translateIdentity(Constraint.Identity identity) throws SQLException {
		if (!this.table.isOnlyKey(this.name)) {
			if (identity.onNull()) {
				throw defaultOnNull();
			}
			takeSequence(identity);
			this.edits.remove(identity.place());
		}
		else if (identity.options() == null) {
			this.edits.replace(identity.place(), identity.place().text() + firstId());
		}
	}

	private void translateKey(Constraint clause, Constraint.Key key) {
		if (key.foreign()) {
			this.edits.replace(clause.main(), (clause.kind() == Constraint.Kind.UNIQUE) ? "UNIQUE" : "PRIMARY KEY");
		}
	}

}
