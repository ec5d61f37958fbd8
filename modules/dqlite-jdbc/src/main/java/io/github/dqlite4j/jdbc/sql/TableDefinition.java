package io.github.dqlite4j.jdbc.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The columns and constraints of a {@code CREATE TABLE} or {@code ALTER TABLE … ADD
 * COLUMN}. Empty for other statements and {@code CREATE TABLE … AS}.
 */
public final class TableDefinition {

	private static final Set<String> TABLE_CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "FOREIGN");

	private static final Set<String> COLUMN_CONSTRAINTS = Set.of("CONSTRAINT", "PRIMARY", "UNIQUE", "CHECK", "NOT",
			"NULL", "DEFAULT", "COLLATE", "REFERENCES", "GENERATED", "AS", "COMMENT");

	private static final Set<String> AS = Set.of("AS");

	private final SqlTokens tokens;

	private final List<Column> columns = new ArrayList<>();

	private final List<Key> keys = new ArrayList<>();

	private final List<ForeignKey> foreignKeys = new ArrayList<>();

	private TableDefinition(String sql) {
		this.tokens = new SqlTokens(sql);
	}

	public static TableDefinition parse(String sql) {
		TableDefinition table = new TableDefinition(sql);
		table.read();
		return table;
	}

	private void read() {
		if (this.tokens.skip("ALTER", "TABLE")) {
			this.tokens.takeQualifiedName();
			if (this.tokens.skip("ADD")) {
				this.tokens.skip("COLUMN");
				readItem();
			}
			return;
		}
		while (!this.tokens.isAtEnd() && !this.tokens.is('(') && !this.tokens.isAny(AS)) {
			this.tokens.skipOne();
		}
		if (this.tokens.skip('(')) {
			do {
				readItem();
			}
			while (this.tokens.skip(','));
		}
	}

	private void readItem() {
		int separator = this.tokens.previousEnd() - 1;
		List<String> column = List.of();
		int type = -1;
		int typeEnd = -1;
		if (!this.tokens.isAny(TABLE_CONSTRAINTS)) {
			column = List.of(this.tokens.takeName());
			type = this.tokens.start();
			typeEnd = type;
			while (!this.tokens.isAtEndOfItem() && !this.tokens.isAny(COLUMN_CONSTRAINTS)) {
				this.tokens.skipOne();
				typeEnd = this.tokens.previousEnd();
			}
		}
		while (!this.tokens.isAtEndOfItem()) {
			String name = this.tokens.skip("CONSTRAINT") ? this.tokens.takeName() : null;
			readConstraint(separator, column, name);
		}
		if (!column.isEmpty()) {
			this.columns.add(new Column(column.get(0), type, typeEnd, this.tokens.previousEnd()));
		}
	}

	private void readConstraint(int separator, List<String> column, @Nullable String name) {
		boolean primary = this.tokens.skip("PRIMARY", "KEY");
		if (primary || this.tokens.skip("UNIQUE")) {
			List<String> names = column.isEmpty() ? this.tokens.takeNames() : column;
			this.keys.add(new Key(name, names, primary, !column.isEmpty(), separator, this.tokens.previousEnd()));
		}
		else if (this.tokens.skip("FOREIGN", "KEY")) {
			this.tokens.takeNames();
			this.tokens.skip("REFERENCES");
			readForeignKey(name);
		}
		else if (this.tokens.skip("REFERENCES")) {
			readForeignKey(name);
		}
		else if (!this.tokens.isAtEndOfItem()) {
			this.tokens.skipOne();
		}
	}

	private void readForeignKey(@Nullable String name) {
		this.tokens.takeName();
		this.tokens.takeNames();
		while (this.tokens.skip("MATCH") || this.tokens.skip("ON", "DELETE") || this.tokens.skip("ON", "UPDATE")) {
			if (!this.tokens.skip("SET", "NULL") && !this.tokens.skip("SET", "DEFAULT")
					&& !this.tokens.skip("NO", "ACTION")) {
				this.tokens.takeName();
			}
		}
		this.tokens.skip("NOT", "DEFERRABLE");
		boolean deferrable = this.tokens.skip("DEFERRABLE");
		boolean deferred = deferrable && this.tokens.skip("INITIALLY", "DEFERRED");
		this.foreignKeys.add(new ForeignKey(name, deferrable, deferred));
	}

	List<Column> columns() {
		return this.columns;
	}

	/**
	 * Return the constraint that makes a single column the primary key.
	 * @return the constraint, or {@code null} if there is none
	 */
	@Nullable Key primaryKeyOf(Column column) {
		return this.keys.stream()
			.filter((key) -> key.primary() && hasSameNames(key.columns(), List.of(column.name())))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the name of the primary key or unique constraint over the given columns, in
	 * any order.
	 * @return the name, or {@code null} if the constraint does not exist or has no name
	 */
	public @Nullable String keyName(List<String> names) {
		return this.keys.stream()
			.filter((key) -> key.name() != null && hasSameNames(key.columns(), names))
			.map(Key::name)
			.findFirst()
			.orElse(null);
	}

	private static boolean hasSameNames(List<String> left, List<String> right) {
		return left.size() == right.size()
				&& left.stream().allMatch((name) -> right.stream().anyMatch(name::equalsIgnoreCase));
	}

	/**
	 * Return the foreign keys in the order of the text.
	 */
	public List<ForeignKey> foreignKeys() {
		return this.foreignKeys;
	}

	/**
	 * A column.
	 *
	 * @param name its name without quotes
	 * @param type the start of its type in the text
	 * @param typeEnd the end of its type and start of its constraints
	 * @param end the end of the column
	 */
	record Column(String name, int type, int typeEnd, int end) {

	}

	/**
	 * A primary key or unique constraint.
	 *
	 * @param name its name, or {@code null}
	 * @param columns its columns
	 * @param primary whether it is the primary key
	 * @param inline whether it is declared with its column
	 * @param start the start of the item with the constraint, including the comma before
	 * it
	 * @param end the end of the constraint
	 */
	record Key(@Nullable String name, List<String> columns, boolean primary, boolean inline, int start, int end) {

	}

	/**
	 * A foreign key.
	 *
	 * @param name its name, or {@code null}
	 * @param deferrable whether it is declared deferrable
	 * @param deferred whether it is checked at the commit
	 */
	public record ForeignKey(@Nullable String name, boolean deferrable, boolean deferred) {

	}

}
