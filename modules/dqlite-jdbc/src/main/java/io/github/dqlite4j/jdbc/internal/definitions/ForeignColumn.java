package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.stored.EnumColumn;
import io.github.dqlite4j.jdbc.internal.stored.TimeTrigger;
import io.github.dqlite4j.jdbc.internal.stored.TimeTrigger.Condition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogType;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Translates the definition of one column. What SQLite understands stays as it is
 * written.
 */
final class ForeignColumn {

	/**
	 * The words that SQLite reserves and PostgreSQL allows as names.
	 */
	static final Set<String> RESERVED = Set.of("INDEX", "TRANSACTION", "COMMIT", "AUTOINCREMENT", "ADD", "ALTER",
			"DROP", "NOTHING", "ESCAPE", "EXISTS", "BETWEEN", "DELETE", "INSERT", "UPDATE", "SET", "VALUES");

	private static final Set<String> SERIALS = Set.of("SERIAL", "SERIAL2", "SERIAL4", "SERIAL8", "SMALLSERIAL",
			"BIGSERIAL", "IDENTITY");

	/**
	 * Clauses with one value that say nothing about the data.
	 */
	private static final Set<String> WITHOUT_EFFECT = Set.of("COMMENT", "CHARSET", "COMPRESSION", "STORAGE",
			"SELECTIVITY");

	private final TableParts table;

	private final SqlTokens tokens;

	private final Edits edits;

	private final String name;

	private final ColumnType type;

	/**
	 * The clauses to put at the end.
	 */
	private final List<String> added = new ArrayList<>();

	private boolean hasCollation;

	private boolean notNull;

	private boolean refers;

	/**
	 * The options of the sequence for a column that counts and is not the primary key.
	 */
	private @Nullable String sequenceOptions;

	private ForeignColumn(String text, TableParts table) throws SQLException {
		this.table = table;
		this.tokens = new SqlTokens(text);
		this.edits = new Edits(text);
		this.name = takeName(this.tokens, this.edits);
		int start = this.tokens.start();
		this.type = ColumnType.take(this.tokens);
		if (this.tokens.previousEnd() > start) {
			this.edits.replace(start, this.tokens.previousEnd(), storedType(text.substring(start)));
		}
	}

	static String translate(String text, TableParts table) throws SQLException {
		return new ForeignColumn(text, table).translate();
	}

	/**
	 * Take a name, and quote it if only SQLite reserves it.
	 */
	static String takeName(SqlTokens tokens, Edits edits) {
		int start = tokens.start();
		boolean reserved = tokens.isAny(RESERVED);
		String name = tokens.takeName();
		if (reserved) {
			edits.replace(start, tokens.previousEnd(), Quoting.identifier(name));
		}
		return name;
	}

	private String storedType(String rest) throws SQLException {
		String custom = this.type.customName();
		if (SERIALS.contains(this.type.name())) {
			return serialType(rest);
		}
		List<String> labels = (custom != null) ? this.table.surroundings().labels(custom) : this.type.labels();
		if (labels != null && (custom != null || !labels.isEmpty())) {
			this.added.add(EnumColumn.check((custom != null) ? custom : this.name, this.name, labels));
			return EnumColumn.type(custom);
		}
		// SQLite has always accepted the word without a size, and stored any number
		if (this.type.isUnsigned() && (this.type.isIrregular() || this.table.surroundings().isStrict())
				&& !this.table.isOnlyKey(this.name)) {
			this.added.add("CHECK (" + Quoting.identifier(this.name) + " >= 0)");
		}
		return this.type.stored(this.name);
	}

	private String serialType(String rest) throws SQLException {
		String serial = this.type.name();
		if (this.table.isOnlyKey(this.name)) {
			return this.type.stored(this.name) + (this.type.hasSize() ? "" : firstId());
		}
		if (serial.equals("IDENTITY") && this.table.primaryKey().isEmpty()) {
			// H2 makes it the primary key
			return this.type.stored(this.name) + " PRIMARY KEY";
		}
		SqlTokens options = new SqlTokens(rest);
		options.next();
		this.sequenceOptions = sequenceOptions(options.takeItems());
		return switch (serial) {
			case "SERIAL", "SERIAL4" -> "integer";
			case "SERIAL2", "SMALLSERIAL" -> "smallint";
			default -> "bigint";
		};
	}

	private String firstId() {
		String first = this.table.options().firstId();
		return first.matches("[01]?") ? "" : "(START WITH " + first + ")";
	}

	/**
	 * Return the options of an identity as those of a sequence. H2 also has the form
	 * {@code (start, increment)}.
	 */
	private String sequenceOptions(List<String> items) {
		if (items.isEmpty()) {
			return firstId().replaceAll("[()]", "");
		}
		if (Character.isLetter(items.get(0).isEmpty() ? 'a' : items.get(0).charAt(0))) {
			SqlTokens options = new SqlTokens(String.join(" ", items));
			// a dump names the sequence as the driver would
			if (options.skip("SEQUENCE", "NAME")) {
				options.takeQualifiedName();
			}
			return options.takeRest();
		}
		return "START WITH " + items.get(0) + ((items.size() > 1) ? " INCREMENT BY " + items.get(1) : "");
	}

