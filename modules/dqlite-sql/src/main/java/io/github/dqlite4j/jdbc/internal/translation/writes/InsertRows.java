package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.SqliteTimeFunctions;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.calls.SequenceCalls;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.SequenceUses;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.queries.Expressions;
import io.github.dqlite4j.jdbc.internal.translation.queries.Sources;
import io.github.dqlite4j.jdbc.internal.translation.queries.TranslatedQuery;
import io.github.dqlite4j.jdbc.internal.translation.spellings.KeptSpellings;
import io.github.dqlite4j.jdbc.internal.translation.spellings.KeyLookups;

/**
 * Translates the rows of an INSERT, and adds the defaults that the engine would store in
 * another form.
 * <p>
 * If {@code made} has the default {@code now()}, {@code INSERT INTO d (k) VALUES ('1')}
 * becomes
 * {@code INSERT INTO d (k, `made`) VALUES ('1', dqlite_convert(… dqlite_now() …))}.
 */
public final class InsertRows {

	private static final String FOR_EACH_ROW = "";

	private final Context context;

	private final Splice text;

	private final Statement.Insert insert;

	private final @Nullable Table table;

	private final Scope scope;

	private final Assignments assignments;

	private final UniqueIgnoringCase unique;

	private final SearchingTriggers searches;

	private final TimeTriggerColumns times;

	private final List<String> names = new ArrayList<>();

	private final Map<Table.Column, String> defaults = new LinkedHashMap<>();

	/**
	 * The other spellings of the added defaults.
	 */
	private Map<String, List<String>> defaultNotes = Map.of();

	private @Nullable KeyLookups keyLookups;

	public InsertRows(Context context, Splice text, Statement.Insert insert, @Nullable Table table, Scope scope) {
		this.context = context;
		this.text = text;
		this.insert = insert;
		this.table = table;
		this.scope = scope;
		this.assignments = new Assignments(context, table);
		this.unique = new UniqueIgnoringCase(context, table);
		this.searches = new SearchingTriggers(context, table, "INSERT");
		this.times = new TimeTriggerColumns(context, table);
	}

	public void translate() throws SQLException {
		Query query = this.insert.query();
		List<Expression.Group> rows = (query != null && query.with().isEmpty() && query.parts().size() == 1
				&& query.parts().get(0) instanceof Query.Values values) ? values.rows() : List.of();
		BitSet generated = generatedPositions(rows);
		this.names.addAll(without(generated, this.insert.columns()));
		Place list = this.insert.names();
		for (Table.Column column : (this.table != null) ? this.table.columns() : List.<Table.Column>of()) {
			if (list == null && !column.generated()) {
				this.names.add(column.name());
			}
			else if (!column.generated() && this.names.stream().noneMatch(column.name()::equalsIgnoreCase)) {
				addDefault(column);
				addTime(column);
			}
		}
		requireWritable(rows, generated);
		String added = this.defaults.keySet()
			.stream()
			.map((column) -> Quoting.identifier(column.name()))
			.collect(Collectors.joining(", "));
		if (list != null && !generated.isEmpty()) {
			this.text.put(list, this.names.stream().map(Quoting::identifier).collect(Collectors.joining(", ")));
		}
		this.context.sequences().useNumbering(SequenceUses.ONCE);
		this.defaultNotes = this.assignments.spellings().takeNotes();
		this.assignments.spellings().warnOfComparedTexts(allNames());
		if (list != null && !this.defaults.isEmpty()) {
			this.text.put((query != null) ? list.behind() : list, (query != null) ? ", " + added
					: "(" + added + ") VALUES (" + String.join(", ", adopted(row(List.of(), -1))) + ")");
		}
		if (query != null && !rows.isEmpty()) {
			values(query, rows, generated);
		}
		if (query != null && rows.isEmpty()) {
			select(query);
		}
		this.context.sequences().stopNumbering();
	}

	/**
	 * Refuse values for an identity that is GENERATED ALWAYS.
	 * @param rows those of VALUES; none for another query
	 */
	private void requireWritable(List<Expression.Group> rows, BitSet generated) throws SQLException {
		for (int i = 0; !this.insert.overrides() && i < this.names.size(); i++) {
			int index = i;
			if (rows.isEmpty() || rows.stream()
				.map((row) -> without(generated, row.items()))
				.anyMatch((items) -> index < items.size() && !Assignments.isDefault(items.get(index)))) {
				this.assignments.requireWritable(column(i), "Leave it out, write OVERRIDING SYSTEM VALUE");
			}
		}
	}

