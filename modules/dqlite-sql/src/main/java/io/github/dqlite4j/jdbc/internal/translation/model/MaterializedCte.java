package io.github.dqlite4j.jdbc.internal.translation.model;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.IntFunction;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.CitextColumn;
import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Slots;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table of WITH that has run by itself. They return to the engine as one
 * parameter, a JSON array of rows, so that the SQL does not depend on their number.
 * <p>
 * After {@code WITH gone AS (DELETE … RETURNING id)}, {@code FROM gone} becomes
 * {@code FROM (WITH dqlite_kept AS MATERIALIZED (SELECT … FROM json_each(?)) …)}, with a
 * parameter such as {@code [[1]]}.
 */
public final class MaterializedCte {

	private static final int FRACTION_BITS = 52;

	/**
	 * JSON has no bytes, and the engine may misread the last digit of a double.
	 */
	private static final String COLUMN = "CASE json_type(value, '$[#]') WHEN 'object' THEN unhex(value ->> '$[#].x') "
			+ "WHEN 'array' THEN (value ->> '$[#][0]') * pow(2.0, value ->> '$[#][1]') ELSE value ->> # END";

	private final StringBuilder json = new StringBuilder();

	private final StringJoiner rowids = new StringJoiner(",", "[", "]");

	private final boolean withRowid;

	private final Relation relation;

	private final Set<Integer> citexts;

	/**
	 * Create a table without rows.
	 * @param citexts the positions of the columns that ignore the case
	 * @param names those that WITH gives the first columns
	 * @param withRowid whether the last column is the rowid, which the driver has added
	 */
	MaterializedCte(Relation results, Set<Integer> citexts, List<String> names, boolean withRowid) throws SQLException {
		if (!results.complete()) {
			throw Unsupported.of("A * of unknown columns in a WITH that writes", "List the columns");
		}
		int width = results.columns().size() - (withRowid ? 1 : 0);
		if (names.size() > width) {
			throw SqlErrors.syntax("WITH names the columns " + names + ", but there are only " + width,
					SqlState.INVALID_COLUMN_REFERENCE);
		}
		List<Relation.Output> columns = new ArrayList<>();
		for (int i = 0; i < width; i++) {
			Relation.Output column = results.columns().get(i);
			String name = (i < names.size()) ? names.get(i) : column.shownName();
			boolean repeated = columns.stream().anyMatch((other) -> other.name().equalsIgnoreCase(name));
			columns.add(new Relation.Output(repeated ? name + ":" + i : name, column.value().picked(""), 1, name));
		}
		this.relation = new Relation(columns, true);
		this.citexts = citexts;
		this.withRowid = withRowid;
	}

	/**
	 * Add a row.
	 * @param row returns the value of the engine at an index
	 */
	public void add(IntFunction<@Nullable Object> row) {
		int width = this.relation.columns().size();
		this.json.append(this.json.isEmpty() ? "[" : ",[");
		for (int i = 0; i < width; i++) {
			this.json.append((i > 0) ? "," : "");
			append(row.apply(i));
		}
		this.json.append(']');
		if (this.withRowid) {
			this.rowids.add(String.valueOf(row.apply(width)));
		}
	}

	private void append(@Nullable Object value) {
		if (value instanceof Double number) {
			int exponent = Math.max(Math.getExponent(number), Double.MIN_EXPONENT) - FRACTION_BITS;
			this.json.append('[').append((long) Math.scalb(number, -exponent)).append(',').append(exponent).append(']');
		}
		else if (value instanceof byte[] bytes) {
			this.json.append("{\"x\":\"").append(HexFormat.of().formatHex(bytes)).append("\"}");
		}
		else if (value instanceof String text) {
			this.json.append('"');
			for (char c : text.toCharArray()) {
				if (c < ' ') {
					this.json.append("\\u").append(HexFormat.of().toHexDigits(c));
				}
				else {
					this.json.append((c == '"' || c == '\\') ? "\\" : "").append(c);
				}
			}
			this.json.append('"');
		}
		else {
			this.json.append(value);
		}
	}

	/**
	 * Return the number of characters that the rows take.
	 */
	public int length() {
		return this.json.length() + this.rowids.length();
	}

	public Relation relation() {
		return this.relation;
	}

	/**
	 * Return the names and types, for the analysis of a later statement.
	 */
	public RowType rowType() {
		List<RowType.Field> fields = new ArrayList<>();
		for (Relation.Output column : this.relation.columns()) {
			String collation = this.citexts.contains(fields.size()) ? CitextColumn.COLLATION : null;
			fields.add(new RowType.Field(column.name(), Facts.of(column.value().type()).collated(collation)));
		}
		return new RowType(List.copyOf(fields), true, null);
	}

	/**
	 * Return a query of the rows. The engine makes an index only for a materialized one.
	 */
	public String query(Slots slots) {
		StringJoiner columns = new StringJoiner(", ");
		for (int i = 0; i < this.relation.columns().size(); i++) {
			String collation = this.citexts.contains(i) ? " COLLATE " + CitextColumn.COLLATION : "";
			columns.add(COLUMN.replace("#", Integer.toString(i)) + collation + " AS "
					+ Quoting.identifier(this.relation.columns().get(i).name()));
		}
		return "WITH dqlite_kept AS MATERIALIZED (SELECT " + columns + from(slots, "[" + this.json + "]")
				+ ") SELECT * FROM dqlite_kept";
	}

	/**
	 * Return the condition for the rows of the table that are not among these.
	 */
	public String others(Slots slots) {
		return "_rowid_ NOT IN (SELECT value" + from(slots, this.rowids.toString()) + ")";
	}

	private static String from(Slots slots, String array) {
		return " FROM json_each(" + slots.add(new Slot(0, (none) -> array, null)) + ")";
	}

}
