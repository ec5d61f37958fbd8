package io.github.dqlite4j.jdbc.internal.definitions.rebuild;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ChildRows;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ExistingRowErrors;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.Counters;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * Creates a table again with another definition, and with its rows, indexes, triggers and
 * next id. The rows wait in a copy meanwhile, because SQLite would let views and foreign
 * keys follow a table that is renamed.
 * <p>
 * {@code ALTER TABLE t ALTER c TYPE text} of a number becomes
 * {@code CREATE TEMPORARY TABLE dqlite_rebuild (…)}, an INSERT into that copy,
 * {@code DROP TABLE main."t"}, {@code CREATE TABLE t (…, c text)}, and an INSERT from the
 * copy.
 */
public final class Rebuild {

	private static final String COPY = "dqlite_rebuild";

	private static final String COPIED_ROWID = "dqlite_rowid";

	private static final List<String> ROWID_NAMES = List.of("rowid", "_rowid_", "oid");

	private static final int DELETED_AT_ONCE = 100_000;

	private static final String FITS_IN_TEMP = "SELECT page_count <= max_page_count"
			+ " FROM pragma_page_count, pragma_max_page_count('temp')";

	private final StoredSchema catalog;

	private final SchemaSession session;

	private final TableDraft old;

	private final TableDraft draft;

	private final List<SchemaObject> indexes;

	private final Map<ColumnDraft, String> conversions;

	private StoredTable table;

	private String copySchema = "main";

	/**
	 * Plan a rebuild.
	 * @param table the table as it is
	 * @param draft what it becomes; columns that are new get their default
	 * @param indexes the indexes that it will have
	 * @param conversions the new values of columns, as expressions over the old row
	 */
	public Rebuild(StoredSchema catalog, StoredTable table, TableDraft draft, List<SchemaObject> indexes,
			Map<ColumnDraft, String> conversions) {
		this.catalog = catalog;
		this.session = catalog.session();
		this.table = table;
		this.old = new TableDraft(table.object());
		this.draft = draft;
		this.indexes = indexes;
		this.conversions = conversions;
	}

	/**
	 * Rebuild the table.
	 * @return whether it has rows
	 */
	public boolean run() throws SQLException {
		if (this.table.hidden()) {
			throw SqlErrors.state(
					"The table " + this.table.fullName()
							+ " can't be changed while a temporary table has its name: drop that first",
					SqlState.OBJECT_IN_USE);
		}
		StoredSchema.Content content = this.catalog.content(this.table);
		boolean filled = content.hasRows();
		List<String> script = new ArrayList<>();
		if (hasVersions() && changesRows(filled)) {
			saveVersions();
		}
		// a wrong conversion is also an error in an empty table
		if (filled || !this.conversions.isEmpty()) {
			copy();
			// with "temp." the session would seem to keep a temporary table
			script.add("DROP TABLE " + COPY);
		}
		if (filled) {
			this.session.executeStored(plain(this.table.indexes()).map(SchemaObject::drop).toList());
			refill();
		}
		else {
			script.addAll(replacement());
		}
		plain(this.indexes).forEach((index) -> script.add(index.create()));
		this.table.triggers().forEach((trigger) -> script.add(trigger.create()));
		this.session.executeStored(script);
		TableDefinition definition = TableDefinition.parse(this.draft.toString());
		if (definition.hasCounter()) {
			Counters.raise(this.session, this.table, Math.max(content.nextId(), StoredIdentity.firstId(definition)));
		}
		return filled;
	}

	private boolean hasVersions() {
		return this.table.triggers().stream().anyMatch(SchemaObject::isOfVersions);
	}

