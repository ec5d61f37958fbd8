package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TableSize;
import io.github.dqlite4j.jdbc.internal.session.SchemaChanges;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;

/**
 * The tables that one connection has read from one version of the schema. The bundled
 * engine refuses a statement that was translated for another version. Other engines are
 * asked for theirs every second, and after each definition in this JVM.
 * <p>
 * The connections to a URL pass on what they have read, unless they see tables of their
 * own.
 */
final class KnownTables {

	private static final SqlStatement DEFINITIONS = SqlStatement.ofCatalog(ObjectQueries.TABLE_WITH_VERSION, 1);

	private static final SqlStatement TABLES_WITH_TEXT = SqlStatement.ofCatalog(ObjectQueries.TABLES_WITH_TEXT, 1);

	/**
	 * Whether a constraint or trigger may roll back, and the version of the schema.
	 */
	static final SqlStatement ROLLBACK_CLAUSES = SqlStatement.ofCatalog(WriteEffectQueries.MAY_ROLL_BACK, 0);

	private static final SqlStatement ENUM = SqlStatement
		.ofCatalog("SELECT definition FROM main.dqlite_definition WHERE kind = 'type' AND name = ?", 1);

	private static final SqlStatement TABLE_DEFINITIONS = SqlStatement.ofCatalog(ObjectQueries.TABLE_DEFINITIONS, 0);

	private static final SqlStatement EXISTS = SqlStatement.ofCatalog(ObjectQueries.EXISTS, 1);

	private static final SqlStatement STATISTICS = SqlStatement.ofCatalog(ObjectQueries.STATISTICS, 1);

	private static final long TRUSTED_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final int MAX_TABLES = 5_000;

	private static final int NONE = -1;

	private final StatementExecutor executor;

	private final SessionHolder sessions;

	private final Supplier<SharedState> shared;

	/**
	 * The tables by name, and then by schema.
	 */
	private final Map<String, Map<String, Table>> tables = new HashMap<>();

	private final Map<String, List<String>> labels = new HashMap<>();

	private final Set<String> multiRowTargets = new HashSet<>();

	private final Set<String> checkedDefinitions = new HashSet<>();

	private final Map<String, List<String>> statistics = new HashMap<>();

	private long statisticsReadAt;

	private long version = NONE;

	private @Nullable Boolean rollsBack;

	private @Nullable DatabaseOrder order;

	private boolean oldOrphans;

	private long generation;

	private long ownChanges;

	private long changesInJvm;

	private long checkedAt;

	KnownTables(StatementExecutor executor, SessionHolder sessions, Supplier<SharedState> shared) {
		this.executor = executor;
		this.sessions = sessions;
		this.shared = shared;
	}

	/**
	 * Return a number that changes whenever the tables are forgotten.
	 */
	long generation() {
		return this.generation;
	}

	long version() {
		return this.version;
	}

	/**
	 * Return whether any foreign key had old orphans when a table was last looked up.
	 */
	boolean hasOldOrphans() {
		return this.oldOrphans;
	}

	private void forget() {
		this.tables.clear();
		this.labels.clear();
		this.statistics.clear();
		this.multiRowTargets.clear();
		this.checkedDefinitions.clear();
		this.rollsBack = null;
		this.order = null;
		this.version = NONE;
		this.generation++;
	}

	/**
	 * Forget the tables if the schema is known to have changed.
	 */
	void check(Deadline deadline) throws SQLException {
		long changes = this.sessions.schemaChanges();
		if (changes != this.ownChanges || this.tables.size() > MAX_TABLES || this.labels.size() > MAX_TABLES) {
			this.ownChanges = changes;
			forget();
		}
		if (this.version != NONE && !this.sessions.hasFunctions()
				&& (this.changesInJvm != SchemaChanges.inJvm() || System.nanoTime() - this.checkedAt > TRUSTED_NANOS)) {
			read("", deadline);
		}
	}

	/**
	 * Ask whether the schema has changed since the tables were read.
	 */
	boolean hasChanged(Deadline deadline) throws SQLException {
		long before = this.generation;
		if (this.version != NONE && this.executor.transaction().isUsable()) {
			read("", deadline);
		}
		return this.generation != before;
	}

