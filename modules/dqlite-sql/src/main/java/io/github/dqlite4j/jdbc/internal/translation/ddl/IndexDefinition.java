package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.WrittenIndex;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Term;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target.Part;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.json.JsonKeys;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.IndexEntries;
import io.github.dqlite4j.jdbc.internal.translation.queries.IndexedExpressions;
import io.github.dqlite4j.jdbc.internal.translation.stored.PlainIndexSql;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;
import io.github.dqlite4j.jdbc.internal.translation.text.TextOrder;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates the terms and the condition of one CREATE INDEX like the expressions of a
 * statement, and keeps their originals.
 * <p>
 * {@code (lower(name))} becomes
 * <code>(/&#42; means … lower(name) &#42;/ (dqlite_lower(name)) COLLATE dqlite_unicode)</code>.
 * <p>
 * Only a unique index can change an answer. Any other one may hold less than it was asked
 * for, and so is refused only for what PostgreSQL refuses.
 */
public final class IndexDefinition {

	/**
	 * What a statement begins with whose index must do without our functions. SQLite does
	 * not store this part.
	 */
	public static final String PLAIN = "CREATE /* plain */ ";

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private final StoredSql stored;

	private final Statement.Index index;

	private final Table table;

	private final boolean plain;

	private IndexDefinition(StoredSql stored, Statement.Index index, Table table, boolean plain) {
		this.stored = stored;
		this.index = index;
		this.table = table;
		this.plain = plain;
	}

	/**
	 * Return the text to store.
	 * @param definition as it was written or stored
	 */
	static String translate(String definition, Catalog catalog, StoredSql stored) throws SQLException {
		String written = WrittenIndex.of(definition);
		Statement.Index index = Statement.Index.parse(written);
		Table table = catalog.table(null, index.table());
		if (table == null) {
			// the engine names it
			return DialectRewriter.statement(written, catalog).sql();
		}
		DefinitionCheck check = new DefinitionCheck(catalog);
		check.check(index);
		if (check.exists(index) && index.written().conditional()) {
			// a script may repeat at each start what an earlier release has accepted
			return DialectRewriter.statement(written, catalog).sql();
		}
		boolean plain = definition.startsWith(PLAIN) || !stored.context(Part.INDEX).backend().hasTextFunctions();
		return new IndexDefinition(stored, index, table, plain).text(written);
	}

	private String text(String written) throws SQLException {
		Splice text = new Splice(new Place(written, 0, written.length()));
		List<Expression> parts = new ArrayList<>();
		for (Expression part : WrittenIndex.parts(this.index)) {
			parts.add(Objects
				.requireNonNullElse(StatementParser.expression(DialectRewriter.expression(part.place().text())), part));
		}
		for (int i = 0; i < this.index.list().size(); i++) {
			Term term = this.index.list().get(i);
			Table.Column column = term.isWholeColumn() ? this.table.column(term.name()) : null;
			put(text, term.expression(), (column != null) ? column(text, column, term)
					: translated(term.expression(), parts.get(i), WrittenIndex.withEqualNulls(parts, i)));
		}
		Expression where = this.index.where();
		if (where != null) {
			put(text, where, translated(where, parts.getLast(), null));
		}
		if (!this.index.unique()) {
			this.stored.forgetDoubt();
		}
		return text.text();
	}

	/**
	 * Put the translation of a part in its place, unless it could go stale.
	 */
	private void put(Splice text, Expression part, String sql) throws SQLException {
		String unstable = UnstableAnswers.in(sql, this.table);
		if (unstable != null && this.index.unique()) {
			throw Unsupported.of("A unique index with " + unstable + ", whose last digit may differ between nodes,",
					"Index a STORED generated column instead");
		}
		String original = part.place().text();
		if (unstable != null) {
			text.put(part, StoredExpression.of(original, leftOut(part)));
		}
		else if (!sql.equals(original)) {
			// without a comment, it is an old index, which a conversion translates
			text.put(part, this.plain ? sql : StoredExpression.of(original, sql));
		}
	}

	private String column(Splice text, Table.Column column, Term term) throws SQLException {
		Place place = term.expression().place();
		if (this.index.unique()) {
			ArrayValues.requireOneSpelling(Value.of(column));
			this.stored.note(JsonKeys.put(text, term, this.table), place);
		}
		return place.text();
	}

	/**
	 * Return what stands for a part that the index can't hold. It is NULL, and only names
	 * the columns so that it follows their changes.
	 */
	private String leftOut(Expression part) throws SQLException {
		logger.warn("The index {} on {} can't hold {}, so queries with that read more rows", this.index.name(),
				this.index.table(), Place.shown(part.place().text()));
		Set<String> words = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		SqlTokens.all(DialectRewriter.expression(part.place().text()))
			.stream()
			.filter((token) -> token.type() != SqlToken.Type.LITERAL)
			.forEach((token) -> words.add(token.name()));
		return this.table.columns()
			.stream()
			.filter((column) -> words.contains(column.name()))
			.map((column) -> Quoting.identifier(column.name()) + ", ")
			.collect(Collectors.joining("", "CASE WHEN 0 THEN coalesce(", "NULL, NULL) END"));
	}

	/**
	 * Translate a term or the condition.
	 * @param part the same without foreign spellings
	 * @param nullable the value, if the term makes its NULLs equal
	 */
	private String translated(Expression written, Expression part, @Nullable Expression nullable) throws SQLException {
		boolean isCondition = written == this.index.where();
		if (this.plain) {
			return bySqliteRules(part, isCondition);
		}
		if (part instanceof Expression.Unread) {
			throw SqlErrors.syntax("The driver does not understand the expression " + Place.shown(part.place().text())
					+ " of an index. Correct its syntax", SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		try {
			Context context = this.stored.context(Part.INDEX, this.table);
			String sql = isCondition ? condition(context, part)
					: (nullable != null) ? withEqualNulls(context, part, nullable) : term(context, part);
			return this.stored.finished(context, sql, written.place());
		}
		catch (SQLFeatureNotSupportedException ex) {
			if (this.index.unique()
					|| SqlTokens.all(written.place().text()).stream().anyMatch((word) -> word.is("SELECT"))) {
				throw ex;
			}
			return leftOut(written);
		}
	}

	private String term(Context context, Expression term) throws SQLException {
		Value value = value(context, term);
		String sql = IndexEntries.term(context, value);
		TextOrder order = new TextOrder(context);
		return value.is(Kind.TEXT) ? order.apply(order.collation(List.of(term), List.of(value)), sql) : sql;
	}

	/**
	 * An index takes no collation from inside {@code ifnull}.
	 */
	private String withEqualNulls(Context context, Expression term, Expression nullable) throws SQLException {
		Value value = value(context, nullable);
		// as in any other key, the stored spelling of a time counts
		String sql = new Splice(term.place())
			.put(nullable,
					(value.column() != null || value.is(Form.DIGITS)) ? value.sql() : IndexEntries.term(context, value))
			.text();
		String collation = context.analysis().of(nullable).collation();
		return value.is(Form.DIGITS) ? DecimalSql.collated(context, sql)
				: CitextColumn.ignoresCase(collation) ? sql + " COLLATE " + collation : sql;
	}

	/**
	 * A boolean beside a text keeps the rows that have stored this text.
	 */
	private String condition(Context context, Expression condition) throws SQLException {
		Splice text = new Splice(condition.place());
		for (Expression test : condition.connectedBy("AND")) {
			String sql = DecimalSql.number(context, value(context, test));
			text.put(test, (IndexEntries.besideText(context, test) == Kind.BOOLEAN) ? bySqliteRules(test, true) : sql);
		}
		return text.text();
	}

	private Value value(Context context, Expression expression) throws SQLException {
		Value value = new Expressions(context, StoredSql.scope(this.table)).orArray(expression);
		if (value.origin().has(Facts.Trait.VOLATILE)) {
			throw SqlErrors.syntax(
					"The expression " + Place.shown(expression.place().text())
							+ " of an index is not immutable. Store its value in a column",
					SqlState.INVALID_OBJECT_DEFINITION);
		}
		return value;
	}

	/**
	 * Translate a part for an engine that has only the functions of SQLite. Queries check
	 * what they find in it.
	 */
	private String bySqliteRules(Expression part, boolean isCondition) throws SQLException {
		String cast = (this.index.unique() || isCondition) ? null
				: IndexedExpressions.ofCast(part, StoredSql.scope(this.table));
		return (cast != null) ? cast
				: new PlainIndexSql(this.stored, this.table).of(part, this.index.unique(), isCondition);
	}

}
