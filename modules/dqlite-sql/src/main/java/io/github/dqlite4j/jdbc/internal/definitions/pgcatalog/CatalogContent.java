package io.github.dqlite4j.jdbc.internal.definitions.pgcatalog;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.Clause;
import io.github.dqlite4j.jdbc.internal.definitions.model.ColumnDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.ConstraintNames;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredDefinitions;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredIndex;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.model.TableDraft;
import io.github.dqlite4j.jdbc.internal.definitions.model.TriggerOrigin;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.types.Extensions;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * The rows of each {@link CatalogView} for the objects of the application. The schema has
 * lost a few facts about their declarations. The first reading describes the objects as
 * they behave here, and the others assume the opposite.
 */
final class CatalogContent {

	static final int READINGS = 3;

	private static final List<String> TYPES_OF_IDS = List.of("bigint", "integer", "smallint");

	private final Map<CatalogView, List<List<String>>> rows = new HashMap<>();

	private final Map<String, TableDraft> tables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final SchemaSession session;

	private final SearchPath path;

	/**
	 * The literals of the statement that asks.
	 */
	private final Set<String> asked;

	private final int reading;

	CatalogContent(SchemaSession session, SearchPath path, Set<String> asked, int reading) {
		this.session = session;
		this.path = path;
		this.asked = asked;
		this.reading = reading;
	}

	/**
	 * Return the fact in which the readings of a view differ, or {@code null}.
	 */
	static @Nullable String unknownIn(String view) {
		if (view.equals("information_schema.columns")) {
			return "the declared size of a generated ID, whether a column was named in quotes, or the type of a view's column";
		}
		if (view.matches("pg_(constraint|indexes|class)|information_schema.*(constraints|usage)")) {
			return "whether a unique index with a quoted name was declared as a constraint, or the former name of a table";
		}
		return view.matches("pg_roles|pg_user") ? "users" : null;
	}

	SearchPath path() {
		return this.path;
	}

	/**
	 * Return whether a name finds its object in a schema. Without a path, statements
	 * search all schemas, and PostgreSQL may not have.
	 */
	boolean finds(Identifier name, String schema) throws SQLException {
		String written = name.schema();
		if (written.isEmpty() && this.path.names().isEmpty() && !schema.startsWith("pg_")
				&& !this.path.finds(Schemas.PUBLIC, schema)) {
			throw SqlErrors.syntax(name.text() + " may or may not mean " + schema + "." + name.text()
					+ ": write its schema, or set the search_path", SqlState.AMBIGUOUS_ALIAS);
		}
		return this.path.finds(written, schema) || written.isEmpty() && schema.startsWith("pg_");
	}

	/**
	 * Return the rows of a view, each with the SQL of its values.
	 */
	List<List<String>> rows(CatalogView view) throws SQLException {
		if (this.rows.isEmpty()) {
			addSurroundings();
			addObjects();
			addTypesAndSequences();
		}
		return this.rows.getOrDefault(view, List.of()).stream().distinct().toList();
	}

	private void add(CatalogView view, @Nullable Object... values) {
		List<String> row = new ArrayList<>();
		for (Object value : values) {
			row.add((value instanceof String text) ? Quoting.literal(text) : String.valueOf(value));
		}
		this.rows.computeIfAbsent(view, (key) -> new ArrayList<>()).add(row);
	}

	/**
	 * PostgreSQL keeps the case of a name only in quotes. The driver adds quotes too, so
	 * a statement also finds such a name in lower case.
	 */
	private String folded(String name, String definition) {
		String lower = name.toLowerCase(Locale.ROOT);
		return (definition.contains(Quoting.name(name)) && (this.asked.contains(name) || !this.asked.contains(lower)))
				? name : lower;
	}

	private String folded(String name) {
		return folded(name, Quoting.name(name));
	}

