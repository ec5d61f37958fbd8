package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.CollationNames;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * A schema of another database, as described by JDBC and the standard information schema.
 */
final class ForeignSchema {

	/**
	 * Flyway's history, which does not fit if the application replaces its scripts.
	 */
	static final String HISTORY = "flyway_schema_history";

	private static final String CHECKS = """
			SELECT t.table_name, c.constraint_name, c.check_clause FROM information_schema.check_constraints c
			JOIN information_schema.table_constraints t
			ON t.constraint_schema = c.constraint_schema AND t.constraint_name = c.constraint_name
			WHERE c.constraint_schema = ? ORDER BY t.table_name, c.constraint_name""";

	/**
	 * PostgreSQL shows the checks in its information schema only to their owner.
	 */
	private static final String POSTGRESQL_CHECKS = """
			SELECT relname, conname, pg_get_expr(conbin, conrelid) FROM pg_constraint JOIN pg_class c ON c.oid = conrelid
			JOIN pg_namespace n ON n.oid = relnamespace WHERE nspname = ? AND contype = 'c' AND relkind <> 'f' ORDER BY 1, 2""";

	/**
	 * The keys of a table's indexes. PostgreSQL's driver cuts the quotes off an
	 * expression, and reports the columns of {@code INCLUDE} as keys.
	 */
	private static final String POSTGRESQL_INDEXES = """
			SELECT i.relname, coalesce(a.attname::text, pg_get_indexdef(indexrelid, k, false)),
			CASE indoption[k - 1] & 1 WHEN 1 THEN 'D' END, NOT indisunique, pg_get_expr(indpred, indrelid),
				EXISTS (SELECT FROM pg_constraint WHERE conindid = indexrelid AND contype = 'u')
			FROM pg_index JOIN pg_class i ON i.oid = indexrelid JOIN pg_class t ON t.oid = indrelid
			JOIN pg_namespace n ON n.oid = t.relnamespace CROSS JOIN generate_series(1, indnkeyatts) k
			LEFT JOIN pg_attribute a ON attrelid = indrelid AND attnum = indkey[k - 1]
			WHERE nspname = ? AND t.relname = ? ORDER BY 1, k""";

	/**
	 * The table, column and collation of each column that names one, and whether it is a
	 * built-in one of a plain text.
	 */
	private static final String COLLATIONS = """
			SELECT relname, attname, collname, c.oid < 16384 AND atttypid IN ('text'::regtype, 'varchar'::regtype, 'bpchar'::regtype)
			FROM pg_attribute JOIN pg_class r ON r.oid = attrelid JOIN pg_namespace n ON n.oid = relnamespace
			JOIN pg_collation c ON c.oid = attcollation
			WHERE nspname = ? AND relkind IN ('r', 'p') AND collname <> 'default' AND atttypid <> 'name'::regtype ORDER BY 1, 2""";

	private static final String VIEWS = """
			SELECT table_name, view_definition FROM information_schema.views WHERE table_schema = ? ORDER BY table_name""";

	private static final Map<String, String> SEQUENCES = Map.of("PostgreSQL",
			"""
					SELECT sequencename, start_value, increment_by, min_value, max_value, CASE WHEN cycle THEN 'CYCLE' ELSE '' END,
					coalesce('RESTART AFTER ' || last_value, '') FROM pg_sequences
					WHERE schemaname = ? AND NOT EXISTS (SELECT 1 FROM pg_depend
					WHERE objid = format('%I.%I', schemaname, sequencename)::regclass AND deptype = 'i')""",
			"H2", """
					SELECT sequence_name, start_value, increment, minimum_value, maximum_value,
					CASE cycle_option WHEN 'YES' THEN 'CYCLE' ELSE '' END, coalesce('RESTART WITH ' || base_value,
					'RESTART AFTER ' || CASE WHEN increment > 0 THEN maximum_value ELSE minimum_value END)
					FROM information_schema.sequences
					WHERE sequence_schema = ? AND sequence_name NOT LIKE 'SYSTEM_SEQUENCE_%'""");