	/**
	 * Return the columns that the translated rows have values for.
	 */
	public List<String> columns() {
		List<String> columns = new ArrayList<>(this.names);
		this.defaults.keySet().forEach((column) -> columns.add(column.name()));
		return columns;
	}

	/**
	 * Return where all rows have DEFAULT for a generated column, which the engine must
	 * not be given.
	 */
	private BitSet generatedPositions(List<Expression.Group> rows) {
		BitSet positions = new BitSet();
		if (this.table == null || rows.isEmpty()) {
			return positions;
		}
		List<String> written = (this.insert.names() != null) ? this.insert.columns()
				: this.table.columns().stream().map(Table.Column::name).toList();
		for (int i = 0; i < written.size(); i++) {
			int index = i;
			Table.Column column = this.table.column(written.get(i));
			positions.set(i, column != null && column.generated() && rows.stream()
				.allMatch((row) -> index < row.items().size() && Assignments.isDefault(row.items().get(index))));
		}
		boolean nothingLeft = rows.stream().anyMatch((row) -> row.items().size() == positions.cardinality());
		return nothingLeft ? new BitSet() : positions;
	}

	private static <T> List<T> without(BitSet positions, List<T> all) {
		return positions.isEmpty() ? all
				: IntStream.range(0, all.size()).filter((i) -> !positions.get(i)).mapToObj(all::get).toList();
	}

	/**
	 * Remove values from a row, each with one comma.
	 */
	private void remove(BitSet positions, List<Expression> items) {
		positions.stream().forEach((i) -> {
			Place item = items.get(i).place();
			boolean leading = i < positions.nextClearBit(0);
			this.text.put(leading ? new Place(item.sql(), item.start(), items.get(i + 1).place().start())
					: new Place(item.sql(), items.get(i - 1).place().end(), item.end()), "");
		});
	}

	private void addDefault(Table.Column column) throws SQLException {
		String written = column.defaultValue();
		boolean needed = this.assignments.needsValue(column) && this.table != null && !this.table.isNumbered(column);
		if (written == null && needed) {
			throw Slot.nullInKey(column.fullName());
		}
		// the engine ignores the default of the rowid
		boolean ignored = needed && this.assignments.isRowId(column);
		if (written == null || this.context.isStored() && !ignored) {
			generates(column, false);
			return;
		}
		if (ignored || SequenceCalls.isIn(written)) {
			this.defaults.put(column, FOR_EACH_ROW);
			generates(column, true);
			return;
		}
		Value value = this.assignments.defaultValue(column);
		if (value == null) {
			return;
		}
		boolean foreign = DialectCalls.occurIn(DialectRewriter.expression(written));
		generates(column, foreign && value.known() == null);
		boolean clock = value.kind().isTemporal() && !value.is(Form.SPELLED) && column.type().kind().isTemporal();
		if (value.known() != null || clock || foreign || column.type().isWide() || column.type().form().hasFunction()
				|| isConstant(value)) {
			String sql = this.assignments.sql(column, value);
			if (!sql.equals(written) || this.assignments.spellings().concerns(column, value)) {
				this.defaults.put(column, sql);
			}
		}
	}

	/**
	 * Return whether a default is a calculation such as {@code 7 / 2.0}. One with
	 * SQLite's clock or random values is left to the engine.
	 */
	private static boolean isConstant(Value value) {
		return !value.origin().has(Trait.VOLATILE) && value.origin().isConstant() && !value.origin()
			.hasPart((part) -> part instanceof Expression.Call call && SqliteTimeFunctions.has(call.name()));
	}

	private void addTime(Table.Column column) throws SQLException {
		String value = this.defaults.getOrDefault(column, column.defaultValue());
		String sql = this.times.inserted(column.name(), value);
		if (sql != null && !sql.equals(value)) {
			this.defaults.put(column, sql);
		}
	}

	public @Nullable KeyLookups keyLookups() {
		return this.keyLookups;
	}

	private void generates(Table.@Nullable Column column, boolean calculated) {
		if (this.table != null && column != null
				&& (calculated && !column.type().kind().isTemporal() || column.equals(this.table.counted()))) {
			this.context.sequences().generates(this.table, column, this.insert.upserts().isEmpty());
		}
	}

