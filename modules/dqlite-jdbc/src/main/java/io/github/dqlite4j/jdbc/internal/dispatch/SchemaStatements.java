package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaRules;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Selection;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.NameChange;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.ddl.ViewDefinitions;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementGuard;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * Runs a statement that {@link SchemaRules} turns into several steps: all of them, or
 * none.
 */
final class SchemaStatements implements SchemaSession {

	private static final String SAVEPOINT = "dqlite4j_change";

	private static final SqlStatement ANY_WRITE = SchemaNames.parse("DELETE FROM any_table").get(0);

	private final Runner runner;

	private final StatementExecutor executor;

	private final Deadline deadline;

	private final boolean alone;

	private final Call call;

	/**
	 * Whether the steps are those of a DO block, whose queries the application has
	 * written.
	 */
	private boolean inBlock;

	SchemaStatements(Runner runner, Deadline deadline) {
		this(runner, Call.ofStep(deadline));
	}

	private SchemaStatements(Runner runner, Call call) {
		this.call = call;
		this.runner = runner;
		this.executor = runner.executor();
		this.deadline = call.deadline();
		this.alone = Atomically.isAlone(this.executor);
	}

	/**
	 * Return the steps of a statement, or {@code null} if it is sent as one.
	 */
	static @Nullable SchemaChange plan(SqlStatement statement) throws SQLException {
		StatementKind kind = statement.kind();
		if (kind != StatementKind.DEFINITION && kind != StatementKind.OTHER && kind != StatementKind.SEQUENCE_DEFINITION
				|| statement.has(SqlStatement.Trait.VERBATIM)) {
			return null;
		}
		Parsed<Statement> parsed = StatementParser.read(statement.sql());
		SchemaChange change = SchemaRules.plan(parsed.tree(), statement);
		Doubt doubt = parsed.doubt();
		// a statement of another kind is the engine's to refuse
		if (doubt == null || change == null && (kind != StatementKind.DEFINITION || statement.parameterCount() > 0)) {
			return change;
		}
		return (session) -> {
			throw doubt.refusal();
		};
	}

	/**
	 * Return whether a rule takes or refuses a statement.
	 */
	static boolean concerns(SqlStatement statement) {
		try {
			return plan(statement) != null;
		}
		catch (SQLException ex) {
			return true;
		}
	}

	/**
	 * Return whether a statement is accepted and does nothing.
	 */
	static boolean hasNoEffect(SqlStatement statement) {
		try {
			return plan(statement) == SchemaChange.NOTHING;
		}
		catch (SQLException ex) {
			return false;
		}
	}

	/**
	 * Run the steps of a statement.
	 * @throws SQLException if one fails; nothing has changed then, unless the exception
	 * says that the commit is in doubt
	 */
	static void run(Runner runner, SqlStatement statement, SchemaChange change, Deadline deadline) throws SQLException {
		run(runner, statement, change, Call.ofStep(deadline));
	}

	/**
	 * Run steps, among which may be statements of the application.
	 */
	static void run(Runner runner, SqlStatement statement, SchemaChange change, Call call) throws SQLException {
		if (change != SchemaChange.NOTHING) {
			new SchemaStatements(runner, call).run(statement, change);
		}
	}

	private void run(SqlStatement statement, SchemaChange change) throws SQLException {
		this.inBlock = statement.words().indexOf("DO") == 0;
		Atomically.writing(this.executor, statement, !this.executor.transaction().rowLocks().sparesDefinitions(),
				this.deadline, () -> runAllOrNone(change));
	}

	/**
	 * Run steps that change no definition, all or none.
	 */
	static void runOnRows(Runner runner, SchemaChange change, Deadline deadline) throws SQLException {
		SchemaStatements steps = new SchemaStatements(runner, deadline);
		Atomically.writing(runner.executor(), ANY_WRITE, false, deadline, () -> steps.runAllOrNone(change));
	}