	private static final String POSTGRESQL = "PostgreSQL";

	private static final String ENUMS = """
			SELECT t.typname, e.enumlabel FROM pg_enum e JOIN pg_type t ON t.oid = e.enumtypid
			JOIN pg_namespace n ON n.oid = t.typnamespace WHERE n.nspname = ? ORDER BY t.typname, e.enumsortorder""";

	private static final String VISIBLE_ENUMS = """
			SELECT typname FROM pg_type JOIN pg_namespace n ON n.oid = typnamespace
			WHERE typtype = 'e' AND (nspname = ? OR nspname = ANY (current_schemas(false)))""";

	/**
	 * The function of each trigger, and then the triggers.
	 */
	private static final String TRIGGERS = """
			WITH own AS (SELECT t.oid, t.tgfoid FROM pg_trigger t JOIN pg_class c ON c.oid = t.tgrelid
			JOIN pg_namespace n ON n.oid = c.relnamespace WHERE n.nspname = ? AND NOT t.tgisinternal AND t.tgenabled <> 'D')
			SELECT pg_get_functiondef(p.oid), 1 FROM pg_proc p WHERE p.oid IN (SELECT tgfoid FROM own) AND p.probin IS NULL
			UNION ALL SELECT pg_get_triggerdef(oid), 2 FROM own ORDER BY 2, 1""";

	/**
	 * The table and column of each counter, and its next value.
	 */
	private static final Map<String, String> COUNTERS = Map.of(POSTGRESQL,
			"""
					SELECT table_name, column_name, pg_sequence_last_value(
					pg_get_serial_sequence(format('%I.%I', table_schema, table_name), column_name)) + 1
					FROM information_schema.columns WHERE table_schema = ? AND (is_identity = 'YES' OR column_default LIKE 'nextval(%')""",
			"H2", """
					SELECT table_name, column_name, identity_base FROM information_schema.columns
					WHERE table_schema = ? AND is_identity = 'YES'""");

	private static final Pattern NOT_NULL = Pattern.compile("\\(?\"?\\w+\"? IS NOT NULL\\)?");

	private static final Set<String> NO = Set.of("false", "f", "0");

	private final Connection connection;

	private final DatabaseMetaData metaData;

	private final @Nullable String catalog;

	private final @Nullable String schema;

	private final boolean keepsHistory;

	private ForeignSchema(Connection connection, @Nullable String schema, boolean keepsHistory) throws SQLException {
		this.keepsHistory = keepsHistory;
		this.connection = connection;
		this.metaData = connection.getMetaData();
		this.catalog = connection.getCatalog();
		this.schema = schema;
	}

	/**
	 * Return the current schema, and in PostgreSQL the others of the search path.
	 */
	static List<ForeignSchema> of(Connection connection, boolean keepsHistory) throws SQLException {
		ForeignSchema current = new ForeignSchema(connection, connection.getSchema(), keepsHistory);
		List<ForeignSchema> schemas = new ArrayList<>(List.of(current));
		if (current.isPostgreSql()) {
			// a policy that hides rows from this user then fails the query
			try (Statement statement = connection.createStatement()) {
				statement.execute("SET LOCAL row_security = off");
			}
			for (String[] other : current
				.query("SELECT name FROM unnest(current_schemas(false)) name WHERE name <> ? AND name !~ '^pg_'")) {
				schemas.add(new ForeignSchema(connection, other[0], keepsHistory));
			}
		}
		return schemas;
	}

	Connection connection() {
		return this.connection;
	}

	@Nullable String name() {
		return this.schema;
	}

	/**
	 * Return the statements that create the enums of PostgreSQL.
	 */
	List<String> enums() throws SQLException {
		List<String> statements = new ArrayList<>();
		enumLabels().forEach((name, labels) -> statements
			.add("CREATE TYPE " + Quoting.name(name) + " AS ENUM (" + String.join(", ", labels) + ")"));
		return statements;
	}

