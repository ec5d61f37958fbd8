package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WithPart;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.model.MaterializedCte;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.jdbc.type.ColumnReader;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Runs a statement that writes inside WITH, one part after the other: all of them, or
 * none. In PostgreSQL no part sees the changes of another one. So queries run as early as
 * they can, and what would still depend on the order is refused.
 */
final class WritingWith {

	private static final String SEPARATELY = "Run the writes as separate statements of one transaction. "
			+ "Lock their rows first with SELECT … FOR UPDATE, and write them by their keys";

	private final Runner runner;

	private final Call call;

	private final List<Step> steps = new ArrayList<>();

	private final Map<String, MaterializedCte> results = byName();

	private final Map<String, List<MaterializedCte>> inserted = byName();

	/**
	 * The tables whose former rows can't be read any more.
	 */
	private final Set<String> changed = names();

	/**
	 * The tables that were written, with whether a plain INSERT may follow.
	 */
	private final Map<String, Boolean> written = byName();

	private Result result = Result.NO_CHANGES;

	private WritingWith(Runner runner, Call call) {
		this.runner = runner;
		this.call = call;
	}

	static Result run(Runner runner, SqlStatement statement, Call call) throws SQLException {
		WritingWith with = new WritingWith(runner, call);
		List<WithPart> parts = WithPart.split(statement.sql());
		for (int i = 0; i < parts.size(); i++) {
			with.steps.add(with.plan(parts.get(i), parts.subList(i + 1, parts.size())));
		}
		if (statement.parameterCount() > call.arguments().length) {
			throw SqlExceptions.state(
					"The parameter " + statement.parameterCount() + " has no value: use a PreparedStatement",
					SqlState.WRONG_NUMBER_OF_PARAMETERS);
		}
		if (with.readsTablesOnce()) {
			SchemaStatements.runOnRows(runner, with::runSteps, call.deadline());
		}
		else {
			SchemaStatements.run(runner, statement, with::runSteps, call.deadline());
		}
		return with.result;
	}

	/**
	 * Return whether at most one part reads stored rows that it does not lock. It then
	 * does not matter that others commit between the parts.
	 */
	private boolean readsTablesOnce() {
		Set<String> parts = names();
		int readers = 0;
		for (Step step : this.steps) {
			boolean findsRows = step.tree instanceof Statement.Change || !parts.containsAll(step.reads);
			boolean locksThem = step.tree instanceof Query query && !query.locking().clauses().isEmpty();
			readers += (findsRows && !locksThem) ? 1 : 0;
			parts.add(step.part.name());
		}
		return readers <= 1 && this.steps.stream().noneMatch(this::claimsTooMany);
	}

	/**
	 * A part runs to its end, so it would keep from other workers the rows that a later
	 * LIMIT leaves.
	 */
	private boolean claimsTooMany(Step step) {
		return step.tree instanceof Query query && query.claimsAllRows()
				&& this.steps.stream()
					.filter((reader) -> reader != step && reader.reads.contains(step.part.name()))
					.flatMap((reader) -> SqlTokens.all(reader.part.sql()).stream())
					.anyMatch((token) -> token.is("LIMIT") || token.is("FETCH"));
	}

	private Step plan(WithPart part, List<WithPart> later) throws SQLException {
		SqlStatement statement = SqlParser.parse(part.sql()).get(0);
		HookedStatements hook = this.call.hookFor(statement);
		if (hook != null && !hook.hook().onlySurrounds(statement)) {
			throw Unsupported.of("A write inside WITH beside the SQL of versions", SEPARATELY);
		}
		Parsed<Statement> parsed = StatementParser.read(statement.sql());
		if (parsed.tree() instanceof Statement.Unknown unknown) {
			throw unknown.doubt().refusal();
		}
		Query.Source target = (parsed.tree() instanceof Statement.Insert insert) ? insert.target()
				: (parsed.tree() instanceof Statement.Change change) ? change.target() : null;
		if (target == null && !(parsed.tree() instanceof Query)) {
			throw Unsupported.of(Place.shown(part.sql()) + " in a WITH that writes", SEPARATELY);
		}
		Set<String> reads = names();
		List<String> named = new ArrayList<>(parsed.tables());
		if (target != null) {
			named.remove(target.name());
		}
		reads.addAll(named);
		boolean recurs = part.recursive() && reads.contains(part.name());
		if (recurs && target != null
				|| part.recursive() && later.stream().map(WithPart::name).anyMatch(reads::contains)) {
			throw Unsupported.of(
					"A recursive write, or a table of WITH that reads a later one, as in " + part.name() + ",",
					"Define each table before its use");
		}
		return new Step(part, recurs ? recursion(part) : asQuery(statement), parsed.tree(), target, reads);
	}

