package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.commands.OtherCommands;
import io.github.dqlite4j.jdbc.internal.definitions.pgcatalog.CatalogViews;
import io.github.dqlite4j.jdbc.internal.definitions.schemas.DdlTarget;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a DO block. As in PostgreSQL, a statement is not looked at until it is reached.
 * <p>
 * {@code IF NOT EXISTS (…) THEN INSERT …; END IF} becomes
 * {@code SELECT CASE WHEN (NOT EXISTS (…)) THEN 1 ELSE 0 END}, and then the INSERT if
 * that returns 1.
 */
public final class DoBlock {

	private static final Logger logger = LoggerFactory.getLogger(DoBlock.class);

	private final SchemaSession session;

	/**
	 * The errors that a handler may catch, with PostgreSQL's SQLStates.
	 */
	private final Map<SQLException, @Nullable String> states = new HashMap<>();

	private @Nullable SQLException caught;

	private final Variables variables;

	private final Evaluator evaluator;

	/**
	 * Whether the block may ask how many rows a write has changed.
	 */
	private final boolean usesFound;

	private Flow flow = Flow.NEXT;

	private DoBlock(SchemaSession session, boolean usesFound) {
		this.session = session;
		this.variables = new Variables(session);
		this.evaluator = new Evaluator(session, this.variables);
		this.usesFound = usesFound;
	}

	public static SchemaChange plan(Definition.Do block) throws SQLException {
		Routine routine = Routine.parse(block.body());
		if (!routine.understood()) {
			throw refused(routine.end());
		}
		boolean usesFound = SqlTokens.all(block.body())
			.stream()
			.anyMatch((token) -> token.name().equalsIgnoreCase("found"));
		return (session) -> new DoBlock(session, usesFound).run(routine.steps());
	}

	/**
	 * Return the names of the objects in the writes and definitions of a block, whether
	 * or not it reaches them. There are none for another statement.
	 */
	public static List<String> objectsOf(String sql) throws SQLException {
		List<String> names = new ArrayList<>();
		SqlStatement outer = SqlParser.parse(sql).get(0);
		if (outer.words().indexOf("DO") == 0
				&& StatementParser.read(outer.sql()).tree() instanceof Definition.Do block) {
			for (SqlStatement statement : statementsOf(block)) {
				SchemaNames.in(statement).forEach((use) -> names.add(use.name()));
			}
		}
		return names;
	}

	/**
	 * Return the writes and definitions of a block, whether or not it reaches them.
	 */
	public static List<SqlStatement> statementsOf(Definition.Do block) throws SQLException {
		List<SqlStatement> statements = new ArrayList<>();
		for (Routine.Step step : Routine.walk(Routine.parse(block.body()).steps())) {
			if (step instanceof Routine.Sql inner) {
				statements.addAll(SchemaNames.parse(inner.text()));
			}
		}
		return statements;
	}

	private static SQLException refused(Place code) {
		return Refusals.unsupported("A DO block with the code " + Place.shown(code.text()),
				"a block can have variables, SELECT INTO, IF, loops over a query, EXCEPTION and RAISE, but no other loops, "
						+ "RETURNING or calculated SQL: write the statements one by one");
	}

	private void run(List<Routine.Step> steps) throws SQLException {
		for (int i = 0; i < steps.size() && this.flow == Flow.NEXT; i++) {
			Routine.Step step = steps.get(i);
			if (step instanceof Routine.Sql sql) {
				execute(sql);
			}
			else if (step instanceof Routine.Perform perform) {
				String query = this.variables.substitute("SELECT " + perform.selection().text());
				this.variables.setFound(!this.session.query(query).isEmpty());
			}
			else if (step instanceof Routine.Scope scope) {
				enter(scope);
			}
			else if (step instanceof Routine.SetVariable assignment) {
				this.evaluator.assign(assignment.variable(), assignment.value().text());
			}
			else if (step instanceof Routine.SelectInto select) {
				select(select);
			}
			else if (step instanceof Routine.Loop loop) {
				loop(loop);
			}
			else if (step instanceof Routine.Jump jump) {
				jump(jump);
			}
			else if (step instanceof Routine.Choice choice) {
				run(choose(choice));
			}
			else if (step instanceof Routine.Guarded guarded) {
				attempt(guarded);
			}
			else if (step instanceof Routine.Raise raise) {
				raise(raise);
			}
			else if (step instanceof Routine.Return end && end.value().isEmpty()) {
				this.flow = Flow.RETURN;
			}
			else {
				throw refused(step.rest());
			}
		}
	}