	private Map<String, List<String>> enumLabels() throws SQLException {
		return !isPostgreSql() ? Map.of()
				: query(ENUMS).stream()
					.collect(Collectors.groupingBy((row) -> row[0], TreeMap::new,
							Collectors.mapping((row) -> Quoting.literal(row[1]), Collectors.toList())));
	}

	private boolean isPostgreSql() throws SQLException {
		return this.metaData.getDatabaseProductName().equals(POSTGRESQL);
	}

	List<ForeignTable> tables() throws SQLException {
		List<ForeignTable> tables = new ArrayList<>();
		String[] types = { "TABLE", "BASE TABLE", "PARTITIONED TABLE" };
		for (String[] table : rows(this.metaData.getTables(this.catalog, this.schema, "%", types), "TABLE_NAME")) {
			String name = table[0];
			if (this.keepsHistory || !name.equalsIgnoreCase(HISTORY)) {
				tables.add(new ForeignTable(name, columns(name), primaryKey(name), foreignKeys(name)));
			}
		}
		return tables;
	}

	private List<ForeignColumn> columns(String table) throws SQLException {
		String escape = this.metaData.getSearchStringEscape();
		String pattern = table.replace(escape, escape + escape).replace("_", escape + "_").replace("%", escape + "%");
		List<ForeignColumn> columns = new ArrayList<>();
		List<String> enums = isPostgreSql() ? query(VISIBLE_ENUMS).stream().map((row) -> row[0]).toList() : List.of();
		Map<String, String> collations = collations().stream()
			.filter((row) -> row[0].equals(table) && keepsCollation(row))
			.collect(Collectors.toMap((row) -> row[1], (row) -> row[2]));
		try (ResultSet rows = this.metaData.getColumns(this.catalog, this.schema, pattern, "%")) {
			while (rows.next()) {
				// H2 names the type by its labels
				String type = rows.getString("TYPE_NAME");
				columns.add(ForeignColumn.of(rows,
						enums.contains(type) ? Quoting.name(type) : type.startsWith("ENUM(") ? type : null,
						collations.get(rows.getString("COLUMN_NAME"))));
			}
		}
		return columns;
	}

	private List<String[]> collations() throws SQLException {
		return isPostgreSql() ? query(COLLATIONS) : List.of();
	}

	private static boolean keepsCollation(String[] row) {
		return !NO.contains(row[3]) && (CollationNames.isAlphabetical(row[2]) || CollationNames.isByCodePoint(row[2]));
	}

	private List<String> primaryKey(String table) throws SQLException {
		Map<Integer, String> columns = new TreeMap<>();
		for (String[] row : rows(this.metaData.getPrimaryKeys(this.catalog, this.schema, table), "KEY_SEQ",
				"COLUMN_NAME")) {
			columns.put(Integer.valueOf(row[0]), row[1]);
		}
		return List.copyOf(columns.values());
	}

	private List<String> foreignKeys(String table) throws SQLException {
		Map<String, List<String[]>> keys = rows(this.metaData.getImportedKeys(this.catalog, this.schema, table),
				"FK_NAME", "FKCOLUMN_NAME", "PKCOLUMN_NAME", "PKTABLE_NAME", "DELETE_RULE", "UPDATE_RULE",
				"DEFERRABILITY")
			.stream()
			.collect(Collectors.groupingBy((row) -> row[0], LinkedHashMap::new, Collectors.toList()));
		return keys.values().stream().map((key) -> {
			String[] first = key.get(0);
			return "CONSTRAINT " + ForeignTable.quote(first[0]) + " FOREIGN KEY "
					+ ForeignTable.names(key.stream().map((row) -> row[1]).toList()) + " REFERENCES "
					+ ForeignTable.quote(first[3]) + " "
					+ ForeignTable.names(key.stream().map((row) -> row[2]).toList()) + rule(" ON DELETE ", first[4])
					+ rule(" ON UPDATE ", first[5])
					+ (first[6].equals(String.valueOf(DatabaseMetaData.importedKeyInitiallyDeferred))
							? " DEFERRABLE INITIALLY DEFERRED"
							: first[6].equals(String.valueOf(DatabaseMetaData.importedKeyInitiallyImmediate))
									? " DEFERRABLE" : "");
		}).toList();
	}