	private boolean runAllOrNone(SchemaChange change) throws SQLException {
		if (this.alone) {
			change.run(this);
		}
		else {
			runInSavepoint(change);
		}
		return true;
	}

	@Override
	public void runInSavepoint(SchemaChange change) throws SQLException {
		executeStored(List.of("SAVEPOINT " + SAVEPOINT));
		try {
			change.run(this);
		}
		catch (SQLException | RuntimeException ex) {
			undo(ex);
			throw ex;
		}
		executeStored(List.of("RELEASE " + SAVEPOINT));
	}

	/**
	 * Half a change must never be committed, so the transaction ends if this fails.
	 */
	private void undo(Exception failure) {
		try {
			if (this.executor.transaction().isUsable()) {
				new SchemaStatements(this.runner, Deadline.NEVER)
					.executeStored(List.of("ROLLBACK TO " + SAVEPOINT, "RELEASE " + SAVEPOINT));
			}
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
			this.executor.transaction().broken(ex);
		}
	}

	@Override
	public void execute(String sql) throws SQLException {
		for (SqlStatement statement : SchemaNames.parse(sql)) {
			this.runner.dispatch(statement, Call.ofStep(this.deadline), this);
		}
	}

	@Override
	public long executeForApplication(SqlStatement statement) throws SQLException {
		StatementGuard.check(statement);
		return this.runner
			.dispatch(statement,
					new Call(Call.Origin.BATCH, Call.NO_ARGUMENTS, GeneratedKeys.none(), this.deadline,
							this.call.hook(), this.call.cursors()))
			.updateCount();
	}

	/**
	 * A migration then counts as having queried all rows of the tables.
	 */
	@Override
	public void beforeCounting(SqlStatement write) throws SQLException {
		for (NameUse name : this.call.isObserved() ? SchemaNames.in(write) : List.<NameUse>of()) {
			if (name.isTable()) {
				SqlStatement query = SchemaNames.parse("SELECT * FROM " + Quoting.identifier(name.name())).get(0);
				this.call.observe(query, List.<@Nullable Object[]>of(Call.NO_ARGUMENTS), () -> true);
			}
		}
	}

	@Override
	public Selection select(SqlStatement query, int limit) throws SQLException {
		return query(query, (translated, rows) -> {
			Cursors cursors = Objects.requireNonNull(this.call.cursors());
			try (ResultSet results = cursors.openAside(translated.translation(), rows)) {
				return SelectionReader.read(results, translated.translation(), limit,
						this.runner.options().maxBufferedResult());
			}
		});
	}

	@Override
	public Set<String> columnNames(SqlStatement statement) throws SQLException {
		return this.runner.translations().columnNames(statement, this.deadline);
	}

	@Override
	public void beforeConverting(String table) throws SQLException {
		HookedStatements hook = this.call.hook();
		if (hook != null) {
			hook.beforeConverting(table);
		}
	}

	@Override
	public List<List<String>> query(String sql) throws SQLException {
		return query(SchemaNames.parse(sql).get(0), (translated, rows) -> read(this.executor, rows));
	}

	private <T> T query(SqlStatement written, Runner.RowReader<T> reader) throws SQLException {
		SqlStatement query = WritingWith.asQuery(written);
		StatementGuard.check(query);
		Call step = Call.ofStep(this.deadline);
		return (this.inBlock ? this.call : step).observe(query, List.<@Nullable Object[]>of(step.arguments()),
				() -> this.runner.translations()
					.run(query, step.arguments(), this.deadline,
							(translated) -> this.runner.read(translated, step, reader)));
	}

	@Override
	public SearchPath path() throws SQLException {
		return this.runner.schemas().read(this.deadline);
	}

	@Override
	public void executeWithoutRules(String sql) throws SQLException {
		for (SqlStatement statement : SchemaNames.parse(sql)) {
			this.runner.translateAndSend(statement, Call.ofStep(this.deadline));
		}
	}

