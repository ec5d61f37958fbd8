package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Parses the statements about the schema and about settings.
 */
final class DefinitionParser {

	/**
	 * Statements of other databases of which only these words matter.
	 */
	private static final List<String> OTHERS = List.of("GRANT", "REVOKE", "RESET", "CLUSTER", "COMMENT ON",
			"FLUSH PRIVILEGES", "UNLOCK TABLES", "LOCK", "DISCARD", "ALTER DEFAULT PRIVILEGES",
			"REFRESH MATERIALIZED VIEW");

	/**
	 * What CREATE, ALTER and DROP can name in one of the databases.
	 */
	private static final Set<String> OBJECTS = Set.of("TABLE", "INDEX", "VIEW", "TRIGGER", "TYPE", "DOMAIN", "FUNCTION",
			"PROCEDURE", "SEQUENCE", "VIRTUAL", "MATERIALIZED", "SCHEMA", "DATABASE", "EXTENSION", "USER", "ROLE",
			"RULE", "POLICY", "ALIAS", "CAST", "EVENT", "FOREIGN", "STATISTICS", "AGGREGATE", "OPERATOR", "COLLATION",
			"PUBLICATION", "SUBSCRIPTION", "SERVER", "TABLESPACE", "LANGUAGE", "ROUTINE");

	private static final Set<String> DROPPED = Set.of("TABLE", "INDEX", "VIEW", "TRIGGER", "TYPE", "DOMAIN", "FUNCTION",
			"PROCEDURE", "SEQUENCE", "EXTENSION", "COLLATION");

	private final Cursor cursor;

	private final QueryParser queries;

	DefinitionParser(Cursor cursor, QueryParser queries) {
		this.cursor = cursor;
		this.queries = queries;
	}

	/**
	 * Read VACUUM, ANALYZE or REINDEX if it has a form that SQLite lacks, or reads as the
	 * name of a schema.
	 */
	@Nullable Statement maintenance() {
		int words = this.cursor.remaining();
		boolean foreign = this.cursor.is(0, "VACUUM")
				? words > 1 && Stream.of("MAIN", "TEMP", "INTO").noneMatch((word) -> isName(1, word))
				: this.cursor.isAny(Set.of("ANALYZE", "REINDEX")) && words > 2
						&& !(words == 4 && this.cursor.is(2, '.'));
		return foreign ? other(this.cursor.operator() + " with options") : null;
	}

	private boolean isName(int ahead, String name) {
		return Objects.requireNonNull(this.cursor.peek(ahead)).name().equalsIgnoreCase(name);
	}

	/**
	 * Read a statement, or return {@code null} if none of these follows.
	 */
	@Nullable Statement statement() throws SQLException {
		Statement ofSchemas = new SchemaParser(this.cursor).statement();
		if (ofSchemas != null) {
			return ofSchemas;
		}
		for (String command : OTHERS) {
			if (this.cursor.isAt(command.split(" "))) {
				return other(command);
			}
		}
		if (this.cursor.skip("SET")) {
			return new SettingParser(this.cursor).settings();
		}
		if (this.cursor.skip("DO")) {
			return block();
		}
		if (this.cursor.skip("TRUNCATE")) {
			return truncate();
		}
		if (this.cursor.skip("RENAME", "TABLE")) {
			return renameTables();
		}
		if (!this.cursor.isAny(Set.of("CREATE", "ALTER", "DROP"))) {
			return null;
		}
		if (changesOwner()) {
			return other("OWNER TO");
		}
		if (this.cursor.is(1, "SEQUENCE") && !this.cursor.is(0, "DROP")) {
			return new SequenceParser(this.cursor).command();
		}
		String verb = this.cursor.take().text().toUpperCase(Locale.ROOT);
		Cursor.Mark start = this.cursor.mark();
		this.cursor.skipTo(OBJECTS);
		String object = this.cursor.operator();
		this.cursor.returnTo(start);
		Cursor.require(!object.isEmpty());
		return switch (verb) {
			case "CREATE" -> create(object);
			case "ALTER" -> alter(object);
			default -> (DROPPED.contains(object) || object.equals("MATERIALIZED")) ? drop() : other("DROP " + object);
		};
	}

	private Statement other(String command) {
		this.cursor.rest();
		return new Definition.Other(command);
	}

