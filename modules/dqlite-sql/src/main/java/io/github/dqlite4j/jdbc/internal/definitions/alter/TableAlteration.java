package io.github.dqlite4j.jdbc.internal.definitions.alter;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ExistingRowErrors;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ForeignKeyChecks;
import io.github.dqlite4j.jdbc.internal.definitions.constraints.ParentKeys;
import io.github.dqlite4j.jdbc.internal.definitions.create.CreateTable;
import io.github.dqlite4j.jdbc.internal.definitions.create.DialectTable;
import io.github.dqlite4j.jdbc.internal.definitions.create.SchemaLookup;
import io.github.dqlite4j.jdbc.internal.definitions.create.Views;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.IndexEdits;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ForeignKey;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredTable;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.DecimalKeys;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.FormKeys;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.Rebuild;
import io.github.dqlite4j.jdbc.internal.definitions.rebuild.TableEdit;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * One ALTER TABLE while it runs. Its actions change a draft. That is applied with
 * SQLite's own statements if there is one for each action, or else with one
 * {@link TableEdit} or {@link Rebuild}.
 */
public final class TableAlteration {

	/**
	 * The first SQLite that can add and drop NOT NULL and CHECK.
	 */
	private static final int ALTERS_CONSTRAINTS = 3_053;

	private final StoredSchema catalog;

	private final List<Shortcut> shortcuts = new ArrayList<>();

	private final Map<ColumnDraft, String> conversions = new LinkedHashMap<>();

	private final List<ColumnDraft> added = new ArrayList<>();

	private final List<ColumnDraft> retyped = new ArrayList<>();

	private final List<ColumnDraft> anew = new ArrayList<>();

	private final List<SchemaChange> afterwards = new ArrayList<>();

	private final List<DeferredAction> lastActions = new ArrayList<>();

	private StoredTable table;

	private TableDraft draft;

	private List<SchemaObject> indexes;

	private boolean redefines;

	private boolean cascades;

	private boolean outdated;

	private boolean empty;

	public TableAlteration(StoredSchema catalog, StoredTable table) {
		this.catalog = catalog;
		this.table = table;
		this.draft = new TableDraft(table.object());
		this.indexes = new ArrayList<>(table.indexes());
	}

	public StoredSchema catalog() {
		return this.catalog;
	}

	public SchemaSession session() {
		return this.catalog.session();
	}

	/**
	 * Return the table as it was before the changes that are not applied yet.
	 */
	public StoredTable table() throws SQLException {
		if (this.outdated) {
			this.table = this.catalog.get(this.table.fullName());
			this.draft = new TableDraft(this.table.object());
			this.indexes = new ArrayList<>(this.table.indexes());
			this.outdated = false;
		}
		return this.table;
	}

	public String name() {
		return this.table.name();
	}

	/**
	 * Return the draft, which is another one after {@link #apply()}.
	 */
	public TableDraft draft() throws SQLException {
		table();
		return this.draft;
	}

	/**
	 * Return the indexes that the table will have, which the caller may change.
	 */
	public List<SchemaObject> indexes() throws SQLException {
		table();
		return this.indexes;
	}

	/**
	 * Return a column to change. If it is new, the rows first get its present default.
	 */
	public ColumnDraft column(String name) throws SQLException {
		if (this.added.contains(draft().column(name))) {
			apply();
		}
		return draft().column(name);
	}

	/**
	 * Return a column whose values are to be converted.
	 */
	ColumnDraft columnToConvert(String name) throws SQLException {
		if (this.conversions.containsKey(draft().column(name))) {
			apply();
		}
		return column(name);
	}

	/**
	 * Note a change of the draft that SQLite has no statement for.
	 */
	public void needsNewDefinition() {
		this.redefines = true;
	}

	/**
	 * Note the statement of SQLite for a change of the draft.
	 * @param action what follows the name of the table
	 * @param violation the error if rows stand in the way, or {@code null} for the
	 * engine's
	 */
	void shortcut(String action, @Nullable Supplier<SQLException> violation) {
		this.shortcuts.add(new Shortcut(action, violation));
	}

