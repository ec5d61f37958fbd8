package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTransactionRollbackException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.execution.Translated;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.schema.StoredIdentity;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TableSize;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.internal.translation.EngineErrors;
import io.github.dqlite4j.jdbc.internal.translation.Rewriting;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;
import io.github.dqlite4j.jdbc.internal.translation.verbatim.VerbatimDecimals;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Translates the statements of one connection, and keeps the results until the schema
 * changes.
 */
final class Translations implements RewriteSwitch {

	private static final int MAX_CACHED = 500;

	private static final int MAX_CACHED_LENGTH = 20_000;

	/**
	 * The most translations of one text for different types of parameters.
	 */
	private static final int MAX_VARIANTS = 4;

	/**
	 * The most translations of one text that have premises, such as which optional
	 * filters are given. Further combinations share a translation that has none.
	 */
	private static final int MAX_WITH_PREMISES = 32;

	private static final int ATTEMPTS_WITHOUT_PAUSE = 2;

	private static final long PAUSE_MILLIS = 5;

	private final StatementExecutor executor;

	private final SessionHolder sessions;

	private final KnownTables tables;

	private final Map<String, List<Translated>> cache = new HashMap<>();

	private final SchemaScope schemas;

	private List<String> path = List.of();

	/**
	 * How many translations the cache has, of all texts.
	 */
	private int cached;

	private Rewriting rewriting = Rewriting.ALL;

	private Set<Rewrite> lastRewrites = Set.of();

	private long generation;

	private boolean functions;

	private boolean forms;

	private boolean rowLocks;

	/**
	 * Create the translations of a connection.
	 * @param executor reads the schema
	 * @param sessions tells what the node offers
	 * @param schemas checks the schemas in names
	 * @param shared returns the state of the present database
	 */
	Translations(StatementExecutor executor, SessionHolder sessions, SchemaScope schemas,
			Supplier<SharedState> shared) {
		this.executor = executor;
		this.schemas = schemas;
		this.sessions = sessions;
		this.tables = new KnownTables(executor, sessions, shared);
	}

	/**
	 * Refuse a query or write whose tables are in other schemas than it says. This is for
	 * one that is sent in another form, so the node can't report that the check is
	 * outdated.
	 */
	void checkSchemas(SqlStatement statement, Deadline deadline) throws SQLException {
		if (this.schemas.affects(statement)) {
			this.tables.check(deadline);
			this.tables.hasChanged(deadline);
			checkKnownSchemas(statement, deadline);
		}
	}

	private void checkKnownSchemas(SqlStatement statement, Deadline deadline) throws SQLException {
		// a generation only has a version of the schema once a table was looked up
		this.tables.find("main", "dqlite_definition", deadline);
		this.schemas.check(statement, this.tables.generation(), deadline);
	}

	/**
	 * Translate a statement and run it. If the schema has changed in between, nothing was
	 * executed, and both are repeated.
	 */
	<T> T run(SqlStatement statement, @Nullable Object[] arguments, Deadline deadline, Execution<T> execution)
			throws SQLException {
		return run(statement, () -> of(statement, arguments, deadline), execution);
	}

	/**
	 * Run a part of a WITH that writes. Its translation has the rows of earlier parts,
	 * and is not kept.
	 */
	<T> T runPart(SqlStatement part, Call call, EarlierCtes earlier, Execution<T> execution) throws SQLException {
		return run(part, () -> {
			refresh(call.deadline());
			Reading catalog = new Reading(this.tables, call.deadline());
			catalog.earlier = earlier;
			Translation translation = this.schemas.dateStyle()
				.translate(translator(catalog), part, call.arguments(), null);
			return accept(translation, part, -1);
		}, execution);
	}

	/**
	 * Forget the tables if the schema has changed. It stays as it is while the caller has
	 * the write lock.
	 */
	void checkSchema(Deadline deadline) throws SQLException {
		this.tables.readVersion(deadline);
	}

