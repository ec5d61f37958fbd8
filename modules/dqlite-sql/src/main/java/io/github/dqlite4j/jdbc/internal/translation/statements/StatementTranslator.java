package io.github.dqlite4j.jdbc.internal.translation.statements;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arrays.ArrayValues;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.model.EnumOrder;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinKeys;
import io.github.dqlite4j.jdbc.internal.translation.queries.RowLimit;
import io.github.dqlite4j.jdbc.internal.translation.queries.SelectList;
import io.github.dqlite4j.jdbc.internal.translation.queries.Sources;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.queries.WritableView;
import io.github.dqlite4j.jdbc.internal.translation.spellings.KeyLookups;
import io.github.dqlite4j.jdbc.internal.translation.text.CharValues;
import io.github.dqlite4j.jdbc.internal.translation.text.JsonbTexts;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.writes.Assignments;
import io.github.dqlite4j.jdbc.internal.translation.writes.InsertRows;
import io.github.dqlite4j.jdbc.internal.translation.writes.OwnCascades;
import io.github.dqlite4j.jdbc.internal.translation.writes.OwnChanges;
import io.github.dqlite4j.jdbc.internal.translation.writes.UpsertTargets;

/**
 * Translates a query or a write.
 */
public final class StatementTranslator {

	private final Context context;

	private final Splice text;

	private final Scope outermost;

	private @Nullable CreateTableAs copy;

	private @Nullable KeyLookups keyLookups;

	private boolean cascadesToOwnRows;

	/**
	 * Create the translation.
	 * @param outermost has the rows of a trigger, and is otherwise empty
	 */
	public StatementTranslator(Context context, Splice text, Scope outermost) {
		this.outermost = outermost;
		this.context = context;
		this.text = text;
	}

	/**
	 * Put the translation into the text.
	 * @return the types that the result columns are read as, where the engine can't tell
	 * them
	 */
	public List<ResultColumn> translate(Statement statement) throws SQLException {
		this.context.analysis().add(statement, this.outermost.names());
		if (statement instanceof Query query) {
			return query(query);
		}
		if (statement instanceof Statement.Derived table && !table.view()) {
			TranslatedQuery rows = TranslatedQuery.of(this.context, table.query(), this.outermost);
			CreateTableAs copy = CreateTableAs.of(this.context, table, rows);
			this.copy = copy;
			this.text.put(table.query().place(), rows.write((index, value) -> (copy != null)
					? copy.stored(this.context, index, value) : CreateTableAs.untyped(this.context, value)));
		}
		if (statement instanceof Statement.Insert insert) {
			return insert(insert);
		}
		if (statement instanceof Statement.Change change) {
			return change(change);
		}
		return new ArrayList<>();
	}

	/**
	 * Return the steps for a translated {@code CREATE TABLE … AS}, if it needs any.
	 */
	public @Nullable CreateTableAs copy() {
		return this.copy;
	}

	/**
	 * Return the lookups of a translated INSERT of one row, if it has any.
	 */
	public @Nullable KeyLookups keyLookups() {
		return this.keyLookups;
	}

	/**
	 * Return whether it was a DELETE that {@link OwnCascades} affect.
	 */
	public boolean cascadesToOwnRows() {
		return this.cascadesToOwnRows;
	}

	private List<ResultColumn> query(Query query) throws SQLException {
		SequenceUses sequences = this.context.sequences();
		sequences.useMain(query, true);
		TranslatedQuery rows = TranslatedQuery.of(this.context, query, this.outermost);
		String sql = rows.write(this::deliver);
		this.text.put(query.place(), sql);
		if (sequences.needsQuery() && query.parts().get(0) instanceof Query.Select select) {
			sequences.count("", sql);
			sequences.surround(rows.written(query.place().start(), select.items().get(0).place().start()),
					rows.written(select.items().get(select.items().size() - 1).place().end(), query.place().end()));
		}
		return types(rows.firstValues(), rows.relation(), query);
	}