	/**
	 * Return the schema of an object, under the name that the statement has for it.
	 */
	private String schema(Schemas.Kind kind, String name) {
		String actual = this.path.schemas().of(new Schemas.Member(kind, name));
		if (actual == null) {
			return "pg_temp";
		}
		return this.asked.contains(actual) ? actual : this.asked.stream()
			.filter((other) -> !other.isEmpty() && !SearchPath.isOfEngine(other) && this.path.finds(other, actual))
			.findFirst()
			.orElse(actual);
	}

	private Owner owner(String table) {
		TableDraft draft = this.tables.get(table);
		String definition = (draft != null) ? draft.table().sql() : "";
		return new Owner(schema(Schemas.Kind.TABLE, table),
				folded((draft != null) ? draft.table().name() : table, definition), definition);
	}

	private void addSurroundings() throws SQLException {
		Set<String> schemas = new TreeSet<>(
				List.of(Schemas.PUBLIC, "pg_catalog", "information_schema", this.path.current()));
		schemas.addAll(this.path.schemas().names());
		for (String schema : schemas) {
			add(CatalogView.SCHEMATA, schema);
			add(CatalogView.PG_NAMESPACE, schema, schema);
		}
		for (String name : Extensions.created(this.session)) {
			add(CatalogView.PG_EXTENSION, name);
			if (name.equals("citext")) {
				add(CatalogView.PG_TYPE, name, name, Schemas.PUBLIC, "b");
			}
		}
		Extensions.AVAILABLE.stream().sorted().forEach((name) -> add(CatalogView.PG_AVAILABLE_EXTENSIONS, name));
		for (String name : (this.reading > 0) ? Stream.concat(this.asked.stream(), Stream.of("dqlite")).toList()
				: List.<String>of()) {
			add(CatalogView.PG_ROLES, name);
			add(CatalogView.PG_USER, name);
		}
	}

	private void addTypesAndSequences() throws SQLException {
		CatalogColumnType.BUILT_IN.forEach((name) -> add(CatalogView.PG_TYPE, name, name, "pg_catalog", "b"));
		for (String definition : new StoredDefinitions(this.session, "type").all()) {
			Definition.CreateType type = (Definition.CreateType) StatementParser.parse(definition);
			String name = folded(type.head().name().text());
			List<String> labels = Objects.requireNonNull(type.labels());
			add(CatalogView.PG_TYPE, name, name, schema(Schemas.Kind.TYPE, name), "e");
			labels.forEach((label) -> add(CatalogView.PG_ENUM, name, label, labels.indexOf(label) + 1));
		}
		if (new StoredSchema(this.session).named(new ObjectName("main", "dqlite_sequence")) != null) {
			for (String name : this.session.texts("SELECT name FROM main.dqlite_sequence")) {
				addSequence(schema(Schemas.Kind.SEQUENCE, name), folded(name));
			}
		}
	}

	private void addSequence(String schema, String name) {
		add(CatalogView.SEQUENCES, schema, name);
		add(CatalogView.PG_SEQUENCES, schema, name);
		add(CatalogView.PG_CLASS, name, name, schema, "S");
	}

	private void addObjects() throws SQLException {
		List<SchemaObject> objects = new StoredSchema(this.session).objects("tbl_name NOT GLOB 'dqlite_*'")
			.stream()
			.filter((each) -> !each.isOfVersions() && !SortIndexes.isSortIndex(each)
					&& (each.isTemporary() || this.path.schemas().of(Schemas.Member.table(each.table())) != null))
			.toList();
		objects.stream()
			.filter((each) -> each.is("table") || each.is("view"))
			.forEach((each) -> this.tables.put(each.name(), new TableDraft(each)));
		for (SchemaObject object : objects) {
			Owner owner = owner(object.table());
			switch (object.type()) {
				case "index" -> addIndex(owner, object);
				case "trigger" -> addTrigger(owner, object);
				default -> addTable(owner, Objects.requireNonNull(this.tables.get(object.name())));
			}
		}
	}

