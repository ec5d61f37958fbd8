package io.github.dqlite4j.jdbc.internal.translation.stored;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredDefault;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Doubt;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.translation.Coercions;
import io.github.dqlite4j.jdbc.internal.translation.Context;
import io.github.dqlite4j.jdbc.internal.translation.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.Scope;
import io.github.dqlite4j.jdbc.internal.translation.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.StatementTranslator;
import io.github.dqlite4j.jdbc.internal.translation.Target.Use;
import io.github.dqlite4j.jdbc.internal.translation.Translator;
import io.github.dqlite4j.jdbc.internal.translation.Value;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.indexes.IndexedExpressions;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonOperators;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.queries.WholeRow;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.internal.translation.time.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.writes.SequenceCalls;
import io.github.dqlite4j.jdbc.internal.values.Decimals;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Translates the expressions that a schema keeps. The result has only the functions that
 * any SQLite has. Most that have no spelling of another database stay as they are, and
 * are only checked for a {@link #doubt()}.
 * <p>
 * For a {@code NUMERIC(9,2)}, {@code GENERATED ALWAYS AS (p * 2)} becomes
 * {@code GENERATED ALWAYS AS (round((p) * (2), 2))}.
 */
public final class StoredSql {

	private static final Translator.Catalog NO_TABLES = (schema, name) -> null;

	private final Translator.Catalog catalog;

	private final boolean strict;

	private @Nullable Doubt doubt;

	StoredSql(Translator.Catalog catalog, boolean strict) {
		this.catalog = catalog;
		this.strict = strict;
	}

	/**
	 * Return the first part that may not give PostgreSQL's answer.
	 */
	@Nullable Doubt doubt() {
		return this.doubt;
	}

	/**
	 * Note the doubt of a rule. Its place may be in a respelled copy of a part.
	 */
	private void note(Context context, Place part) {
		note(context.firstDoubt(), part);
	}

	void note(@Nullable Doubt found, Place part) {
		if (this.doubt == null && found != null) {
			int offset = found.place().sql().equals(part.text()) ? found.place().start() : 0;
			this.doubt = new Doubt(found.problem(), part.part(part.start() + offset, part.end()), found.remedy());
		}
	}

	private static boolean isForeign(String sql, String respelled) {
		return !respelled.equals(sql) || DialectCalls.occurIn(sql);
	}

	/**
	 * Translate a CHECK or a generated column. Those of SQLite get exact decimals and the
	 * stored spellings of literals.
	 * @param column the generated column, or {@code null}
	 */
	String ofRow(Expression written, Table table, Table.@Nullable Column column) throws SQLException {
		String sql = Placeholders.numbered(written.place().text(), this.strict);
		checkTypes(sql, table);
		String exact = exact(context(Use.TABLE), sql, written.place(), table, column);
		if (exact != null) {
			return exact;
		}
		String foreign = foreign(context(Use.TABLE), sql, written.place(), scope(table.name(), RowType.of(table)),
				column);
		Expression expression = foreign.equals(sql) ? StatementParser.expression(sql) : null;
		if (expression == null) {
			return foreign;
		}
		Context context = context(Use.SQLITE_TABLE);
		Value value = new Expressions(context, scope(table.name(), decimalsAndSpellings(table))).of(expression);
		if (column != null && column.type().array() != null) {
			return ArrayValues.stored(context, value, column.type(), column.fullName());
		}
		boolean rounds = column != null && column.type().kind() == SqlType.Kind.INTEGER
				&& value.is(SqlType.Kind.DECIMAL);
		if (rounds && !this.strict) {
			context.doubt("A generated column of whole numbers keeps a fraction", expression.place(),
					"round the value");
		}
		String translated = (column != null && (column.type().kind() == SqlType.Kind.DECIMAL || rounds && this.strict)
				&& (value.is(SqlType.Kind.DECIMAL) || column.type().isWide()))
						? Coercions.stored(context, value, column.type(), column.fullName()) : value.sql();
		note(context, written.place());
		CaseFolding.warnOfGuards(translated);
		return context.slots().isEmpty()
				? new Splice(new Place(sql, 0, sql.length())).put(expression, translated).text() : sql;
	}

	/**
	 * Translate an expression that SQLite would calculate in another way. Programs
	 * without {@code strict} may rely on that way, so for them it is only a doubt.
	 * @return {@code null} if it is left to the other rules
	 */
	private @Nullable String exact(Context context, String sql, Place part, Table table, Table.@Nullable Column column)
			throws SQLException {
		String respelled = DialectRewriter.expression(sql);
		Expression expression = StatementParser.expression(respelled);
		Doubt difference = (expression != null) ? new StoredMeaning(table).in(expression) : null;
		boolean foreign = isForeign(sql, respelled);
		if (expression == null || difference == null
				|| foreign && expression.walk().stream().noneMatch(Expression.Like.class::isInstance)) {
			return null;
		}
		if (!this.strict) {
			note(difference, part);
			return null;
		}
		Value value = context
			.strictly(() -> new Expressions(context, scope(table.name(), RowType.of(table))).of(expression));
		return stored(context, value, part, column);
	}

	/**
	 * Warn of operands of the wrong type, as in {@code CHECK (made > 1900000000)}.
	 */
	private void checkTypes(String sql, Table table) throws SQLException {
		Expression expression = this.strict ? StatementParser.expression(DialectRewriter.expression(sql)) : null;
		if (expression != null) {
			context(Use.TABLE).analysis().add(expression, Namespace.of(RowType.of(table), table.name()));
		}
	}

	/**
	 * Without the node's functions, the comparison of two times would be a long text.
	 */
	private static RowType decimalsAndSpellings(Table table) {
		return RowType.of(table).only((type) -> !type.kind().isTemporal());
	}

	private static Scope scope(String name, RowType columns) {
		return new Scope(Namespace.of(columns, name));
	}

	/**
	 * Translate an expression if it has a spelling or a function of another database.
	 */
	private String foreign(Context context, String sql, Place part, Scope scope, Table.@Nullable Column column)
			throws SQLException {
		String respelled = DialectRewriter.expression(sql);
		Expression expression = isForeign(sql, respelled) ? StatementParser.expression(respelled) : null;
		if (expression == null) {
			return sql;
		}
		return stored(context, new Expressions(context, scope).orArray(expression), part, column);
	}

	private String stored(Context context, Value value, Place part, Table.@Nullable Column column) throws SQLException {
		String translated = (column != null) ? Coercions.stored(context, value, column.type(), column.fullName())
				: value.sql();
		note(context, part);
		return checked(context, translated);
	}

	private static String checked(Context context, String sql) throws SQLException {
		Intervals.requireNoneLeft(sql);
		CaseFolding.warnOfGuards(sql);
		if (!context.slots().isEmpty()) {
			throw Unsupported.of("The time zone of the application in a view, trigger, index or CHECK",
					"Calculate the time in the query");
		}
		return sql;
	}

	/**
	 * Translate a default. The driver adds one that is calculated to each INSERT as it
	 * was meant. If SQLite can't calculate it, other programs fail unless they give a
	 * value.
	 */
	String defaultValue(Expression value, Table.Column column) throws SQLException {
		String sql = value.place().text();
		if (value instanceof Expression.Literal literal) {
			// ADD COLUMN gives it to the rows that are there
			String converted = Coercions.stored(context(Use.LITERAL_DEFAULT), SqlLiterals.value(literal), column.type(),
					column.fullName());
			// 'now' is no constant, and each INSERT translates it
			return literal.value().strip().matches("(?i)now(\\(\\))?") ? sql : converted;
		}
		if (column.type().isWide() && value instanceof Expression.Unary sign
				&& sign.operand() instanceof Expression.Literal && Decimals.parse(sql) != null) {
			return Coercions.stored(context(Use.LITERAL_DEFAULT), SqlLiterals.text(sql), column.type(),
					column.fullName());
		}
		String meant = DialectRewriter.expression(sql);
		Expression array = (column.type().array() != null) ? StatementParser.expression(meant) : null;
		if (array != null) {
			Context context = new Context(Translator.forStoredSql(
					new ElementLabels(ArrayValues.type(Value.of(column)).labels()), Use.DEFAULT, this.strict));
			Value given = new Expressions(context, new Scope()).orArray(array);
			return "(" + ArrayValues.stored(context, given, column.type(), column.fullName()) + ")";
		}
		if (StoredDefault.original(sql) != null || !isForeign(sql, meant)) {
			return sql;
		}
		Expression expression = StatementParser.expression(meant);
		if (expression == null || SequenceCalls.isIn(meant)) {
			return meant;
		}
		// what no INSERT could use is refused now
		Intervals.requireNoneLeft(new Expressions(context(Use.INSERTED_DEFAULT), new Scope()).of(expression).sql());
		String portable = portableDefault(meant, value.place(), column);
		return (meant.contains("*/") || meant.contains("/*")) ? "(" + portable + ")"
				: StoredDefault.of(meant, portable);
	}

	private String portableDefault(String meant, Place part, Table.Column column) throws SQLException {
		try {
			String sql = foreign(context(Use.DEFAULT), meant, part, new Scope(), column);
			return PrintedSql.has(sql, "SELECT") ? meant : sql;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return meant;
		}
	}

	/**
	 * Return whether the translation of a view, an index or a trigger reads the schema.
	 */
	public static boolean needsTables(Parsed<Statement> parsed) {
		Statement tree = parsed.tree();
		return tree instanceof Definition.Trigger || parsed.sql().startsWith(WrittenView.WRITABLE)
				|| tree instanceof Statement.Index index && (index.unique() || index.where() != null
						|| index.terms().stream().anyMatch((term) -> IndexedExpressions.target(term) != null))
				|| (tree instanceof Statement.Derived || tree instanceof Statement.Index) && isForeign(parsed)
				|| tree instanceof Statement.Derived && WholeRow.mayOccurIn(parsed);
	}

	private static boolean isForeign(Parsed<Statement> parsed) {
		return !parsed.spellings().isEmpty() || DialectCalls.occurIn(parsed.sql());
	}

	/**
	 * Translate the definition of a view, an index or a trigger.
	 */
	String definition(String sql) throws SQLException {
		Parsed<Statement> parsed = StatementParser.read(sql);
		if (!needsTables(parsed)) {
			return sql;
		}
		if (parsed.tree() instanceof Definition.Trigger trigger) {
			return trigger(sql, trigger);
		}
		if (parsed.tree() instanceof Statement.Derived view && sql.startsWith(WrittenView.WRITABLE)) {
			return WritableView.definition(this.catalog, sql, view);
		}
		Parsed<Statement> respelled = DialectRewriter.of(parsed, this.catalog);
		Splice text = new Splice(new Place(respelled.sql(), 0, respelled.sql().length()));
		if (respelled.tree() instanceof Statement.Derived view) {
			// the statements that use a view have its doubts
			Context context = context(Use.VIEW);
			context.analysis().add(view, Namespace.empty());
			if (!isForeign(parsed) && !context.analysis().hasWholeRow()) {
				return sql;
			}
			String portable = TranslatedQuery.of(context, view.query(), new Scope())
				.write((index, value) -> DecimalSql.loose(context, value));
			text.put(view.query().place(), WrittenView.of(view.query().place().text(), checked(context, portable)));
		}
		else if (respelled.tree() instanceof Statement.Index index) {
			index(index, text);
		}
		return text.text();
	}

	/**
	 * Only a unique index can change an answer.
	 */
	private void index(Statement.Index index, Splice text) throws SQLException {
		Table table = this.catalog.table(null, index.table());
		if (table == null) {
			return;
		}
		List<Expression> calculated = new ArrayList<>();
		for (Term term : index.list()) {
			Table.Column column = term.isWholeColumn() ? table.column(term.name()) : null;
			if (column == null) {
				calculated.add(term.expression());
			}
			else if (index.unique()) {
				ArrayValues.requireOneSpelling(Value.of(column));
				note(JsonOperators.inKey(column, term.expression().place()), term.expression().place());
			}
		}
		for (Expression part : Stream.concat(calculated.stream(), Stream.ofNullable(index.where())).toList()) {
			if (part == index.where()) {
				checkTypes(part.place().text(), table);
			}
			this.doubt = (this.doubt != null) ? this.doubt : new StoredMeaning(table).booleanAsText(part);
			String cast = (index.unique() || part == index.where()) ? null
					: IndexedExpressions.ofCast(part, scope(table.name(), RowType.of(table)));
			text.put(part, (cast != null) ? cast : ofIndex(part, table, index.unique(), part == index.where()));
		}
		this.doubt = index.unique() ? this.doubt : null;
	}

	/**
	 * Return what an index stores for an expression with a foreign spelling, or
	 * {@code null} if no index can have it.
	 */
	public static @Nullable String asInIndex(Expression expression, Scope scope) {
		Value value = valueInIndex(expression, scope);
		return (value != null) ? value.sql() : null;
	}

	public static @Nullable Value valueInIndex(Expression expression, Scope scope) {
		if (SqlTokens.all(expression.place().text())
			.stream()
			.anyMatch((token) -> token.is("SELECT") || token.text().startsWith("?"))) {
			return null;
		}
		try {
			Context context = new Context(Translator.forStoredSql(NO_TABLES, Use.INDEX, false));
			Value value = new Expressions(context, scope).of(expression);
			return context.slots().isEmpty() ? value : null;
		}
		catch (SQLException ex) {
			return null;
		}
	}

	private String ofIndex(Expression expression, Table table, boolean unique, boolean isCondition)
			throws SQLException {
		String written = expression.place().text();
		Expression wide = ((unique || isCondition) && StoredDecimals.occurIn(expression, table))
				? StatementParser.expression(DialectRewriter.expression(written)) : null;
		if (wide != null) {
			Context context = context(Use.INDEX);
			Value value = new Expressions(context, scope(table.name(), RowType.of(table))).of(wide);
			return stored(context, value.isWide() ? value.withSql(DecimalTexts.trimmed(value.sql())) : value,
					expression.place(), null);
		}
		StoredMeaning meaning = new StoredMeaning(table);
		// what is translated as a whole gets its booleans that way
		boolean whole = isForeign(written, DialectRewriter.expression(written))
				|| unique && this.strict && meaning.in(expression) != null;
		String sql = whole ? written : meaning.withBooleans(expression);
		Place part = sql.equals(written) ? expression.place() : new Place(sql, 0, sql.length());
		String exact = unique ? exact(context(Use.INDEX), part.text(), part, table, null) : null;
		return (exact != null) ? exact : condition(context(Use.INDEX), part, scope(table.name(), RowType.of(table)));
	}

	/**
	 * Write the key and the condition of an upsert as the table's unique indexes have
	 * them, because the engine compares the texts.
	 */
	public static void putTarget(Splice text, Statement.Upsert upsert, Table table) throws SQLException {
		if (!putSortKeys(text, upsert, table)
				&& upsert.key().stream().allMatch((term) -> term instanceof Expression.Name)) {
			putNullsAsEqual(text, upsert.key(), table);
		}
		List<Expression> calculated = Stream
			.concat(upsert.key().stream().filter((term) -> !(term instanceof Expression.Name)),
					Stream.ofNullable(upsert.condition()))
			.toList();
		for (Expression part : calculated) {
			if (isInUniqueIndex(part, table)) {
				continue;
			}
			try {
				String sql = new StoredSql(NO_TABLES, true).ofIndex(part, table, true, part == upsert.condition());
				Expression stored = StatementParser.expression(sql);
				if (stored != null && isInUniqueIndex(stored, table)) {
					text.put(part, sql);
				}
			}
			catch (SQLException ex) {
				// no index has a translation of it, so the engine judges it as written
			}
		}
	}

	/**
	 * An index with NULLS NOT DISTINCT has two terms for each column.
	 */
	private static void putNullsAsEqual(Splice text, List<Expression> key, Table table) throws SQLException {
		Set<String> terms = new HashSet<>();
		List<String> pairs = new ArrayList<>();
		for (Expression column : key) {
			String missing = column.place().text() + " IS NULL";
			String value = "ifnull(" + column.place().text() + ", 0)";
			Expression wide = StoredDecimals.occurIn(column, table) ? StatementParser.expression(value) : null;
			value = (wide != null) ? new StoredSql(NO_TABLES, true).ofIndex(wide, table, true, false) : value;
			terms.addAll(List.of(Table.signature(missing), Table.signature(value)));
			pairs.add(missing + ", " + value);
		}
		if (table.indexes()
			.stream()
			.anyMatch((index) -> index.unique()
					&& index.terms().stream().map(Table::signature).collect(Collectors.toSet()).equals(terms))) {
			text.put(key, pairs);
		}
	}

	/**
	 * Only its sort index knows that 1.0 conflicts with 1.00, so {@code ON CONFLICT (a)}
	 * becomes {@code ON CONFLICT (key(a))}.
	 * @return whether the key has a unique sort index
	 */
	private static boolean putSortKeys(Splice text, Statement.Upsert upsert, Table table) {
		List<Expression.Name> names = upsert.key()
			.stream()
			.filter(Expression.Name.class::isInstance)
			.map(Expression.Name.class::cast)
			.toList();
		for (Statement.Index index : table.sortIndexes()) {
			List<String> terms = names.stream()
				.flatMap((name) -> index.terms()
					.stream()
					.filter((term) -> (term instanceof Expression.Name || term instanceof Expression.Case)
							&& term.uses(name.name()))
					.limit(1))
				.map((term) -> term.place().text())
				.toList();
			if (index.unique() && index.terms().size() == upsert.key().size() && terms.size() == names.size()
					&& (index.where() == null || upsert.condition() != null)) {
				text.put(names, terms);
				return true;
			}
		}
		return false;
	}

	private static boolean isInUniqueIndex(Expression part, Table table) {
		return table.indexes()
			.stream()
			.filter(Statement.Index::unique)
			.flatMap((index) -> Stream.concat(index.terms().stream(), Stream.ofNullable(index.where())))
			.map(Table::signature)
			.anyMatch(Table.signature(part)::equals);
	}

	private String trigger(String sql, Definition.Trigger trigger) throws SQLException {
		Splice text = new Splice(new Place(sql, 0, sql.length()));
		RowType row = WritableView.row(this.catalog, this.catalog.table(null, trigger.table().text()));
		Scope scope = new Scope(Namespace.of(row, "new", "old"));
		Expression when = trigger.when();
		if (when != null) {
			text.put(when, condition(context(Use.TRIGGER), when.place(), scope));
		}
		for (Place part : trigger.statements()) {
			Context context = context(Use.TRIGGER);
			Parsed<Statement> parsed = DialectRewriter.statement(part.text(), this.catalog);
			Splice translated = new Splice(new Place(parsed.sql(), 0, parsed.sql().length()));
			if (isForeign(part.text(), parsed.sql())) {
				new StatementTranslator(context, translated, scope).translate(parsed.tree());
				text.put(part, checked(context, translated.text()));
				note(context, part);
			}
			else {
				boolean needed = check(context, part,
						() -> new StatementTranslator(context, translated, scope).translate(parsed.tree()));
				if (needed || this.strict && context.firstDoubt() == null) {
					text.put(part, checked(context, translated.text()));
				}
			}
		}
		return text.text();
	}

	/**
	 * Translate an expression of an index or a trigger if it is foreign, and check it if
	 * not.
	 */
	private String condition(Context context, Place part, Scope scope) throws SQLException {
		String sql = part.text();
		if (isForeign(sql, DialectRewriter.expression(sql))) {
			return foreign(context, sql, part, scope, null);
		}
		Expression expression = StatementParser.expression(sql);
		if (expression != null) {
			boolean needed = check(context, part, () -> new Expressions(context, scope).of(expression));
			if (needed && context.target().runsOnWrites()
					|| context.isStrictTrigger() && context.firstDoubt() == null) {
				return stored(context, new Expressions(context, scope).of(expression), part, null);
			}
		}
		return sql;
	}

	/**
	 * Apply the rules to a part in the spelling of SQLite, and note their doubts. What a
	 * rule refuses is one too.
	 * @return whether the result must be stored even with a doubt, because SQLite would
	 * take wide decimals for texts
	 */
	private boolean check(Context context, Place part, Trial rules) throws SQLException {
		boolean needed = false;
		context.leaveAsWritten();
		try {
			rules.run();
			needed = context.wideDecimals() > 0 && context.slots().isEmpty();
		}
		catch (SQLException ex) {
			context.doubt("A query would be refused for this (" + ex.getMessage() + ")", part,
					"write it as a query would need it");
		}
		Doubt found = context.firstDoubt();
		if (found != null && context.hasArrays()) {
			// as it is written, it would run on their JSON
			throw SqlExceptions.state(found.problem() + ": " + found.remedy(), SqlState.NOT_SUPPORTED);
		}
		note(context, part);
		return needed;
	}

	private Context context(Use use) {
		boolean readsTables = use == Use.VIEW || use == Use.TRIGGER;
		return new Context(Translator.forStoredSql(readsTables ? this.catalog : NO_TABLES, use, this.strict));
	}

	@FunctionalInterface
	private interface Trial {

		void run() throws SQLException;

	}

	/**
	 * The catalog for a default such as {@code '{ok}'::mood[]}, whose cast can only name
	 * the enum of its column.
	 */
	private record ElementLabels(List<String> ofColumn) implements Translator.Catalog {

		@Override
		public @Nullable Table table(@Nullable String schema, String name) {
			return null;
		}

		@Override
		public List<String> labels(String type) {
			return this.ofColumn;
		}

	}

}