	/**
	 * The hook of the versions stores all rows, and drops its triggers.
	 */
	private void saveVersions() throws SQLException {
		this.session.beforeConverting(this.table.name());
		this.table = this.catalog.get(this.table.fullName());
		if (hasVersions()) {
			throw SqlErrors.state(
					"The table " + this.table.name() + " has versions, whose history would miss "
							+ "this change: make it on a connection with versions=true",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
	}

	/**
	 * Return whether the rows get other values, another order of them, or another key.
	 */
	private boolean changesRows(boolean filled) {
		List<String> names = this.old.columns().stream().map(Rebuild::describe).toList();
		List<ColumnDraft> columns = this.draft.columns();
		return !this.conversions.isEmpty() || !this.old.primaryColumns().equals(this.draft.primaryColumns())
				|| !columns.stream().limit(names.size()).map(Rebuild::describe).toList().equals(names)
				|| filled && !columns.stream().skip(names.size()).allMatch(ColumnDraft::isConstantByDefault);
	}

	private static String describe(ColumnDraft column) {
		return column.name() + " " + (column.isGenerated() ? "generated" : SqlType.affinity(column.type()));
	}

	/**
	 * Return the indexes that check nothing. They are absent while the rows are deleted
	 * and inserted, because sorting once is much faster than changing them for each row.
	 */
	private static Stream<SchemaObject> plain(List<SchemaObject> indexes) {
		return indexes.stream().filter((index) -> !index.isUniqueIndex());
	}

	/**
	 * Unique indexes come before the rows, because a foreign key can refer to one.
	 */
	private List<String> replacement() {
		List<String> script = new ArrayList<>();
		script.add(this.table.object().drop());
		script.add(this.table.object().withSql(this.draft.toString()).create());
		this.indexes.stream().filter(SchemaObject::isUniqueIndex).forEach((index) -> script.add(index.create()));
		return script;
	}

	private String copyName() {
		return this.copySchema + "." + COPY;
	}

	/**
	 * A temporary copy is not replicated and needs no room within the quota, and the new
	 * table takes the pages of the old one. Only if the user's limit for temporary tables
	 * may be too low, or another engine has no such limit, the database gets the copy.
	 */
	private void createCopy(List<String> columns) throws SQLException {
		boolean temporary = this.table.object().isTemporary()
				|| this.session.hasFunctions() && this.session.texts(FITS_IN_TEMP).get(0).equals("1");
		this.copySchema = temporary ? "temp" : "main";
		this.session.executeStored(
				List.of((temporary ? SqlStatement.CREATE_SCRATCH_TABLE + " " + COPY : "CREATE TABLE " + copyName())
						+ " (" + String.join(", ", columns) + ")"));
	}

	private List<ColumnDraft> storedColumns() {
		return this.draft.columns().stream().filter((column) -> !column.isGenerated()).toList();
	}

	/**
	 * Copy the rows with their new values. The copy has the new types and the defaults of
	 * new columns, so that they are translated like those of any INSERT.
	 */
	private void copy() throws SQLException {
		ColumnDraft alias = this.draft.rowidAlias();
		ColumnDraft oldAlias = this.old.rowidAlias();
		List<String> definitions = new ArrayList<>();
		List<String> targets = new ArrayList<>();
		List<String> values = new ArrayList<>();
		boolean calculates = !this.conversions.isEmpty();
		for (ColumnDraft column : storedColumns()) {
			boolean wide = column == alias && column.declared() == null
					|| oldAlias != null && oldAlias.is(column.name()) && !this.conversions.containsKey(column);
			String type = wide ? "BIGINT" : column.type().equalsIgnoreCase("ANY") ? "" : column.markedType();
			String name = Quoting.identifier(column.name());
			if (this.old.find(column.name()) != null) {
				definitions.add(name + " " + type);
				targets.add(name);
				values.add(this.conversions.getOrDefault(column, name));
			}
			else {
				definitions.add(name + " " + type + " " + Objects.toString(column.clause(Kind.DEFAULT), ""));
				calculates = true;
			}
		}
		String rowid = this.old.hasRowid() ? rowidName(this.old) : null;
		definitions.add(COPIED_ROWID + " BIGINT");
		targets.add(COPIED_ROWID);
		values.add(Objects.requireNonNullElse(rowid, "NULL"));
		createCopy(definitions);
		fill("INSERT INTO " + copyName() + " (" + String.join(", ", targets) + ") SELECT " + String.join(", ", values)
				+ " FROM " + Quoting.name(this.table.name()) + ((rowid != null) ? " ORDER BY " + rowid : ""),
				calculates);
	}

	private void fill(String insert, boolean calculates) throws SQLException {
		try {
			if (calculates || !this.conversions.isEmpty()) {
				this.session.executeWithoutRules(insert);
			}
			else {
				this.session.executeStored(List.of(insert));
			}
		}
		catch (SQLDataException ex) {
			throw new SQLDataException(
					"The table " + this.table.name() + " was not changed: "
							+ String.valueOf(ex.getMessage()).replace(COPY, this.table.name())
							+ ". Change such values first, or convert them with USING",
					ex.getSQLState(), ex.getErrorCode(), ex);
		}
	}

	private static @Nullable String rowidName(TableDraft table) {
		return ROWID_NAMES.stream().filter((name) -> table.find(name) == null).findFirst().orElse(null);
	}

	private void refill() throws SQLException {
		requireIds();
		List<ForeignKey> incoming = this.catalog.referencesTo(this.table);
		List<ForeignKey> outgoing = this.draft.references();
		if (incoming.isEmpty() && outgoing.isEmpty() && this.old.references().isEmpty()) {
			this.session.executeStored(replacement());
			insert();
			return;
		}
		ForeignKeyChecks checks = ForeignKeyChecks.of(this.session);
		ChildRows children = new ChildRows(this.catalog, this.table, checks.enforced() ? incoming : List.of());
		List<String> before = new ArrayList<>(children.protection());
		List<String> afterwards = new ArrayList<>(children.release());
		// a table that is its own child would ignore the deletions
		if (checks.enforced()
				&& incoming.stream().noneMatch((key) -> key.belongsTo(this.table) && key.changesChildren())) {
			before.addAll(deletions());
		}
		before.addAll(replacement());
		for (ForeignKey reference : outgoing) {
			if (reference.refersTo(this.table)) {
				SchemaObject index = ChildRows.searchIndex(reference, "own_" + before.size());
				before.add(index.create());
				afterwards.add(index.drop());
			}
		}
		checks.suspend((steps) -> {
			steps.executeStored(before);
			checks.forget();
			insert();
			steps.executeStored(afterwards);
		});
	}

	/**
	 * Return the statements that leave only a few rows for {@code DROP TABLE}. With
	 * foreign keys, SQLite collects the rowids that one statement deletes in memory.
	 */
	private List<String> deletions() throws SQLException {
		String rowid = this.old.hasRowid() ? rowidName(this.old) : null;
		long rows = Long.parseLong(this.session.texts("SELECT count(*) FROM " + copyName()).get(0));
		if (rowid == null || rows <= DELETED_AT_ONCE) {
			return List.of();
		}
		String delete = "DELETE FROM %1$s WHERE %2$s IN (SELECT %2$s FROM %1$s LIMIT %3$s)"
			.formatted(this.table.qualified(), rowid, DELETED_AT_ONCE);
		return Stream
			.concat(this.table.triggers().stream().map(SchemaObject::drop),
					Stream.generate(() -> delete).limit(rows / DELETED_AT_ONCE))
			.toList();
	}

	/**
	 * The engine would make up an id for a NULL.
	 */
	private void requireIds() throws SQLException {
		ColumnDraft alias = this.draft.rowidAlias();
		if (alias != null && !alias.isIdentity() && (alias.declared() != null || this.old.find(alias.name()) != null)
				&& !this.session
					.rows("SELECT 1 FROM " + copyName() + " WHERE " + Quoting.identifier(alias.name())
							+ " IS NULL LIMIT 1")
					.isEmpty()) {
			throw ExistingRowErrors.hasNulls(this.table.name(), alias.name());
		}
	}

	/**
	 * A conflict clause in the definition must not leave out a row. Today's clock and
	 * zone only judge the rows for a CHECK that is new, or whose values are.
	 */
	private void insert() throws SQLException {
		String columns = ObjectName.list(storedColumns().stream().map(ColumnDraft::name).toList());
		List<String> values = new ArrayList<>();
		for (ColumnDraft column : storedColumns()) {
			values.add(DecimalKeys.copied(this.draft, column.name()));
		}
		String rowid = (this.draft.hasRowid() && this.draft.rowidAlias() == null) ? rowidName(this.draft) : null;
		try {
			this.session.executeStored(List.of("INSERT /* recheck */ OR ABORT INTO " + this.table.qualified() + " ("
					+ columns + ((rowid != null) ? ", " + rowid : "") + ") SELECT " + String.join(", ", values)
					+ ((rowid != null) ? ", " + COPIED_ROWID : "") + " FROM " + copyName()));
		}
		catch (SQLIntegrityConstraintViolationException ex) {
			throw ExistingRowErrors.byRows(this.table.name(), ex);
		}
		List<String> known = this.old.clauses().stream().map(Clause::expression).toList();
		for (Clause check : this.draft.clauses()) {
			boolean converted = this.conversions.keySet().stream().anyMatch((column) -> check.checks(column.name()));
			if (check.judgesOnlyWrites() && (converted || !known.contains(check.expression()))
					&& check.refusesRowOf(this.table.object(), this.session)) {
				throw ExistingRowErrors.ofCheck(this.table.name(), check.toString());
			}
		}
	}

}
