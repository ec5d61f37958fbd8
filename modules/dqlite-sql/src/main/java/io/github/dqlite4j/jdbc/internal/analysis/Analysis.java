package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of one statement, kept beside its tree. Nodes count by identity: in
 * {@code SELECT a FROM t WHERE EXISTS (SELECT a FROM u)}, each {@code a} has its own
 * binding.
 */
public final class Analysis {

	private final Environment environment;

	private final Map<Expression, Facts> facts = new IdentityHashMap<>();

	private final Map<Expression, Binding> bindings = new IdentityHashMap<>();

	/**
	 * What was found for queries, their parts, sources and writes.
	 */
	private final Map<Object, Object> clauses = new IdentityHashMap<>();

	private final QueryAnalyzer queries;

	private final TypeCheck types = new TypeCheck(this);

	private final ZonedSeries series = new ZonedSeries(this);

	private final MeaningCheck meanings = new MeaningCheck(this);

	private final Map<String, String> errorsOfViews = new TreeMap<>();

	/**
	 * The stored view whose query is being analyzed.
	 */
	private @Nullable String view;

	private boolean checked = true;

	private boolean usesLabels;

	/**
	 * Create an analysis that has seen no node yet.
	 */
	public Analysis(Environment environment) {
		this.environment = environment;
		this.queries = new QueryAnalyzer(this);
	}

	/**
	 * Analyze a query or a write, with the views that it reads. Nothing happens if it is
	 * known already.
	 * @param outer has the rows of a trigger, and is otherwise empty
	 */
	public void add(Statement statement, Namespace outer) throws SQLException {
		if (!this.clauses.containsKey(statement)) {
			this.queries.statement(statement, outer);
		}
	}

	/**
	 * Analyze an expression from outside the statement, such as a default or a CHECK. It
	 * is stored already, so it is not checked. Nothing happens if it is known already.
	 */
	public void add(Expression expression, Namespace names) throws SQLException {
		if (!this.facts.containsKey(expression)) {
			boolean before = this.checked;
			this.checked = false;
			this.queries.expressions().analyze(expression, names);
			this.checked = before;
		}
	}

	/**
	 * Analyze a condition of a new definition.
	 */
	public void addCondition(Expression condition, Namespace names) throws SQLException {
		this.queries.expressions().condition(condition, names);
	}

	/**
	 * Analyze an expression of a new definition.
	 * @param column the column that gets its value, if any
	 */
	public void addValue(Expression value, Table.@Nullable Column column, Namespace names) throws SQLException {
		this.queries.expressions().analyze(value, names);
		this.types.store(column, ResultTerm.of(value));
	}

	/**
	 * Analyze the query of a stored view. It must stay readable, so its errors are only
	 * {@linkplain #errorsOfViews() noted}.
	 */
	public OfQuery addStoredView(String name, Query query) throws SQLException {
		String outer = this.view;
		this.view = name;
		OfQuery result = this.queries.query(query, Namespace.empty());
		this.view = outer;
		return result;
	}

	/**
	 * Return the message of the first error in each stored view that has one, by its
	 * name.
	 */
	public Map<String, String> errorsOfViews() {
		return this.errorsOfViews;
	}

	/**
	 * Report what PostgreSQL would refuse.
	 */
	void refuse(SQLException error) throws SQLException {
		if (!isChecked()) {
			return;
		}
		if (this.view == null) {
			throw error;
		}
		this.errorsOfViews.putIfAbsent(this.view, String.valueOf(error.getMessage()));
	}

	/**
	 * Return all expressions so far, each after its operands. Those of views are among
	 * them.
	 */
	public List<Expression> expressions() {
		return this.queries.expressions().visited();
	}

	/**
	 * Return the queries, parts or writes of some class so far, in any order.
	 */
	public <T> List<T> clauses(Class<T> type) {
		return this.clauses.keySet().stream().filter(type::isInstance).map(type::cast).toList();
	}

