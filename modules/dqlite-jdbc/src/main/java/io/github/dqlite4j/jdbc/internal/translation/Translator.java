package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.columns.Slot;
import io.github.dqlite4j.jdbc.internal.columns.SqlType;
import io.github.dqlite4j.jdbc.internal.columns.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TextCasts;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.jspecify.annotations.Nullable;

/**
 * Translates statements. What it does not understand passes unchanged.
 *
 * @param catalog the tables
 * @param functions whether the node has the functions of the bundled engine; without
 * them, the rules do what SQLite's own functions allow
 * @param strict whether to refuse what PostgreSQL refuses
 */
public record Translator(Catalog catalog, boolean functions, boolean strict) {

	/**
	 * The engine's limit.
	 */
	private static final int MAX_PARAMETERS = 250_000;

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
	 * Return whether a definition is {@code CREATE TABLE … AS}, the only one whose
	 * translation depends on other tables.
	 * @param statement the definition
	 * @return whether it is
	 * @throws SQLException if it exceeds the {@link Limits}
	 */
	public static boolean definesByQuery(SqlStatement statement) throws SQLException {
		return statement.words().contains("TABLE") && !statement.words().contains("VIEW")
				&& !statement.has(SqlStatement.Trait.VERBATIM)
				&& StatementParser.parse(statement.sql()) instanceof Statement.Derived;
	}

	/**
	 * Translate a statement.
	 * @param statement the statement
	 * @param arguments the values of its parameters, of which only the types count
	 * @param earlier an earlier translation of the statement that does not fit them
	 * @return the translation
	 * @throws SQLException if the statement has no right answer here, or exceeds the
	 * {@link Limits}
	 */
	public Translation translate(SqlStatement statement, @Nullable Object[] arguments, @Nullable Translation earlier)
			throws SQLException {
		if (statement.has(SqlStatement.Trait.VERBATIM) || statement.parameterCount() > MAX_PARAMETERS) {
			return unchanged(statement, statement.sql(), arguments);
		}
		if (statement.kind() == StatementKind.DEFINITION && !definesByQuery(statement)) {
			return Translation.none(statement.withSql(new Definitions(this.strict).translate(statement)),
					arguments.length);
		}
		String sql = Placeholders.numbered(statement.sql(), this.strict);
		Statement tree = hasParameterZero(sql) ? null : StatementParser.parse(sql);
		if (tree == null) {
			return unchanged(statement, this.strict ? sql : statement.sql(), arguments);
		}
		Context context = new Context(this, Translation.kinds(statement.parameterCount(), arguments, earlier));
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		List<@Nullable SqlType> types = new Statements(context, text).translate(tree);
		List<Slot> slots = new ArrayList<>();
		String translated = Placeholders.renumbered(text.text(), context.slots(), slots);
		return new Translation(
				new SqlStatement(translated, statement.kind(), statement.words(), null, slots.size(),
						statement.traits(), statement.lockTimeout()),
				slots, types, context.usedKinds(), context.usedZone());
	}

	/**
	 * The engine refuses these.
	 */
	private static boolean hasParameterZero(String sql) {
		return sql.contains("?0") && SqlTokens.all(sql).stream().anyMatch((token) -> token.text().equals("?0"));
	}

	private static Translation unchanged(SqlStatement statement, String sql, @Nullable Object[] arguments) {
		boolean stored = statement.kind() == StatementKind.DEFINITION && !statement.words().contains("VIEW");
		return Translation.none(statement.withSql(stored ? sql : TextCasts.replace(sql)), arguments.length);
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

	}

}
