package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.versions.Conflict;
import io.github.dqlite4j.versions.ConflictResolver;
import io.github.dqlite4j.versions.DiscardedValues;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * The tables that a merge creates anew and fills with their merged rows, because it is
 * not enough to apply the changed ones.
 */
final class Refills {

	private final Repository ours;

	private final Difference difference;

	private final Sides sides;

	private final Set<SchemaObject> present;

	/**
	 * The tables of the base. Like those of the sides, they are listed under their merged
	 * names.
	 */
	private final Map<String, SchemaObject> baseTables;

	private final Map<String, SchemaObject> ourTables;

	private final Map<String, SchemaObject> theirTables;

	/**
	 * The former names of the tables that a side has renamed.
	 */
	private final Set<String> renamed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The tables that get the rows of the other side as they are.
	 */
	private final Map<String, TableContent> taken = new TreeMap<>();

	private final Map<SchemaObject, ConvertedRows> migrated = new LinkedHashMap<>();

	/**
	 * The columns with a narrower type, in tables that are not refilled.
	 */
	private final List<Overflow> overflows = new ArrayList<>();

	Refills(Repository ours, Set<SchemaObject> present, Difference difference, Sides sides) {
		this.ours = ours;
		this.difference = difference;
		this.sides = sides;
		this.present = present;
		this.baseTables = History.tables(difference.before());
		this.ourTables = History.tables(present);
		this.theirTables = History.tables(difference.after());
		for (String table : sides.follows() ? List.<String>of() : List.copyOf(this.baseTables.keySet())) {
			followRename(table, lastName(table, sides.ourAlterations()), lastName(table, sides.theirAlterations()));
		}
		sides.recorded()
			.bases()
			.forEach((table, base) -> this.baseTables.put(table,
					new SchemaObject("table", table, table, base.content().sql(), 0)));
	}

	private static String lastName(String table, List<Alteration> alterations) {
		List<String> names = Alteration.names(table, alterations);
		return names.get(names.size() - 1);
	}

	/**
	 * List a table under its new name, unless the sides disagree or one of the names also
	 * means another table.
	 */
	private void followRename(String former, String own, String their) {
		String name = own.equalsIgnoreCase(former) ? their : own;
		List<Map<String, SchemaObject>> states = List.of(this.baseTables, this.ourTables, this.theirTables);
		if (this.ourTables.containsKey(own) && this.theirTables.containsKey(their)
				&& (their.equalsIgnoreCase(former) || their.equalsIgnoreCase(name))
				&& states.stream().allMatch((tables) -> tables.containsKey(former) != tables.containsKey(name))) {
			states.stream()
				.filter((tables) -> tables.containsKey(former))
				.forEach((tables) -> tables.put(name, tables.remove(former)));
			this.renamed.add(former);
		}
	}

	boolean isRenamed(String former) {
		return this.renamed.contains(former);
	}

	private static String nameIn(Map<String, SchemaObject> state, String table) {
		return Objects.requireNonNull(state.get(table)).name();
	}

	/**
	 * Return the tables that the other side has changed, and whose definition or columns
	 * either side has.
	 */
	List<SchemaObject> candidates(Set<SchemaObject> target) {
		Set<String> theirs = this.difference.altered(this.difference.after(), this.sides.theirAlterations());
		Set<String> own = this.difference.altered(this.present, this.sides.ourAlterations());
		return target.stream()
			.filter((table) -> table.isTable() && !this.sides.recorded().kept().contains(table.name()))
			.filter((table) -> Stream.of(this.baseTables, this.ourTables, this.theirTables)
				.allMatch((tables) -> tables.containsKey(table.name())))
			.filter((table) -> Stream.of(table.name(), nameIn(this.baseTables, table.name()))
				.anyMatch((name) -> this.sides.recorded().bases().containsKey(name) || theirs.contains(name)
						|| own.contains(name) && this.difference.changes(name)))
			.toList();
	}

	/**
	 * Read the rows of a table if it needs to be refilled.
	 * @param table its merged definition
	 * @param always whether also if no values are converted
	 */
	void consider(SchemaObject table, boolean always) throws SQLException {
		String name = table.name();
		Sides.Base moved = this.sides.recorded().bases().get(name);
		Lineage ourColumns = lineage(name, this.ourTables,
				(moved != null) ? moved.ours() : this.sides.ourAlterations());
		Lineage theirColumns = lineage(name, this.theirTables,
				(moved != null) ? moved.theirs() : this.sides.theirAlterations());
		if (!always && moved == null && ourColumns.isPlain() && theirColumns.isPlain()
				&& !addsAgain(name, theirColumns)) {
			if (!this.sides.follows()) {
				this.overflows.addAll(ourColumns.overflows(name, this.sides.ours()));
				this.overflows.addAll(theirColumns.overflows(name, this.sides.theirs()));
			}
			return;
		}
		TableContent theirs = this.sides.theirs().read(nameIn(this.theirTables, name));
		TableContent base = (moved != null) ? moved.content()
				: this.sides.follows() ? null : this.sides.base().read(nameIn(this.baseTables, name));
		TableContent own = (base != null) ? this.sides.ours().read(nameIn(this.ourTables, name)) : null;
		if (theirs != null
				&& (this.sides.follows() || base != null && own != null && ourColumns.isPlain() && own.isLike(base))) {
			this.taken.put(name, theirs);
		}
		else if (theirs != null && base != null && own != null) {
			TableContent.requireHeap(name, base, own, theirs);
			this.migrated.put(table, new ConvertedRows(name, base, ourColumns, own, theirColumns, theirs));
		}
		else if (movesValues(ourColumns) || movesValues(theirColumns) || isRenamed(nameIn(this.baseTables, name))) {
			throw new DefinitionConflictException("Nothing was changed: the rows of table " + name
					+ " would have to be converted, but the sides "
					+ "have no single earlier state of it. Merge the commit before the migration first, or run the migration on a new branch",
					List.of(name));
		}
	}

