package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaRules;
import io.github.dqlite4j.jdbc.internal.definitions.pgcatalog.CatalogViews;
import io.github.dqlite4j.jdbc.internal.definitions.schemas.SchemaCommands;
import io.github.dqlite4j.jdbc.internal.definitions.schemas.SchemaPlacement;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.session.TransactionalSettings.Setting;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * The search path of one connection. It checks the statements that depend on schemas, and
 * runs those about them.
 */
public final class SchemaScope {

	private static final Set<String> VERBS = Set.of("CREATE", "ALTER", "DROP", "TRUNCATE", "RENAME", "SET", "RESET",
			"USE");

	private static final Set<String> ALWAYS_SEARCHED = Set.of("", "$user", "pg_temp");

	private final Runner runner;

	private final Supplier<SharedState> shared;

	private final DateStyle dateStyle = new DateStyle();

	private final Setting<List<String>> path;

	/**
	 * Whether a checked definition is running. Its steps have lost their schemas.
	 */
	private boolean defining;

	private @Nullable Schemas known;

	private long knownGeneration;

	SchemaScope(Runner runner, Supplier<SharedState> shared) {
		this.runner = runner;
		this.shared = shared;
		this.path = runner.sessions().settings().add(List.of());
	}

	/**
	 * Return the schemas that the connection has chosen; none for the default.
	 */
	public List<String> names() {
		return this.path.get();
	}

	DateStyle dateStyle() {
		return this.dateStyle;
	}

	/**
	 * Choose the path without a statement.
	 */
	public void choose(List<String> names) {
		this.path.reset(normalized(names));
	}

	/**
	 * Add one of the {@linkplain SearchPath#announced() announced names}.
	 */
	public void announce(String name) {
		this.shared.get().announcedSchemas().addAll(normalized(List.of(name)));
	}

	/**
	 * Add one of the {@linkplain SearchPath#mapped() mapped tables}.
	 */
	public void map(String table) {
		this.shared.get().mappedTables().add(Schemas.Member.table(table));
	}

	private static List<String> normalized(List<String> names) {
		List<String> path = names.stream()
			.map((name) -> name.toLowerCase(Locale.ROOT))
			.filter((name) -> !ALWAYS_SEARCHED.contains(name) && !SearchPath.isOfEngine(name))
			.distinct()
			.toList();
		return path.equals(List.of(Schemas.PUBLIC)) ? List.of() : path;
	}

	/**
	 * Read the schemas of the database. This begins no transaction.
	 */
	public SearchPath read(Deadline deadline) throws SQLException {
		return pathIn(Schemas.read((query) -> SchemaStatements.rows(this.runner.executor(), deadline, query)));
	}

	/**
	 * Return a query or write with the answers to what it asks of PostgreSQL's catalog,
	 * or the same statement.
	 */
	SqlStatement withCatalog(SqlStatement statement, Deadline deadline) throws SQLException {
		if (statement.kind() == StatementKind.DEFINITION || statement.has(SqlStatement.Trait.VERBATIM)
				|| !CatalogViews.mayBeAsked(statement.sql())) {
			return statement;
		}
		String sql = CatalogViews.answered(statement.sql(), new SchemaStatements(this.runner, deadline));
		return sql.equals(statement.sql()) ? statement : statement.withSql(sql);
	}

	private SearchPath pathIn(Schemas schemas) {
		return new SearchPath(schemas, names(), this.shared.get().announcedSchemas(), this.shared.get().mappedTables());
	}

	private boolean namesSchemas(SqlStatement statement) {
		return statement.qualified() != null || !names().isEmpty();
	}

	/**
	 * Return whether a statement needs a {@link #check}.
	 */
	boolean affects(SqlStatement statement) {
		return namesSchemas(statement) && !this.defining && !statement.has(SqlStatement.Trait.VERBATIM)
				&& (statement.kind().readsTables() || statement.kind().countsRows());
	}

	/**
	 * Check a query or a write of rows.
	 * @param generation a number that changes when the connection notices a change of the
	 * tables
	 */
	void check(SqlStatement statement, long generation, Deadline deadline) throws SQLException {
		if (this.known != null && this.knownGeneration == generation) {
			try {
				check(statement, pathIn(this.known), deadline);
				return;
			}
			catch (SQLSyntaxErrorException ex) {
				// another connection may have changed the schemas
				this.known = null;
			}
		}
		SearchPath current = read(deadline);
		this.known = current.schemas();
		this.knownGeneration = generation;
		check(statement, current, deadline);
	}

	private void check(SqlStatement statement, SearchPath in, Deadline deadline) throws SQLException {
		new SchemaPlacement(new SchemaStatements(this.runner, deadline), in, statement, SqlLog::once)
			.checkTables((name) -> true);
	}