	private void enter(Routine.Scope scope) throws SQLException {
		this.variables.enter();
		try {
			for (Routine.Declaration declaration : scope.declarations()) {
				this.evaluator.declare(declaration);
			}
			run(scope.steps());
		}
		finally {
			this.variables.leave();
		}
	}

	private void select(Routine.SelectInto select) throws SQLException {
		Evaluator.Rows rows = this.evaluator.select(select.query(), select.strict() ? 2 : 1);
		this.variables.setFound(rows.size() > 0);
		if (select.strict() && rows.size() != 1) {
			boolean none = rows.size() == 0;
			throw catchable(
					"The query " + Place.shown(select.query()) + " returned " + (none ? "no rows" : "more than one row")
							+ ", but INTO STRICT needs exactly one",
					none ? SqlState.NO_DATA_FOUND : SqlState.TOO_MANY_ROWS);
		}
		this.evaluator.assign(select.targets(), rows, 0);
	}

	private void loop(Routine.Loop loop) throws SQLException {
		Evaluator.Rows rows = this.evaluator.select(loop.query(), Integer.MAX_VALUE);
		if (rows.size() == 0) {
			this.evaluator.assign(loop.targets(), rows, 0);
		}
		for (int i = 0; i < rows.size() && this.flow == Flow.NEXT; i++) {
			this.evaluator.assign(loop.targets(), rows, i);
			run(loop.steps());
			this.flow = (this.flow == Flow.CONTINUE) ? Flow.NEXT : this.flow;
		}
		this.flow = (this.flow == Flow.EXIT) ? Flow.NEXT : this.flow;
		this.variables.setFound(rows.size() > 0);
	}

	private void jump(Routine.Jump jump) throws SQLException {
		Place condition = jump.condition();
		if (condition == null || this.evaluator.holds(condition.text())) {
			this.flow = jump.exits() ? Flow.EXIT : Flow.CONTINUE;
		}
	}

