package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.numbers.VerbatimDecimals;
import io.github.dqlite4j.jdbc.internal.translation.stored.DdlTranslator;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;
import io.github.dqlite4j.jdbc.internal.translation.time.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.writes.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Translates statements. What it does not understand passes unchanged, with a
 * {@link Translation#doubt()}.
 *
 * @param catalog the tables
 * @param target what the SQL is for
 * @param guardsTypes whether the declared types that engines treat specially are replaced
 */
public record Translator(Catalog catalog, Target target, boolean guardsTypes) {

	/**
	 * The engine's limit.
	 */
	private static final int MAX_PARAMETERS = 250_000;

	/**
	 * Create the translator of a connection with the usual options.
	 */
	public Translator(Catalog catalog, Target target) {
		this(catalog, target, true);
	}

	/**
	 * Return the translator of a part of the schema.
	 * @param strict whether a strict connection defines it
	 */
	public static Translator forStoredSql(Catalog catalog, Target.Use use, boolean strict) {
		return new Translator(catalog, new Target(use, Target.Strictness.of(strict)));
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
						&& StoredSql.needsTables(StatementParser.read(statement.sql()));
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
		SqlStatement statement = VerbatimDecimals.concern(written)
				? written.withSql(new VerbatimDecimals(this.catalog, true, Difference::appliesTo).rewrite(written))
				: written;
		if (isStored(statement)) {
			DdlTranslator definitions = new DdlTranslator(this);
			return new Translation(statement.withSql(definitions.translate(statement)),
					Translation.slots(arguments.length), definitions.doubt());
		}
		if (statement.has(SqlStatement.Trait.VERBATIM) || statement.parameterCount() > MAX_PARAMETERS) {
			return Translation.none(unchanged(statement), arguments.length);
		}
		String sql = Placeholders.numbered(statement.sql(), this.target.isStrict());
		if (hasParameterZero(sql)) {
			return Translation.none(unchanged(statement), arguments.length);
		}
		Parsed<Statement> parsed = DialectRewriter.statement(sql, this.catalog);
		if (parsed.tree() instanceof Statement.Unknown unknown) {
			return new Translation(unchanged(statement), Translation.slots(arguments.length), unknown.doubt());
		}
		Context context = new Context(this, Translation.kinds(statement.parameterCount(), arguments, earlier),
				arguments);
		context.original(statement.sql());
		Splice text = new Splice(new Place(parsed.sql(), 0, parsed.sql().length()));
		List<Translation.Result> types = new StatementTranslator(context, text, new Scope()).translate(parsed.tree());
		List<Slot> slots = new ArrayList<>();
		String translated = Placeholders.renumbered(text.text(), context.slots(), slots);
		Intervals.requireNoneLeft(translated);
		return new Translation(new SqlStatement(translated, statement.kind(), statement.words(), null, slots.size(),
				statement.traits(), statement.lockTimeout()), slots, types, context);
	}

	/**
	 * Translate what an ALTER TABLE adds.
	 * @param written the part as a statement
	 * @param part a column or constraint in the spelling of SQLite
	 * @param others the declared types of the other columns
	 *
	 */
	public Translation translate(SqlStatement written, TableDefinition part, Map<String, String> others)
			throws SQLException {
		DdlTranslator definitions = new DdlTranslator(this);
		return new Translation(written.withSql(definitions.table(part, others, true)), List.of(), definitions.doubt());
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

	/**
	 * Finds the tables and views of a database.
	 */
	@FunctionalInterface
	public interface Catalog {

		/**
		 * Find a table or view.
		 * @param schema {@code main}, {@code temp}, or {@code null} for either
		 * @param name its name, in any case
		 * @return the table, or {@code null} if there is none
		 * @throws SQLException if the schema can't be read
		 */
		@Nullable Table table(@Nullable String schema, String name) throws SQLException;

		/**
		 * Return the labels of an enum.
		 * @param type its name, in any case
		 * @return the labels in their order; none if there is no such enum
		 * @throws SQLException if the schema can't be read
		 */
		default List<String> labels(String type) throws SQLException {
			return List.of();
		}

		/**
		 * Return what has run before the statement, if it is a part of a WITH that
		 * writes.
		 */
		default @Nullable EarlierCtes earlierParts() {
			return null;
		}

	}

}