	/**
	 * Return whether a statement may be one for {@link #run}.
	 */
	boolean concerns(SqlStatement statement) {
		return statement.kind().writes() && !statement.kind().countsRows() && !this.defining
				&& !statement.has(SqlStatement.Trait.VERBATIM) && !statement.words().isEmpty()
				&& VERBS.contains(statement.words().get(0))
				&& (statement.qualified() != null || !createsTemporary(statement.words()));
	}

	private static boolean createsTemporary(List<String> words) {
		return words.size() > 1 && words.get(0).equals("CREATE") && words.get(1).startsWith("TEMP");
	}

	/**
	 * Return whether the engine can have the definitions of a text without a check.
	 */
	boolean areIndependent(List<SqlStatement> text, Deadline deadline) throws SQLException {
		List<SqlStatement> concerned = text.stream()
			.filter((each) -> concerns(each) && (namesSchemas(each) || !isLeftToEngine(each.words())))
			.toList();
		return concerned.isEmpty()
				|| concerned.stream().allMatch(this::isInPublic) && read(deadline).schemas().names().isEmpty();
	}

	/**
	 * The engine itself refuses a name that is taken, and an object that keeps its name
	 * stays in its schema.
	 */
	private static boolean isLeftToEngine(List<String> words) {
		return (words.get(0).equals("CREATE") || words.indexOf("SEQUENCE") == 1)
				&& Stream.of("IF", "REPLACE", "RENAME", "DROP").noneMatch(words::contains);
	}

	private boolean isInPublic(SqlStatement statement) {
		return !namesSchemas(statement) || names().isEmpty() && SchemaNames.in(statement)
			.stream()
			.map(NameUse::schema)
			.allMatch((name) -> name.isEmpty() || name.equals(Schemas.PUBLIC) || SearchPath.isOfEngine(name));
	}

	/**
	 * Run a statement that is about schemas, or whose objects may be in several.
	 * @return whether it was one
	 */
	boolean run(SqlStatement statement, Call call) throws SQLException {
		Parsed<Statement> parsed = StatementParser.read(statement.sql());
		this.dateStyle.checkDefinition(statement);
		if (this.dateStyle.follow(statement, parsed.tree())) {
			this.runner.translations().forget();
		}
		if (SetStatements.follow(this.runner, statement, parsed.tree(), call.deadline())) {
			return true;
		}
		if (parsed.tree() instanceof Definition.SetPath set) {
			set(set.names(), set.local(), call.deadline());
			return true;
		}
		if (parsed.tree() instanceof Definition.UseSchema use
				&& use.name().equals(read(call.deadline()).schemas().alias())) {
			set(List.of(), false, call.deadline());
			return true;
		}
		if (!(parsed.tree() instanceof Definition.OfSchemas) && (statement.words().get(0).endsWith("SET")
				|| SchemaRules.plan(parsed.tree(), statement) == SchemaChange.NOTHING
				|| areIndependent(List.of(statement), call.deadline()))) {
			return false;
		}
		this.defining = true;
		try {
			SchemaStatements.run(this.runner, statement, (session) -> define(statement, parsed, session, call), call);
			return true;
		}
		finally {
			this.defining = false;
			this.known = null;
		}
	}

	private void define(SqlStatement statement, Parsed<Statement> parsed, SchemaSession session, Call call)
			throws SQLException {
		SearchPath before = read(call.deadline());
		SchemaPlacement placement = new SchemaPlacement(session, before, statement, SqlLog::once);
		String sql = placement.check(parsed);
		if (sql == null) {
			return;
		}
		SchemaCommands commands = new SchemaCommands(session, before);
		if (parsed.tree() instanceof Definition.OfSchemas command) {
			run(command, commands, call);
		}
		else {
			this.runner.dispatch(statement.withSql(sql), call, (SchemaStatements) session);
		}
		commands.recordChanges(placement.schema());
	}

	private void run(Definition.OfSchemas command, SchemaCommands commands, Call call) throws SQLException {
		if (command instanceof Definition.CreateSchema create) {
			commands.create(create);
		}
		else if (command instanceof Definition.UseSchema use) {
			set(commands.use(use.name()) ? List.of() : List.of(use.name()), false, call.deadline());
		}
		else if (command instanceof Definition.RenameSchema rename) {
			commands.rename(rename.name(), rename.newName());
		}
		else if (command instanceof Definition.MoveToSchema move) {
			commands.move(move);
		}
		else {
			for (String drop : commands.drop((Definition.DropSchemas) command)) {
				// not as a step, because versions must see it
				this.runner.dispatch(SchemaNames.parse(drop).get(0), call);
			}
		}
	}

	/**
	 * Set the path. As in PostgreSQL, a rollback undoes that.
	 * @param local whether a commit undoes it too
	 */
	void set(List<String> names, boolean local, Deadline deadline) throws SQLException {
		SetStatements.set(this.runner, this.path, normalized(names), local, deadline);
	}

}