	@Override
	public void executeStored(List<String> statements) throws SQLException {
		List<SqlStatement> definitions = new ArrayList<>();
		for (String sql : statements) {
			SqlLog.step(sql);
			SqlStatement statement = stored(sql);
			this.runner.sending(statement);
			if (statement.kind() == StatementKind.DEFINITION) {
				definitions.add(statement);
			}
			else {
				define(definitions);
				definitions.clear();
				this.executor.execute(statement, Parameters.NONE, this.deadline);
			}
		}
		define(definitions);
	}

	private static SqlStatement stored(String sql) {
		SqlStatement parsed = SchemaNames.parse(sql).get(0);
		// an index can be stored with a comment at its end, which would hide a semicolon
		String text = (sql.lastIndexOf("--") > sql.lastIndexOf('\n')) ? sql + "\n" : sql;
		return new SqlStatement(text, parsed.kind(), parsed.words(), parsed.pragma(), 0,
				Set.of(SqlStatement.Trait.VERBATIM, SqlStatement.Trait.AS_STORED));
	}

	private void define(List<SqlStatement> definitions) throws SQLException {
		if (!this.executor.defineTogether(definitions, this.deadline)) {
			for (SqlStatement definition : definitions) {
				this.executor.execute(definition, Parameters.NONE, this.deadline);
			}
		}
	}

	@Override
	public String translate(TableDefinition part, Table table) throws SQLException {
		return this.runner.translations().ofPart(part, table, this.deadline);
	}

	@Override
	public String translate(String definition) throws SQLException {
		return this.runner.translations().ofCurrentSchema(SchemaNames.parse(definition).get(0)).statement().sql();
	}

	@Override
	public String editView(String definition, NameChange change) throws SQLException {
		this.runner.translations().checkSchema(this.deadline);
		return ViewDefinitions.after(change, definition, this.runner.translations().catalog(this.deadline));
	}

	@Override
	public List<List<String>> rows(String query, Object... parameters) throws SQLException {
		this.runner.sending(SqlStatement.ofCatalog(query, parameters.length));
		return rows(this.executor, this.deadline, query, parameters);
	}

	/**
	 * Run a query of the schema, and return its rows as texts.
	 */
	static List<List<String>> rows(StatementExecutor executor, Deadline deadline, String query, Object... parameters)
			throws SQLException {
		return read(executor,
				executor.query(SqlStatement.ofCatalog(query, parameters.length), Parameters.of(parameters), deadline));
	}

	private static List<List<String>> read(StatementExecutor executor, RowStream stream) throws SQLException {
		return executor.reading(() -> {
			List<List<String>> rows = new ArrayList<>();
			while (stream.next()) {
				rows.add(texts(stream.row()));
			}
			stream.close();
			return rows;
		});
	}

	private static List<String> texts(RowBatch row) {
		List<String> texts = new ArrayList<>();
		for (int i = 0; i < row.columnNames().size(); i++) {
			texts.add(switch (row.type(i)) {
				case NULL, BLOB -> "";
				case TEXT, ISO8601 -> row.getText(i);
				case FLOAT -> Double.toString(row.getDouble(i));
				default -> Long.toString(row.getLong(i));
			});
		}
		return texts;
	}

	@Override
	public boolean sortsAlphabetically() throws SQLException {
		return allHaveForms() && DatabaseOrder.of(texts(ObjectQueries.TABLE_DEFINITIONS))
			.isAlphabetical(!this.runner.options().codePointOrder());
	}

	@Override
	public boolean isWatched() {
		return this.runner.isWatched();
	}

	@Override
	public boolean isAlone() {
		return this.alone;
	}

	@Override
	public void setConstraints(Definition.SetConstraints command) throws SQLException {
		this.runner.keyChecks().set(command, this);
	}

	@Override
	public boolean checksKeys() {
		return this.runner.keyChecks().standInForEngine();
	}

	@Override
	public boolean hasFunctions() {
		return this.runner.sessions().hasFunctions();
	}

	@Override
	public boolean allHaveForms() throws SQLException {
		return this.executor.allHaveForms(this.deadline);
	}

}
