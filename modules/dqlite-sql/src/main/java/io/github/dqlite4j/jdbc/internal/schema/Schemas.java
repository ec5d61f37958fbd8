package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * The schemas of a database, and the objects in each. A name is unique in the whole
 * database, so the engine needs no schema. Rows of {@code dqlite_definition} record those
 * other than {@code public}. All names are in lower case.
 */
public final class Schemas {

	/**
	 * The schema of an object that has no other.
	 */
	public static final String PUBLIC = "public";

	/**
	 * The kind of the row that records a schema.
	 */
	public static final String CREATED = "schema";

	/**
	 * The kind of the row for a schema that was dropped or renamed. Connections that
	 * still have it must not fall back on {@code public}.
	 */
	public static final String FORMER = "former schema";

	/**
	 * The kind of the row with another name of {@code public}.
	 */
	public static final String ALIAS = "schema alias";

	/**
	 * The kind of the row for the first schema of a database that already had objects.
	 */
	public static final String FIRST = "first schema";

	private static final Pattern SYSTEM = Pattern.compile("(sqlite|dqlite|vc|dolt)_.*");

	private static final Pattern HISTORY = Pattern.compile("flyway_schema_history|databasechangelog(lock)?");

	private final Set<String> created = new TreeSet<>();

	private final Set<String> former = new HashSet<>();

	private final Set<Member> temporary = new HashSet<>();

	private final Set<Member> objects = new LinkedHashSet<>();

	private final Map<Member, String> recorded = new LinkedHashMap<>();

	private @Nullable String alias;

	private @Nullable String first;

	private Schemas() {
	}

	/**
	 * Read the schemas. That takes one query in a database without sequences and
	 * definitions.
	 */
	public static Schemas read(Rows rows) throws SQLException {
		Schemas schemas = new Schemas();
		List<String> queries = new ArrayList<>();
		for (List<String> row : rows.of(ObjectQueries.TABLES_AND_VIEWS)) {
			switch (row.get(0)) {
				case "dqlite_definition" -> queries
					.add("SELECT kind, name, iif(kind GLOB 'schema *', definition, '') FROM main.dqlite_definition");
				case "dqlite_sequence" -> queries.add("SELECT 'sequence', name, '' FROM main.dqlite_sequence");
				default -> schemas.add(row.get(1), row.get(0), "");
			}
		}
		if (!queries.isEmpty()) {
			rows.of(String.join(" UNION ALL ", queries))
				.forEach((row) -> schemas.add(row.get(0), row.get(1), row.get(2)));
		}
		return schemas;
	}

	private void add(String rowKind, String name, String schema) {
		if (rowKind.equals(CREATED)) {
			this.created.add(name);
		}
		else if (rowKind.equals(ALIAS)) {
			this.alias = name;
		}
		else if (rowKind.equals(FIRST)) {
			this.first = name;
		}
		else if (rowKind.equals(FORMER)) {
			this.former.add(name);
		}
		else if (rowKind.equals("temporary")) {
			this.temporary.add(Member.table(name));
		}
		for (Kind kind : Kind.values()) {
			if (rowKind.equals(kind.word()) && !SYSTEM.matcher(name).matches()) {
				this.objects.add(new Member(kind, name));
			}
			else if (rowKind.equals(kind.rowKind())) {
				this.recorded.put(new Member(kind, name), schema);
			}
		}
	}

	/**
	 * Return the schemas besides {@code public}.
	 */
	public Set<String> names() {
		Set<String> names = new TreeSet<>(this.created);
		names.addAll(this.recorded.values());
		return names;
	}

	/**
	 * Return whether a schema was created. Another one may also have objects of earlier
	 * releases, which recorded no schemas.
	 */
	public boolean isCreated(String schema) {
		return this.created.contains(schema);
	}

	/**
	 * Return whether a schema has the row {@link #FIRST}.
	 */
	public boolean isFirst(String schema) {
		return schema.equals(this.first);
	}

	/**
	 * Return whether a name is or was that of a created schema.
	 */
	public boolean wasCreated(String schema) {
		return isCreated(schema) || this.former.contains(schema);
	}

	/**
	 * Return whether the connection has a temporary table of this name.
	 */
	public boolean isTemporary(Member object) {
		return this.temporary.contains(object);
	}

	/**
	 * Return the name that MySQL's USE has given to {@code public}.
	 */
	public @Nullable String alias() {
		return this.alias;
	}

	/**
	 * Return the schema of an object, or {@code null} if the application has no such
	 * object.
	 */
	public @Nullable String of(Member object) {
		return this.objects.contains(object) ? this.recorded.getOrDefault(object, PUBLIC) : null;
	}

	/**
	 * Return the objects of the application.
	 */
	public Set<Member> objects() {
		return Collections.unmodifiableSet(this.objects);
	}

	/**
	 * Return the objects of a schema.
	 */
	public List<Member> in(String schema) {
		return this.objects.stream().filter((object) -> schema.equals(of(object))).toList();
	}

	/**
	 * Return the objects that have a row, but no longer exist.
	 */
	public List<Member> dropped() {
		return this.recorded.keySet().stream().filter((object) -> !this.objects.contains(object)).toList();
	}

	/**
	 * Return whether {@code public} has more than the history of migrations.
	 */
	public boolean hasPublicObjects() {
		return in(PUBLIC).stream().anyMatch((object) -> !object.isHistory());
	}

	/**
	 * Return an expression for the schema of an object.
	 * @param name an expression for its name, with the alias of its table
	 */
	public String sql(Kind kind, String name) {
		return this.recorded.isEmpty() ? Quoting.literal(PUBLIC)
				: "ifnull((SELECT dqlite_d.definition FROM main.dqlite_definition dqlite_d WHERE dqlite_d.kind = '%s' AND dqlite_d.name = %s), '%s')"
					.formatted(kind.rowKind(), name, PUBLIC);
	}

	/**
	 * What belongs to a schema by itself. A view counts as a table, and indexes and
	 * triggers are where their table is.
	 */
	public enum Kind {

		TABLE, SEQUENCE, FUNCTION, TYPE;

		private final String word = name().toLowerCase(Locale.ROOT);

		private final String rowKind = "schema of " + this.word;

		/**
		 * Return the name for messages.
		 */
		public String word() {
			return this.word;
		}

		/**
		 * Return the kind of the rows that have the schemas of such objects.
		 */
		public String rowKind() {
			return this.rowKind;
		}

	}

	/**
	 * An object of a schema.
	 */
	public record Member(Kind kind, String name) {

		/**
		 * Create an object whose name has any case.
		 */
		public Member {
			name = name.toLowerCase(Locale.ROOT);
		}

		/**
		 * Return a table or view.
		 */
		public static Member table(String name) {
			return new Member(Kind.TABLE, name);
		}

		boolean isHistory() {
			return HISTORY.matcher(this.name).matches();
		}

	}

	/**
	 * Runs queries of the schema.
	 */
	@FunctionalInterface
	public interface Rows {

		/**
		 * Return the rows of a query as texts.
		 */
		List<List<String>> of(String query) throws SQLException;

	}

}
