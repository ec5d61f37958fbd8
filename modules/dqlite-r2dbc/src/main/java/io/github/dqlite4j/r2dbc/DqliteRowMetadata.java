package io.github.dqlite4j.r2dbc;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NoSuchElementException;

import io.r2dbc.spi.RowMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The columns of a result. Immutable, so it can be kept.
 */
final class DqliteRowMetadata implements RowMetadata {

	private final List<Column> columns;

	/**
	 * The first column with each name, by the name in lower case and as it is.
	 */
	private final Map<String, Integer> indexes = new HashMap<>();

	private DqliteRowMetadata(List<Column> columns) {
		this.columns = columns;
		for (int i = 0; i < columns.size(); i++) {
			String name = columns.get(i).name();
			Integer first = this.indexes.putIfAbsent(name.toLowerCase(Locale.ROOT), i);
			this.indexes.putIfAbsent(name, (first != null) ? first : i);
		}
	}

	static DqliteRowMetadata of(ResultSetMetaData metadata) throws SQLException {
		Column[] columns = new Column[metadata.getColumnCount()];
		for (int i = 0; i < columns.length; i++) {
			columns[i] = Column.of(metadata, i + 1);
		}
		return new DqliteRowMetadata(List.of(columns));
	}

	private @Nullable Integer find(String name) {
		Integer index = this.indexes.get(Errors.required(name, "name"));
		return (index != null) ? index : this.indexes.get(name.toLowerCase(Locale.ROOT));
	}

	int index(String name) {
		Integer index = find(name);
		if (index == null) {
			throw new NoSuchElementException("There is no column '" + name + "': the result has "
					+ this.columns.stream().map(Column::name).toList());
		}
		return index;
	}

	@Override
	public Column getColumnMetadata(int index) {
		if (index < 0 || index >= this.columns.size()) {
			throw new IndexOutOfBoundsException(
					"There is no column " + index + ": the result has " + this.columns.size() + ", and the first is 0");
		}
		return this.columns.get(index);
	}

	@Override
	public Column getColumnMetadata(String name) {
		return this.columns.get(index(name));
	}

	@Override
	public List<Column> getColumnMetadatas() {
		return this.columns;
	}

	@Override
	public boolean contains(String name) {
		return find(name) != null;
	}

}
