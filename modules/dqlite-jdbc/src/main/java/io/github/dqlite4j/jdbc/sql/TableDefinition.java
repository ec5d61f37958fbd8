package io.github.dqlite4j.jdbc.sql;

import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * The columns and constraints of a {@code CREATE TABLE} or {@code ALTER TABLE … ADD
 * COLUMN}, with their positions in the text. It has none for other statements and
 * {@code CREATE TABLE … AS}. The text does not have to be valid.
 */
public final class TableDefinition {

	private final TableReader parts;

	private final @Nullable Key primaryKey;

	private TableDefinition(TableReader parts) {
		this.parts = parts;
		this.primaryKey = parts.keys.stream().filter(Key::primary).findFirst().orElse(null);
	}

	public static TableDefinition parse(String sql) {
		return new TableDefinition(TableReader.read(sql));
	}

	/**
	 * Return the name of the table without schema and quotes; empty if the statement
	 * neither creates nor alters one.
	 */
	public String name() {
		return this.parts.name;
	}

	/**
	 * Return whether the statement says TEMP, or names the schema {@code temp}.
	 */
	public boolean isTemporary() {
		return this.parts.temporary;
	}

	/**
	 * Return the text inside the parentheses, or the column that is added. If there is
	 * neither, it is empty and marks where reading stopped.
	 */
	public Span body() {
		return this.parts.body;
	}

	/**
	 * Return what the commas of the body separate.
	 */
	public List<Item> items() {
		return this.parts.items;
	}

	public List<Column> columns() {
		return this.parts.columns;
	}

	public boolean withoutRowid() {
		return this.parts.withoutRowid;
	}

	/**
	 * Return whether a column is the alias of the rowid.
	 */
	public boolean isRowid(Column column) {
		Key key = primaryKeyOf(column);
		if (key == null || withoutRowid() || key.inline() && this.parts.descendingKey) {
			return false;
		}
		// for SQLite, a COMMENT behind the type is a part of it
		boolean commented = !column.constraints().isEmpty() && column.constraints().get(0).kind().equals("COMMENT");
		SqlTokens type = new SqlTokens(column.declaredType());
		return !commented && type.takeName().equalsIgnoreCase("INTEGER") && type.isAtEnd();
	}

	/**
	 * Return the primary key and the unique constraints in the order of the text.
	 */
	public List<Key> keys() {
		return this.parts.keys;
	}

	/**
	 * Return the expressions of all CHECK constraints, without their parentheses.
	 */
	public List<Span> checks() {
		return this.parts.checks;
	}

	/**
	 * Return the foreign keys in the order of the text.
	 */
	public List<ForeignKey> foreignKeys() {
		return this.parts.foreignKeys;
	}

	/**
	 * Return the constraint that makes a single column the primary key.
	 * @return the constraint, or {@code null} if there is none
	 */
	@Nullable Key primaryKeyOf(Column column) {
		Key key = this.primaryKey;
		return (key != null && hasSameNames(key.columns(), List.of(column.name()))) ? key : null;
	}

	/**
	 * Return the name of the primary key or unique constraint over the given columns, in
	 * any order.
	 * @return the name, or {@code null} if the constraint does not exist or has no name
	 */
	public @Nullable String keyName(List<String> names) {
		return keys().stream()
			.filter((key) -> hasSameNames(key.columns(), names))
			.map(Key::name)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	private static boolean hasSameNames(List<String> left, List<String> right) {
		return left.size() == right.size()
				&& left.stream().allMatch((name) -> right.stream().anyMatch(name::equalsIgnoreCase));
	}

	/**
	 * A part of a text.
	 *
	 * @param start the start position
	 * @param end the end position, exclusive
	 */
	public record Span(int start, int end) {

		/**
		 * Return this part of a text.
		 * @param sql the text that was parsed
		 */
		public String of(String sql) {
			return sql.substring(this.start, this.end);
		}

	}

	/**
	 * A column, or constraints of the table. SQLite needs no comma between the latter.
	 *
	 * @param span its text, from the first token to the last
	 * @param padded all text between its commas or parentheses, with comments
	 * @param column the column, or {@code null} for constraints of the table
	 * @param constraints the constraints of the column or the table
	 */
	public record Item(Span span, Span padded, @Nullable Column column, List<Constraint> constraints) {

	}

	/**
	 * A column.
	 *
	 * @param name its name without quotes
	 * @param declaredType its type as written; empty if it has none
	 * @param nameSpan its name as written
	 * @param typeSpan its type
	 * @param end the end of its definition
	 * @param constraints the clauses behind the type
	 */
	public record Column(String name, String declaredType, Span nameSpan, Span typeSpan, int end,
			List<Constraint> constraints) {

		/**
		 * Return whether it is declared NOT NULL.
		 */
		public boolean notNull() {
			return this.constraints.stream().anyMatch((constraint) -> constraint.kind().equals("NOT"));
		}

		/**
		 * Return the default value with its sign or parentheses, or {@code null}.
		 */
		public @Nullable Span defaultValue() {
			return expression("DEFAULT");
		}

		/**
		 * Return the expression of a generated column without its parentheses, or
		 * {@code null}.
		 */
		public @Nullable Span generated() {
			return expression("GENERATED");
		}

		private @Nullable Span expression(String kind) {
			Span last = null;
			for (Constraint constraint : this.constraints) {
				if (constraint.kind().equals(kind)) {
					last = constraint.expression();
				}
			}
			return last;
		}

	}

	/**
	 * A constraint or another clause, such as a default value.
	 *
	 * @param name its name without quotes, or {@code null}
	 * @param kind its first keyword in upper case, such as {@code PRIMARY}; {@code NOT}
	 * is NOT NULL, and {@code GENERATED} is also the short form with {@code AS}
	 * @param columns the columns of a key of the table
	 * @param span its text, with the name
	 * @param expression the expression of a CHECK, DEFAULT or generated column
	 */
	public record Constraint(@Nullable String name, String kind, List<String> columns, Span span,
			@Nullable Span expression) {

	}

	/**
	 * A primary key or unique constraint.
	 *
	 * @param name its name, or {@code null}
	 * @param columns its columns
	 * @param primary whether it is the primary key
	 * @param inline whether it is declared with its column
	 * @param start the start of the constraint; if it is all of its item, the comma
	 * before it
	 * @param end the end of its keywords and columns
	 */
	public record Key(@Nullable String name, List<String> columns, boolean primary, boolean inline, int start,
			int end) {

	}

	/**
	 * A foreign key.
	 *
	 * @param name its name, or {@code null}
	 * @param deferrable whether it is declared deferrable
	 * @param deferred whether it is checked at the commit
	 * @param columns its columns
	 * @param parent the table that it refers to
	 * @param parentColumns the columns there; none for the primary key
	 */
	public record ForeignKey(@Nullable String name, boolean deferrable, boolean deferred, List<String> columns,
			String parent, List<String> parentColumns) {

	}

}