	private Statement block() {
		String language = this.cursor.skip("LANGUAGE") ? this.cursor.name() : "plpgsql";
		String body = this.cursor.is(0, SqlToken.Type.LITERAL) ? this.cursor.name() : null;
		language = this.cursor.skip("LANGUAGE") ? this.cursor.name() : language;
		return (body != null && language.equalsIgnoreCase("plpgsql")) ? new Definition.Do(body) : other("DO");
	}

	private boolean changesOwner() {
		int all = this.cursor.remaining();
		return this.cursor.is(0, "ALTER") && !this.cursor.is(1, "TABLE") && all > 5
				&& this.cursor.isAt(all - 3, "OWNER", "TO");
	}

	private Statement create(String object) throws SQLException {
		return switch (object) {
			case "TABLE" -> table();
			case "SEQUENCE" -> other("A word before SEQUENCE");
			case "VIRTUAL" -> new Statement.Command();
			case "INDEX" -> new IndexParser(this.cursor, this.queries.expressions()).index();
			case "VIEW" -> IntStream.range(0, 4).anyMatch((i) -> this.cursor.isAt(i, "RECURSIVE", "VIEW"))
					? other("CREATE RECURSIVE VIEW") : view(head(object));
			case "TRIGGER" -> new TriggerParser(this.cursor).trigger(head(object));
			case "TYPE", "DOMAIN" -> type(head(object));
			case "FUNCTION" -> function(head(object));
			case "COLLATION" -> collation(head(object));
			case "EXTENSION" -> {
				String name = head(object).name().text();
				this.cursor.rest();
				yield new Definition.CreateExtension(name);
			}
			case "SCHEMA", "DATABASE" -> {
				this.cursor.skipTo(Set.of("CREATE"));
				yield other(this.cursor.isAtEnd() ? "CREATE DATABASE" : "CREATE SCHEMA with definitions");
			}
			case "CAST" -> {
				this.cursor.skipTo(Set.of("INOUT"));
				yield other(this.cursor.isAtEnd() ? "CREATE CAST" : "CREATE CAST WITH INOUT");
			}
			default -> other("CREATE " + object);
		};
	}

	/**
	 * Read from behind CREATE to the name. MySQL has an algorithm and a user before the
	 * kind of object, and H2 has FORCE.
	 */
	private Definition.Head head(String object) throws SQLException {
		int start = this.cursor.start();
		boolean replaces = this.cursor.skip("OR", "REPLACE");
		this.cursor.skipTo(Set.of("TEMP", "TEMPORARY", object));
		Place ignored = this.cursor.since(start);
		boolean temporary = this.cursor.skipAny(Definition.Head.TEMPORARY);
		this.cursor.expect(object);
		boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
		return new Definition.Head(this.cursor.identifier("CREATE " + object), replaces, conditional, temporary,
				new ArrayList<>(ignored.isEmpty() ? List.of() : List.of(ignored)));
	}

	private Statement collation(Definition.Head head) throws SQLException {
		Map<String, String> options = new HashMap<>();
		for (Place option : this.cursor.takeItems()) {
			List<SqlToken> words = SqlTokens.all(option.text());
			if (words.size() > 1) {
				options.put(words.get(0).name().toUpperCase(Locale.ROOT), words.get(words.size() - 1).name());
			}
		}
		if (options.isEmpty() && this.cursor.skip("FROM")) {
			options.put("FROM", this.cursor.identifier(Role.OTHER).text());
		}
		this.cursor.expectEnd("CREATE COLLATION");
		Optional<String> source = Stream.of("FROM", "LOCALE", "LC_COLLATE")
			.filter(options::containsKey)
			.findFirst()
			.map(options::get);
		Cursor.require(source.isPresent());
		return new Definition.CreateCollation(head, source.orElseThrow(), options.containsKey("FROM"),
				options.getOrDefault("DETERMINISTIC", "true").matches("(?i)true|on|1"));
	}

	private Statement table() throws SQLException {
		TableParser tables = new TableParser(this.cursor);
		Definition.Head head = tables.head();
		if (head == null) {
			throw new NotUnderstoodException();
		}
		if (this.cursor.is(0, '(')) {
			return tables.list(head, false);
		}
		if (this.cursor.isAt("PARTITION", "OF") || this.cursor.is(0, "LIKE")) {
			return other(this.cursor.is(0, "LIKE") ? "CREATE TABLE with LIKE" : "PARTITION OF");
		}
		// MySQL needs no AS
		boolean lacksAs = this.cursor.is(0, "SELECT");
		Cursor.require(lacksAs || this.cursor.skip("AS"));
		return derived(false, head, List.of(), lacksAs);
	}