	/**
	 * Return whether the rows have the columns and values that the draft gives them.
	 */
	boolean hasStoredColumns() {
		return this.added.isEmpty() && this.conversions.isEmpty();
	}

	/**
	 * Return whether a rebuild has found no rows, so that there are none to check.
	 */
	boolean isKnownEmpty() {
		return this.empty;
	}

	void added(ColumnDraft column) {
		this.added.add(column);
	}

	/**
	 * Give a column new values.
	 * @param expression the value, from the row as it is now
	 */
	void convert(ColumnDraft column, String expression) {
		this.conversions.put(column, expression);
		needsNewDefinition();
	}

	/**
	 * Note that a column has got its type or its collation anew.
	 */
	void retyped(ColumnDraft column) {
		if (!this.retyped.contains(column)) {
			this.retyped.add(column);
		}
		needsNewDefinition();
	}

	/**
	 * Note that the old expression of a generated column is to be translated anew.
	 */
	void translateAnew(ColumnDraft column) {
		this.anew.add(column);
		needsNewDefinition();
	}

	/**
	 * Drop the foreign keys that lose their target, instead of refusing the change.
	 */
	public void cascade() {
		this.cascades = true;
	}

	/**
	 * Run steps when the draft has been applied.
	 */
	public void afterwards(SchemaChange steps) {
		this.afterwards.add(steps);
	}

	/**
	 * Run an action after all others of the statement.
	 */
	void finallyRun(DeferredAction action) {
		this.lastActions.add(action);
	}

	/**
	 * End the statement.
	 */
	public void finish() throws SQLException {
		for (DeferredAction action : this.lastActions) {
			action.run(this);
		}
		apply();
		SortIndexes.align(this.catalog, this.table.fullName());
	}

	/**
	 * Apply the draft, and then run a statement of SQLite on the table.
	 * @param action what follows the name of the table
	 */
	void applyAnd(String action) throws SQLException {
		apply();
		this.outdated = true;
		Views.alterBesideBroken(this.catalog, this.table, action);
	}

	/**
	 * Continue with the table under another name.
	 */
	void renamed(String newName) throws SQLException {
		this.table = this.catalog.get(new ObjectName(this.table.schema(), newName));
		this.outdated = true;
	}

	/**
	 * Make the table what the draft says.
	 */
	public void apply() throws SQLException {
		if (!this.outdated) {
			if (!this.retyped.isEmpty() || !this.anew.isEmpty()) {
				new Retranslation(this, this.retyped, this.anew).run();
			}
			dropDependentKeys();
			if (this.redefines || !hasShortcuts()) {
				redefine();
			}
			else {
				take(this.shortcuts);
				replaceIndexes();
			}
		}
		List<SchemaChange> steps = List.copyOf(this.afterwards);
		this.afterwards.clear();
		this.shortcuts.clear();
		this.conversions.clear();
		this.added.clear();
		this.retyped.clear();
		this.anew.clear();
		this.redefines = false;
		this.cascades = false;
		this.outdated = true;
		for (SchemaChange step : steps) {
			step.run(session());
		}
	}

	private static List<SchemaObject> without(List<SchemaObject> objects, List<SchemaObject> others) {
		return objects.stream().filter((object) -> !others.contains(object)).toList();
	}

	private void replaceIndexes() throws SQLException {
		try {
			new IndexEdits(session()).replace(without(this.table.indexes(), this.indexes),
					without(this.indexes, this.table.indexes()));
		}
		catch (SQLIntegrityConstraintViolationException ex) {
			throw ExistingRowErrors.byRows(name(), ex);
		}
		new DecimalKeys(this.catalog).align(addedKeys());
		new FormKeys(this.catalog).align(addedKeys());
	}

	private boolean hasShortcuts() throws SQLException {
		if (this.shortcuts.size() == this.added.size()) {
			return true;
		}
		String[] version = session().texts("SELECT sqlite_version()").get(0).split("\\.");
		return Integer.parseInt(version[0]) * 1000 + Integer.parseInt(version[1]) >= ALTERS_CONSTRAINTS;
	}