	private String deliver(int index, Value value) throws SQLException {
		EarlierCtes parts = this.context.earlierParts();
		if (parts != null && parts.keepsRows()) {
			return value.is(Form.NOW) ? ClockSql.now(this.context) : value.sql();
		}
		String interval = (index >= 0) ? Intervals.written(this.context, value, Interval::text) : null;
		if (interval != null) {
			return interval;
		}
		if (CharValues.result(value) instanceof String padded) {
			return padded;
		}
		if (value.is(Form.ROW) && value.inner() != null) {
			return value.inner().sql();
		}
		if (value.is(Kind.ARRAY) && index < 0) {
			throw Unsupported.of("An array beside a * of unknown columns", "List the columns");
		}
		if (value.is(Form.DIGITS) && (index < 0 || !value.is(Kind.DECIMAL))) {
			return value.soft() ? "CAST(" + value.sql() + " AS REAL)" : DecimalSql.loose(this.context, value);
		}
		return value.is(Form.NOW) ? ClockSql.now(this.context) : value.sql();
	}

	private List<ResultColumn> types(List<Value> values, Relation relation, @Nullable Query query) throws SQLException {
		boolean onePart = query == null
				|| query.parts().size() == 1 && query.parts().getFirst() instanceof Query.Select;
		EarlierCtes parts = this.context.earlierParts();
		if (parts != null) {
			parts.returns(this.context, relation, query);
		}
		List<ResultColumn> types = new ArrayList<>();
		for (Value value : relation.complete() ? values : List.<Value>of()) {
			// a plus before a column asks for its stored value
			boolean exact = !(value.origin().node() instanceof Expression.Unary sign && sign.operator().equals("+")
					&& sign.operand() instanceof Expression.Name);
			boolean time = value.is(Kind.INSTANT) || value.kind().isTemporal() && value.column() != null;
			boolean calculated = exact && (value.kind().isTemporal() || value.is(Kind.BOOLEAN));
			boolean typed = value.is(Kind.DECIMAL) || time || calculated
					|| exact && (value.is(Kind.UUID) || value.isInt())
					|| (value.is(Kind.BOOLEAN) || value.isBigint()) && StoredRows.has(value)
					|| value.isInt() && this.context.findings().has(Feature.LATERAL);
			SqlType type = value.is(Kind.ARRAY) ? ArrayValues.type(value).sqlType() : typed ? value.type() : null;
			boolean local = value.is(Kind.INSTANT);
			Relation.Output output = relation.columns().get(types.size());
			types.add(new ResultColumn(type, value.kind().isTemporal(), local, value.interval() != null,
					exact && JsonbTexts.lacksForm(value) && value.column() == null && value.known() == null,
					output.name(), output.label(), resultType(value, output.label(), onePart),
					this.context.timeRules().of(value)));
		}
		return types;
	}

	private ResultType resultType(Value value, @Nullable String label, boolean onePart) throws SQLException {
		SqlType type = value.is(Kind.ARRAY) ? ArrayValues.type(value).sqlType()
				: (value.interval() != null) ? SqlType.of(Kind.INTERVAL) : value.type();
		Table.Column column = value.column();
		EnumOrder order = EnumOrder.forSorting(value);
		return new ResultType(type, (column != null) ? column.declaredType() : "",
				(order != null) ? order.labels() : List.of(), label,
				Reals.isReal(value) || onePart && SinglePrecision.has(value, this.context.analysis()));
	}

