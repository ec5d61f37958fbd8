package io.github.dqlite4j.jdbc.internal.definitions.routines;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.definitions.Refusals;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaRules;
import io.github.dqlite4j.jdbc.internal.definitions.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.pgcatalog.CatalogViews;
import io.github.dqlite4j.jdbc.internal.definitions.schemas.DdlTarget;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Routine;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a DO block that only guards its statements. As in PostgreSQL, a statement is not
 * looked at until it is reached.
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

	private boolean returned;

	private DoBlock(SchemaSession session) {
		this.session = session;
	}

	public static SchemaChange plan(Definition.Do block) throws SQLException {
		Routine routine = Routine.parse(block.body());
		if (!routine.understood()) {
			throw refused(routine.end());
		}
		return (session) -> new DoBlock(session).run(routine.steps());
	}

	private static SQLException refused(Place code) {
		return Refusals.unsupported("A DO block with the code " + Place.shown(code.text()),
				"a block can have IF, EXCEPTION and RAISE around its statements, but no variables, loops or calculated SQL: write the statements one by one");
	}

	private void run(List<Routine.Step> steps) throws SQLException {
		for (int i = 0; i < steps.size() && !this.returned; i++) {
			Routine.Step step = steps.get(i);
			if (step instanceof Routine.Sql sql) {
				execute(sql);
			}
			else if (step instanceof Routine.Perform perform) {
				this.session.query("SELECT " + perform.selection().text());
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
				this.returned = true;
			}
			else {
				throw refused(step.rest());
			}
		}
	}

	private void execute(Routine.Sql sql) throws SQLException {
		for (SqlStatement statement : SchemaNames.parse(sql.text())) {
			if (statement.kind().returnsRows() || !statement.fitsInTransaction() || statement.parameterCount() > 0
					|| statement.words().indexOf("CALL") == 0) {
				throw refused(sql.rest());
			}
			try {
				this.session.executeForApplication(statement);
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
			for (String query : CatalogViews.readings("SELECT CASE WHEN (" + condition + ") THEN 1 ELSE 0 END",
					this.session, unknown)) {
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
							|| SchemaRules.plan(other, statement) != SchemaChange.NOTHING) {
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
			this.caught = ex;
			try {
				run(handler(block, ex));
			}
			finally {
				this.caught = outer;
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
			message.append(text(raise.values().get(i).place().text())).append(raise.texts().get(i + 1));
		}
		if (raise.fails()) {
			String state = ErrorConditions.state(raise.condition());
			SQLException failure = SqlErrors.raised(message.toString(), state);
			this.states.put(failure, state);
			throw failure;
		}
		switch (raise.level()) {
			case "WARNING" -> logger.warn("{}", message);
			case "DEBUG" -> logger.debug("{}", message);
			default -> logger.info("{}", message);
		}
	}

	private @Nullable String text(String value) throws SQLException {
		if (this.caught != null && value.matches("(?i)SQLERRM|SQLSTATE")) {
			return value.equalsIgnoreCase("SQLERRM") ? this.caught.getMessage() : this.states.get(this.caught);
		}
		return ask("SELECT coalesce((" + value + ")::text, '<NULL>')", value);
	}

}