	private void take(List<Shortcut> some) throws SQLException {
		for (Shortcut shortcut : some) {
			try {
				session().executeStored(List.of("ALTER TABLE " + this.table.qualified() + " " + shortcut.action()));
			}
			catch (SQLIntegrityConstraintViolationException | SQLSyntaxErrorException ex) {
				Supplier<SQLException> violation = shortcut.violation();
				// for a new column, the engine reports it as a mistake in the statement
				boolean violated = ex instanceof SQLIntegrityConstraintViolationException
						|| String.valueOf(ex.getMessage()).startsWith("CHECK constraint failed");
				throw (violation != null && violated) ? violation.get() : ex;
			}
		}
	}

	/**
	 * Edit the definition if the stored values stay, after SQLite has added the new
	 * columns. In doubt, rebuild the table. That is also quicker for an empty one.
	 */
	private void redefine() throws SQLException {
		List<Shortcut> additions = this.shortcuts.stream().filter(Shortcut::addsColumn).toList();
		String definition = this.draft.toString();
		if (!this.conversions.isEmpty() || this.table.hidden() || additions.size() != this.added.size()
				|| !session().isWatched() && !this.catalog.hasRows(this.table.object())
				|| !new TableEdit(session(), this.table.object(), definition).keepsColumns() || dropsViolatedKey()) {
			rebuild(this.table);
			return;
		}
		take(additions);
		StoredTable stored = additions.isEmpty() ? this.table : this.catalog.get(this.table.fullName());
		if (new TableEdit(session(), stored.object(), definition).run()) {
			replaceIndexes();
		}
		else {
			rebuild(stored);
		}
	}

	/**
	 * Return whether a foreign key goes while the engine may count violations of it,
	 * which nothing could mend afterwards. A rebuild refuses that.
	 */
	private boolean dropsViolatedKey() throws SQLException {
		return !missingIn(this.draft, new TableDraft(this.table.object())).isEmpty()
				&& ForeignKeyChecks.of(session()).pending() != null;
	}

	/**
	 * Rebuild the table. Converted values must still fit the foreign keys, unless the
	 * connection has turned them off to convert parents and children together.
	 */
	private void rebuild(StoredTable stored) throws SQLException {
		ParentKeys parents = new ParentKeys(this.catalog);
		Map<ForeignKey, Long> orphans = new LinkedHashMap<>();
		for (ForeignKey key : convertedKeys()) {
			orphans.put(key, parents.orphans(key));
		}
		this.empty = !new Rebuild(this.catalog, stored, this.draft, this.indexes, this.conversions).run();
		new DecimalKeys(this.catalog).align(Stream.concat(addedKeys().stream(), orphans.keySet().stream()).toList());
		new FormKeys(this.catalog).align(addedKeys());
		if (!orphans.isEmpty() && ForeignKeyChecks.of(session()).enforced()) {
			for (Map.Entry<ForeignKey, Long> key : orphans.entrySet()) {
				parents.requireRows(key.getKey(), key.getValue());
			}
		}
	}

	private List<ForeignKey> addedKeys() {
		return missingIn(new TableDraft(this.table.object()), this.draft);
	}

	/**
	 * Return the foreign keys of a draft that another one lacks.
	 */
	private static List<ForeignKey> missingIn(TableDraft other, TableDraft draft) {
		List<String> keys = other.references().stream().map((key) -> key.columns() + key.clause().body()).toList();
		return draft.references()
			.stream()
			.filter((key) -> !keys.contains(key.columns() + key.clause().body()))
			.toList();
	}

	private List<ForeignKey> convertedKeys() throws SQLException {
		if (this.conversions.isEmpty()) {
			return List.of();
		}
		List<String> converted = this.conversions.keySet().stream().map(ColumnDraft::name).toList();
		Predicate<List<String>> hit = (columns) -> columns.stream()
			.anyMatch((name) -> ObjectName.isAmong(name, converted));
		TableDraft old = new TableDraft(this.table.object());
		return Stream
			.concat(this.draft.references()
				.stream()
				.filter((key) -> hit.test(key.columns()))
				.filter((key) -> key.columns().stream().allMatch((name) -> old.find(name) != null)),
					incomingKeys().stream().filter((key) -> hit.test(key.targets(old))))
			.toList();
	}