	private void addTable(Owner table, TableDraft draft) throws SQLException {
		boolean view = draft.table().is("view");
		add(CatalogView.TABLES, table.schema, table.name,
				view ? "VIEW" : draft.table().isTemporary() ? "LOCAL TEMPORARY" : "BASE TABLE");
		add(view ? CatalogView.PG_VIEWS : CatalogView.PG_TABLES, table.schema, table.name);
		add(CatalogView.PG_CLASS, table.name, table.name, table.schema, view ? "v" : "r");
		add(CatalogView.PG_TYPE, table.name, table.name, table.schema, "c");
		if (view) {
			add(CatalogView.VIEWS, table.schema, table.name);
		}
		if (!draft.table().isPlainTable()) {
			addDerivedColumns(table, draft.table());
			return;
		}
		for (ColumnDraft column : draft.columns()) {
			addColumn(table, column.name(), draft.columns().indexOf(column) + 1,
					(column.isIdentity() && column.declared() == null) ? TYPES_OF_IDS.get(this.reading) : column.type(),
					column.has(Constraint.Kind.NOT_NULL) || ObjectName.isAmong(column.name(), draft.primaryColumns()),
					column.isGenerated());
			if (column.isIdentity()) {
				addSequence(table.schema,
						folded(ConstraintNames.shortened(table.name, folded(column.name(), table.definition), "seq")));
			}
		}
		Clause key = draft.primaryKey();
		if (this.reading > 0 && key != null && key.name().isEmpty()) {
			addFormerKeyNames(table, key);
		}
		Map<Clause, String> names = ConstraintNames.among(draft,
				this.tables.values().stream().map(TableDraft::table).toList());
		names.keySet().removeIf((clause) -> draft.repeatsKey(clause, true));
		names.forEach((clause, name) -> addConstraint(table, clause,
				clause.name().isEmpty() ? madeUp(name, draft) : folded(name, table.definition)));
	}

	/**
	 * A primary key without a name may have had that of a renamed table, or a number.
	 */
	private void addFormerKeyNames(Owner table, Clause key) {
		for (String name : this.asked) {
			if (name.endsWith("_pkey") && !this.tables.containsKey(name.replaceFirst("_pkey$", ""))
					&& table.definition.startsWith("CREATE TABLE \"")
					|| name.matches(Pattern.quote(table.name) + "_pkey\\d+")) {
				addConstraint(table, key, name);
			}
		}
	}

	/**
	 * A made-up name keeps the case of those parts that are in quotes.
	 */
	private String madeUp(String name, TableDraft draft) {
		String result = name.toLowerCase(Locale.ROOT);
		for (String part : Stream
			.concat(Stream.of(draft.table().name()), draft.columns().stream().map(ColumnDraft::name))
			.filter(name::contains)
			.toList()) {
			result = result.replaceFirst("(?<![^_])" + Pattern.quote(part.toLowerCase(Locale.ROOT)) + "(?=_)",
					Matcher.quoteReplacement(folded(part, draft.table().sql())));
		}
		return folded(result);
	}

	private void addDerivedColumns(Owner table, SchemaObject view) throws SQLException {
		if (new StoredSchema(this.session).isReadable(view)) {
			for (List<String> row : this.session.rows("SELECT name, cid + 1, type FROM pragma_table_info(?)",
					view.name())) {
				addColumn(table, row.get(0), Integer.parseInt(row.get(1)), row.get(2), false, false);
			}
		}
	}

	private void addColumn(Owner table, String column, int position, String declared, boolean required,
			boolean generated) {
		String name = (this.reading == 0 && table.definition.contains(Quoting.name(column))) ? column
				: folded(column, table.definition);
		// without a type, it may have the one that is asked for
		CatalogColumnType type = CatalogColumnType.of(!declared.isEmpty() ? declared
				: this.asked.stream()
					.filter((text) -> this.reading > 0 && SqlType.declared(text).kind() != SqlType.Kind.UNKNOWN)
					.findFirst()
					.orElse("unknown"));
		add(CatalogView.COLUMNS, table.schema, table.name, name, position, required ? "NO" : "YES", type.name(),
				folded(type.internal()), type.length(), type.precision(), type.scale(), generated ? "ALWAYS" : "NEVER");
		add(CatalogView.PG_ATTRIBUTE, table.name, name, position, required, false);
	}

