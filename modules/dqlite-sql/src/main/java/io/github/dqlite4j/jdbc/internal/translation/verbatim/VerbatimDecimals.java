package io.github.dqlite4j.jdbc.internal.translation.verbatim;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Environment;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Lets verbatim SQL, which was written for numbers, see numbers in wide decimals too.
 * Nothing else is translated. What {@link NumericOperands} can't mend gets a warning.
 *
 * @param catalog the tables
 * @param calculates whether calculations and written values count, or only comparisons
 * @param use where the SQL will run. Only a statement on the bundled engine has the
 * collation of decimals
 * @param warnings receives each difference with its column
 */
public record VerbatimDecimals(Catalog catalog, boolean calculates, Target.Use use,
		BiConsumer<Difference, String> warnings) implements Environment {

	private static final Set<String> CLAUSES = Set.of("SELECT", "WHERE", "SET", "VALUES", "RETURNING", "WHEN", "INDEX");

	/**
	 * Return whether a statement is the application's, and may compare or write a column.
	 * One with the collation of decimals, such as a repair of the tool, is written for
	 * their texts.
	 */
	public static boolean concern(SqlStatement statement) {
		if (!statement.has(SqlStatement.Trait.VERBATIM) || statement.has(SqlStatement.Trait.AS_STORED)) {
			return false;
		}
		List<SqlToken> tokens = SqlTokens.all(statement.sql());
		return tokens.stream().anyMatch((token) -> CLAUSES.stream().anyMatch(token::is))
				&& tokens.stream().noneMatch((token) -> token.is("DQLITE_DECIMAL"));
	}

	/**
	 * Return a wide column that a trigger or view compares as a text if it runs as it is
	 * stored, or {@code null}.
	 */
	public static @Nullable String takenForText(String definition, Catalog catalog) throws SQLException {
		SqlStatement statement = SqlParser.parse(definition).get(0);
		List<String> warned = new ArrayList<>();
		List<String> named = new ArrayList<>();
		String needed = new VerbatimDecimals(catalog, false, Target.Use.TRIGGER,
				(difference, column) -> warned.add(column))
			.rewrite(statement, named);
		return (warned.isEmpty() && needed.equals(statement.sql())) ? null
				: Stream.concat(warned.stream(), named.stream()).findFirst().orElse("a column of a view");
	}

	/**
	 * Return the text to send.
	 */
	public String rewrite(SqlStatement statement) throws SQLException {
		return rewrite(statement, new ArrayList<>());
	}

	private String rewrite(SqlStatement statement, List<String> columns) throws SQLException {
		try {
			if (!mayMeetWideColumns(statement, columns)) {
				return statement.sql();
			}
			String sql = Placeholders.numbered(statement.sql(), false);
			String rewritten = rewrite(sql, Namespace.empty());
			if (rewritten != null) {
				return rewritten.equals(sql) ? statement.sql() : rewritten;
			}
		}
		catch (SQLException ex) {
			if (!isNotUnderstood(ex)) {
				throw ex;
			}
		}
		columns.forEach((column) -> this.warnings.accept(Difference.VERBATIM_DECIMAL, column));
		return statement.sql();
	}

	/**
	 * Return whether a failure only means that SQLite accepts more than the parser.
	 */
	public static boolean isNotUnderstood(SQLException failure) {
		return failure.getErrorCode() == 0 && String.valueOf(failure.getSQLState()).matches("(0A|42|54).*");
	}

	/**
	 * Look for the tables and views that a statement names.
	 * @param named receives their wide columns, as far as it names them too
	 */
	private boolean mayMeetWideColumns(SqlStatement statement, List<String> named) throws SQLException {
		boolean found = false;
		for (NameUse use : SchemaNames.in(statement)) {
			Table table = (use.role() == NameUse.Role.TABLE) ? find(null, use.name()) : null;
			for (Table.Column column : (table != null) ? table.columns() : List.<Table.Column>of()) {
				found |= column.type().isWide();
				if (column.type().isWide() && SqlTokens.all(statement.sql())
					.stream()
					.anyMatch((token) -> token.name().equalsIgnoreCase(column.name()))) {
					named.add(column.fullName());
				}
			}
			found |= table != null && table.view() != null;
		}
		return found;
	}

	/**
	 * Rewrite a statement, or return {@code null} if it is not understood.
	 * @param outer has the rows of a trigger
	 */
	private @Nullable String rewrite(String sql, Namespace outer) throws SQLException {
		Statement tree = StatementParser.read(sql).tree();
		Analysis analysis = new Analysis(this);
		if (tree instanceof Definition.Trigger trigger) {
			Namespace row = Namespace.of(RowType.of(find(null, trigger.table().text())), "new", "old");
			if (trigger.when() != null) {
				analysis.add(trigger.when(), row);
			}
			Splice text = new NumericOperands(this, analysis, sql).rewrite(Map.of());
			for (Place part : trigger.statements()) {
				String rewritten = rewrite(part.text(), row);
				if (rewritten == null) {
					return null;
				}
				text.put(part, rewritten);
			}
			return text.text();
		}
		if (tree instanceof Statement.Index index) {
			return mayDiffer(index) ? null : sql;
		}
		if (tree instanceof Statement.Unknown) {
			return null;
		}
		analysis.add(tree, outer);
		NumericOperands operands = new NumericOperands(this, analysis, sql);
		Map<Place, UnaryOperator<String>> written = new LinkedHashMap<>();
		if (this.calculates) {
			new WrittenDecimals(this, analysis, written).collect(tree);
		}
		Splice text = operands.rewrite(written);
		if (tree instanceof Statement.Derived view && view.view() && operands.hasKeys()) {
			// the statements that read the view can't tell its types from sort keys
			Place query = view.query().place();
			text.wrap(query, (stored) -> WrittenView.of(query.text(), stored));
		}
		return text.text();
	}

	/**
	 * Only a unique index can change an answer.
	 */
	private boolean mayDiffer(Statement.Index index) throws SQLException {
		Table table = find(null, index.table());
		return index.unique() && table != null
				&& Stream.concat(index.terms().stream(), Stream.ofNullable(index.where()))
					.anyMatch((part) -> StoredDecimals.occurIn(part, table));
	}

	@Override
	public @Nullable Table find(@Nullable String schema, String name) throws SQLException {
		String lower = name.toLowerCase(Locale.ROOT);
		return (lower.startsWith("sqlite_") || lower.startsWith("pragma_")) ? null : this.catalog.table(schema, name);
	}

	@Override
	public @Nullable RowType supplied(Query.Source source, boolean inView) {
		return null;
	}

	@Override
	public @Nullable Table declaredBy(Query query) throws SQLException {
		return StoredRows.declaredBy(query);
	}

	@Override
	public String nameOf(Query.Item item) {
		Expression expression = Objects.requireNonNull(item.expression());
		return Objects.requireNonNullElse(item.name(),
				(expression instanceof Expression.Name name) ? name.name() : expression.place().text());
	}

	@Override
	public SqlType.Kind boundKind(int parameter) {
		return SqlType.Kind.UNKNOWN;
	}

	@Override
	public boolean hasPostgresRules() {
		return false;
	}

	@Override
	public boolean checksStatement() {
		return false;
	}

}