	private String translate() throws SQLException {
		while (!this.tokens.isAtEnd()) {
			takeClause();
		}
		if (!this.hasCollation
				&& (this.type.ignoresCase() || this.table.options().ignoresCase() && this.type.isText())) {
			this.added.add(0, Collations.IGNORING_CASE);
		}
		if (this.sequenceOptions != null) {
			String sequence = this.table.surroundings().freeSequenceName(this.table.name() + "_" + this.name + "_seq");
			this.table.before()
				.add("CREATE SEQUENCE " + Quoting.name(sequence) + " " + this.sequenceOptions + " OWNED BY "
						+ Quoting.name(this.table.name()) + ".rowid");
			this.added.add(0, (this.notNull ? "" : "NOT NULL ") + "DEFAULT " + Defaults.nextValue(sequence));
		}
		return this.edits.text() + this.added.stream().map((clause) -> " " + clause).collect(Collectors.joining());
	}

	private void takeClause() throws SQLException {
		SqlTokens tokens = this.tokens;
		int start = tokens.start();
		if (tokens.skip("CONSTRAINT")) {
			takeName(tokens, this.edits);
		}
		else if (tokens.skip("DEFAULT")) {
			takeDefault();
		}
		else if (tokens.isAt("REFERENCES")) {
			this.refers = true;
			ForeignConstraint.takeReference(tokens, this.edits);
		}
		else if (tokens.skip("ON", "UPDATE")) {
			takeOnUpdate();
			this.edits.remove(start, tokens.previousEnd());
		}
		else if (tokens.isAt("COLLATE")) {
			this.hasCollation = true;
			replace(start, Collations.take(tokens));
		}
		else if (tokens.skip("CHARACTER", "SET") || tokens.skipAny(WITHOUT_EFFECT)) {
			tokens.skip('=');
			tokens.next();
			this.edits.remove(start, tokens.previousEnd());
		}
		else if (tokens.skip("GENERATED", "ALWAYS", "AS", "IDENTITY")
				|| tokens.skip("GENERATED", "BY", "DEFAULT", "AS", "IDENTITY") || tokens.skip("IDENTITY")
				|| tokens.skip("AUTO_INCREMENT")) {
			takeIdentity(start);
		}
		else if (this.table.isOnlyKey(this.name) && tokens.skip("GENERATED", "BY", "DEFAULT", "ON", "NULL")) {
			// the counter of a primary key replaces NULL anyway
			replace(start, "GENERATED BY DEFAULT");
		}
		else if (tokens.skip("NOT", "NULL")) {
			this.notNull = true;
		}
		else if (!takeKey(start) && !ForeignConstraint.takeOption(tokens, this.edits, this.refers)) {
			tokens.skipOne();
		}
	}

	private void replace(int start, String clause) {
		if (clause.isEmpty()) {
			this.edits.remove(start, this.tokens.previousEnd());
		}
		else {
			this.edits.replace(start, this.tokens.previousEnd(), clause);
		}
	}

	private void takeDefault() throws SQLException {
		if (this.tokens.isAt("ON", "NULL")) {
			throw Refusals.unsupported("DEFAULT ON NULL",
					"a default is only for a column that an insert leaves out: write coalesce(value, default) there");
		}
		int start = this.tokens.start();
		String written = Defaults.take(this.tokens);
		if (!written.isEmpty()) {
			replace(start, Defaults.stored(written, this.type));
		}
	}

	private void takeOnUpdate() throws SQLException {
		String written = Defaults.take(this.tokens);
		Clock clock = Clock.of(written);
		if (clock == null) {
			throw Refusals.unsupported("ON UPDATE " + Refusals.shown(written),
					"ON UPDATE can only set the current time: set the column in the UPDATE");
		}
		// as in its default, CURRENT_TIMESTAMP alone is what it is in SQLite
		String time = written.equalsIgnoreCase("CURRENT_TIMESTAMP") ? "CURRENT_TIMESTAMP" : clock.original();
		TimeTrigger trigger = new TimeTrigger("", "", this.name, time, false,
				Set.of(Condition.ROW_CHANGED, Condition.NOT_ASSIGNED), List.of(), List.of());
		this.table.after()
			.add(trigger.definition(this.table.name() + "." + this.name + " on update", this.table.name(),
					time.equals("CURRENT_TIMESTAMP") && this.type.listed() != CatalogType.TIMESTAMP_WITH_TIMEZONE ? time
							: clock.portable(this.type.listed())));
	}

	private void takeIdentity(int start) {
		boolean hasOptions = this.tokens.is('(');
		List<String> options = this.tokens.takeItems();
		if (!this.table.isOnlyKey(this.name)) {
			this.sequenceOptions = sequenceOptions(options);
			this.edits.remove(start, this.tokens.previousEnd());
		}
		else if (!hasOptions) {
			replace(start, this.tokens.since(start) + firstId());
		}
	}

	private boolean takeKey(int start) throws SQLException {
		if (this.tokens.skip("UNIQUE", "KEY") || this.tokens.skip("UNIQUE", "NULLS", "DISTINCT")) {
			replace(start, "UNIQUE");
		}
		else if (this.tokens.skip("UNIQUE", "NULLS", "NOT", "DISTINCT")) {
			this.table.after()
				.add("CREATE UNIQUE INDEX " + Quoting.name(this.table.name() + "_" + this.name + "_key") + " ON "
						+ Quoting.name(this.table.name()) + " (" + Quoting.identifier(this.name)
						+ ") NULLS NOT DISTINCT");
			replace(start, "");
		}
		else if (this.tokens.skip("KEY")) {
			replace(start, "PRIMARY KEY");
		}
		else if (!this.tokens.skip("PRIMARY", "KEY") && !this.tokens.skip("UNIQUE")) {
			return false;
		}
		this.refers = false;
		return true;
	}

}