	private static SqlStatement recursion(WithPart part) {
		String columns = part.columns().isEmpty() ? ""
				: part.columns().stream().map(Quoting::identifier).collect(Collectors.joining(", ", "(", ")"));
		return SqlParser
			.parse("WITH RECURSIVE %1$s%2$s AS (%3$s) SELECT * FROM %1$s".formatted(Quoting.identifier(part.name()),
					columns, part.sql()))
			.get(0);
	}

	/**
	 * A query of nothing but a sequence would not be translated.
	 */
	static SqlStatement asQuery(SqlStatement statement) {
		return (statement.kind() != StatementKind.SEQUENCE_QUERY) ? statement : new SqlStatement(statement.sql(),
				StatementKind.QUERY, statement.words(), null, statement.parameterCount(), statement.traits());
	}

	private void runSteps(SchemaSession session) throws SQLException {
		this.runner.translations().checkSchema(this.call.deadline());
		List<Step> waiting = new ArrayList<>(this.steps);
		while (!waiting.isEmpty()) {
			Step step = next(waiting);
			waiting.remove(step);
			if (step.target != null) {
				writeWithHook(step, step.target, waiting, session);
			}
			else if (step.isLast() || isRead(step.part.name(), waiting)) {
				send(step, step.statement, false);
			}
		}
	}

	/**
	 * Return the first query that waits for no other part, or else the first part.
	 */
	private static Step next(List<Step> waiting) {
		Set<String> missing = names();
		for (Step step : waiting) {
			if (step.target == null && !step.isLast() && missing.stream().noneMatch(step.reads::contains)) {
				return step;
			}
			missing.add(step.part.name());
		}
		return waiting.get(0);
	}

	private static boolean isRead(String name, List<Step> steps) {
		return steps.stream().anyMatch((step) -> step.reads.contains(name));
	}

	private void writeWithHook(Step step, Query.Source target, List<Step> later, SchemaSession session)
			throws SQLException {
		HookedStatements hook = this.call.hookFor(step.statement);
		if (hook == null) {
			write(step, target, later, session);
			return;
		}
		hook.run(this.runner, step.statement, this.call, () -> {
			write(step, target, later, session);
			return this.result;
		});
	}

	private void write(Step step, Query.Source target, List<Step> later, SchemaSession session) throws SQLException {
		String name = target.name();
		Table table = this.runner.translations().table(target, this.call.deadline());
		boolean replaces = step.statement.words().contains("REPLACE");
		boolean adds = step.tree instanceof Statement.Insert && !replaces && !step.has("UPDATE");
		boolean plain = adds && !step.has("CONFLICT") && !step.has("IGNORE");
		boolean deletes = replaces || step.tree instanceof Statement.Change change && change.assignments().isEmpty();
		Set<String> effects = SideEffects.of(session, name, deletes, !adds && step.mayChangeKey(table));
		if (!plain || !this.written.getOrDefault(name, true)) {
			requireUnwritten(name);
		}
		for (String other : effects) {
			requireUnwritten(other);
		}
		boolean hides = adds && table != null && table.hasRowid() && !table.columns().isEmpty() && isRead(name, later);
		if (hides) {
			String rowid = step.statement.kind().returnsRows() ? ", _rowid_" : " RETURNING _rowid_";
			MaterializedCte rows = send(step, SqlParser.parse(step.statement.sql() + rowid).get(0), true);
			this.inserted.computeIfAbsent(name, (key) -> new ArrayList<>()).add(Objects.requireNonNull(rows));
		}
		else {
			send(step, step.statement, false);
			this.changed.add(name);
		}
		this.written.put(name, plain || step.tree instanceof Statement.Change);
		effects.forEach((other) -> this.written.put(other, false));
		this.changed.addAll(effects);
	}