	private Statement view(Definition.Head head) throws SQLException {
		List<String> columns = new TermParser(this.cursor, this.queries.expressions()).list()
			.stream()
			.map((term) -> Identifier.parse(term.place().text()).label())
			.toList();
		int start = this.cursor.start();
		if (this.cursor.skip("WITH")) {
			this.cursor.skipOne();
			head.ignored().add(this.cursor.since(start));
		}
		this.cursor.expect("AS");
		return derived(true, head, columns, false);
	}

	/**
	 * Read a query, which may be in parentheses and have an option behind it.
	 */
	private Statement derived(boolean view, Definition.Head head, List<String> columns, boolean lacksAs)
			throws SQLException {
		int start = this.cursor.start();
		int all = this.cursor.remaining();
		int length = all;
		for (String option : List.of("WITH DATA", "WITH NO DATA", "WITH CHECK OPTION", "WITH LOCAL CHECK OPTION",
				"WITH CASCADED CHECK OPTION")) {
			String[] words = option.split(" ");
			length = (all > words.length && this.cursor.isAt(all - words.length, words)) ? all - words.length : length;
		}
		boolean empty = this.cursor.isAt(length, "WITH", "NO", "DATA");
		int outer = this.cursor.limit(length);
		while (this.cursor.is(0, '(') && this.cursor.length(0) == this.cursor.remaining()
				&& this.cursor.is(this.cursor.remaining() - 1, ')')) {
			this.cursor.take();
			this.cursor.limit(this.cursor.remaining() - 1);
		}
		Query query = this.queries.query();
		Cursor.require(this.cursor.isAtEnd());
		this.cursor.restore(outer);
		this.cursor.rest();
		return new Statement.Derived(view, columns, query,
				new Statement.Derived.Written(head, this.cursor.since(start), lacksAs, empty));
	}

	private Statement type(Definition.Head head) throws SQLException {
		if (!this.cursor.skip("AS", "ENUM")) {
			this.cursor.rest();
			return new Definition.CreateType(head, null);
		}
		List<String> labels = new ArrayList<>();
		if (this.cursor.skip('(') && !this.cursor.skip(')')) {
			do {
				labels.add(label("CREATE TYPE"));
			}
			while (this.cursor.skip(','));
			if (!this.cursor.skip(')')) {
				throw this.cursor.unexpected("CREATE TYPE");
			}
		}
		this.cursor.expectEnd("CREATE TYPE");
		return new Definition.CreateType(head, labels);
	}

	private String label(String statement) throws SQLException {
		if (!this.cursor.isText(0)) {
			throw this.cursor.unexpected(statement);
		}
		return this.cursor.take().name();
	}

	private Statement function(Definition.Head head) {
		this.cursor.takeItems();
		boolean ofTrigger = this.cursor.skip("RETURNS") && this.cursor.identifier().text().equalsIgnoreCase("trigger");
		this.cursor.skipTo(Set.of("AS"));
		this.cursor.skipOne();
		String body = this.cursor.identifier().text();
		this.cursor.rest();
		return new Definition.CreateFunction(head, ofTrigger ? body : null);
	}

	private Statement alter(String object) throws SQLException {
		this.cursor.expect(object);
		if (object.equals("TYPE")) {
			Statement change = alterType(this.cursor.identifier("ALTER TYPE").text());
			this.cursor.expectEnd("ALTER TYPE");
			return change;
		}
		if (object.equals("SCHEMA") || object.equals("DATABASE")) {
			this.cursor.skipTo(Set.of("SET", "RENAME"));
			boolean characterSet = this.cursor.is(-1, "CHARACTER") && this.cursor.is(0, "SET");
			return (!characterSet && this.cursor.skip("SET")) ? new SettingParser(this.cursor).settings()
					: other((characterSet || this.cursor.isAtEnd()) ? "ALTER SCHEMA" : "ALTER SCHEMA with RENAME");
		}
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		if (object.equals("TABLE")) {
			Identifier table = tableWithChildren();
			return new Definition.AlterTable(table, conditional,
					new ActionParser(this.cursor, this.queries.expressions()).actions());
		}
		if (!object.equals("INDEX")) {
			return other("ALTER " + object);
		}
		Identifier index = this.cursor.identifier(Role.OTHER);
		if (this.cursor.isAny(Set.of("SET", "RESET"))) {
			return other("ALTER INDEX with options");
		}
		this.cursor.expect("RENAME", "TO");
		return new Definition.RenameIndex(index, conditional, this.cursor.identifier("ALTER INDEX").text());
	}

