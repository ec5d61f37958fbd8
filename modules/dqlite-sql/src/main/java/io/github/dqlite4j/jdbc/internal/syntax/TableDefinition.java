package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * A CREATE TABLE with a list of columns, or the part of a table that an ALTER TABLE adds.
 *
 * @param place the text
 * @param head what stands before the list
 * @param body the text inside the parentheses, or the part that is added. If there is
 * neither, it is empty and marks where reading stopped
 * @param items what the commas of the body separate
 * @param options what follows the closing parenthesis
 */
public record TableDefinition(Place place, Definition.Head head, Place body, List<Item> items,
		List<Option> options) implements Statement {

	/**
	 * Read a CREATE TABLE or ALTER TABLE … ADD in the spelling of SQLite, as a schema
	 * keeps it. The text does not have to be valid.
	 * @return a definition without items for other statements and
	 * {@code CREATE TABLE … AS}
	 */
	public static TableDefinition parse(String sql) {
		return new TableParser(new Cursor(sql, false)).stored();
	}

	/**
	 * Return a definition that has one item of a table.
	 */
	public static TableDefinition of(String table, Item item) {
		Definition.Head head = new Definition.Head(Identifier.parse(Quoting.name(table)), false, false, false,
				List.of());
		return new TableDefinition(item.place, head, item.place,
				List.of(new Item(item.place, item.place, item.column, item.constraints)), List.of());
	}

	/**
	 * Return the name of the table without schema and quotes; empty if the statement
	 * neither creates nor alters one.
	 */
	public String name() {
		return this.head.name().text();
	}

	/**
	 * Return whether the statement says TEMP, or names the schema {@code temp}.
	 */
	public boolean isTemporary() {
		return this.head.temporary() || this.head.name().schema().equals("temp");
	}

	/**
	 * Return whether the items are the arguments of a virtual table.
	 */
	public boolean isVirtual() {
		return has(Option.Kind.VIRTUAL);
	}

	/**
	 * Return whether the table has an option.
	 */
	public boolean has(Option.Kind option) {
		return this.options.stream().anyMatch((each) -> each.kind == option);
	}

	/**
	 * Return whether the table is defined WITHOUT ROWID.
	 */
	public boolean withoutRowid() {
		return has(Option.Kind.WITHOUT_ROWID);
	}

	/**
	 * Return the columns in their order.
	 */
	public List<Column> columns() {
		return this.items.stream().map(Item::column).filter(Objects::nonNull).toList();
	}

	private Stream<Constraint> constraints() {
		return this.items.stream().flatMap((item) -> item.constraints.stream());
	}

	/**
	 * Return the constraints of one kind, of the columns and the table, in the order of
	 * the text.
	 */
	public List<Constraint> constraints(Constraint.Kind kind) {
		return constraints().filter((constraint) -> constraint.kind() == kind).toList();
	}

	/**
	 * Return the primary key and the unique constraints in the order of the text.
	 */
	public List<Constraint> keys() {
		return constraints().filter(Constraint::isKey).toList();
	}

	/**
	 * Return the primary key, or {@code null}.
	 */
	public @Nullable Constraint primaryKey() {
		return constraints().filter((constraint) -> constraint.kind() == Constraint.Kind.PRIMARY_KEY)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the columns of the primary key; none without one.
	 */
	public List<String> primaryColumns() {
		Constraint key = primaryKey();
		return (key != null) ? key.columns() : List.of();
	}

	/**
	 * Return the conditions of all CHECK constraints.
	 */
	public List<Expression> checks() {
		return constraints(Constraint.Kind.CHECK).stream()
			.map(Constraint::expression)
			.filter(Objects::nonNull)
			.toList();
	}

	/**
	 * Return whether the engine keeps a counter for the ids of the table.
	 */
	public boolean hasCounter() {
		Constraint key = primaryKey();
		return key != null && key.has(Constraint.Option.Kind.AUTOINCREMENT);
	}

	/**
	 * Return the column that is the alias of the rowid, or {@code null}.
	 */
	public @Nullable Column rowidAlias() {
		Constraint key = primaryKey();
		if (key == null || key.columns().size() != 1 || withoutRowid() || key.has(Constraint.Option.Kind.DESCENDING)) {
			return null;
		}
		return columns().stream()
			.filter((column) -> column.name().equalsIgnoreCase(key.columns().get(0)))
			.findFirst()
			.filter(Column::isPlainInteger)
			.orElse(null);
	}

	/**
	 * Return the name of the primary key or unique constraint over the given columns, in
	 * any order.
	 */
	public @Nullable String keyName(List<String> names) {
		return keys().stream()
			.filter((key) -> key.columns().size() == names.size()
					&& key.columns().stream().allMatch((column) -> names.stream().anyMatch(column::equalsIgnoreCase)))
			.map(Constraint::name)
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * A column, or constraints of the table. SQLite needs no comma between the latter.
	 *
	 * @param place the text
	 * @param padded the text with the blanks and comments up to the commas
	 * @param column the column, or {@code null}
	 * @param constraints the constraints of the column or the table
	 */
	public record Item(Place place, Place padded, @Nullable Column column, List<Constraint> constraints) {

		/**
		 * Read an item in the spelling of SQLite.
		 */
		public static Item parse(String sql) {
			return new TableParser(new Cursor(sql, false)).item();
		}

		/**
		 * Read an item that may have spellings of other databases.
		 */
		public static Item read(String sql) {
			return new TableParser(new Cursor(sql, true)).item();
		}

		/**
		 * Read one clause of a column in the spelling of SQLite.
		 */
		public static Constraint parseClause(String column, String sql) {
			return new ConstraintParser(new Cursor(sql, false)).ofColumn(column);
		}

	}

	/**
	 * A column.
	 *
	 * @param place the text
	 * @param identifier the name
	 * @param type the type
	 * @param identity the first part of its type or its clauses that generates its
	 * values, or {@code null}
	 * @param constraints its constraints and other clauses
	 */
	public record Column(Place place, Identifier identifier, TypeName type, Constraint.@Nullable Identity identity,
			List<Constraint> constraints) {

		/**
		 * Return the name without quotes.
		 */
		public String name() {
			return this.identifier.text();
		}

		/**
		 * Return the type as it is written; empty without one.
		 */
		public String declaredType() {
			return this.type.place().text();
		}

		/**
		 * Return the comments and blanks between the name and the type.
		 */
		public String beforeType() {
			return this.place.part(this.identifier.place().end(), this.type.place().start()).text();
		}

		/**
		 * Return whether it has a clause of a kind.
		 */
		public boolean has(Constraint.Kind kind) {
			return this.constraints.stream().anyMatch((constraint) -> constraint.kind() == kind);
		}

		/**
		 * Return whether it is declared NOT NULL.
		 */
		public boolean notNull() {
			return has(Constraint.Kind.NOT_NULL);
		}

		/**
		 * Return the default value with its parentheses, or {@code null}.
		 */
		public @Nullable Expression defaultValue() {
			return expression(Constraint.Kind.DEFAULT);
		}

		/**
		 * Return the expression of a generated column without its parentheses, or
		 * {@code null}.
		 */
		public @Nullable Expression generated() {
			return expression(Constraint.Kind.GENERATED);
		}

		private @Nullable Expression expression(Constraint.Kind kind) {
			Expression last = null;
			for (Constraint constraint : this.constraints) {
				last = (constraint.kind() == kind) ? constraint.expression() : last;
			}
			return last;
		}

		/**
		 * For SQLite, a COMMENT behind the type is a part of it.
		 */
		private boolean isPlainInteger() {
			return this.type.words().size() == 1 && this.type.name().equals("INTEGER") && !this.type.hasSize()
					&& (this.constraints.isEmpty() || !this.constraints.get(0)
						.place()
						.text()
						.regionMatches(true, 0, "COMMENT", 0, "COMMENT".length()));
		}

	}

	/**
	 * An option of a table, with its value if it has one.
	 */
	public record Option(Place place, Kind kind, String value) {

		/**
		 * The kinds of options. STORAGE only says how the rows are kept.
		 */
		public enum Kind {

			WITHOUT_ROWID, STRICT, VIRTUAL, COLLATE, AUTO_INCREMENT, STORAGE, PARTITION_BY, INHERITS, ON_COMMIT, UNKNOWN

		}

	}

}
