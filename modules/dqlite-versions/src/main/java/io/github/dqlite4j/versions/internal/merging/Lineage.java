package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange.Kind;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.jdbc.internal.definitions.model.TypeConversion;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * What one side of a merge has made of the columns of a table. A column keeps its ID
 * under all its names: its name at the merge base, or its first name behind a mark. What
 * the log of alterations does not explain is taken from the definitions.
 */
final class Lineage {

	private static final String NEW = "\0";

	private final String table;

	private final RenamedColumns renamed;

	private final Map<String, String> ids = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The last type by ID, also of dropped columns.
	 */
	private final Map<String, String> types = new LinkedHashMap<>();

	private final List<Step> steps = new ArrayList<>();

	private final boolean tableRenamed;

	private boolean plain;

	private int replacements;

	/**
	 * Follow the columns from the definition at the merge base to that of a side.
	 */
	Lineage(SchemaObject base, SchemaObject side, List<Alteration> alterations, RenamedColumns renamed)
			throws SQLException {
		this.table = base.name();
		this.renamed = renamed;
		for (ColumnChange column : ColumnChanges.creating(base.sql())) {
			this.ids.put(column.column(), idAtBase(column.column()));
			this.types.put(idAtBase(column.column()), column.to());
		}
		List<ColumnChange> columns = ColumnChanges.creating(side.sql());
		List<String> names = Alteration.names(this.table, alterations);
		if (!names.get(names.size() - 1).equalsIgnoreCase(side.name())) {
			// another table has taken its name
			this.replacements = (names.size() > 1) ? 1 : 0;
			names = List.of(this.table);
		}
		this.tableRenamed = names.size() > 1;
		this.plain = !this.tableRenamed && this.replacements == 0;
		for (Alteration alteration : alterations) {
			ColumnChange change = alteration.change();
			if (change.kind() != Kind.RENAME_TABLE && names.stream().anyMatch(alteration.table()::equalsIgnoreCase)) {
				follow(change);
				this.plain &= change.kind() == Kind.RENAME || alteration.original().keepsValues()
						|| !alteration.undone() && columns.contains(change) && !change.calculates();
			}
		}
		this.plain &= this.steps.stream().allMatch(Step::isKnown);
		int logged = this.steps.size();
		arriveAt(columns);
		this.ids
			.forEach((name, id) -> this.plain &= id.equals(idAtBase(name)) || !this.types.containsKey(idAtBase(name)));
		this.plain &= this.steps.size() == logged && dropped().isEmpty() && keyAtBase(base.sql())
			.equals(TableDefinition.parse(side.sql()).primaryColumns().stream().map(this.ids::get).toList());
	}

	static String idAtBase(String column) {
		return column.toLowerCase(Locale.ROOT);
	}

	static List<String> keyAtBase(String sql) {
		return TableDefinition.parse(sql).primaryColumns().stream().map(Lineage::idAtBase).toList();
	}

	static boolean isNew(String id) {
		return id.startsWith(NEW);
	}

	private void follow(ColumnChange change) throws SQLException {
		if (change.kind() == Kind.ADD) {
			add(change);
		}
		else if (change.kind() == Kind.DROP_TABLE) {
			this.replacements++;
		}
		else if (change.kind() == Kind.DROP || change.kind() == Kind.RENAME) {
			String id = this.ids.remove(presentName(change.column()));
			if (id != null && change.kind() == Kind.RENAME) {
				this.ids.put(change.to(), id);
			}
		}
		else {
			List<String> inputs = new ArrayList<>();
			for (String name : change.inputNames()) {
				String id = this.ids.get(presentName(name));
				inputs.add((id != null) ? id : add(new ColumnChange(Kind.ADD, name, "", change.from(), null, "")));
			}
			if (change.kind() == Kind.CONVERT) {
				expectType(inputs.get(0), change.column(), change.from());
				this.types.put(inputs.get(0), change.to());
			}
			this.steps.add(new Step(inputs.get(0), change, inputs, false));
		}
	}