	private Statement alterType(String type) throws SQLException {
		String statement = "ALTER TYPE";
		if (this.cursor.skip("ADD", "VALUE")) {
			boolean conditional = this.cursor.skip("IF", "NOT", "EXISTS");
			String label = label(statement);
			boolean before = this.cursor.skip("BEFORE");
			return new Definition.AddLabel(type, conditional, label,
					(before || this.cursor.skip("AFTER")) ? label(statement) : null, before);
		}
		if (this.cursor.skip("RENAME", "VALUE")) {
			String label = label(statement);
			this.cursor.skip("TO");
			return new Definition.RenameLabel(type, label, label(statement));
		}
		if (!this.cursor.skip("RENAME", "TO")) {
			throw this.cursor.unexpected(statement);
		}
		return new Definition.RenameType(type, this.cursor.identifier(statement).text());
	}

	/**
	 * Read the name of a table, with PostgreSQL's words about tables that inherit from
	 * it.
	 */
	private Identifier tableWithChildren() {
		if (this.cursor.isName(1)
				&& Stream.of("ADD", "DROP", "ALTER", "RENAME").noneMatch((word) -> this.cursor.is(1, word))) {
			this.cursor.skip("ONLY");
		}
		Identifier name = this.cursor.identifier(Role.TABLE);
		this.cursor.skip('*');
		return name;
	}

	private Statement drop() throws SQLException {
		boolean temporary = this.cursor.is(1, "TABLE") && this.cursor.skip("TEMPORARY");
		this.cursor.skip("MATERIALIZED");
		Cursor.require(this.cursor.isAny(DROPPED));
		String object = this.cursor.take().text().toUpperCase(Locale.ROOT);
		String statement = "DROP " + object;
		if (object.equals("INDEX") && this.cursor.remaining() > 1) {
			this.cursor.skip("CONCURRENTLY");
		}
		boolean conditional = this.cursor.skip("IF", "EXISTS");
		List<Identifier> names = new ArrayList<>();
		do {
			names.add(this.cursor.identifier(statement));
			if (object.equals("FUNCTION") || object.equals("PROCEDURE")) {
				this.cursor.takeItems();
			}
		}
		while (this.cursor.skip(','));
		// H2 also has it here
		conditional |= this.cursor.skip("IF", "EXISTS");
		Identifier table = ((object.equals("INDEX") || object.equals("TRIGGER")) && this.cursor.skip("ON"))
				? this.cursor.identifier(statement) : null;
		boolean cascades = this.cursor.skip("CASCADE", "CONSTRAINTS") || this.cursor.skip("CASCADE");
		this.cursor.skip("RESTRICT");
		while (object.equals("INDEX") && this.cursor.skipAny(Set.of("ALGORITHM", "LOCK"))) {
			this.cursor.skip('=');
			this.cursor.skipOne();
		}
		this.cursor.expectEnd(statement);
		return new Definition.Drop(object, names, temporary, conditional, table, cascades);
	}

	private Statement truncate() {
		this.cursor.skip("TABLE");
		List<Identifier> tables = new ArrayList<>();
		do {
			Cursor.require(this.cursor.isAtAnyName());
			tables.add(tableWithChildren());
		}
		while (this.cursor.skip(','));
		boolean restarts = this.cursor.skip("RESTART", "IDENTITY");
		this.cursor.skip("CONTINUE", "IDENTITY");
		boolean cascades = this.cursor.skip("CASCADE");
		this.cursor.skip("RESTRICT");
		return new Definition.Truncate(tables, restarts, cascades);
	}

	private Statement renameTables() throws SQLException {
		List<Identifier> tables = new ArrayList<>();
		List<String> newNames = new ArrayList<>();
		do {
			tables.add(this.cursor.identifier(Role.TABLE));
			this.cursor.expect("TO");
			newNames.add(this.cursor.identifier("RENAME TABLE").text());
		}
		while (this.cursor.skip(','));
		return new Definition.RenameTables(tables, newNames);
	}

}
