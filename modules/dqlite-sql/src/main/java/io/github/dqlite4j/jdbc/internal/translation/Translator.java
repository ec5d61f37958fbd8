package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.ColumnNames;
import io.github.dqlite4j.jdbc.internal.analysis.ConvertedString;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.ddl.DdlTranslator;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Arguments;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.NamedLocks;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.StatementEnvironment;
import io.github.dqlite4j.jdbc.internal.translation.queries.UnmarkedViews;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Draft;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Premises;
import io.github.dqlite4j.jdbc.internal.translation.rewrites.Rewrite;
import io.github.dqlite4j.jdbc.internal.translation.statements.ResultColumn;
import io.github.dqlite4j.jdbc.internal.translation.statements.StatementTranslator;
import io.github.dqlite4j.jdbc.internal.translation.verbatim.VerbatimDecimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * Translates statements. What it does not understand passes unchanged, with a
 * {@link Translation#doubt()}.
 *
 * @param catalog the tables
 * @param target what the SQL is for
 * @param rewriting which rewrites to make
 */
public record Translator(Catalog catalog, Target target, Rewriting rewriting) {

	/**
	 * The engine's limit.
	 */
	private static final int MAX_PARAMETERS = 250_000;

	/**
	 * Create a translator that makes all rewrites.
	 */
	public Translator(Catalog catalog, Target target) {
		this(catalog, target, Rewriting.ALL);
	}

	/**
	 * Return whether a kind of statement can have expressions to translate.
	 * @param statement the statement
	 * @return whether {@link #translate} may change it
	 */
	public static boolean concerns(SqlStatement statement) {
		StatementKind kind = statement.kind();
		return kind.readsTables() || kind.countsRows() || kind == StatementKind.DEFINITION;
	}

	/**
	 * Return whether a definition is {@code CREATE TABLE … AS}.
	 * @param statement the definition
	 * @return whether it is
	 * @throws SQLException if it exceeds the {@link Limits}
	 */
	private static boolean definesByQuery(SqlStatement statement) {
		List<String> words = statement.words();
		return words.get(0).equals("CREATE") && words.contains("TABLE") && !words.contains("VIEW")
				&& !words.contains("VIRTUAL") && !statement.has(SqlStatement.Trait.VERBATIM)
				&& !statement.listsColumns();
	}

	/**
	 * Return whether a statement is a definition that runs no query.
	 */
	public static boolean isStored(SqlStatement statement) {
		return statement.kind() == StatementKind.DEFINITION && !definesByQuery(statement);
	}

	/**
	 * Return whether the translation of a definition needs the tables that exist before
	 * it.
	 */
	public static boolean needsTables(SqlStatement statement) throws SQLException {
		return definesByQuery(statement) || VerbatimDecimals.concern(statement) && !statement.listsColumns()
				|| !statement.words().contains("TABLE") && !statement.has(SqlStatement.Trait.VERBATIM)
						&& DdlTranslator.needsTables(StatementParser.read(statement.sql()));
	}

	/**
	 * Translate a statement.
	 * @param written the statement
	 * @param arguments the values of its parameters, of which only the types and
	 * spellings count
	 * @param earlier an earlier translation of the statement that does not fit them
	 * @return the translation
	 * @throws SQLException if the statement has no right answer here, or exceeds the
	 * {@link Limits}
	 */
	public Translation translate(SqlStatement written, @Nullable Object[] arguments, @Nullable Translation earlier)
			throws SQLException {
		if (!written.has(SqlStatement.Trait.LOCKS_ROWS) || isStored(written)) {
			return translate(written, arguments, earlier, 0);
		}
		int clauses = written.lockingClauses();
		if (this.target.rowLocks() && clauses > 0) {
			Translation keeping = translate(written, arguments, earlier, clauses);
			if (keeping.statement().has(SqlStatement.Trait.NAMES_LOCKS) && keeping.doubt() == null) {
				return keeping;
			}
		}
		return translate(written.withoutLockingClauses(), arguments, earlier, (clauses > 0) ? -1 : 0);
	}

	/**
	 * Translate a statement.
	 * @param clauses the number of its locking clauses, or -1 if they were removed
	 */
	private Translation translate(SqlStatement written, @Nullable Object[] arguments, @Nullable Translation earlier,
			int clauses) throws SQLException {
		SqlStatement statement = VerbatimDecimals.concern(written) ? withDecimals(written) : written;
		if (isStored(statement)) {
			DdlTranslator definitions = definitions();
			SqlStatement stored = statement.withSql(definitions.translate(statement));
			Doubt doubt = definitions.doubt();
			return new Translation(stored, Translation.slots(arguments.length),
					(doubt != null && definitions.isSkipped(statement)) ? null : doubt);
		}
		if (statement.has(SqlStatement.Trait.VERBATIM) || statement.parameterCount() > MAX_PARAMETERS) {
			return Translation.none(unchanged(statement), arguments.length);
		}
		String sql = Placeholders.numbered(statement.sql(), true);
		if (hasParameterZero(sql)) {
			return Translation.none(unchanged(statement), arguments.length);
		}
		Parsed<Statement> parsed = DialectRewriter.statement(sql, this.catalog);
		if (parsed.tree() instanceof Statement.Unknown unknown) {
			return new Translation(unchanged(statement), Translation.slots(arguments.length), unknown.doubt());
		}
		Context context = analyzed(parsed.tree(), statement.parameterCount(), arguments, earlier, List.of());
		context.analysis().errorsOfViews().forEach(UnmarkedViews::warnOfError);
		Translation asWritten = translate(statement, parsed.sql(), parsed.tree(), context, clauses);
		if (asWritten.doubt() != null || this.target.isInSchema() || this.catalog.earlierParts() != null
				|| context.locks().hasAdvisoryLock()) {
			return asWritten;
		}
		Premises premises = new Premises(this.rewriting.byValues()
				? ConvertedString.convert(context.arguments().converted(), arguments) : new Object[0]);
		Draft draft = new Draft(parsed.sql(), parsed.tree(), context, premises,
				asWritten.statement().has(SqlStatement.Trait.LOCKS_ROWS));
		return draft.isRewritable() ? rewritten(statement, draft, asWritten, clauses).under(premises) : asWritten;
	}

	/**
	 * Run the passes, and translate their result. The statement was first translated as
	 * it is written, so its errors, labels and types do not depend on them.
	 */
	private Translation rewritten(SqlStatement statement, Draft written, Translation asWritten, int clauses)
			throws SQLException {
		Draft draft = written;
		Set<Rewrite> made = EnumSet.noneOf(Rewrite.class);
		try {
			for (Rewrite pass : Rewrite.values()) {
				String sql = this.rewriting.leftOut().contains(pass) ? null : pass.apply(draft);
				if (sql == null) {
					continue;
				}
				Statement tree = StatementParser.parse(sql);
				if (tree instanceof Statement.Unknown) {
					return asWritten;
				}
				Context context = newContext(written.context().arguments());
				context.analysis().add(tree, Namespace.empty());
				draft = draft.next(sql, tree, context);
				made.add(pass);
			}
			return made.isEmpty() ? asWritten
					: asWritten.sentAs(translate(statement, draft.sql(), draft.tree(), draft.context(), clauses), made,
							draft.parametersDroppedFrom(written));
		}
		catch (SQLException ex) {
			// the result may exceed a limit, or have a form that the rules refuse
			if (VerbatimDecimals.isNotUnderstood(ex) || String.valueOf(ex.getSQLState()).startsWith("22")) {
				return asWritten;
			}
			throw ex;
		}
	}

	/**
	 * Translate an analyzed tree.
	 * @param sql the text of the tree
	 */
	private Translation translate(SqlStatement statement, String sql, Statement tree, Context context, int clauses)
			throws SQLException {
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		StatementTranslator translator = new StatementTranslator(context, text, new Scope());
		List<ResultColumn> types = translator.translate(tree);
		List<Slot> slots = new ArrayList<>();
		String translated = Placeholders.renumbered(text.text(), context.slots().all(), slots);
		Intervals.requireNoneLeft(translated);
		Set<SqlStatement.Trait> traits = EnumSet.noneOf(SqlStatement.Trait.class);
		traits.addAll(statement.traits());
		// the text does not show the locks of its views
		if (context.locks().hasAny()) {
			traits.add(SqlStatement.Trait.LOCKS_ROWS);
		}
		if (context.locks().hasAdvisoryLock()) {
			traits.add(SqlStatement.Trait.ADVISORY_LOCK);
		}
		if (translator.cascadesToOwnRows()) {
			traits.add(SqlStatement.Trait.CASCADES_TO_OWN_ROWS);
		}
		Duration wait = statement.lockTimeout();
		if (traits.contains(SqlStatement.Trait.LOCKS_ROWS)
				&& namesLocks(statement.withSql(sql), context.locks(), clauses)) {
			traits.add(SqlStatement.Trait.NAMES_LOCKS);
			// that has become NOWAIT, which still waits for its turn
			wait = Duration.ZERO.equals(wait) ? null : wait;
		}
		return new Translation(
				new SqlStatement(translated, statement.kind(), statement.words(), null, slots.size(), traits, wait),
				slots, types, context, translator.copy(), translator.keyLookups());
	}

	/**
	 * Analyze a statement, and do so again with the values of those {@code String}
	 * parameters that must be numbers or booleans.
	 * @param strings those that were found so far
	 */
	private Context analyzed(Statement tree, int count, @Nullable Object[] arguments, @Nullable Translation earlier,
			List<ConvertedString> strings) throws SQLException {
		@Nullable Object[] values = ConvertedString.convert(strings, arguments);
		Context context = newContext(new Arguments(Translation.kinds(count, values, earlier), values, strings));
		context.analysis().add(tree, Namespace.empty());
		List<ConvertedString> found = context.analysis().types().convertedStrings();
		return strings.containsAll(found) ? context
				: analyzed(tree, count, arguments, earlier, Stream.concat(strings.stream(), found.stream()).toList());
	}

	private Context newContext(Arguments arguments) {
		return StatementEnvironment.newContext(new UnmarkedViews(this.catalog, this.target), this.target, arguments);
	}

	/**
	 * Return whether no lock of a statement is left to the whole lock, and otherwise
	 * warn. Another spelling may have dropped or repeated a clause.
	 */
	private boolean namesLocks(SqlStatement statement, NamedLocks locks, int clauses) {
		if (!this.target.rowLocks()) {
			return false;
		}
		if (clauses > 0 && (locks.replacedClauses() != clauses || statement.lockingClauses() != clauses)) {
			locks.requireWhole("A lock in a query that the driver rewrites");
		}
		String cause = locks.cause();
		if (cause != null) {
			Difference.WHOLE_LOCK.appliesTo(cause);
		}
		return !locks.needsWhole() && (clauses > 0 || clauses == 0 && locks.hasAny());
	}

	private SqlStatement withDecimals(SqlStatement verbatim) throws SQLException {
		boolean stored = verbatim.kind() == StatementKind.DEFINITION && !verbatim.words().contains("TABLE");
		Target.Use use = !stored ? this.target.use()
				: verbatim.words().contains("VIEW") ? Target.Use.VIEW : Target.Use.TRIGGER;
		return verbatim.withSql(new VerbatimDecimals(this.catalog, true, use, Difference::appliesTo).rewrite(verbatim));
	}

	/**
	 * Translate what an ALTER TABLE adds.
	 * @param written the part as a statement
	 * @param part a column or constraint in the spelling of SQLite
	 * @param table its table
	 */
	public Translation translate(SqlStatement written, TableDefinition part, Table table) throws SQLException {
		DdlTranslator definitions = definitions();
		return new Translation(written.withSql(definitions.part(part, table)), List.of(), definitions.doubt());
	}

	/**
	 * Return the names in a statement that mean a column, such as {@code n} and
	 * {@code t.id}, in lower case.
	 */
	public Set<String> columnNames(SqlStatement statement) throws SQLException {
		Analysis analysis = StatementEnvironment.newContext(this.catalog, this.target, Arguments.none()).analysis();
		Parsed<Statement> parsed = DialectRewriter.statement(statement.sql(), this.catalog);
		analysis.add(parsed.tree(), Namespace.empty());
		return ColumnNames.of(analysis, parsed.sql());
	}

	private DdlTranslator definitions() {
		return new DdlTranslator(this.catalog, this.target);
	}

	/**
	 * The engine refuses these.
	 */
	private static boolean hasParameterZero(String sql) {
		return sql.contains("?0") && SqlTokens.all(sql).stream().anyMatch((token) -> token.text().equals("?0"));
	}

	private static SqlStatement unchanged(SqlStatement statement) {
		boolean stored = statement.kind() == StatementKind.DEFINITION && !statement.words().contains("VIEW");
		return stored ? statement : statement.withSql(TextCasts.replace(statement.sql()));
	}

}