	private List<ResultColumn> insert(Statement.Insert insert) throws SQLException {
		Analysis.OfWrite names = this.context.analysis().ofWrite(insert);
		Scope outer = new Sources(this.context, this.text).with(insert.with(), names.outer(), this.outermost);
		OwnChanges changes = new OwnChanges(this.context, this.text, insert.target());
		Table table = this.context.table(insert.target().schema(), insert.target().name());
		Statement.Upsert checked = changes.checkedKey(insert);
		Query query = insert.query();
		InsertRows inserts = new InsertRows(this.context, this.text, insert,
				WritableView.typed(this.context::table, table), outer);
		inserts.translate();
		this.keyLookups = inserts.keyLookups();
		if (table != null) {
			for (Statement.Upsert upsert : insert.upserts()) {
				UpsertTargets.put(this.context, this.text, upsert, table);
			}
		}
		if (checked != null && query != null && table != null && !inserts.columns().isEmpty()) {
			String condition = (checked.condition() != null) ? this.text.text(checked.condition().place()) : null;
			this.text.wrap(query.place(),
					(rows) -> changes.withoutRepeatedKey(rows, inserts.columns(), checked, condition, table));
		}
		String name = insert.target().aliasOrName();
		Scope scope = outer.enter(names.target());
		for (Statement.Upsert upsert : insert.upserts()) {
			int mark = changes.mark();
			new Assignments(this.context, table).put(this.text, upsert.assignments(), name, scope);
			new Expressions(this.context, scope).put(this.text, upsert.where());
			changes.inUpsert(insert, upsert, mark);
		}
		return returning(insert.returning(), outer.enter(names.returning()), changes);
	}

	private List<ResultColumn> change(Statement.Change change) throws SQLException {
		Sources sources = new Sources(this.context, this.text);
		Analysis.OfWrite names = this.context.analysis().ofWrite(change);
		Scope outer = sources.with(change.with(), names.outer(), this.outermost);
		OwnChanges changes = new OwnChanges(this.context, this.text, change.target());
		Table table = this.context.table(change.target().schema(), change.target().name());
		WritableView.check(this.context, change.target(), table);
		String name = change.target().aliasOrName();
		Scope scope = outer.enter(names.target());
		sources.from(change.from(), scope);
		JoinKeys.put(this.context, this.text, scope, change.from(), change.where(), List.of());
		boolean plain = change.from().sources().isEmpty() && change.order().isEmpty() && table != null
				&& table.hasRowid() && table.view() == null;
		this.context.sequences().useNumbering(plain ? () -> "dqlite_numbers.dqlite_number" : null);
		int mark = changes.mark();
		new Assignments(this.context, WritableView.typed(this.context::table, table)).put(this.text,
				change.assignments(), name, scope);
		changes.inSet(change, mark);
		this.context.sequences().stopNumbering();
		Expressions expressions = new Expressions(this.context, scope);
		if (this.context.sequences().needsQuery()) {
			joinNumbers(change, expressions);
		}
		else {
			expressions.putFilter(this.text, change.where());
		}
		expressions.putOrder(this.text, change.order());
		RowLimit.put(this.context, this.text, change, outer);
		new SemanticDifferences(this.context).inReturning(change);
		if (table != null && change.assignments().isEmpty()) {
			this.cascadesToOwnRows = OwnCascades.affect(this.context, change, table);
		}
		return returning(change.returning(), outer.enter(names.returning()), changes);
	}

	/**
	 * Join the rows of an UPDATE with their numbers, for {@code nextval}.
	 */
	private void joinNumbers(Statement.Change change, Expressions expressions) throws SQLException {
		Expression where = change.where();
		String name = Quoting.identifier(change.target().aliasOrName());
		String rows = "SELECT _rowid_ AS dqlite_row, row_number() OVER (ORDER BY _rowid_) AS dqlite_number FROM "
				+ change.target().place().text() + " AS " + name
				+ ((where != null) ? " WHERE " + expressions.filter(where) : "");
		Place last = change.assignments().get(change.assignments().size() - 1).value().place();
		this.text.put(new Place(last.sql(), last.end(), (where != null) ? where.place().end() : last.end()),
				" FROM (" + rows + ") AS dqlite_numbers WHERE dqlite_numbers.dqlite_row = " + name + "._rowid_");
		this.context.sequences().count(Sources.clause(this.text, change.with()), rows);
	}

	private List<ResultColumn> returning(List<Query.Item> items, Scope scope, OwnChanges changes) throws SQLException {
		int mark = changes.mark();

		SelectList results = new SelectList(new Expressions(this.context, scope), scope, items, true);
		changes.inReturning(items, mark);
		results.write(this.text, this::deliver);
		return types(results.values(), results.relation(), null);
	}

}