	/**
	 * Return what is known of an expression.
	 */
	public Facts of(Expression expression) {
		return this.facts.getOrDefault(expression, Facts.UNKNOWN);
	}

	/**
	 * Return what a name refers to, or a position in GROUP BY or ORDER BY.
	 */
	public Binding binding(Expression name) {
		return this.bindings.getOrDefault(name, Binding.Unresolved.MISSING);
	}

	/**
	 * Return what is known of a query.
	 */
	public OfQuery of(Query query) {
		return get(query, OfQuery.class);
	}

	/**
	 * Return what is known of a SELECT.
	 */
	public OfSelect of(Query.Select select) {
		return get(select, OfSelect.class);
	}

	/**
	 * Return what is known of a source in FROM.
	 */
	public OfSource of(Query.Source source) {
		return get(source, OfSource.class);
	}

	/**
	 * Return the namespaces of an INSERT, UPDATE or DELETE.
	 */
	public OfWrite ofWrite(Statement write) {
		return get(write, OfWrite.class);
	}

	private <T> T get(Object node, Class<T> type) {
		return type.cast(Objects.requireNonNull(this.clauses.get(node), "The node was not analyzed"));
	}

	/**
	 * Return the check of the operands.
	 */
	public TypeCheck types() {
		return this.types;
	}

	/**
	 * Return the series of dates that have a zone.
	 */
	public ZonedSeries series() {
		return this.series;
	}

	/**
	 * Return whether a table stands for its row anywhere, as in {@code count(t.*)}.
	 */
	public boolean hasWholeRow() {
		return this.bindings.containsValue(Binding.Unresolved.WHOLE_ROW);
	}

	/**
	 * Return whether a calculated column without an alias is referred to by its label, as
	 * in {@code SELECT count(*) … ORDER BY count}.
	 */
	public boolean usesLabels() {
		return this.usesLabels;
	}

	MeaningCheck meanings() {
		return this.meanings;
	}

	void noteLabel() {
		this.usesLabels = true;
	}

	/**
	 * Return whether to report what PostgreSQL would refuse in the current part.
	 */
	boolean isChecked() {
		return this.checked && this.environment.checksStatement();
	}

	void setChecked(boolean checked) {
		this.checked = checked;
	}

	Environment environment() {
		return this.environment;
	}

	boolean has(Query query) {
		return this.clauses.containsKey(query);
	}

	void put(Expression expression, Facts found) {
		this.facts.put(expression, found);
	}

	void bind(Expression name, Binding binding) {
		this.bindings.put(name, binding);
		if (name instanceof Expression.Name written && binding instanceof Binding.Column column
				&& column.isCalledByLabel(written)) {
			noteLabel();
		}
	}

	void putClause(Object node, Record found) {
		this.clauses.put(node, found);
	}

	/**
	 * A query.
	 *
	 * @param names has the tables of its WITH
	 * @param row its result columns
	 * @param traits those that it passes on to an expression around it
	 */
	public record OfQuery(Namespace names, RowType row, Set<Facts.Trait> traits) {
	}

	/**
	 * A SELECT.
	 *
	 * @param names has its tables and aliases
	 * @param setReturning the call of a function such as {@code unnest} in its columns
	 * @param expandsUngrouped whether that call uses a column that GROUP BY lacks
	 */
	public record OfSelect(Namespace names, Expression.@Nullable Call setReturning, boolean expandsUngrouped) {
	}

	/**
	 * A source.
	 *
	 * @param names the namespace of the FROM that lists it
	 * @param row its columns; unknown for joins in parentheses
	 * @param join how it meets the sources before it
	 */
	public record OfSource(Namespace names, RowType row, JoinedTables.Join join) {
	}

	/**
	 * A write.
	 *
	 * @param outer has the tables of its WITH
	 * @param target the namespace of SET and WHERE
	 * @param returning that of RETURNING
	 */
	public record OfWrite(Namespace outer, Namespace target, Namespace returning) {
	}

}