	/**
	 * Return the added defaults of one more row.
	 */
	private List<String> defaultValues() throws SQLException {
		List<String> values = new ArrayList<>();
		for (Map.Entry<Table.Column, String> added : this.defaults.entrySet()) {
			values.add(added.getValue().equals(FOR_EACH_ROW) ? this.assignments.defaultSql(added.getKey())
					: added.getValue());
		}
		return values;
	}

	private Table.@Nullable Column column(int index) {
		return (index >= 0 && index < this.names.size()) ? this.assignments.column(this.names.get(index)) : null;
	}

	/**
	 * Return the columns that get values: those of the statement, and the added defaults.
	 */
	private List<String> allNames() {
		return Stream.concat(this.names.stream(), this.defaults.keySet().stream().map(Table.Column::name)).toList();
	}

	private void values(Query query, List<Expression.Group> written, BitSet generated) throws SQLException {
		int width = (this.insert.names() == null) ? written.get(0).items().size() - generated.cardinality() : -1;
		List<Row> rows = new ArrayList<>();
		for (Expression.Group row : written) {
			rows.add(row(without(generated, row.items()), width));
		}
		int columns = allNames().size();
		boolean complete = rows.stream().allMatch((row) -> row.values().size() == columns);
		if (complete && rows.size() > 1 && rows.stream().anyMatch(Row::hasOtherSpellings)) {
			Place all = query.place();
			this.text.put(new Place(all.sql(), all.start(), written.get(rows.size() - 1).place().end()),
					searchedTogether(rows));
			return;
		}
		if (complete && this.table != null && rows.get(0).hasOtherSpellings() && !this.context.slots().isEmpty()) {
			this.keyLookups = KeyLookups.of(this.context, this.table, byName(allNames(), rows.get(0).values()),
					rows.get(0).others().keySet());
		}
		for (int i = 0; i < rows.size(); i++) {
			List<Expression> items = without(generated, written.get(i).items());
			List<String> values = complete ? adopted(rows.get(i)) : rows.get(i).values();
			this.text.put(items, values);
			for (String value : values.subList(items.size(), values.size())) {
				this.text.put(items.get(items.size() - 1).place().behind(), ", " + value);
			}
			remove(generated, written.get(i).items());
		}
	}

	/**
	 * Return a query that looks for the keys of all rows with one subquery, because the
	 * engine is slow to prepare many. The other spellings are further columns.
	 */
	private String searchedTogether(List<Row> rows) throws SQLException {
		Map<String, Integer> counts = KeptSpellings.byName();
		rows.forEach((row) -> row.others().forEach((name, others) -> counts.merge(name, others.size(), Math::max)));
		StringJoiner values = new StringJoiner(", ");
		for (Row row : rows) {
			List<String> items = new ArrayList<>(row.values());
			counts.forEach((name, count) -> {
				List<String> others = row.others().getOrDefault(name, List.of());
				items.addAll(others);
				items.addAll(Collections.nCopies(count - others.size(), "NULL"));
			});
			values.add("(" + String.join(", ", items) + ")");
		}
		List<String> columns = new ArrayList<>();
		Row any = new Row(addColumns(columns, allNames().size()), KeptSpellings.byName());
		counts.forEach((name, count) -> any.others().put(name, addColumns(columns, count)));
		return around(columns, "VALUES " + values, adopted(any));
	}

	private static List<String> addColumns(List<String> columns, int count) {
		List<String> added = IntStream.range(columns.size(), columns.size() + count)
			.mapToObj((number) -> "dqlite_" + number)
			.toList();
		columns.addAll(added);
		return added;
	}

	private static String around(List<String> columns, String query, List<String> values) {
		return "WITH dqlite_rows(" + String.join(", ", columns) + ") AS (" + query + ") SELECT "
				+ String.join(", ", values) + " FROM dqlite_rows WHERE 1";
	}

	/**
	 * Translate a row of VALUES.
	 * @param width without a list of columns, the number of values after which the others
	 * get their defaults
	 */
	private Row row(List<Expression> items, int width) throws SQLException {
		Expressions expressions = new Expressions(this.context, this.scope);
		List<String> values = new ArrayList<>();
		for (Expression item : items) {
			Table.Column column = column(values.size());
			if (Assignments.isDefault(item) || item instanceof Expression.Call call && DialectCalls.has(call.name())
					&& (column == null || this.table == null || !column.equals(this.table.counted()))) {
				generates(column, true);
			}
			values.add(this.assignments.sql(column, item, expressions));
		}
		guard(values);
		for (int i = items.size(); items.size() == width && i < this.names.size(); i++) {
			values.add(this.assignments.defaultSql(Objects.requireNonNull(column(i))));
		}
		return withDefaults(values);
	}