	/**
	 * Return whether the node runs a statement only under a schema in which nothing ends
	 * a transaction.
	 */
	boolean neverRollsBack(Translated translated, Deadline deadline) throws SQLException {
		return translated.schemaVersion() >= 0 && translated.schemaVersion() == this.tables.version()
				&& !this.tables.mayRollBack(deadline);
	}

	/**
	 * Return what is known of the schema, if the node refuses the statement under any
	 * other version of it. Until the transaction has begun, it can move to a node that
	 * does not check.
	 */
	@Nullable KnownTables checkedSchema(Translated translated) {
		return (this.sessions.hasFunctions() && translated.schemaVersion() >= 0
				&& translated.schemaVersion() == this.tables.version()) ? this.tables : null;
	}

	/**
	 * Return the tables as a translation would find them.
	 */
	Catalog catalog(Deadline deadline) throws SQLException {
		refresh(deadline);
		return new Reading(this.tables, deadline);
	}

	/**
	 * Return the names in a statement that mean a column. The caller has the write lock.
	 */
	Set<String> columnNames(SqlStatement statement, Deadline deadline) throws SQLException {
		checkSchema(deadline);
		return translator(catalog(deadline)).columnNames(this.schemas.withCatalog(statement, deadline));
	}

	/**
	 * Forget the translations, because a setting has changed.
	 */
	void forget() {
		this.cache.clear();
		this.cached = 0;
	}

	@Override
	public void leaveOut(Set<Rewrite> passes) {
		this.rewriting = new Rewriting(Set.copyOf(passes), true);
		forget();
	}

	@Override
	public Set<Rewrite> lastRewrites() {
		return this.lastRewrites;
	}

	@Nullable Table knownTable(String name) {
		return this.tables.known(name);
	}

	boolean hasOldOrphans() {
		return this.tables.hasOldOrphans();
	}

	long generation() {
		return this.generation;
	}

	@Nullable Table table(Query.Source source, Deadline deadline) throws SQLException {
		return table(source.schema(), source.name(), deadline);
	}

	@Nullable Table table(@Nullable String schema, String name, Deadline deadline) throws SQLException {
		return this.tables.find(schema, name, deadline);
	}

	private <T> T run(SqlStatement statement, Action<Translated> translation, Execution<T> execution)
			throws SQLException {
		for (int attempts = 1;; attempts++) {
			Translated translated = null;
			long writes = this.executor.writes();
			try {
				translated = translation.run();
				// a result may ask the catalog for its types
				if (statement.kind() != StatementKind.CATALOG_QUERY) {
					this.lastRewrites = translated.translation().rewrites();
				}
				return execution.run(translated);
			}
			catch (SQLException ex) {
				if (ex.getErrorCode() == FailureKind.SCHEMA_CHANGED_CODE && this.executor.writes() != writes) {
					failIfChangedByAnother(ex);
				}
				if (!recover(ex, translated, attempts)) {
					SQLException ofTrigger = LockingTriggers.explain(ex, statement, this.executor);
					throw (ofTrigger != null) ? ofTrigger : EngineErrors.explain(ex, statement);
				}
			}
		}
	}

	/**
	 * Translate a statement.
	 * @param statement the statement
	 * @param arguments the values of its parameters
	 * @param deadline when to give up reading the schema
	 * @return the statement to run
	 * @throws SQLException if it has no right answer, or the schema can't be read
	 */
	Translated of(SqlStatement statement, @Nullable Object[] arguments, Deadline deadline) throws SQLException {
		return of(statement, arguments, true, true, deadline);
	}

	/**
	 * Translate a query on the table of a translated write. Its name has lost its schema,
	 * so the search path does not apply.
	 */
	Translation ofWrittenTable(SqlStatement query, Deadline deadline) throws SQLException {
		return of(query, Call.NO_ARGUMENTS, false, true, deadline).translation();
	}