	private void execute(Routine.Sql sql) throws SQLException {
		for (SqlStatement statement : SchemaNames
			.parse(sql.quoted() ? sql.text() : this.variables.substitute(sql.text()))) {
			if (statement.kind().returnsRows() || !statement.fitsInTransaction() || statement.parameterCount() > 0
					|| statement.words().indexOf("CALL") == 0) {
				throw refused(sql.rest());
			}
			boolean setsFound = this.usesFound && !sql.quoted()
					&& (statement.kind().countsRows() || statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH));
			if (setsFound) {
				this.session.beforeCounting(statement);
			}
			try {
				long count = this.session.executeForApplication(statement);
				if (setsFound) {
					this.variables.setFound(count > 0);
				}
			}
			catch (SQLException ex) {
				String state = ErrorConditions.of(ex, statement);
				this.states.put(ex, (state == null || meetsOtherSchema(statement)) ? null : state);
				throw ex;
			}
		}
	}

	/**
	 * An object of another schema is only a duplicate here.
	 */
	private boolean meetsOtherSchema(SqlStatement statement) throws SQLException {
		for (DdlTarget subject : DdlTarget.of(StatementParser.read(statement.sql()).tree())) {
			if (subject.creates() && SchemaNames.in(statement)
				.stream()
				.noneMatch(
						(name) -> name.name().equalsIgnoreCase(subject.object().name()) && !name.schema().isEmpty())) {
				SearchPath path = this.session.path();
				String actual = path.schemas().of(subject.object());
				return actual != null && !path.finds(path.current(), actual);
			}
		}
		return false;
	}

	private List<Routine.Step> choose(Routine.Choice choice) throws SQLException {
		for (Routine.Branch branch : choice.branches()) {
			String condition = branch.condition().place().text();
			Set<String> unknown = new TreeSet<>();
			Set<String> answers = new HashSet<>();
			for (String query : CatalogViews.readings(
					this.variables.substitute("SELECT CASE WHEN (" + condition + ") THEN 1 ELSE 0 END"), this.session,
					unknown)) {
				answers.add(ask(query, condition));
			}
			if (answers.size() > 1) {
				if (hasEffect(choice)) {
					throw Refusals.unsupported("The condition " + Place.shown(condition),
							"the database does not record " + String.join(" or ", unknown)
									+ ": write the statements without the condition");
				}
				return List.of();
			}
			if (answers.contains("1")) {
				return branch.steps();
			}
		}
		return Objects.requireNonNullElse(choice.otherwise(), List.of());
	}

	private String ask(String query, String written) throws SQLException {
		try {
			return this.session.query(query).get(0).get(0);
		}
		catch (SQLSyntaxErrorException ex) {
			throw new SQLSyntaxErrorException("The DO block can't calculate " + Place.shown(written)
					+ " (docs/definitions.md lists what it can ask): " + ex.getMessage(), ex.getSQLState(), ex);
		}
	}

	private static boolean hasEffect(Routine.Choice choice) throws SQLException {
		for (Routine.Step step : Routine.walk(List.of(choice))) {
			if (step instanceof Routine.Sql sql) {
				for (SqlStatement statement : SchemaNames.parse(sql.text())) {
					if (!(StatementParser.read(statement.sql()).tree() instanceof Definition.Other other)
							|| OtherCommands.plan(other.command(), statement.sql()) != SchemaChange.NOTHING) {
						return true;
					}
				}
			}
			else if (!(step instanceof Routine.Choice || step instanceof Routine.Guarded
					|| step instanceof Routine.Raise raise && !raise.fails())) {
				return true;
			}
		}
		return false;
	}

	private void attempt(Routine.Guarded block) throws SQLException {
		try {
			this.session.runInSavepoint((same) -> run(block.steps()));
		}
		catch (SQLException ex) {
			SQLException outer = this.caught;
			List<Routine.Step> handler = handler(block, ex);
			this.caught = ex;
			this.variables.enter();
			try {
				this.variables.add("sqlstate", new Variable.Implicit(new TypedValue("text", this.states.get(ex))));
				this.variables.add("sqlerrm", new Variable.Implicit(new TypedValue("text", ex.getMessage())));
				run(handler);
			}
			finally {
				this.variables.leave();
				this.caught = outer;
			}
			if (ex != outer) {
				// a loop may catch an error for each row
				this.states.remove(ex);
			}
		}
	}

	private List<Routine.Step> handler(Routine.Guarded block, SQLException failure) throws SQLException {
		String state = this.states.get(failure);
		for (Routine.Handler handler : block.handlers()) {
			for (String condition : handler.conditions()) {
				if (state != null && ErrorConditions.catches(condition, state)) {
					return handler.steps();
				}
			}
		}
		throw failure;
	}

	private void raise(Routine.Raise raise) throws SQLException {
		if (raise.texts().isEmpty()) {
			throw (this.caught != null) ? this.caught : refused(raise.rest());
		}
		StringBuilder message = new StringBuilder(raise.texts().get(0));
		for (int i = 0; i < raise.values().size(); i++) {
			message.append(this.evaluator.shown(raise.values().get(i).place().text())).append(raise.texts().get(i + 1));
		}
		if (raise.fails()) {
			throw catchable(message.toString(), ErrorConditions.state(raise.condition()));
		}
		switch (raise.level()) {
			case "WARNING" -> logger.warn("{}", message);
			case "DEBUG" -> logger.debug("{}", message);
			default -> logger.info("{}", message);
		}
	}

	private SQLException catchable(String message, String state) {
		SQLException failure = SqlErrors.raised(message, state);
		this.states.put(failure, state);
		return failure;
	}

	/**
	 * What follows the last statement.
	 */
	private enum Flow {

		NEXT, CONTINUE, EXIT, RETURN

	}

}