	private void requireUnwritten(String table) throws SQLException {
		if (this.written.containsKey(table)) {
			throw Unsupported.of(
					"A WITH in which two writes, or their triggers or foreign keys, may meet in a row of " + table,
					SEPARATELY);
		}
	}

	private @Nullable MaterializedCte send(Step step, SqlStatement statement, boolean withRowid) throws SQLException {
		Map<String, MaterializedCte> visible = byName();
		visible.putAll(this.results);
		this.steps.subList(this.steps.indexOf(step), this.steps.size())
			.forEach((other) -> visible.remove(other.part.name()));
		EarlierCtes earlier = new EarlierCtes(visible, this.inserted, this.changed, step.isLast());
		Call own = this.call.with(Arrays.copyOf(this.call.arguments(), statement.parameterCount()));
		Translations translations = this.runner.translations();
		if (step.isLast()) {
			this.result = translations.runPart(statement, own, earlier,
					(translated) -> this.runner.bindAndSend(translated, own.from(Call.Origin.END_OF_WITH)));
			return null;
		}
		MaterializedCte rows = translations.runPart(statement, own, earlier, (translated) -> {
			if (statement.kind().returnsRows()) {
				return this.runner.read(translated, own,
						(same, stream) -> keep(step, stream, earlier.newRows(step.part.columns(), withRowid)));
			}
			MaterializedCte none = earlier.newRows(step.part.columns(), withRowid);
			this.runner.bindAndSend(translated, own.withoutKeys());
			return none;
		});
		this.results.put(step.part.name(), rows);
		return rows;
	}

	private MaterializedCte keep(Step step, RowStream rows, MaterializedCte kept) throws SQLException {
		int limit = this.runner.options().maxBufferedResult();
		this.runner.executor().reading(() -> {
			while (kept.length() <= limit && rows.next()) {
				kept.add((column) -> ColumnReader.raw(rows.row(), column));
			}
			rows.close();
			return true;
		});
		if (kept.length() > limit) {
			throw SqlExceptions.state("The rows of " + step.part.name() + " exceed maxBufferedResult=" + limit
					+ ". The driver keeps them for a WITH that writes: take fewer rows at a time. Nothing was changed",
					SqlState.PROGRAM_LIMIT_EXCEEDED);
		}
		return kept;
	}

	private static <T> Map<String, T> byName() {
		return new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
	}

	private static Set<String> names() {
		return new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
	}

	/**
	 * A part with the table that it writes, if any, and the names that it reads.
	 */
	private record Step(WithPart part, SqlStatement statement, Statement tree, Query.@Nullable Source target,
			Set<String> reads) {

		boolean isLast() {
			return this.part.name().isEmpty();
		}

		boolean has(String word) {
			return SqlTokens.all(this.statement.sql()).stream().anyMatch((token) -> token.is(word));
		}

		boolean mayChangeKey(@Nullable Table table) {
			if (table == null || has("DUPLICATE")) {
				return true;
			}
			Set<String> keys = names();
			table.keys().forEach(keys::addAll);
			Stream<Statement.Assignment> assignments = (this.tree instanceof Statement.Change change)
					? change.assignments().stream()
					: ((Statement.Insert) this.tree).upserts()
						.stream()
						.flatMap((upsert) -> upsert.assignments().stream());
			return assignments.flatMap((assignment) -> assignment.columns().stream()).anyMatch(keys::contains);
		}

	}

}