	/**
	 * Find or make a translation.
	 * @param hasValues whether the arguments are those of an execution, and do not just
	 * fill the places
	 */
	private Translated of(SqlStatement statement, @Nullable Object[] arguments, boolean checksSchemas,
			boolean hasValues, Deadline deadline) throws SQLException {
		if (!Translator.concerns(statement)) {
			return new Translated(Translation.none(statement, arguments.length), statement, false, -1);
		}
		refresh(deadline);
		List<Translated> variants = this.cache.getOrDefault(statement.sql(), List.of());
		boolean byValues = hasValues && !hasAllPremises(variants);
		for (int i = 0; i < variants.size(); i++) {
			Translated known = variants.get(i);
			boolean suits = known.translation().hasPremises() ? hasValues
					: !byValues || !known.translation().missedValues();
			if (suits && (known.original() == statement || known.original().equals(statement))
					&& known.translation().fits(arguments)) {
				return known;
			}
		}
		if (checksSchemas && this.schemas.affects(statement)) {
			checkKnownSchemas(statement, deadline);
		}
		try {
			Translated translated = translate(statement, arguments, byValues, variants, deadline);
			if (this.generation == this.tables.generation() && hasSameFunctions()) {
				return translated;
			}
		}
		catch (SQLException ex) {
			if (this.generation == this.tables.generation() || !mayDependOnSchema(ex)) {
				throw ex;
			}
		}
		// another table may have been read from a newer schema than the first one
		return of(statement, arguments, checksSchemas, hasValues, deadline);
	}

	private static boolean mayDependOnSchema(SQLException failure) {
		return failure.getErrorCode() == 0 && (isRefusal(failure) || failure instanceof SQLSyntaxErrorException
				|| SqlState.NOT_SUPPORTED.equals(failure.getSQLState()));
	}

	/**
	 * Translate a statement that is not sent, so that the node can't report an outdated
	 * schema.
	 */
	Translated ofCurrentSchema(SqlStatement statement) throws SQLException {
		this.tables.outdated();
		return of(statement, new Object[statement.parameterCount()], true, false, Deadline.NEVER);
	}

	/**
	 * Return the text to store for a column or constraint that a step adds.
	 */
	String ofPart(TableDefinition part, Table table, Deadline deadline) throws SQLException {
		SqlStatement written = new SqlStatement(part.place().text(), StatementKind.DEFINITION, List.of("ALTER"), null,
				0, Set.of());
		return accept(translator(catalog(deadline), written, deadline).translate(written, part, table), written, -1)
			.statement()
			.sql();
	}

	private void refresh(Deadline deadline) throws SQLException {
		this.tables.check(deadline);
		if (this.generation != this.tables.generation() || !hasSameFunctions()
				|| !this.path.equals(this.schemas.names())) {
			forget();
			this.path = this.schemas.names();
			this.generation = this.tables.generation();
			this.functions = this.sessions.hasFunctions();
			this.forms = this.sessions.hasForms();
			this.rowLocks = RowLocks.areOffered(this.sessions.cluster());
		}
	}

	/**
	 * Return whether the node has the functions for which the cached statements were
	 * translated.
	 */
	private boolean hasSameFunctions() {
		return this.functions == this.sessions.hasFunctions() && this.forms == this.sessions.hasForms()
				&& this.rowLocks == RowLocks.areOffered(this.sessions.cluster());
	}

	/**
	 * What a table keeps must also run on every later leader.
	 */
	private Translator translator(Catalog catalog, SqlStatement statement, Deadline deadline) throws SQLException {
		Translator translator = translator(catalog);
		return (this.forms && Translator.isStored(statement) && !this.executor.allHaveForms(deadline))
				? new Translator(catalog, translator.target().withForms(false), this.rewriting) : translator;
	}

	private Translator translator(Catalog catalog) {
		return new Translator(catalog,
				Target.ofStatements(this.functions)
					.withForms(this.forms)
					.withRowLocks(this.rowLocks)
					.withUnicodeOrder(this.sessions.cluster().options().unicodeOrder()),
				this.rewriting);
	}