	private Row withDefaults(List<String> values) throws SQLException {
		values.addAll(defaultValues());
		Map<String, List<String>> others = this.assignments.spellings().takeNotes();
		this.defaultNotes.forEach(others::putIfAbsent);
		return new Row(values, others);
	}

	private void guard(List<String> values) throws SQLException {
		for (int i = 0; this.times.appliesToInserts() && i < values.size() && i < this.names.size(); i++) {
			values.set(i, Objects.requireNonNull(this.times.inserted(this.names.get(i), values.get(i))));
		}
		if (this.unique.applies() && values.size() == this.names.size()) {
			Map<String, String> row = byName(this.names, values);
			this.unique.guard(row, null);
			values.clear();
			this.names.forEach((name) -> values.add(Objects.requireNonNull(row.get(name))));
		}
		if (this.searches.apply() && !values.isEmpty()) {
			values.set(values.size() - 1, this.searches.locking(values.getLast()));
		}
	}

	/**
	 * Return the values of a row in the spellings that its keys have.
	 */
	private List<String> adopted(Row row) throws SQLException {
		if (!row.hasOtherSpellings()) {
			return row.values();
		}
		List<String> all = allNames();
		Map<String, String> values = byName(all, row.values());
		this.assignments.spellings().adopt(values, row.others(), null);
		return all.stream().map((name) -> Objects.requireNonNull(values.get(name))).toList();
	}

	private static Map<String, String> byName(List<String> names, List<String> values) {
		Map<String, String> row = KeptSpellings.byName();
		for (int i = 0; i < values.size(); i++) {
			row.put(names.get(i), values.get(i));
		}
		return row;
	}

	/**
	 * The values of a query are converted in a query around it if that must see them as
	 * they are, or if its columns can't be named.
	 */
	private void select(Query query) throws SQLException {
		this.context.sequences().useMain(query, false);
		TranslatedQuery rows = TranslatedQuery.of(this.context, query, this.scope);
		Relation relation = rows.relation();
		if (this.names.isEmpty()
				|| relation.complete() && (relation.columns().size() != this.names.size() || this.defaults.isEmpty()
						&& !query.removesDuplicates() && !this.unique.applies() && !this.searches.apply()
						&& !this.times.appliesToInserts() && !keepsSpellings(rows) && query.order().isEmpty()
						&& query.parts().get(0) instanceof Query.Select select && select.groups().isEmpty())) {
			String sql = rows.write((index, value) -> this.assignments.sql(column(index), value, query, index));
			this.text.put(query.place(), sql);
			count(sql);
			return;
		}
		String inner = rows.write((index, value) -> (index < 0) ? DecimalSql.loose(this.context, value) : value.sql());
		List<String> columns = new ArrayList<>();
		List<String> values = new ArrayList<>();
		for (int i = 0; i < this.names.size(); i++) {
			columns.add("dqlite_" + i);
			// a parameter or literal is converted in the driver
			Value first = (relation.complete() && rows.hasOnePart()) ? rows.firstValues().get(i) : null;
			Value value = (first != null && first.known() != null && !first.is(Form.DIGITS)) ? first
					: relation.at(i).withSql(columns.get(i));
			values.add(this.assignments.sql(column(i), value, query, i));
		}
		guard(values);
		this.context.sequences()
			.useNumbering(() -> this.context.origins().add(Addition.ROW_NUMBER, "row_number() OVER ()"));
		values = adopted(withDefaults(values));
		count(inner);
		this.text.put(query.place(), values.equals(columns) ? inner : around(columns, inner, values));
	}

	private boolean keepsSpellings(TranslatedQuery rows) {
		return IntStream.range(0, this.names.size())
			.anyMatch((i) -> this.assignments.spellings().concerns(column(i), rows.firstValues().get(i)));
	}

	private void count(String rows) throws SQLException {
		this.context.sequences().count(Sources.clause(this.text, this.insert.with()), rows);
	}

	/**
	 * A translated row.
	 *
	 * @param values the SQL of its columns
	 * @param others that of the other spellings that some of them may have in a key
	 */
	private record Row(List<String> values, Map<String, List<String>> others) {

		boolean hasOtherSpellings() {
			return this.others.values().stream().anyMatch((spellings) -> !spellings.isEmpty());
		}

	}

}