	private void addConstraint(Owner table, Clause clause, String name) {
		if (clause.isKey()) {
			addIndex(table, name);
			addConstraint(table, name, clause.kind(), clause.columns(), table, clause.columns());
		}
		else if (clause.is(Constraint.Kind.CHECK)) {
			addConstraint(table, name, clause.kind(), List.of(), table,
					Objects.requireNonNull(this.tables.get(table.name))
						.columns()
						.stream()
						.map(ColumnDraft::name)
						.filter(clause::checks)
						.toList());
		}
		else if (clause.is(Constraint.Kind.FOREIGN_KEY)) {
			Constraint.Reference key = clause.node().reference();
			TableDraft parent = this.tables.get(key.parent().text());
			addConstraint(table, name, clause.kind(), clause.columns(), owner(key.parent().text()),
					(key.targets().isEmpty() && parent != null) ? parent.primaryColumns() : key.targets());
		}
	}

	private void addConstraint(Owner table, String name, Constraint.Kind kind, List<String> key, Owner target,
			List<String> used) {
		add(CatalogView.TABLE_CONSTRAINTS, table.schema, name, table.schema, table.name, kind.name().replace('_', ' '));
		add(CatalogView.PG_CONSTRAINT, name, table.schema, kind.name().substring(0, 1).toLowerCase(Locale.ROOT),
				table.name, (kind == Constraint.Kind.FOREIGN_KEY) ? target.name : "-");
		key.forEach((column) -> add(CatalogView.KEY_COLUMN_USAGE, table.schema, name, table.schema, table.name,
				folded(column, table.definition), key.indexOf(column) + 1));
		used.forEach((column) -> add(CatalogView.CONSTRAINT_COLUMN_USAGE, table.schema, name, target.schema,
				target.name, folded(column, target.definition)));
	}

	private void addIndex(Owner table, SchemaObject index) {
		String stored = folded(index.name(), index.sql());
		String name = folded(stored.substring(stored.indexOf('.') + 1));
		addIndex(table, name);
		// earlier releases did not mark a constraint, but always quoted its name
		if (index.isConstraint() || this.reading == 0 && index.mark().isEmpty()
				&& index.sql().startsWith("CREATE UNIQUE INDEX \"")
				&& (!StoredIndex.of(index).keyColumns().isEmpty() || StoredIndex.of(index).treatsNullsAsEqual())) {
			List<String> columns = StoredIndex.of(index)
				.tree()
				.terms()
				.stream()
				.flatMap((term) -> term.walk().stream())
				.filter(Expression.Name.class::isInstance)
				.map((part) -> ((Expression.Name) part).name())
				.distinct()
				.toList();
			addConstraint(table, name, Constraint.Kind.UNIQUE, columns, table, columns);
		}
	}

	private void addIndex(Owner table, String name) {
		add(CatalogView.PG_INDEXES, table.schema, table.name, name);
		add(CatalogView.PG_CLASS, name, name, table.schema, "i");
	}

	private void addTrigger(Owner table, SchemaObject trigger) throws SQLException {
		TriggerOrigin origin = TriggerOrigin.of(trigger);
		String name = (origin != null) ? folded(origin.name()) : folded(trigger.name(), trigger.sql());
		if (name.isEmpty()) {
			return;
		}
		add(CatalogView.PG_TRIGGER, name, table.name, false);
		if (((origin != null) ? origin.tree()
				: StatementParser.parse(trigger.sql())) instanceof Definition.Trigger tree) {
			Stream.of("INSERT", "DELETE", "UPDATE")
				.filter(tree.events().verbs()::contains)
				.forEach((verb) -> add(CatalogView.TRIGGERS, table.schema, name, table.schema, table.name, verb));
		}
	}

	/**
	 * A table or view under the names that the catalog shows.
	 */
	private record Owner(String schema, String name, String definition) {
	}

}