	private Translated translate(SqlStatement statement, @Nullable Object[] arguments, boolean byValues,
			List<Translated> earlier, Deadline deadline) throws SQLException {
		Reading catalog = new Reading(this.tables, deadline);
		SqlStatement answered = this.schemas.withCatalog(statement, deadline);
		Translator translator = translator(catalog, answered, deadline);
		Translation translation = this.schemas.dateStyle()
			.translate(
					byValues ? translator
							: new Translator(catalog, translator.target(), this.rewriting.withoutValues()),
					answered, arguments, earlier.isEmpty() ? null : earlier.get(0).translation());
		warnOfDefinitions(statement, catalog.found, deadline);
		Translated translated = accept(translation, statement,
				(catalog.used && this.functions) ? (int) this.tables.version() : -1);
		if (statement.sql().length() <= MAX_CACHED_LENGTH && statement.kind() != StatementKind.DEFINITION
				&& arguments.length == statement.parameterCount() && answered == statement && catalog.cacheable) {
			keep(translated, earlier);
		}
		return translated;
	}

	/**
	 * Cache a translation. Those with premises come first, because the others would also
	 * fit their values.
	 */
	private void keep(Translated translated, List<Translated> earlier) {
		if (this.cache.size() >= MAX_CACHED || this.cached >= MAX_CACHED * MAX_VARIANTS) {
			forget();
		}
		List<Translated> all = Stream.concat(Stream.of(translated), earlier.stream()).toList();
		List<Translated> kept = Stream.concat(withPremises(all, true), withPremises(all, false).limit(MAX_VARIANTS))
			.toList();
		List<Translated> replaced = this.cache.put(translated.original().sql(), kept);
		this.cached += kept.size() - ((replaced != null) ? replaced.size() : 0);
	}

	private static boolean hasAllPremises(List<Translated> variants) {
		return variants.size() >= MAX_WITH_PREMISES && variants.get(MAX_WITH_PREMISES - 1).translation().hasPremises();
	}

	private static Stream<Translated> withPremises(List<Translated> variants, boolean wanted) {
		return variants.stream().filter((variant) -> variant.translation().hasPremises() == wanted);
	}

	private void warnOfDefinitions(SqlStatement statement, Set<Table> used, Deadline deadline) throws SQLException {
		Reading catalog = new Reading(this.tables, deadline);
		try {
			Table target = used.isEmpty() ? TextualDefinitions.target(statement, catalog) : null;
			for (Table table : (target != null) ? Set.of(target) : used) {
				new TextualDefinitions(this.tables.checkedDefinitions(), catalog).check(table,
						statement.has(SqlStatement.Trait.VERBATIM));
			}
		}
		catch (SQLException ex) {
			if (!VerbatimDecimals.isNotUnderstood(ex)) {
				throw ex;
			}
		}
	}

	/**
	 * Refuse a translation with a doubt.
	 */
	private Translated accept(Translation translation, SqlStatement original, int schemaVersion) throws SQLException {
		Doubt doubt = translation.doubt();
		if (doubt != null) {
			throw doubt.refusal();
		}
		SqlStatement sent = translation.statement();
		SqlLog.translated(original.sql(), sent.sql());

		return new Translated(translation, original, StoredIdentity.startsLater(sent), schemaVersion);
	}

	/**
	 * A migration may commit after the first steps of a statement, which must not run
	 * twice.
	 */
	private void failIfChangedByAnother(SQLException failure) throws SQLException {
		if (this.executor.transaction().isBegun() && !this.executor.transaction().rowLocks().definesAnyway()) {
			this.tables.outdated();
			throw this.executor.transaction()
				.broken(SqlExceptions.restart("a table that its statement reads was changed in the middle of that",
						failure));
		}
	}