	/**
	 * Return the foreign keys that will refer to the table.
	 */
	private List<ForeignKey> incomingKeys() throws SQLException {
		return Stream
			.concat(this.catalog.referencesTo(this.table).stream().filter((key) -> !key.belongsTo(this.table)),
					this.draft.references().stream().filter((key) -> key.refersTo(this.table)))
			.toList();
	}

	/**
	 * Refuse or drop the foreign keys whose target is no longer a key.
	 */
	private void dropDependentKeys() throws SQLException {
		TableDraft old = new TableDraft(this.table.object());
		boolean keepsKeys = this.indexes.containsAll(this.table.indexes())
				&& old.clauses()
					.stream()
					.filter(Clause::isKey)
					.allMatch((key) -> this.draft.hasKey(key.columns(), this.indexes))
				&& (old.primaryKey() == null || old.primaryColumns().equals(this.draft.primaryColumns()));
		if (keepsKeys) {
			return;
		}
		for (ForeignKey key : incomingKeys()) {
			List<String> targets = key.targets(old);
			boolean stays = this.draft.hasKey(targets, this.indexes)
					&& ObjectName.areSame(targets, key.targets(this.draft));
			if (stays || !old.hasKey(targets, this.table.indexes())) {
				continue;
			}
			if (!this.cascades) {
				throw SqlErrors.state(
						"The key (" + String.join(", ", targets) + ") of " + name()
								+ " can't be dropped, because the foreign key " + key
								+ " refers to it. Drop that first, or add CASCADE",
						SqlState.DEPENDENT_OBJECTS_STILL_EXIST);
			}
			if (key.belongsTo(this.table)) {
				this.draft.remove(key.clause());
				needsNewDefinition();
			}
			else {
				dropKeys(this.catalog, key.childName(),
						(other) -> other.clause().toString().equals(key.clause().toString())
								&& other.columns().equals(key.columns()));
			}
		}
	}

	/**
	 * Drop foreign keys of a table.
	 */
	public static void dropKeys(StoredSchema catalog, ObjectName child, Predicate<ForeignKey> condition)
			throws SQLException {
		TableAlteration alteration = new TableAlteration(catalog, catalog.get(child));
		for (ForeignKey key : alteration.draft.references().stream().filter(condition).toList()) {
			alteration.draft.remove(key.clause());
			alteration.needsNewDefinition();
		}
		alteration.apply();
	}

	/**
	 * Translate a column or constraint as CREATE TABLE does, and create what it needs.
	 * @param item the column or constraint
	 * @return what is stored, which is empty for an index
	 */
	TableDefinition.Item translate(TableDefinition.Item item) throws SQLException {
		DialectTable translated = DialectTable.of(name(), item, SchemaLookup.of(session()));
		for (String statement : translated.before()) {
			session().execute(statement);
		}
		translated.after().forEach((statement) -> afterwards((steps) -> steps.execute(statement)));
		return TableDefinition.Item
			.parse(session().translate(TableDefinition.of(name(), TableDefinition.Item.parse(translated.sql())),
					new Table(draft().toString(), List.of())));
	}

	/**
	 * Translate a column as if CREATE TABLE had it.
	 */
	ColumnDraft translateColumn(TableDefinition.Item item) throws SQLException {
		ColumnDraft column = new ColumnDraft(Objects.requireNonNull(translate(item).column()));
		CreateTable.requireUsableDefault(column, session());
		return column;
	}

	/**
	 * Translate a column that has the name of an existing one.
	 * @param definition its type and clauses, of which some are written and some stored
	 */
	public ColumnDraft translateColumn(ColumnDraft replaced, String definition) throws SQLException {
		return translateColumn(TableDefinition.Item.read(Quoting.name(replaced.name()) + " " + definition));
	}

	private record Shortcut(String action, @Nullable Supplier<SQLException> violation) {

		boolean addsColumn() {
			return this.action.startsWith("ADD COLUMN ");
		}

	}

}