	private static String rule(String event, String rule) {
		return switch (Integer.parseInt(rule)) {
			case DatabaseMetaData.importedKeyCascade -> event + "CASCADE";
			case DatabaseMetaData.importedKeySetNull -> event + "SET NULL";
			case DatabaseMetaData.importedKeySetDefault -> event + "SET DEFAULT";
			default -> "";
		};
	}

	/**
	 * Return the statements that create the indexes, which foreign keys of any schema may
	 * need.
	 */
	List<String> indexes(List<ForeignTable> tables) throws SQLException {
		List<String> statements = new ArrayList<>();
		for (ForeignTable table : tables) {
			statements.addAll(indexes(table));
		}
		return statements;
	}

	/**
	 * Return the statements that create the constraints and triggers.
	 */
	List<String> additions(List<ForeignTable> tables) throws SQLException {
		List<String> statements = new ArrayList<>();
		for (ForeignTable table : tables) {
			table.foreignKeys()
				.forEach((key) -> statements.add("ALTER TABLE " + ForeignTable.quote(table.name()) + " ADD " + key));
		}
		statements.addAll(counters(tables));
		for (String[] check : query(isPostgreSql() ? POSTGRESQL_CHECKS : CHECKS)) {
			if (isPostgreSql() || !NOT_NULL.matcher(check[2]).matches()) {
				statements.add("ALTER TABLE " + ForeignTable.quote(check[0]) + " ADD CONSTRAINT "
						+ ForeignTable.quote(check[1]) + " CHECK (" + check[2] + ")");
			}
		}
		if (isPostgreSql()) {
			query(TRIGGERS).forEach((row) -> statements.add(row[0]));
		}
		return statements;
	}

	/**
	 * Return the statements that keep the IDs of deleted rows from being used again.
	 */
	private List<String> counters(List<ForeignTable> tables) throws SQLException {
		String sql = COUNTERS.get(this.metaData.getDatabaseProductName());
		List<String> statements = new ArrayList<>();
		for (String[] counter : (sql != null) ? query(sql) : List.<String[]>of()) {
			boolean isKey = tables.stream()
				.anyMatch((table) -> table.name().equals(counter[0]) && table.primaryKey().equals(List.of(counter[1])));
			if (isKey && counter[2] != null && Long.parseLong(counter[2]) > 1) {
				// a RESTART would go to the copy of the sequence of a serial column
				String table = Quoting.literal(ForeignTable.declared(counter[0]));
				statements.add(SqlParser.verbatim("DELETE FROM sqlite_sequence WHERE name = " + table
						+ "; INSERT INTO sqlite_sequence VALUES (" + table + ", " + counter[2] + " - 1)"));
			}
		}
		return statements;
	}

	/**
	 * Return the queries of the views by their names.
	 */
	Map<String, String> views() throws SQLException {
		Map<String, String> views = new LinkedHashMap<>();
		query(VIEWS).forEach((view) -> views.put(view[0], view[1]));
		return views;
	}

