package io.github.dqlite4j.versions.internal.storage;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.DqliteResultSet;
import org.jspecify.annotations.Nullable;

/**
 * The values of a row by column. The rows of a result share the list of columns, so that
 * each row takes little memory. Values can be replaced, but no columns added.
 */
public final class Row extends AbstractMap<String, @Nullable Object> {

	private final List<String> columns;

	private final @Nullable Object[] values;

	private final @Nullable String definition;

	private Row(List<String> columns, @Nullable Object[] values, @Nullable String definition) {
		this.definition = definition;
		this.columns = columns;
		this.values = values;
	}

	/**
	 * Read some columns of a row.
	 * @param columns the names of the columns in this order; must not change later
	 * @param first the index of the first column in the result
	 */
	public static Row read(ResultSet row, List<String> columns, int first) throws SQLException {
		DqliteResultSet stored = row.unwrap(DqliteResultSet.class);
		@Nullable Object[] values = new Object[columns.size()];
		for (int i = 0; i < values.length; i++) {
			values[i] = stored.getStoredValue(first + i);
		}
		return new Row(columns, values, null);
	}

	/**
	 * Return a row of a table that a merge redefines. Its conflict is shown while the
	 * table still has its former types.
	 */
	public static Row converted(@Nullable String definition, List<String> columns, List<@Nullable Object> values) {
		return new Row(columns, values.toArray(), definition);
	}

	/**
	 * Return the definition that the values were converted for, or {@code null}.
	 */
	@Nullable String definition() {
		return this.definition;
	}

	/**
	 * Return a copy of a row.
	 */
	public static Map<String, @Nullable Object> copy(Map<String, @Nullable Object> row) {
		return (row instanceof Row own) ? new Row(own.columns, own.values.clone(), own.definition)
				: new LinkedHashMap<>(row);
	}

	@Override
	public int size() {
		return this.values.length;
	}

	@Override
	public boolean containsKey(Object column) {
		return this.columns.contains(column);
	}

	@Override
	public @Nullable Object get(Object column) {
		int place = this.columns.indexOf(column);
		return (place >= 0) ? this.values[place] : null;
	}

	@Override
	public @Nullable Object put(String column, @Nullable Object value) {
		int place = this.columns.indexOf(column);
		if (place < 0) {
			throw new IllegalArgumentException("The row has no column '" + column + "', only " + this.columns);
		}
		Object former = this.values[place];
		this.values[place] = value;
		return former;
	}

	@Override
	public Set<Entry<String, @Nullable Object>> entrySet() {
		return new AbstractSet<>() {

			@Override
			public Iterator<Entry<String, @Nullable Object>> iterator() {
				List<Entry<String, @Nullable Object>> entries = new ArrayList<>(Row.this.values.length);
				for (int i = 0; i < Row.this.values.length; i++) {
					entries.add(new SimpleImmutableEntry<>(Row.this.columns.get(i), Row.this.values[i]));
				}
				return entries.iterator();
			}

			@Override
			public int size() {
				return Row.this.values.length;
			}

		};
	}

}
