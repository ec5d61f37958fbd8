package io.github.dqlite4j.jdbc.internal.definitions.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.EngineNames;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * The columns and constraints of a stored table while they are changed. What is not
 * changed keeps its text.
 */
public final class TableDraft {

	private final SchemaObject table;

	private final TableDefinition parsed;

	private final List<ColumnDraft> columns = new ArrayList<>();

	private final List<Clause> constraints = new ArrayList<>();

	/**
	 * Read the definition of a lasting table.
	 */
	public TableDraft(String name, String definition) {
		this(new SchemaObject("main", "table", name, name, definition));
	}

	public TableDraft(SchemaObject table) {
		this.table = table;
		this.parsed = TableDefinition.parse(table.sql());
		for (TableDefinition.Item item : this.parsed.items()) {
			TableDefinition.Column column = item.column();
			if (column != null) {
				this.columns.add(new ColumnDraft(column));
			}
			else {
				item.constraints().forEach((each) -> this.constraints.add(new Clause(each)));
			}
		}
	}

	/**
	 * Return the table as it was stored.
	 */
	public SchemaObject table() {
		return this.table;
	}

	/**
	 * Return the columns, which the caller may change.
	 */
	public List<ColumnDraft> columns() {
		return this.columns;
	}

	/**
	 * Return the constraints that are not part of a column, which the caller may change.
	 */
	public List<Clause> constraints() {
		return this.constraints;
	}

	/**
	 * Return the clauses of the columns and the table, in the order of the text.
	 */
	public List<Clause> clauses() {
		return Stream
			.concat(this.columns.stream().flatMap((column) -> column.clauses().stream()), this.constraints.stream())
			.toList();
	}

	public @Nullable ColumnDraft find(String name) {
		return this.columns.stream().filter((column) -> column.is(name)).findFirst().orElse(null);
	}

	public ColumnDraft column(String name) throws SQLException {
		ColumnDraft column = find(name);
		if (column == null) {
			throw SqlErrors.syntax(
					"no such column: " + name + ". The table " + this.table.name() + " has "
							+ this.columns.stream().map(ColumnDraft::name).collect(Collectors.joining(", ")),
					SqlState.UNDEFINED_COLUMN);
		}
		return column;
	}

	public @Nullable Clause primaryKey() {
		return clauses().stream().filter((clause) -> clause.is(Kind.PRIMARY_KEY)).findFirst().orElse(null);
	}

	public List<String> primaryColumns() {
		Clause key = primaryKey();
		return (key != null) ? key.columns() : List.of();
	}

	/**
	 * Return whether a column alone is the primary key.
	 */
	public boolean isWholeKey(ColumnDraft column) {
		return ObjectName.areSame(primaryColumns(), List.of(column.name()));
	}

	/**
	 * Return whether a constraint or one of some indexes makes columns unique.
	 */
	public boolean hasKey(List<String> names, List<SchemaObject> indexes) {
		return clauses().stream().anyMatch((clause) -> clause.isKey() && ObjectName.areSame(clause.columns(), names))
				|| indexes.stream()
					.anyMatch((index) -> !names.isEmpty()
							&& ObjectName.areSame(StoredIndex.of(index).keyColumns(), names));
	}

	/**
	 * Return whether a unique constraint only repeats a named key. PostgreSQL does not
	 * create the {@code u} of
	 * {@code CONSTRAINT p PRIMARY KEY (id), CONSTRAINT u UNIQUE (id)}, so a script may
	 * use its name again. We store it, because a script for H2 or MySQL may drop it.
	 * @param certainly whether the other key must stand before it. A primary key behind
	 * it may have been added later
	 */
	public boolean repeatsKey(Clause unique, boolean certainly) {
		List<Clause> all = unique.is(Kind.UNIQUE) ? clauses() : List.of();
		return all.stream()
			.filter((key) -> all.indexOf(key) < all.indexOf(unique) || !certainly && key.is(Kind.PRIMARY_KEY))
			.anyMatch((key) -> key.isKey() && !key.name().isEmpty()
					&& ObjectName.list(key.columns()).equalsIgnoreCase(ObjectName.list(unique.columns())));
	}

	/**
	 * Insert a column. The other constraints keep their implicit names.
	 */
	public void add(int position, ColumnDraft column) {
		List<String> taken = new ArrayList<>(ConstraintNames.of(this).values());
		this.columns.add(position, column);
		ConstraintNames.of(this).forEach((clause, name) -> {
			if (column.clauses().contains(clause) && clause.name().isEmpty() && ObjectName.isAmong(name, taken)) {
				clause.rename(ConstraintNames.choose(this, clause, taken));
				taken.add(clause.name());
			}
		});
	}

	public List<ForeignKey> references() {
		return clauses().stream()
			.filter((clause) -> clause.is(Kind.FOREIGN_KEY))
			.map((clause) -> ForeignKey.of(this.table, clause))
			.toList();
	}

	/**
	 * Remove a clause. The other constraints keep their implicit names.
	 */
	public void remove(Clause clause) {
		Map<Clause, String> before = ConstraintNames.of(this);
		this.constraints.remove(clause);
		this.columns.forEach((column) -> column.clauses().remove(clause));
		ConstraintNames.of(this).forEach((other, name) -> {
			if (!name.equals(before.get(other))) {
				other.rename(before.getOrDefault(other, name));
			}
		});
	}

	/**
	 * Return whether the table will have a rowid. Without one, a plain SQLite could read
	 * no row by a key that has one of our collations.
	 */
	public boolean hasRowid() {
		Clause key = primaryKey();
		return !this.parsed.withoutRowid() || key == null || EngineNames.firstIn(key.toString()) != null
				|| this.columns.stream()
					.anyMatch((column) -> ObjectName.isAmong(column.name(), key.columns())
							&& EngineNames.firstIn(column.text(Kind.COLLATE)) != null);
	}

	/**
	 * Return the column that is the alias of the rowid, or {@code null}.
	 */
	public @Nullable ColumnDraft rowidAlias() {
		TableDefinition.Column alias = TableDefinition.parse(toString()).rowidAlias();
		return (alias != null) ? find(alias.name()) : null;
	}

	/**
	 * Return the type of a column's values. A rowid without a declaration has 64 bits.
	 */
	public String typeOf(ColumnDraft column) {
		return (column.declared() == null && isWholeKey(column) && column == rowidAlias()) ? "BIGINT" : column.type();
	}

	/**
	 * Return the CREATE TABLE as it would be stored.
	 */
	@Override
	public String toString() {
		String sql = this.table.sql();
		String end = sql.substring(this.parsed.body().end());
		if (this.parsed.withoutRowid() && hasRowid()) {
			end = this.parsed.has(TableDefinition.Option.Kind.STRICT) ? ") STRICT" : ")";
		}
		return Stream
			.concat(this.columns.stream().map((column) -> column.definition(isWholeKey(column))),
					this.constraints.stream().map(Clause::toString))
			.collect(Collectors.joining(", ", sql.substring(0, this.parsed.body().start()), end));
	}

}