	private List<String> indexes(ForeignTable table) throws SQLException {
		List<String[]> keys = isPostgreSql() ? query(POSTGRESQL_INDEXES, table.name())
				: rows(this.metaData.getIndexInfo(this.catalog, this.schema, table.name(), false, true), "INDEX_NAME",
						"COLUMN_NAME", "ASC_OR_DESC", "NON_UNIQUE", "FILTER_CONDITION");
		Map<String, List<String[]>> indexes = keys.stream()
			.filter((row) -> row[0] != null)
			.collect(Collectors.groupingBy((row) -> row[0], LinkedHashMap::new, Collectors.toList()));
		List<String> statements = new ArrayList<>();
		indexes.forEach((name, rows) -> {
			List<String> columns = rows.stream().map((row) -> row[1]).toList();
			String[] first = rows.get(0);
			if (first.length > 5 && !NO.contains(first[5])) {
				statements.add("ALTER TABLE " + ForeignTable.quote(table.name()) + " ADD CONSTRAINT "
						+ ForeignTable.quote(name) + " UNIQUE " + ForeignTable.names(columns));
			}
			else if (!columns.equals(table.primaryKey())) {
				boolean unique = NO.contains(first[3].toLowerCase(Locale.ROOT));
				statements.add("CREATE " + (unique ? "UNIQUE " : "") + "INDEX " + ForeignTable.quote(name) + " ON "
						+ ForeignTable.quote(table.name())
						+ rows.stream()
							.map((row) -> (table.hasColumn(row[1]) ? ForeignTable.quote(row[1]) : row[1])
									+ ("D".equals(row[2]) ? " DESC" : ""))
							.collect(Collectors.joining(", ", " (", ")"))
						+ ((first[4] != null) ? " WHERE " + first[4] : ""));
			}
		});
		return statements;
	}

	/**
	 * Return the statements that create the sequences with their bounds and next values.
	 */
	List<String> sequences() throws SQLException {
		String sql = SEQUENCES.get(this.metaData.getDatabaseProductName());
		return (sql == null) ? List.of() : query(sql).stream()
			.map((row) -> "CREATE SEQUENCE " + ForeignTable.quote(row[0]) + " START WITH " + row[1] + " INCREMENT BY "
					+ row[2] + " MINVALUE " + row[3] + " MAXVALUE " + row[4] + " " + row[5] + " " + row[6])
			.toList();
	}

	/**
	 * Return a description of each object that the other methods leave out.
	 */
	List<String> omissions() throws SQLException {
		String sql = Omissions.QUERIES.get(this.metaData.getDatabaseProductName());
		List<String> omissions = new ArrayList<>();
		if (sql != null) {
			query(sql).forEach((row) -> omissions.add(row[0] + ": " + row[1]));
			collations().stream()
				.filter((row) -> !keepsCollation(row))
				.forEach((row) -> omissions
					.add("COLLATE of " + row[0] + "." + row[1] + ": it has the order of the database"));
		}
		else {
			omissions.add("sequences, triggers and stored code, if there are any: they can't be listed");
		}
		for (String[] table : rows(this.metaData.getTables(this.catalog, this.schema, "%", null), "TABLE_NAME")) {
			if (!this.keepsHistory && table[0].equalsIgnoreCase(HISTORY)) {
				omissions.add("TABLE " + HISTORY + ": use --keep-history to go on with the same scripts");
			}
		}
		return omissions;
	}

	String selectSql(ForeignTable table) throws SQLException {
		String quote = this.metaData.getIdentifierQuoteString();
		UnaryOperator<String> quoted = (name) -> quote + name.replace(quote, quote + quote) + quote;
		// its driver can't read $1,000.00 as a number
		String asNumber = isPostgreSql() ? "::numeric" : "";
		return table.storedColumns()
			.stream()
			.map((column) -> quoted.apply(column.name()) + (column.isMoney() ? asNumber : ""))
			.collect(Collectors.joining(", ", "SELECT ",
					" FROM " + (isPostgreSql() ? quoted.apply(this.schema) + "." : "") + quoted.apply(table.name())));
	}

	private List<String[]> query(String sql, String... more) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			statement.setString(1, (this.schema != null) ? this.schema : this.catalog);
			for (int i = 0; i < more.length; i++) {
				statement.setString(i + 2, more[i]);
			}
			return rows(statement.executeQuery());
		}
	}

	private static List<String[]> rows(ResultSet result, String... columns) throws SQLException {
		List<String[]> rows = new ArrayList<>();
		try (result) {
			int width = (columns.length != 0) ? columns.length : result.getMetaData().getColumnCount();
			while (result.next()) {
				String[] row = new String[width];
				for (int i = 0; i < width; i++) {
					row[i] = (columns.length != 0) ? result.getString(columns[i]) : result.getString(i + 1);
				}
				rows.add(row);
			}
		}
		return rows;
	}

}