	/**
	 * Ask for the version of the schema, and use only its tables from now on.
	 */
	void readVersion(Deadline deadline) throws SQLException {
		check(deadline);
		read("", deadline);
	}

	/**
	 * Return whether this version of the schema may have a clause that rolls back.
	 */
	boolean mayRollBack(Deadline deadline) throws SQLException {
		if (this.rollsBack == null) {
			this.rollsBack = this.executor.first(ROLLBACK_CLAUSES, Parameters.NONE, deadline,
					(row) -> row.getLong(0) != 0 || (row.getLong(1) & Integer.MAX_VALUE) != this.version);
		}
		return !Boolean.FALSE.equals(this.rollsBack);
	}

	/**
	 * Return the order of texts under this version of the schema.
	 */
	DatabaseOrder order(Deadline deadline) throws SQLException {
		// only a table that was looked up gives the answer a version
		find("main", "dqlite_definition", deadline);
		DatabaseOrder known = this.order;
		if (known == null) {
			known = DatabaseOrder.of(texts(TABLE_DEFINITIONS, Parameters.NONE, deadline));
			this.order = known;
		}
		return known;
	}

	/**
	 * Return the statistics of a table, or {@code null} if it has none. They change while
	 * the version of the schema does not, so they are only kept for a second.
	 */
	@Nullable TableSize size(String table, Deadline deadline) throws SQLException {
		if (this.statistics.isEmpty() || System.nanoTime() - this.statisticsReadAt > TRUSTED_NANOS) {
			this.statistics.clear();
			this.statisticsReadAt = System.nanoTime();
		}
		List<String> lines = this.statistics.get(table);
		if (lines == null) {
			boolean exist = this.executor.first(EXISTS, Parameters.of("sqlite_stat1"), deadline, (_) -> true) != null;
			lines = exist ? texts(STATISTICS, Parameters.of(table), deadline) : List.of();
			this.statistics.put(table, lines);
		}
		return TableSize.parse(lines);
	}

	private List<String> texts(SqlStatement query, Parameters parameters, Deadline deadline) throws SQLException {
		RowStream rows = this.executor.query(query, parameters, deadline);
		return this.executor.reading(() -> {
			List<String> texts = new ArrayList<>();
			while (rows.next()) {
				texts.add(rows.row().getText(0));
			}
			return texts;
		});
	}

	/**
	 * Return the tables that have taken multi-row inserts under this version of the
	 * schema. The caller adds to them.
	 */
	Set<String> multiRowTargets() {
		return this.multiRowTargets;
	}

	/**
	 * Return the triggers and views that {@link TextualDefinitions} has checked under
	 * this version of the schema, on any connection that shares its tables. The caller
	 * adds to them.
	 */
	Set<String> checkedDefinitions() {
		Shared others = this.shared.get().tables();
		return (others != null && mayShare() && others.version == this.version) ? others.checkedDefinitions
				: this.checkedDefinitions;
	}

	@Nullable Table find(@Nullable String schema, String name, Deadline deadline) throws SQLException {
		String key = name.toLowerCase(Locale.ROOT);
		Map<String, Table> found = this.tables.get(key);
		if (found == null) {
			found = adopt(key);
			if (found == null) {
				found = read(name, deadline);
				share(key, found);
			}
			this.tables.put(key, found);
		}
		return (schema != null) ? found.get(schema.toLowerCase(Locale.ROOT))
				: found.getOrDefault("temp", found.get("main"));
	}

	/**
	 * Return a table if it was read before. This sends nothing.
	 */
	@Nullable Table known(String name) {
		Map<String, Table> found = this.tables.getOrDefault(name.toLowerCase(Locale.ROOT), Map.of());
		return found.getOrDefault("temp", found.get("main"));
	}

	/**
	 * Return the labels of an enum. They are taken from a column, because only then the
	 * version of the schema changes with them.
	 */
	List<String> labels(String type, Deadline deadline) throws SQLException {
		List<String> found = this.labels.get(type);
		if (found == null) {
			long before = this.generation;
			found = readLabels(type, deadline);
			// otherwise the tables were read from two versions of the schema
			if (this.generation == before) {
				this.labels.put(type, found);
			}
		}
		return found;
	}

