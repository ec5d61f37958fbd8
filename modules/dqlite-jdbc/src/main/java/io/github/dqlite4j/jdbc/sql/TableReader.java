package io.github.dqlite4j.jdbc.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.TableDefinition.Column;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Constraint;
import io.github.dqlite4j.jdbc.sql.TableDefinition.ForeignKey;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Item;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Key;
import io.github.dqlite4j.jdbc.sql.TableDefinition.Span;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parts of a {@link TableDefinition} in one pass. Words that it does not know
 * belong to the type or constraint before them.
 */
final class TableReader {

	private static final Set<String> TABLE_CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

	private static final Set<String> COLUMN_CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "NOT",
			"NULL", "DEFAULT", "COLLATE", "REFERENCES", "GENERATED", "AS", "COMMENT");

	private static final Set<String> END_OF_HEAD = Set.of("TABLE", "AS");

	final List<Item> items = new ArrayList<>();

	final List<Column> columns = new ArrayList<>();

	final List<Key> keys = new ArrayList<>();

	final List<Span> checks = new ArrayList<>();

	final List<ForeignKey> foreignKeys = new ArrayList<>();

	String name = "";

	Span body = new Span(0, 0);

	boolean temporary;

	boolean withoutRowid;

	/**
	 * Whether a column is declared PRIMARY KEY DESC.
	 */
	boolean descendingKey;

	private final String sql;

	private final SqlTokens tokens;

	private TableReader(String sql) {
		this.sql = sql;
		this.tokens = new SqlTokens(sql);
	}

	static TableReader read(String sql) {
		TableReader reader = new TableReader(sql);
		if (reader.tokens.skip("ALTER", "TABLE")) {
			reader.readAlteration();
		}
		else if (reader.tokens.skip("CREATE")) {
			reader.readCreation();
		}
		return reader;
	}

	private void readAlteration() {
		readName();
		if (this.tokens.skip("ADD")) {
			this.tokens.skip("COLUMN");
			this.body = readItem().span();
		}
	}

	private void readCreation() {
		this.temporary = this.tokens.skip("TEMP") || this.tokens.skip("TEMPORARY");
		skipHead();
		if (!this.tokens.skip("TABLE")) {
			return;
		}
		this.tokens.skip("IF", "NOT", "EXISTS");
		readName();
		skipHead();
		if (!this.tokens.skip('(')) {
			this.body = new Span(this.tokens.start(), this.tokens.start());
			return;
		}
		int start = this.tokens.previousEnd();
		do {
			readItem();
		}
		while (this.tokens.skip(','));
		this.body = new Span(start, this.tokens.start());
		while (!this.tokens.isAtEnd() && !this.withoutRowid) {
			this.tokens.next();
			this.withoutRowid = this.tokens.skip("WITHOUT", "ROWID");
		}
	}

	private void readName() {
		this.name = this.tokens.takeName();
		while (this.tokens.skip('.')) {
			this.temporary |= this.name.equalsIgnoreCase("temp");
			this.name = this.tokens.takeName();
		}
	}

	private void skipHead() {
		while (!this.tokens.isAtEnd() && !this.tokens.is('(') && !this.tokens.isAny(END_OF_HEAD)) {
			this.tokens.next();
		}
	}

	private Item readItem() {
		int padding = this.tokens.previousEnd();
		int start = this.tokens.start();
		Column column = (this.tokens.isAny(TABLE_CONSTRAINTS) || this.tokens.isAtEndOfItem()) ? null : readColumn();
		List<Constraint> constraints = (column != null) ? column.constraints() : readConstraints(null);
		Item item = new Item(from(start), new Span(padding, this.tokens.start()), column, constraints);
		this.items.add(item);
		return item;
	}

	private Column readColumn() {
		int start = this.tokens.start();
		String column = this.tokens.takeName();
		Span written = from(start);
		int typeStart = this.tokens.start();
		while (!this.tokens.isAtEndOfItem() && !this.tokens.isAny(COLUMN_CONSTRAINTS)) {
			this.tokens.skipOne();
		}
		Span type = from(typeStart);
		List<Constraint> constraints = readConstraints(column);
		Column result = new Column(column, type.of(this.sql), written, type, this.tokens.previousEnd(), constraints);
		this.columns.add(result);
		return result;
	}

	/**
	 * Read the constraints of a column, or those of the table if it is {@code null}.
	 */
	private List<Constraint> readConstraints(@Nullable String column) {
		List<Constraint> constraints = new ArrayList<>();
		while (!this.tokens.isAtEndOfItem()) {
			constraints.add(readConstraint(column, column == null && constraints.isEmpty()));
		}
		return constraints;
	}

	private Constraint readConstraint(@Nullable String column, boolean startsItem) {
		int separator = this.tokens.previousEnd() - 1;
		int start = this.tokens.start();
		String constraint = this.tokens.skip("CONSTRAINT") ? this.tokens.takeName() : null;
		String kind = this.tokens.isAtEndOfItem() ? "" : this.tokens.text().toUpperCase(Locale.ROOT);
		List<String> names = List.of();
		Span expression = null;
		if (this.tokens.skip("PRIMARY", "KEY") || this.tokens.skip("UNIQUE")) {
			boolean primary = kind.equals("PRIMARY");
			names = (column == null) ? this.tokens.takeNames() : names;
			this.keys.add(new Key(constraint, (column == null) ? names : List.of(column), primary, column != null,
					(startsItem && this.tokens.isAtEndOfItem()) ? separator : start, this.tokens.previousEnd()));
			this.descendingKey |= primary && this.tokens.skip("DESC");
		}
		else if (this.tokens.skip("FOREIGN", "KEY") || kind.equals("REFERENCES")) {
			names = this.tokens.takeNames();
			readForeignKey(constraint, (column != null) ? List.of(column) : names);
		}
		else if (this.tokens.skip("CHECK")) {
			expression = readParentheses();
			if (expression != null) {
				this.checks.add(expression);
			}
		}
		else if (this.tokens.skip("DEFAULT")) {
			expression = readDefault();
		}
		else if (this.tokens.skip("GENERATED", "ALWAYS", "AS") || this.tokens.skip("GENERATED", "BY", "DEFAULT", "AS")
				|| this.tokens.skip("AS")) {
			kind = "GENERATED";
			expression = readParentheses();
		}
		else if (this.tokens.skip("NOT", "DEFERRABLE")) {
			kind = "DEFERRABLE";
		}
		else if (this.tokens.skip("COLLATE")) {
			this.tokens.takeName();
		}
		else if (!this.tokens.skip("NOT", "NULL") && !this.tokens.isAtEndOfItem()) {
			this.tokens.skipOne();
		}
		skipToConstraint((column == null) ? TABLE_CONSTRAINTS : COLUMN_CONSTRAINTS);
		return new Constraint(constraint, kind, names, from(start), expression);
	}

	private void skipToConstraint(Set<String> keywords) {
		while (!this.tokens.isAtEndOfItem()) {
			if (!this.tokens.skip("NOT", "DEFERRABLE") && !this.tokens.skip("SET", "NULL")
					&& !this.tokens.skip("SET", "DEFAULT")) {
				if (this.tokens.isAny(keywords)) {
					return;
				}
				this.tokens.skipOne();
			}
		}
	}

	private @Nullable Span readParentheses() {
		if (!this.tokens.skip('(')) {
			return null;
		}
		int start = this.tokens.start();
		while (!this.tokens.isAtEnd() && !this.tokens.is(')')) {
			this.tokens.skipOne();
		}
		Span content = from(start);
		this.tokens.skip(')');
		return content;
	}

	private @Nullable Span readDefault() {
		int start = this.tokens.start();
		if (!this.tokens.skip('-')) {
			this.tokens.skip('+');
		}
		if (this.tokens.isAtEndOfItem()) {
			return null;
		}
		this.tokens.skipOne();
		// the arguments of a function, which other databases allow here
		readParentheses();
		return from(start);
	}

	private void readForeignKey(@Nullable String constraint, List<String> names) {
		this.tokens.skip("REFERENCES");
		String parent = this.tokens.takeQualifiedName();
		List<String> parentColumns = this.tokens.takeNames();
		while (this.tokens.skip("MATCH") || this.tokens.skip("ON", "DELETE") || this.tokens.skip("ON", "UPDATE")) {
			if (!this.tokens.skip("SET", "NULL") && !this.tokens.skip("SET", "DEFAULT")
					&& !this.tokens.skip("NO", "ACTION")) {
				this.tokens.takeName();
			}
		}
		this.tokens.skip("NOT", "DEFERRABLE");
		boolean deferrable = this.tokens.skip("DEFERRABLE");
		boolean deferred = deferrable && this.tokens.skip("INITIALLY", "DEFERRED");
		this.foreignKeys.add(new ForeignKey(constraint, deferrable, deferred, names, parent, parentColumns));
	}

	/**
	 * Return the text from a position to the last token that was read.
	 */
	private Span from(int start) {
		return new Span(start, Math.max(start, this.tokens.previousEnd()));
	}

}