	/**
	 * Any client can rename a column, and a merged alteration has the names of its
	 * branch.
	 */
	private String presentName(String name) throws SQLException {
		return this.ids.containsKey(name) ? name
				: this.renamed.in(this.table, this.ids.keySet()).getOrDefault(name, name);
	}

	private String add(ColumnChange change) {
		String id = NEW + idAtBase(change.column());
		while (this.types.containsKey(id)) {
			id = NEW + id;
		}
		this.ids.put(change.column(), id);
		this.types.put(id, change.to());
		this.steps.add(new Step(id, change, List.of(), false));
		return id;
	}

	private void expectType(String id, String name, String type) {
		String former = Objects.requireNonNull(this.types.put(id, type));
		if (!ColumnChange.areAlike(former, type)) {
			ColumnChange change = ColumnChange.unknown(name, former, type);
			this.steps.add(new Step(id, change, List.of(id), change.widens()));
		}
	}

	private void arriveAt(List<ColumnChange> columns) throws SQLException {
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		columns.forEach((column) -> names.add(column.column()));
		for (ColumnChange column : columns) {
			String former = presentName(column.column());
			String id = names.contains(former) ? this.ids.get(column.column()) : this.ids.remove(former);
			if (id == null) {
				add(column);
			}
			else {
				this.ids.put(column.column(), id);
				expectType(id, column.column(), column.to());
			}
		}
		this.ids.keySet().retainAll(names);
	}

	/**
	 * Return whether the side has only renamed columns, added some whose default all rows
	 * get, and changed types in a way that keeps the values.
	 */
	boolean isPlain() {
		return this.plain;
	}

	/**
	 * Return the columns whose values may no longer fit, after a plain side has taken
	 * back a wider type.
	 */
	List<Overflow> overflows(String table, Sides.Tables side) {
		List<Overflow> overflows = new ArrayList<>();
		this.ids.forEach((name, id) -> {
			String condition = TypeConversion.overflow(name, type(id));
			List<Step> narrowing = steps(id).stream()
				.filter((step) -> step.converts() && !step.change().keepsValues())
				.toList();
			if (condition != null && !narrowing.isEmpty()) {
				overflows.add(new Overflow(table, name, condition, narrowing.get(narrowing.size() - 1).change(), side));
			}
		});
		return overflows;
	}

	/**
	 * Return how often the side has replaced the table by one that is not known to be an
	 * exact copy.
	 */
	int replacements() {
		return this.replacements;
	}

	/**
	 * Return the ID of a column of the side, or {@code null}.
	 */
	@Nullable String id(String column) {
		return this.ids.get(column);
	}

	/**
	 * Return the IDs of the columns that the side has, by their names.
	 */
	Map<String, String> present() {
		return this.ids;
	}

	/**
	 * Return the IDs of all columns that the side has or had.
	 */
	Set<String> all() {
		return this.types.keySet();
	}

	List<String> dropped() {
		return all().stream().filter((id) -> !this.ids.containsValue(id)).toList();
	}

	/**
	 * Return the columns that the side may have given up: those that it has dropped, or
	 * all if it has renamed the table.
	 */
	Collection<String> abandoned() {
		return this.tableRenamed ? all() : dropped();
	}

	String type(String id) {
		return this.types.getOrDefault(id, "");
	}

	List<Step> steps() {
		return this.steps;
	}

	List<Step> steps(String id) {
		return this.steps.stream().filter((step) -> step.id().equals(id)).toList();
	}

	/**
	 * A change that gives a column its values.
	 *
	 * @param id the ID of the column
	 * @param change the change
	 * @param inputs the IDs of the columns that it reads
	 * @param widens whether the log lacks the change, and its new type holds all former
	 * values
	 */
	record Step(String id, ColumnChange change, List<String> inputs, boolean widens) {

		boolean converts() {
			return this.change.kind() != Kind.ADD;
		}

		boolean isKnown() {
			return this.change.value() != null;
		}

	}

}