	/**
	 * Return whether a new column with a default has the name of an earlier one. Its
	 * history then has NULL for the old rows, so that a row that gets NULL does not count
	 * as changed.
	 */
	private boolean addsAgain(String table, Lineage columns) throws SQLException {
		RowChanges changes = this.difference.rows().get(table);
		for (Lineage.Step step : columns.steps()) {
			String column = step.change().column();
			if (!step.converts() && !"".equals(step.change().value())
					&& (this.ours.history().everHad(table, column) || changes != null && changes.rows()
						.values()
						.stream()
						.anyMatch((change) -> change.from() != null && change.from().get(column) == null))) {
				return true;
			}
		}
		return false;
	}

	private static boolean movesValues(Lineage columns) {
		return columns.replacements() > 0
				|| columns.steps().stream().anyMatch((step) -> step.converts() || !columns.dropped().isEmpty());
	}

	private Lineage lineage(String table, Map<String, SchemaObject> side, List<Alteration> alterations)
			throws SQLException {
		return new Lineage(Objects.requireNonNull(this.baseTables.get(table)), Objects.requireNonNull(side.get(table)),
				alterations, new RenamedColumns(this.ours.database()));
	}

	Set<String> tables() {
		Set<String> tables = new TreeSet<>(this.taken.keySet());
		this.migrated.keySet().forEach((table) -> tables.add(table.name()));
		return tables;
	}

	/**
	 * Fill the tables, which are empty and have their merged definitions.
	 * @return the values that are left out with their columns
	 */
	List<DiscardedValues> fill(@Nullable ConflictResolver resolver, List<Conflict> conflicts, Violations violations)
			throws SQLException {
		boolean fit = true;
		for (Overflow overflow : this.overflows) {
			fit &= !overflow.find(this.ours.database(), violations);
		}
		violations.requireConverted();
		if (!fit) {
			// the last attempt of the merge converts all rows
			throw new SQLIntegrityConstraintViolationException("A value does not fit its type",
					SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
		}
		for (Map.Entry<String, TableContent> table : this.taken.entrySet()) {
			violations.insert(table.getKey(), table.getValue().columns(), table.getValue().rows());
		}
		List<DiscardedValues> discarded = new ArrayList<>();
		for (Map.Entry<SchemaObject, ConvertedRows> table : this.migrated.entrySet()) {
			ConvertedRows converted = table.getValue();
			String name = table.getKey().name();
			Sides.Recorded recorded = this.sides.recorded();
			String former = nameIn(this.baseTables, name);
			boolean ourRecord = recorded.forced() || recorded.ourTables().contains(former);
			boolean theirRecord = recorded.forced() || recorded.theirTables().contains(former);
			Doubts.Clues own = new Doubts.Clues(recorded.forced(), ourRecord, !ourRecord
					&& !converted.ours().columns().abandoned().isEmpty()
					&& fillsOthers(name, converted, this.ourTables, this.sides.ours(), this.sides.ourAlterations()));
			Doubts.Clues their = new Doubts.Clues(recorded.forced(), theirRecord,
					!theirRecord && !converted.theirs().columns().abandoned().isEmpty() && fillsOthers(name, converted,
							this.theirTables, this.sides.theirs(), this.sides.theirAlterations()));
			discarded.addAll(new MigratedTable(table.getKey(), converted, violations).fill(this.ours,
					(side) -> (side == converted.ours()) ? own : their, resolver, conflicts));
		}
		return discarded;
	}

	/**
	 * Return whether a side has values in a new table, or in a new column of another one,
	 * that are not its default. A new table that shares no value with the rows of the
	 * migrated one, not even a key, has not taken them over.
	 */
	private boolean fillsOthers(String except, ConvertedRows source, Map<String, SchemaObject> tables,
			Sides.Tables contents, List<Alteration> alterations) throws SQLException {
		for (Map.Entry<String, SchemaObject> each : tables.entrySet()) {
			SchemaObject table = each.getValue();
			SchemaObject base = this.baseTables.get(each.getKey());
			if (each.getKey().equals(except) || table.name().equals(Alteration.TYPES)
					|| base != null && base.sql().equals(table.sql())) {
				continue;
			}
			Lineage lineage = (base != null) ? lineage(each.getKey(), tables, alterations) : null;
			List<ColumnChange> added = ColumnChanges.creating(table.sql())
				.stream()
				.filter((column) -> lineage == null
						|| Lineage.isNew(Objects.requireNonNull(lineage.id(column.column()))))
				.toList();
			TableContent content = added.isEmpty() ? null : contents.read(table.name());
			if (content != null && added.stream().anyMatch((column) -> isFilled(content, column))
					&& (base != null || sharesValue(content, source))) {
				return true;
			}
		}
		return false;
	}

	private static boolean sharesValue(TableContent content, ConvertedRows source) {
		Set<String> values = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		content.rows().forEach((row) -> row.stream().filter(Objects::nonNull).map(Literals::of).forEach(values::add));
		return source.base()
			.stream()
			.flatMap((row) -> row.written().values().stream())
			.map(Literals::of)
			.anyMatch(values::contains);
	}

	private static boolean isFilled(TableContent content, ColumnChange column) {
		int place = content.columns().indexOf(column.column());
		return content.rows()
			.stream()
			.anyMatch((row) -> row.get(place) != null && !Literals.of(row.get(place)).equals(column.value()));
	}

}
