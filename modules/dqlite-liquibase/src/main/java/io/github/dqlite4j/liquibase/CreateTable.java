package io.github.dqlite4j.liquibase;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.sql.TableDefinition;
import liquibase.exception.UnexpectedLiquibaseException;
import org.jspecify.annotations.Nullable;

/**
 * A {@code CREATE TABLE} statement whose columns and constraints can be changed. Other
 * parts keep their original text.
 */
final class CreateTable {

	static final String PRIMARY_KEY = "PRIMARY";

	private static final Pattern DEFAULT_FUNCTION = Pattern.compile("DEFAULT\\s+(\\w+\\s*\\(.*)",
			Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

	private static final Pattern DEFERRED = Pattern.compile("(DEFERRABLE )?INITIALLY DEFERRED( DEFERRABLE)?");

	private final String start;

	private final List<Item> items = new ArrayList<>();

	private final String end;

	CreateTable(String sql) {
		TableDefinition table = TableDefinition.parse(sql);
		this.start = sql.substring(0, table.body().start());
		this.end = sql.substring(table.body().end());
		for (TableDefinition.Item item : table.items()) {
			List<Constraint> constraints = item.constraints().stream().map((each) -> Constraint.of(each, sql)).toList();
			TableDefinition.Column column = item.column();
			if (column != null) {
				this.items.add(new Item(column.name(), writtenName(column, sql), column.declaredType(),
						new ArrayList<>(constraints)));
			}
			else {
				constraints.forEach((each) -> this.items.add(new Item("", "", "", new ArrayList<>(List.of(each)))));
			}
		}
	}

	/**
	 * Return the name with a comment before the type, in which the driver keeps the start
	 * of an identity.
	 */
	private static String writtenName(TableDefinition.Column column, String sql) {
		String comment = sql.substring(column.nameSpan().end(), column.typeSpan().start());
		return column.nameSpan().of(sql) + (comment.contains("--") ? "" : comment.stripTrailing());
	}

	/**
	 * Parse columns or constraints, separated by commas.
	 */
	static CreateTable ofBody(String definitions) {
		return new CreateTable("CREATE TABLE t (" + definitions + ")");
	}

	/**
	 * Add columns or constraints, separated by commas.
	 */
	void add(String definitions) {
		for (Item item : ofBody(definitions).items) {
			long columns = this.items.stream().filter(Item::isColumn).count();
			this.items.add(item.isColumn() ? (int) columns : this.items.size(), item);
			normalize(item);
		}
	}

	/**
	 * Remove a column, and the table constraints that refer to it.
	 */
	void removeColumn(String name) {
		this.items.remove(column(name));
		this.items.removeIf((item) -> !item.isColumn() && item.constraints().get(0).names(name));
	}

	/**
	 * Return whether a column is part of a key, so that SQLite can't drop it.
	 */
	boolean isPartOfKey(String name) {
		return column(name).constraints()
			.stream()
			.anyMatch((constraint) -> Set.of(PRIMARY_KEY, "UNIQUE", "REFERENCES").contains(constraint.kind()))
				|| this.items.stream().anyMatch((item) -> !item.isColumn() && item.constraints().get(0).names(name));
	}

	boolean hasColumn(String name) {
		return this.items.stream().anyMatch((item) -> item.isColumn(name));
	}

	private Item column(String name) {
		return this.items.stream()
			.filter((item) -> item.isColumn(name))
			.findFirst()
			.orElseThrow(() -> new UnexpectedLiquibaseException("There is no column " + name + " in " + this));
	}

	/**
	 * Return whether a column is an alias of SQLite's rowid, which must be an
	 * {@code INTEGER}.
	 */
	boolean isRowId(String name) {
		Item column = column(name);
		return column.type().equalsIgnoreCase("INTEGER")
				&& column.constraints().stream().anyMatch((constraint) -> constraint.kind().equals(PRIMARY_KEY));
	}

	void setType(String column, String type) {
		Item old = column(column);
		this.items.set(this.items.indexOf(old), new Item(old.name(), old.quoted(), type, old.constraints()));
	}

	/**
	 * Set a clause of a column. Replaces an existing clause of the same kind.
	 */
	void setClause(String column, String kind, @Nullable String text) {
		List<Constraint> clauses = column(column).constraints();
		clauses.removeIf((clause) -> clause.kind().equals(kind));
		if (text != null) {
			clauses.add(new Constraint("", kind, List.of(), text).normalized());
		}
	}

	/**
	 * Remove constraints of the table and its columns.
	 * @param name the name, or {@code null} for any
	 * @param kinds the first keywords
	 * @return whether any were removed
	 */
	boolean removeConstraints(@Nullable String name, String... kinds) {
		return removeConstraints((constraint) -> List.of(kinds).contains(constraint.kind())
				&& (name == null || name.equalsIgnoreCase(constraint.name())));
	}

	/**
	 * Remove the foreign keys that refer to a table.
	 */
	void removeReferences(String table) {
		Pattern reference = Pattern.compile("REFERENCES\\s+[\"'`\\[]?" + Pattern.quote(table) + "(?!\\w)",
				Pattern.CASE_INSENSITIVE);
		removeConstraints((constraint) -> reference.matcher(constraint.text()).find());
	}

	private boolean removeConstraints(Predicate<Constraint> condition) {
		boolean found = false;
		for (Item item : this.items) {
			found |= item.constraints().removeIf(condition);
		}
		this.items.removeIf((item) -> !item.isColumn() && item.constraints().isEmpty());
		return found;
	}

	/**
	 * Convert clauses to the syntax of SQLite, and declare primary keys as NOT NULL, as
	 * in other databases.
	 */
	void normalize() {
		this.items.forEach(this::normalize);
	}

	private void normalize(Item item) {
		item.constraints().replaceAll(Constraint::normalized);
		List<String> keys = item.constraints()
			.stream()
			.filter((constraint) -> constraint.kind().equals(PRIMARY_KEY))
			.flatMap((constraint) -> item.isColumn() ? Stream.of(item.name()) : constraint.columns().stream())
			.toList();
		keys.forEach((column) -> setClause(column, "NOT", "NOT NULL"));
	}

	/**
	 * Return the columns and constraints, separated by commas.
	 */
	String body() {
		return this.items.stream().map(Item::toString).collect(Collectors.joining(", "));
	}

	@Override
	public String toString() {
		return this.start + body() + this.end;
	}

	/**
	 * A column or a table constraint.
	 *
	 * @param name the name of the column without quotes; empty for a constraint
	 * @param quoted the original name
	 * @param type the type of the column
	 * @param constraints the constraints of the column, or the table constraint
	 */
	private record Item(String name, String quoted, String type, List<Constraint> constraints) {

		boolean isColumn() {
			return !this.quoted.isEmpty();
		}

		boolean isColumn(String other) {
			return isColumn() && this.name.equalsIgnoreCase(other);
		}

		@Override
		public String toString() {
			return Stream.concat(Stream.of(this.quoted, this.type), this.constraints.stream().map(Constraint::text))
				.filter((part) -> !part.isEmpty())
				.collect(Collectors.joining(" "));
		}

	}

	/**
	 * A constraint or another clause, such as a default value.
	 *
	 * @param name the name without quotes; empty if it has none
	 * @param kind the first keyword
	 * @param columns the columns of a table constraint
	 * @param text the complete text
	 */
	private record Constraint(String name, String kind, List<String> columns, String text) {

		static Constraint of(TableDefinition.Constraint constraint, String sql) {
			return new Constraint(Objects.requireNonNullElse(constraint.name(), ""), constraint.kind(),
					constraint.columns(), constraint.span().of(sql));
		}

		Constraint normalized() {
			String normal = DEFAULT_FUNCTION.matcher(this.text).replaceFirst("DEFAULT ($1)");
			return new Constraint(this.name, this.kind, this.columns,
					DEFERRED.matcher(normal).replaceFirst("DEFERRABLE INITIALLY DEFERRED"));
		}

		boolean names(String column) {
			return this.columns.stream().anyMatch(column::equalsIgnoreCase);
		}

	}

}
