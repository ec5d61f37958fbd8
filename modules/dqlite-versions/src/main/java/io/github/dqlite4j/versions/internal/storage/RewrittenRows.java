package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the rows that a merge, revert, cherry-pick or reset has changed, so that its
 * checks need not read the others. It is created before the operation, in its
 * transaction, and can be asked after {@link #finish}.
 * <p>
 * The history has an image of each changed row: in {@code vc_h} if the operation has made
 * a point, and otherwise in {@code vc_d}. Only uncommitted changes that are discarded
 * leave none, so their keys are copied first. The rows are not known for a table that is
 * {@link #isRedefined redefined}.
 */
public final class RewrittenRows {

	/**
	 * The tables whose history may not fit them. Those that were never committed have
	 * none, and no operation changes their rows.
	 */
	private static final String UNCOMMITTED_DEFINITIONS = """
			SELECT name FROM vc_redefined WHERE name IN (SELECT tbl_name FROM vc_schema WHERE gone IS NULL
				UNION ALL SELECT name FROM vc_live WHERE history <> 0)""";

	private final Repository repository;

	private final Database database;

	private final long start;

	private final Set<SchemaObject> definitions;

	private final Set<String> redefined = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * For each changed table, the FROM clauses that have its images.
	 */
	private final Map<String, List<String>> sources = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final Map<String, TableShape> shapes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Note the state before an operation.
	 */
	public RewrittenRows(Repository repository) throws SQLException {
		this.repository = repository;
		this.database = repository.database();
		this.start = repository.log().lastPoint();
		this.definitions = repository.schema().live();
		this.redefined.addAll(this.database.strings(UNCOMMITTED_DEFINITIONS));
	}

	/**
	 * Note the state before an operation that discards uncommitted changes. The copies
	 * are temporary tables, so the connection must not be used for another one.
	 * @param discarded the tables whose changes it discards
	 */
	public static RewrittenRows beforeDiscarding(Repository repository, Predicate<String> discarded)
			throws SQLException {
		RewrittenRows rows = new RewrittenRows(repository);
		for (SchemaObject table : rows.withImages(rows.definitions, "vc_d_%1$d")) {
			if (discarded.test(table.name())) {
				rows.copyUncommitted(table);
			}
		}
		return rows;
	}

	private void copyUncommitted(SchemaObject table) throws SQLException {
		TableShape shape = shape(table.name());
		this.database.run("""
				CREATE TEMP TABLE vc_discarded_%1$s AS SELECT 1 AS vc_old, %2$s FROM %3$s
				WHERE (%4$s) IN (SELECT %4$s FROM vc_d_%1$s) UNION ALL SELECT 0, %2$s FROM vc_d_%1$s""".formatted(
				table.history(), cells(shape), Database.quote(table.name()), Database.quote(shape.key().keySet())));
		add(table, "vc_discarded_" + table.history());
	}

	/**
	 * Note the state after the operation.
	 * @param uncommitted the tables in which it has left changes uncommitted
	 */
	public void finish(Collection<String> uncommitted) throws SQLException {
		Set<SchemaObject> live = this.repository.schema().live();
		Stream.concat(live.stream(), this.definitions.stream())
			.filter((object) -> live.contains(object) != this.definitions.contains(object))
			.forEach((object) -> this.redefined.add(object.table()));
		this.redefined.addAll(this.database.strings(
				UNCOMMITTED_DEFINITIONS + " UNION SELECT tbl_name FROM vc_schema WHERE born > ?1 OR gone > ?1",
				this.start));
		this.shapes.clear();
		String since = " WHERE vc_gen > " + this.start;
		for (SchemaObject table : withImages(live, "vc_h_%1$d" + since)) {
			add(table, "vc_h_" + table.history() + since);
		}
		live.stream()
			.filter((table) -> table.history() != 0 && uncommitted.stream().anyMatch(table.name()::equalsIgnoreCase))
			.forEach((table) -> add(table, "vc_d_" + table.history()));
	}

	private List<SchemaObject> withImages(Set<SchemaObject> objects, String source) throws SQLException {
		List<SchemaObject> tables = objects.stream()
			.filter((table) -> table.history() != 0 && !isRedefined(table.name()))
			.toList();
		Map<Integer, String> histories = new HashMap<>();
		tables.forEach((table) -> histories.put(table.history(), table.name()));
		List<String> found = this.database.strings("SELECT NULL WHERE 0"
				+ VersionTables.unionAll(histories, "SELECT %2$s WHERE EXISTS (SELECT 1 FROM " + source + ")"));
		return tables.stream().filter((table) -> found.contains(table.name())).toList();
	}

	private void add(SchemaObject table, String source) {
		this.sources.computeIfAbsent(table.name(), (name) -> new ArrayList<>()).add(source);
	}

	/**
	 * Return whether a table, or one of its indexes or triggers, was created, changed or
	 * dropped. Any of its rows may have changed then.
	 */
	public boolean isRedefined(String table) {
		return this.redefined.contains(table);
	}

	/**
	 * Return whether a table has changed rows. It must not be redefined.
	 */
	public boolean hasRows(String table) {
		return this.sources.containsKey(table);
	}

	/**
	 * Return the condition that a row of a table {@link #hasRows with changed rows} is
	 * one of them.
	 */
	public String isChanged(String table) throws SQLException {
		String key = Database.quote(shape(table).key().keySet());
		return "(" + key + ") IN (SELECT " + key + " FROM " + images(table) + ")";
	}

	/**
	 * Return a subquery for the changed rows of a table, which has the columns of its
	 * primary key. Where {@code vc_old} is true, it has the values that a row has had in
	 * the stored columns of all unique indexes.
	 */
	public String images(String table) throws SQLException {
		String select = "SELECT vc_old, " + cells(shape(table)) + " FROM ";
		return "(" + select + String.join(" UNION ALL " + select, this.sources.getOrDefault(table, List.of())) + ")";
	}

	private static String cells(TableShape shape) {
		Set<String> columns = new LinkedHashSet<>(shape.key().keySet());
		shape.unique().forEach((index) -> columns.addAll(index.keySet()));
		columns.retainAll(shape.columns());
		return Database.quote(columns);
	}

	private TableShape shape(String table) throws SQLException {
		TableShape shape = this.shapes.get(table);
		if (shape == null) {
			shape = TableShape.of(this.database, table);
			this.shapes.put(table, shape);
		}
		return shape;
	}

}
