package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.columns.Slot;
import io.github.dqlite4j.jdbc.internal.columns.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * Translates the rows of an INSERT, and adds the defaults that the engine would store in
 * another form.
 */
final class Inserts {

	private static final String FOR_EACH_ROW = "";

	private final Context context;

	private final Splice text;

	private final Statement.Insert insert;

	private final @Nullable Table table;

	private final Scope scope;

	private final Assignments assignments;

	private final UniqueCase unique;

	private final TimeColumns times;

	private final List<String> names = new ArrayList<>();

	private final Map<Table.Column, String> defaults = new LinkedHashMap<>();

	Inserts(Context context, Splice text, Statement.Insert insert, @Nullable Table table, Scope scope) {
		this.context = context;
		this.text = text;
		this.insert = insert;
		this.table = table;
		this.scope = scope;
		this.assignments = new Assignments(context, table);
		this.unique = new UniqueCase(context, table);
		this.times = new TimeColumns(context, table);
	}

	void translate() throws SQLException {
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
		String added = this.defaults.keySet()
			.stream()
			.map((column) -> Quoting.identifier(column.name()))
			.collect(Collectors.joining(", "));
		if (list != null && !generated.isEmpty()) {
			this.text.put(list, this.names.stream().map(Quoting::identifier).collect(Collectors.joining(", ")));
		}
		this.context.sequences().number(SequenceCalls.ONCE);
		if (list != null && !this.defaults.isEmpty()) {
			this.text.put((query != null) ? list.behind() : list, (query != null) ? ", " + added
					: "(" + added + ") VALUES (" + String.join(", ", defaultValues()) + ")");
		}
		for (Expression.Group row : rows) {
			row(without(generated, row.items()),
					(list == null) ? rows.get(0).items().size() - generated.cardinality() : -1);
			remove(generated, row.items());
		}
		if (query != null && rows.isEmpty()) {
			select(query);
		}
		this.context.sequences().number(null);
	}

	/**
	 * Return the columns that the translated rows have values for.
	 */
	List<String> columns() {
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
		if (written == null && this.assignments.needsValue(column)) {
			throw Slot.nullInKey(column.fullName());
		}
		if (written == null || this.context.isStored()) {
			generates(column, false);
			return;
		}
		if (SequenceCalls.isIn(written)) {
			this.defaults.put(column, FOR_EACH_ROW);
			generates(column, true);
			return;
		}
		Value value = this.assignments.defaultValue(column);
		if (value == null) {
			return;
		}
		boolean foreign = ForeignCalls.occurIn(Respelling.expression(written));
		generates(column, foreign && value.known() == null);
		boolean clock = value.kind().isTemporal() && !value.is(Form.SPELLED) && column.type().kind().isTemporal();
		if (value.known() != null || clock || foreign) {
			String sql = this.assignments.sql(column, value);
			if (!sql.equals(written)) {
				this.defaults.put(column, sql);
			}
		}
	}

	private void addTime(Table.Column column) throws SQLException {
		String value = this.defaults.getOrDefault(column, column.defaultValue());
		String sql = this.times.inserted(column.name(), value);
		if (sql != null && !sql.equals(value)) {
			this.defaults.put(column, sql);
		}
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
	 * Translate a row of VALUES.
	 * @param width without a list of columns, the number of values after which the others
	 * get their defaults
	 */
	private void row(List<Expression> items, int width) throws SQLException {
		Expressions expressions = new Expressions(this.context, this.scope);
		List<String> values = new ArrayList<>();
		for (Expression item : items) {
			Table.Column column = column(values.size());
			if (Assignments.isDefault(item) || item instanceof Expression.Call call && ForeignCalls.has(call.name())
					&& (column == null || this.table == null || !column.equals(this.table.counted()))) {
				generates(column, true);
			}
			values.add(this.assignments.sql(column, item, expressions));
		}
		this.text.put(items, guarded(values));
		List<String> added = new ArrayList<>();
		for (int i = items.size(); items.size() == width && i < this.names.size(); i++) {
			added.add(this.assignments.defaultSql(Objects.requireNonNull(column(i))));
		}
		added.addAll(defaultValues());
		for (String value : added) {
			this.text.put(items.get(items.size() - 1).place().behind(), ", " + value);
		}
	}

	private List<String> guarded(List<String> values) throws SQLException {
		for (int i = 0; this.times.appliesToInserts() && i < values.size() && i < this.names.size(); i++) {
			values.set(i, Objects.requireNonNull(this.times.inserted(this.names.get(i), values.get(i))));
		}
		if (!this.unique.applies() && !this.assignments.spellings().hasNotes() || values.size() != this.names.size()) {
			return values;
		}
		Map<String, String> row = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (int i = 0; i < values.size(); i++) {
			row.put(this.names.get(i), values.get(i));
		}
		this.assignments.spellings().adopt(row, null);
		this.unique.guard(row, null);
		return this.names.stream().map((name) -> Objects.requireNonNull(row.get(name))).toList();
	}

	/**
	 * The values of a query are converted in a query around it if that must see them as
	 * they are, or if its columns can't be named.
	 */
	private void select(Query query) throws SQLException {
		this.context.sequences().useMain(query, false);
		Rows rows = Rows.of(this.context, query, this.scope);
		Relation relation = rows.relation();
		if (this.names.isEmpty() || relation.complete() && (relation.columns().size() != this.names.size()
				|| this.defaults.isEmpty() && !rows.removesDuplicates() && !this.unique.applies()
						&& !this.times.appliesToInserts() && !keepsSpellings(rows) && query.order().isEmpty()
						&& query.parts().get(0) instanceof Query.Select select && select.groups().isEmpty())) {
			String sql = rows.write((index, value) -> this.assignments.sql(column(index), value));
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
					: relation.at(i).at(columns.get(i));
			values.add(this.assignments.sql(column(i), value));
		}
		values = new ArrayList<>(guarded(values));
		this.context.sequences().number(() -> "row_number() OVER ()");
		values.addAll(defaultValues());
		count(inner);
		this.text.put(query.place(), values.equals(columns) ? inner : "WITH dqlite_rows(" + String.join(", ", columns)
				+ ") AS (" + inner + ") SELECT " + String.join(", ", values) + " FROM dqlite_rows WHERE 1");
	}

	private boolean keepsSpellings(Rows rows) {
		return IntStream.range(0, this.names.size())
			.anyMatch((i) -> this.assignments.spellings().concerns(column(i), rows.firstValues().get(i)));
	}

	private void count(String rows) throws SQLException {
		this.context.sequences().count(Sources.clause(this.text, this.insert.with()), rows);
	}

}