	/**
	 * Prepare for another attempt after a failure, if the statement was translated for
	 * another schema or node. It was then not executed.
	 * @return whether to make the attempt
	 */
	private boolean recover(SQLException failure, @Nullable Translated used, int attempts) throws SQLException {
		if (failure instanceof BatchUpdateException batch
				&& Arrays.stream(batch.getLargeUpdateCounts()).anyMatch((count) -> count >= 0)) {
			return false;
		}
		boolean outdated = used != null && used.schemaVersion() >= 0
				&& failure.getErrorCode() == FailureKind.SCHEMA_CHANGED_CODE;
		if (outdated) {
			this.tables.outdated();
			pause(failure, attempts);
			return true;
		}
		boolean lacksFunction = used != null && !hasSameFunctions() && failure.getErrorCode() == 1
				&& String.valueOf(failure.getMessage()).contains(": dqlite_");
		// the driver itself may have refused a value for a column that has changed
		boolean refusedHere = attempts == 1 && failure.getErrorCode() == 0
				&& (isRefusal(failure) || used == null && mayDependOnSchema(failure))
				&& this.tables.hasChanged(Deadline.NEVER);
		return lacksFunction || refusedHere;
	}

	private static boolean isRefusal(SQLException failure) {
		String state = String.valueOf(failure.getSQLState());
		return !(failure instanceof BatchUpdateException) && (state.startsWith("22") || state.startsWith("23")
				|| state.equals(SqlState.UNDEFINED_FUNCTION) || state.equals(SqlState.UNDEFINED_TABLE));
	}

	/**
	 * A writer sees a definition of another one before it is durable, and a reader only
	 * afterwards.
	 */
	private void pause(SQLException failure, int attempts) throws SQLException {
		if (attempts <= ATTEMPTS_WITHOUT_PAUSE) {
			return;
		}
		if ((attempts - ATTEMPTS_WITHOUT_PAUSE)
				* PAUSE_MILLIS > this.sessions.cluster().options().leaderTimeout().toMillis()) {
			throw new SQLTransactionRollbackException(
					"The schema was changed again and again while the "
							+ "statement was prepared; nothing was executed. Repeat it",
					SqlState.SERIALIZATION_FAILURE, failure);
		}
		try {
			Thread.sleep(PAUSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw SqlExceptions.timedOut("The thread was interrupted while it waited for a change of the schema", ex);
		}
	}

	@FunctionalInterface
	interface Execution<T> {

		T run(Translated translated) throws SQLException;

	}

	/**
	 * The schema as one translation reads it.
	 */
	private final class Reading implements Catalog {

		private final KnownTables tables;

		private final Deadline deadline;

		private final Set<Table> found = new HashSet<>();

		private boolean used;

		private boolean cacheable = true;

		private @Nullable EarlierCtes earlier;

		Reading(KnownTables tables, Deadline deadline) {
			this.tables = tables;
			this.deadline = deadline;
		}

		@Override
		public @Nullable Table table(@Nullable String schema, String name) throws SQLException {
			this.used = true;
			Table table = this.tables.find(schema, name, this.deadline);
			if (table != null) {
				this.found.add(table);
			}
			return table;
		}

		@Override
		public List<String> labels(String type) throws SQLException {
			this.used = true;
			List<String> labels = this.tables.labels(type, this.deadline);
			if (labels.isEmpty()) {
				labels = this.tables.labelsWithoutColumn(type, this.deadline);
				this.cacheable &= labels.isEmpty();
			}
			return labels;
		}

		@Override
		public @Nullable TableSize size(Table table) throws SQLException {
			return this.tables.size(table.name(), this.deadline);
		}

		@Override
		public boolean sortsAlphabetically() throws SQLException {
			SessionHolder sessions = Translations.this.sessions;
			if (!sessions.hasForms()) {
				return false;
			}
			this.used = true;
			DatabaseOrder order = this.tables.order(this.deadline);
			return order.isAlphabetical(order == DatabaseOrder.OPEN && !sessions.cluster().options().codePointOrder()
					&& Translations.this.executor.allHaveForms(this.deadline));
		}

		@Override
		public @Nullable EarlierCtes earlierParts() {
			return this.earlier;
		}

	}

}
