package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.protocol.RowsEncoder;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link ResultSet} from computed rows.
 */
public final class CatalogRows {

	private static final String SCHEMA = "TABLE_SCHEM";

	private final List<String> columns;

	private final List<@Nullable Object[]> rows = new ArrayList<>();

	public CatalogRows(String... columns) {
		this.columns = List.of(columns);
	}

	/**
	 * Add a row.
	 * @param values strings, integers, booleans (converted to 0 and 1) and nulls, one for
	 * each column
	 */
	public void add(@Nullable Object... values) {
		Object[] row = new Object[this.columns.size()];
		for (int i = 0; i < row.length; i++) {
			Object value = (values[i] instanceof Boolean bool) ? (bool ? 1 : 0) : values[i];
			row[i] = (value instanceof Number number) ? number.longValue() : value;
		}
		this.rows.add(row);
	}

	/**
	 * Return the rows.
	 * @param connection the connection to use
	 * @param order the columns to sort by
	 */
	public ResultSet toResultSet(Connection connection, String... order) throws SQLException {
		Comparator<Object[]> comparator = (left, right) -> 0;
		for (String column : order) {
			int index = this.columns.indexOf(column);
			comparator = comparator.thenComparing((row) -> row[index], CatalogRows::compare);
		}
		this.rows.sort(comparator);
		if (!this.rows.isEmpty() && this.columns.stream().anyMatch((name) -> name.endsWith(SCHEMA))) {
			addSchemas(connection.unwrap(CatalogConnection.class).searchPath().schemas());
		}
		return connection.unwrap(CatalogConnection.class).resultOf(RowsEncoder.encode(this.columns, this.rows));
	}

	/**
	 * The name of a table follows its schema in each kind of result.
	 */
	private void addSchemas(Schemas schemas) {
		for (int i = 0; i < this.columns.size(); i++) {
			if (this.columns.get(i).endsWith(SCHEMA) && !schemas.names().isEmpty()) {
				for (Object[] row : this.rows) {
					row[i] = schemas.of(Schemas.Member.table((String) row[i + 1]));
				}
			}
		}
	}

	private static int compare(Object left, Object right) {
		return (left instanceof Long number) ? number.compareTo((Long) right)
				: left.toString().compareTo(right.toString());
	}

}