	/**
	 * Return the labels of an enum that no column has. They can change while the version
	 * of the schema does not, so they are read each time.
	 */
	List<String> labelsWithoutColumn(String type, Deadline deadline) throws SQLException {
		String definition = (find("main", "dqlite_definition", deadline) != null)
				? this.executor.first(ENUM, Parameters.of(type), deadline, (row) -> row.getText(0)) : null;
		return (definition != null && StatementParser.parse(definition) instanceof Definition.CreateType created
				&& created.labels() != null) ? created.labels() : List.of();
	}

	private List<String> readLabels(String type, Deadline deadline) throws SQLException {
		if (find("main", "dqlite_definition", deadline) == null) {
			return List.of();
		}
		for (String name : texts(TABLES_WITH_TEXT, Parameters.of(EnumColumn.type(type)), deadline)) {
			Table table = find("main", name, deadline);
			for (Table.Column column : (table != null) ? table.columns() : List.<Table.Column>of()) {
				if (type.equalsIgnoreCase(column.enumName()) && !column.labels().isEmpty()) {
					return column.labels();
				}
			}
		}
		return List.of();
	}

	private @Nullable Map<String, Table> adopt(String key) {
		Shared others = this.shared.get().tables();
		boolean usable = others != null && mayShare() && others.changesInJvm == SchemaChanges.inJvm()
				&& (this.version == NONE || this.version == others.version);
		Map<String, Table> found = (others != null && usable) ? others.tables.get(key) : null;
		if (others != null && found != null) {
			this.version = others.version;
			this.oldOrphans = others.oldOrphans;
		}
		return found;
	}

	private void share(String key, Map<String, Table> found) {
		if (mayShare()) {
			Shared others = this.shared.get().tables();
			if (others == null || others.version != this.version || others.changesInJvm != this.changesInJvm
					|| others.tables.size() > MAX_TABLES) {
				others = new Shared(this.version, this.changesInJvm, this.oldOrphans, new ConcurrentHashMap<>(),
						ConcurrentHashMap.newKeySet());
				this.shared.get().setTables(others);
			}
			others.tables.put(key, found);
		}
	}

	private boolean mayShare() {
		return this.sessions.hasFunctions() && !this.sessions.hasOwnTables();
	}

	/**
	 * Forget tables that the node has called outdated.
	 */
	void outdated() {
		this.shared.get().setTables(null);
		forget();
	}

	private Map<String, Table> read(String name, Deadline deadline) throws SQLException {
		long changes = SchemaChanges.inJvm();
		Map<String, String> definitions = new HashMap<>();
		Map<String, List<String>> indexes = new HashMap<>();
		RowStream rows = this.executor.query(DEFINITIONS, Parameters.of(name), deadline);
		long seen = this.executor.reading(() -> {
			long number = 0;
			while (rows.next()) {
				RowBatch row = rows.row();
				number = row.getLong(0) & Integer.MAX_VALUE;
				this.oldOrphans = row.getLong(4) != 0;
				if (row.type(1) != ValueType.NULL
						&& (row.getText(2).equals("index") || row.getText(2).equals("trigger"))) {
					indexes.computeIfAbsent(row.getText(1), (schema) -> new ArrayList<>()).add(row.getText(3));
				}
				else if (row.type(1) != ValueType.NULL) {
					definitions.put(row.getText(1), row.getText(3));
				}
			}
			return number;
		});
		if (seen != this.version && this.version != NONE) {
			outdated();
		}
		this.version = seen;
		this.changesInJvm = changes;
		this.checkedAt = System.nanoTime();
		Map<String, Table> found = new HashMap<>();
		for (Map.Entry<String, String> definition : definitions.entrySet()) {
			found.put(definition.getKey(),
					new Table(definition.getValue(), indexes.getOrDefault(definition.getKey(), List.of())));
		}
		return found;
	}

	record Shared(long version, long changesInJvm, boolean oldOrphans, Map<String, Map<String, Table>> tables,
			Set<String> checkedDefinitions) {
	}

}
