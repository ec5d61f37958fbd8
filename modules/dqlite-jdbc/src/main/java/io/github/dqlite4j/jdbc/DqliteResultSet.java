package io.github.dqlite4j.jdbc;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.Ref;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.SQLXML;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.execution.ResultTimes;
import io.github.dqlite4j.jdbc.internal.schema.CalendarTime;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import io.github.dqlite4j.jdbc.metadata.CatalogColumn;
import io.github.dqlite4j.jdbc.type.ColumnReader;
import io.github.dqlite4j.jdbc.type.DqliteBlob;
import io.github.dqlite4j.jdbc.type.DqliteClob;
import io.github.dqlite4j.jdbc.type.ObjectReader;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.jdbc.type.TemporalReader;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;

/**
 * The rows of a query. The type of a value can differ between the rows of a column.
 */
public final class DqliteResultSet extends ReadOnlyResultSet implements DqliteWrapper, ResultTimes {

	private final ResultCursor cursor;

	private final @Nullable Translation query;

	private @Nullable List<@Nullable CatalogColumn> origins;

	private boolean wasNull;

	private int fetchSize;

	private int fetchDirection = FETCH_FORWARD;

	/**
	 * Create a result set.
	 * @param cursor the cursor over the rows
	 * @param query the query, or {@code null} if the rows do not come from a table
	 */
	public DqliteResultSet(ResultCursor cursor, @Nullable Translation query) {
		this.cursor = cursor;
		this.query = query;
	}

	@Override
	public boolean next() throws SQLException {
		return this.cursor.next();
	}

	/**
	 * Return the cursor if it is scrollable.
	 */
	private ScrollCursor scrollable() throws SQLException {
		if (this.cursor instanceof ScrollCursor scrollable) {
			return scrollable;
		}
		throw SqlExceptions.unsupported("Scrolling in the result of a statement without TYPE_SCROLL_INSENSITIVE");
	}

	@Override
	public boolean previous() throws SQLException {
		return scrollable().moveTo(scrollable().place() - 1L);
	}

	@Override
	public boolean first() throws SQLException {
		return scrollable().moveTo(1);
	}

	@Override
	public boolean last() throws SQLException {
		return scrollable().moveTo(scrollable().size());
	}

	@Override
	public void beforeFirst() throws SQLException {
		scrollable().moveTo(0);
	}

	@Override
	public void afterLast() throws SQLException {
		scrollable().moveTo(scrollable().size() + 1L);
	}

	@Override
	public boolean absolute(int row) throws SQLException {
		return scrollable().moveTo((row >= 0) ? row : scrollable().size() + 1L + row);
	}

	@Override
	public boolean relative(int rows) throws SQLException {
		return scrollable().moveTo((long) scrollable().place() + rows);
	}

	@Override
	public boolean isLast() throws SQLException {
		this.cursor.requireOpen();
		return scrollable().size() > 0 && scrollable().place() == scrollable().size();
	}

	@Override
	public void close() throws SQLException {
		this.cursor.close();
	}

	@Override
	public boolean isClosed() {
		return this.cursor.isClosed();
	}

	@Override
	public boolean wasNull() {
		return this.wasNull;
	}

	/**
	 * Check the column index and remember whether the value is NULL.
	 * @param column the column index, starting at 1
	 * @return the batch with the current row
	 */
	private RowBatch value(int column) throws SQLException {
		RowBatch row = this.cursor.row(column);
		this.wasNull = ColumnReader.isNull(row, column - 1);
		return row;
	}

	@Override
	public @Nullable String getString(int column) throws SQLException {
		RowBatch row = value(column);
		if (isArray(column)) {
			return Objects.toString(array(column), null);
		}
		String text = PostgresText.of(type(column), known(column), row, column - 1);
		if (text != null) {
			return text;
		}
		BigDecimal decimal = TypedValues.decimal(type(column), row, column - 1);
		return (decimal != null && Math.abs(decimal.scale()) < Short.MAX_VALUE) ? decimal.toPlainString()
				: (row.type(column - 1) == ValueType.TEXT) ? shown(row, column)
						: ColumnReader.getString(row, column - 1);
	}

	private String shown(RowBatch row, int column) {
		String text = row.getText(column - 1);
		return (this.query != null) ? this.query.shown(column - 1, text) : text;
	}

	private @Nullable SqlType type(int column) {
		return (this.query != null) ? this.query.resultType(column - 1) : null;
	}

	private ResultType known(int column) {
		return (this.query != null) ? this.query.values(column - 1) : ResultType.UNKNOWN;
	}

	@Override
	public TimeRule timeRule(int column) {
		return (this.query != null) ? this.query.timeRule(column - 1) : TimeRule.NONE;
	}

	/**
	 * A calculated text may be that of SQLite's functions, which is in UTC.
	 */
	private TimeRule ruleOfTimes(int column) {
		return (known(column).type().kind() == SqlType.Kind.TEXT) ? TimeRule.NONE : timeRule(column);
	}

	private @Nullable Instant instant(int column) throws SQLException {
		RowBatch row = value(column);
		return TypedValues.instant(type(column), row, column - 1);
	}

	@Override
	public boolean getBoolean(int column) throws SQLException {
		return ColumnReader.getBoolean(value(column), column - 1);
	}

	@Override
	public byte getByte(int column) throws SQLException {
		return (byte) ColumnReader.getInteger(value(column), column - 1, Byte.MIN_VALUE, Byte.MAX_VALUE, "a byte");
	}

	@Override
	public short getShort(int column) throws SQLException {
		return (short) ColumnReader.getInteger(value(column), column - 1, Short.MIN_VALUE, Short.MAX_VALUE, "a short");
	}

	@Override
	public int getInt(int column) throws SQLException {
		return (int) ColumnReader.getInteger(value(column), column - 1, Integer.MIN_VALUE, Integer.MAX_VALUE, "an int");
	}

	@Override
	public long getLong(int column) throws SQLException {
		return ColumnReader.getLong(value(column), column - 1);
	}

	@Override
	public float getFloat(int column) throws SQLException {
		return ColumnReader.getFloat(value(column), column - 1);
	}

	@Override
	public double getDouble(int column) throws SQLException {
		double value = ColumnReader.getDouble(value(column), column - 1);
		return isReal(column) ? Double.parseDouble(Float.toString((float) value)) : value;
	}

	/**
	 * PostgreSQL sends the text of a {@code real}, so 4.2 is also 4.2 as a double.
	 */
	private boolean isReal(int column) {
		return known(column).type().form() == StoredForm.REAL;
	}

	@Override
	public @Nullable BigDecimal getBigDecimal(int column) throws SQLException {
		RowBatch row = value(column);
		BigDecimal typed = TypedValues.decimal(type(column), row, column - 1);
		if (typed != null) {
			return typed;
		}
		BigDecimal value = ColumnReader.getBigDecimal(row, column - 1);
		if (value != null && isReal(column)) {
			return new BigDecimal(known(column).text(value.doubleValue()));
		}
		if (value == null || row.type(column - 1) == ValueType.TEXT) {
			return value;
		}
		CatalogColumn declared = origins().get(column - 1);
		return (declared != null) ? declared.scaled(value) : value;
	}

	@Override
	@Deprecated
	public @Nullable BigDecimal getBigDecimal(int column, int scale) throws SQLException {
		BigDecimal value = getBigDecimal(column);
		return (value != null) ? value.setScale(scale, RoundingMode.HALF_UP) : null;
	}

	@Override
	public byte @Nullable [] getBytes(int column) throws SQLException {
		return ColumnReader.getBytes(value(column), column - 1);
	}

	@Override
	public @Nullable Date getDate(int column, @Nullable Calendar calendar) throws SQLException {
		Instant instant = instant(column);
		return (instant != null) ? TypedValues.date(instant, calendar)
				: TemporalReader.getDate(value(column), column - 1, calendar);
	}

	@Override
	public @Nullable Date getDate(int column) throws SQLException {
		return getDate(column, null);
	}

	@Override
	public @Nullable Time getTime(int column, @Nullable Calendar calendar) throws SQLException {
		Instant instant = instant(column);
		return (instant != null) ? TypedValues.time(instant, calendar)
				: TemporalReader.getTime(value(column), column - 1, calendar);
	}

	@Override
	public @Nullable Time getTime(int column) throws SQLException {
		return getTime(column, null);
	}

	@Override
	public @Nullable Timestamp getTimestamp(int column, @Nullable Calendar calendar) throws SQLException {
		return timestamp(column, instant(column), calendar);
	}

	private @Nullable Timestamp timestamp(int column, @Nullable Instant instant, @Nullable Calendar calendar)
			throws SQLException {
		RowBatch row = value(column);
		return ruleOfTimes(column).choose(
				() -> (instant != null) ? Timestamp.from(instant)
						: TemporalReader.getTimestamp(row, column - 1, calendar),
				() -> (instant != null) ? Timestamp.from(CalendarTime.received(instant))
						: TypedValues.timestamp(row, column - 1, calendar));
	}

	@Override
	public @Nullable Timestamp getTimestamp(int column) throws SQLException {
		return getTimestamp(column, null);
	}

	@Override
	public @Nullable Object getObject(int column) throws SQLException {
		RowBatch row = value(column);
		if (isArray(column)) {
			return array(column);
		}
		Instant instant = instant(column);
		Object typed = (instant != null) ? timestamp(column, instant, null)
				: TypedValues.decimal(type(column), row, column - 1);
		return (typed != null) ? typed : switch (row.type(column - 1)) {
			case NULL -> null;
			case INTEGER -> number(row.getLong(column - 1), column);
			case FLOAT -> number(row.getDouble(column - 1), column);
			case TEXT -> text(row, column);
			case BLOB -> row.getBytes(column - 1);
			case BOOLEAN -> row.getLong(column - 1) != 0;
			case UNIXTIME -> getTimestamp(column);
			case ISO8601 -> this.wasNull ? null : TemporalReader.getDeclared(row, column - 1, true);
		};
	}

	private Object number(Number value, int column) throws SQLException {
		ResultType known = known(column);
		if (value instanceof Double stored && known.type().kind() == SqlType.Kind.DOUBLE) {
			return known.floating(stored);
		}
		if (value instanceof Long && known.type().kind() == SqlType.Kind.INTEGER && !known.declared().isEmpty()) {
			// this spares an ID the round trip for its declaration
			boolean narrow = known.type().size() < Long.SIZE && value.longValue() == value.intValue();
			return narrow ? (Object) value.intValue() : value;
		}
		CatalogColumn declared = origins().get(column - 1);
		return (declared != null) ? declared.convert(value) : value;
	}

	private boolean isTimeOfDay(int column) {
		return this.query != null && this.query.isTimeOfDay(column - 1);
	}

	private Object text(RowBatch row, int column) throws SQLException {
		SqlType known = type(column);
		if (known != null && known.kind() == SqlType.Kind.UUID) {
			return TypedValues.uuid(row.getText(column - 1));
		}
		if (isTimeOfDay(column)) {
			return TypedValues.timeOfDay(row.getText(column - 1));
		}
		CatalogColumn declared = origins().get(column - 1);
		Class<?> type = (declared != null) ? declared.type().javaType() : String.class;
		// a wide decimal beside a * of unknown columns
		BigDecimal digits = (declared != null && type == BigDecimal.class)
				? TypedValues.decimal(SqlType.decimal(declared.digits()), row, column - 1) : null;
		if (digits != null) {
			return digits;
		}
		return (type == Date.class || type == Timestamp.class)
				? TemporalReader.getDeclared(row, column - 1, type == Date.class) : shown(row, column);
	}

	/**
	 * Return a value as it is stored, regardless of the declared type of its column.
	 * @param column the column index, starting at 1
	 * @return a {@link Long}, {@link Double}, {@link String} or {@code byte[]}, or
	 * {@code null}
	 * @throws SQLException if there is no such column or no current row
	 */
	public @Nullable Object getStoredValue(int column) throws SQLException {
		return ColumnReader.raw(value(column), column - 1);
	}

	@Override
	public <T> @Nullable T getObject(int column, Class<T> type) throws SQLException {
		if (type == Array.class || type.isArray() && type != byte[].class) {
			DqliteArray array = array(column);
			return type.cast((array != null && type.isArray()) ? array.as(type.getComponentType()) : array);
		}
		if ((type == Instant.class || type == ZonedDateTime.class)
				&& known(column).type().kind() != SqlType.Kind.INSTANT) {
			RowBatch row = value(column);
			return ruleOfTimes(column).choose(() -> ObjectReader.read(this, row, column, type),
					() -> TypedValues.ofLocalTime(row, column - 1, type));
		}
		Instant instant = TypedValues.isLocal(type) ? instant(column) : null;
		return (instant != null) ? TypedValues.local(instant, type)
				: ObjectReader.read(this, value(column), column, type);
	}

	@Override
	public @Nullable Object getObject(int column, @Nullable Map<String, Class<?>> map) throws SQLException {
		if (map != null && !map.isEmpty()) {
			throw SqlExceptions.unsupported("getObject with a type map");
		}
		return getObject(column);
	}

	@Override
	public @Nullable Blob getBlob(int column) throws SQLException {
		byte[] bytes = getBytes(column);
		return (bytes != null) ? new DqliteBlob(bytes) : null;
	}

	@Override
	public @Nullable Clob getClob(int column) throws SQLException {
		return getNClob(column);
	}

	@Override
	public @Nullable NClob getNClob(int column) throws SQLException {
		String text = getString(column);
		return (text != null) ? new DqliteClob(text) : null;
	}

	@Override
	public @Nullable InputStream getBinaryStream(int column) throws SQLException {
		byte[] bytes = getBytes(column);
		return (bytes != null) ? new ByteArrayInputStream(bytes) : null;
	}

	@Override
	public @Nullable InputStream getAsciiStream(int column) throws SQLException {
		String text = getString(column);
		return (text != null) ? new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII)) : null;
	}

	@Override
	public @Nullable Reader getCharacterStream(int column) throws SQLException {
		String text = getString(column);
		return (text != null) ? new StringReader(text) : null;
	}

	@Override
	public @Nullable Reader getNCharacterStream(int column) throws SQLException {
		return getCharacterStream(column);
	}

	@Override
	public @Nullable String getNString(int column) throws SQLException {
		return getString(column);
	}

	@Override
	public @Nullable String getString(String label) throws SQLException {
		return getString(findColumn(label));
	}

	@Override
	public @Nullable String getNString(String label) throws SQLException {
		return getNString(findColumn(label));
	}

	@Override
	public boolean getBoolean(String label) throws SQLException {
		return getBoolean(findColumn(label));
	}

	@Override
	public byte getByte(String label) throws SQLException {
		return getByte(findColumn(label));
	}

	@Override
	public short getShort(String label) throws SQLException {
		return getShort(findColumn(label));
	}

	@Override
	public int getInt(String label) throws SQLException {
		return getInt(findColumn(label));
	}

	@Override
	public long getLong(String label) throws SQLException {
		return getLong(findColumn(label));
	}

	@Override
	public float getFloat(String label) throws SQLException {
		return getFloat(findColumn(label));
	}

	@Override
	public double getDouble(String label) throws SQLException {
		return getDouble(findColumn(label));
	}

	@Override
	public @Nullable BigDecimal getBigDecimal(String label) throws SQLException {
		return getBigDecimal(findColumn(label));
	}

	@Override
	@Deprecated
	public @Nullable BigDecimal getBigDecimal(String label, int scale) throws SQLException {
		return getBigDecimal(findColumn(label), scale);
	}

	@Override
	public byte @Nullable [] getBytes(String label) throws SQLException {
		return getBytes(findColumn(label));
	}

	@Override
	public @Nullable Date getDate(String label) throws SQLException {
		return getDate(findColumn(label));
	}

	@Override
	public @Nullable Date getDate(String label, @Nullable Calendar calendar) throws SQLException {
		return getDate(findColumn(label), calendar);
	}

	@Override
	public @Nullable Time getTime(String label) throws SQLException {
		return getTime(findColumn(label));
	}

	@Override
	public @Nullable Time getTime(String label, @Nullable Calendar calendar) throws SQLException {
		return getTime(findColumn(label), calendar);
	}

	@Override
	public @Nullable Timestamp getTimestamp(String label) throws SQLException {
		return getTimestamp(findColumn(label));
	}

	@Override
	public @Nullable Timestamp getTimestamp(String label, @Nullable Calendar calendar) throws SQLException {
		return getTimestamp(findColumn(label), calendar);
	}

	@Override
	public @Nullable Object getObject(String label) throws SQLException {
		return getObject(findColumn(label));
	}

	@Override
	public <T> @Nullable T getObject(String label, Class<T> type) throws SQLException {
		return getObject(findColumn(label), type);
	}

	@Override
	public @Nullable Object getObject(String label, @Nullable Map<String, Class<?>> map) throws SQLException {
		return getObject(findColumn(label), map);
	}

	@Override
	public @Nullable Blob getBlob(String label) throws SQLException {
		return getBlob(findColumn(label));
	}

	@Override
	public @Nullable Clob getClob(String label) throws SQLException {
		return getClob(findColumn(label));
	}

	@Override
	public @Nullable NClob getNClob(String label) throws SQLException {
		return getNClob(findColumn(label));
	}

	@Override
	public @Nullable InputStream getBinaryStream(String label) throws SQLException {
		return getBinaryStream(findColumn(label));
	}

	@Override
	public @Nullable InputStream getAsciiStream(String label) throws SQLException {
		return getAsciiStream(findColumn(label));
	}

	@Override
	public @Nullable Reader getCharacterStream(String label) throws SQLException {
		return getCharacterStream(findColumn(label));
	}

	@Override
	public @Nullable Reader getNCharacterStream(String label) throws SQLException {
		return getNCharacterStream(findColumn(label));
	}

	@Override
	public int findColumn(String label) throws SQLException {
		return this.cursor.findColumn(label, this::labels);
	}

	private List<String> labels() {
		return (this.query != null) ? this.query.labels(this.cursor.columnNames()) : this.cursor.columnNames();
	}

	@Override
	public ResultSetMetaData getMetaData() throws SQLException {
		ValueType[] types = this.cursor.typesOfFirstRow();
		return new DqliteResultSetMetaData(labels(), types, this::origins, this::isTimeOfDay, this::known);
	}

	/**
	 * Return the table columns of this result, which are only needed for
	 * {@code getObject}, decimals and metadata.
	 */
	private List<@Nullable CatalogColumn> origins() throws SQLException {
		List<@Nullable CatalogColumn> found = this.origins;
		if (found == null) {
			List<String> names = this.cursor.columnNames();
			found = (this.query != null && !this.cursor.isClosed())
					? this.cursor.connection().origins().find(this.query.statement().sql(), names, isReceived())
					: Collections.nCopies(names.size(), null);
			found = new ArrayList<>(found);
			for (int i = 0; i < found.size(); i++) {
				CatalogColumn origin = TypedValues.isWidened(known(i + 1), found.get(i)) ? null : found.get(i);
				found.set(i, TypedValues.declaration(type(i + 1), origin, names.get(i)));
			}
			this.origins = found;
		}
		return found;
	}

	/**
	 * Return whether all rows were received.
	 */
	boolean isReceived() {
		return this.cursor.isReceived();
	}

	@Override
	public Statement getStatement() throws SQLException {
		return this.cursor.statement();
	}

	@Override
	public boolean isBeforeFirst() throws SQLException {
		return this.cursor.isBeforeFirst();
	}

	@Override
	public boolean isFirst() throws SQLException {
		return this.cursor.rowNumber() == 1;
	}

	@Override
	public boolean isAfterLast() throws SQLException {
		return this.cursor.isAfterLast();
	}

	@Override
	public int getRow() throws SQLException {
		return this.cursor.rowNumber();
	}

	@Override
	public void setFetchDirection(int direction) throws SQLException {
		if (direction != FETCH_FORWARD) {
			scrollable();
			if (direction != FETCH_REVERSE && direction != FETCH_UNKNOWN) {
				throw SqlExceptions.state(
						"setFetchDirection accepts FETCH_FORWARD, FETCH_REVERSE or FETCH_UNKNOWN, but not " + direction,
						SqlState.INVALID_ATTRIBUTE_VALUE);
			}
		}
		this.fetchDirection = direction;
	}

	@Override
	public int getFetchDirection() throws SQLException {
		return this.fetchDirection;
	}

	@Override
	public void setFetchSize(int rows) throws SQLException {
		if (rows < 0) {
			throw SqlExceptions.state("The fetch size " + rows + " is negative", SqlState.INVALID_ATTRIBUTE_VALUE);
		}
		this.fetchSize = rows;
	}

	@Override
	public int getFetchSize() throws SQLException {
		return this.fetchSize;
	}

	@Override
	public int getType() throws SQLException {
		return (this.cursor instanceof ScrollCursor) ? TYPE_SCROLL_INSENSITIVE : TYPE_FORWARD_ONLY;
	}

	@Override
	public int getConcurrency() throws SQLException {
		return CONCUR_READ_ONLY;
	}

	@Override
	public int getHoldability() throws SQLException {
		return HOLD_CURSORS_OVER_COMMIT;
	}

	@Override
	public @Nullable SQLWarning getWarnings() throws SQLException {
		return null;
	}

	@Override
	public void clearWarnings() throws SQLException {
		// there are no warnings
	}

	@Override
	public @Nullable Array getArray(int column) throws SQLException {
		return array(column);
	}

	private @Nullable DqliteArray array(int column) throws SQLException {
		RowBatch row = value(column);
		return TypedValues.array(type(column), row, column - 1);
	}

	private boolean isArray(int column) {
		SqlType type = type(column);
		return type != null && type.array() != null;
	}

	@Override
	public @Nullable Array getArray(String label) throws SQLException {
		return getArray(findColumn(label));
	}

	@Override
	public Ref getRef(int column) throws SQLException {
		throw SqlExceptions.unsupported("getRef");
	}

	@Override
	public Ref getRef(String label) throws SQLException {
		return getRef(findColumn(label));
	}

	@Override
	public RowId getRowId(int column) throws SQLException {
		throw SqlExceptions.unsupported("getRowId");
	}

	@Override
	public RowId getRowId(String label) throws SQLException {
		return getRowId(findColumn(label));
	}

	@Override
	public SQLXML getSQLXML(int column) throws SQLException {
		throw SqlExceptions.unsupported("getSQLXML");
	}

	@Override
	public SQLXML getSQLXML(String label) throws SQLException {
		return getSQLXML(findColumn(label));
	}

	@Override
	public URL getURL(int column) throws SQLException {
		throw SqlExceptions.unsupported("getURL");
	}

	@Override
	public URL getURL(String label) throws SQLException {
		return getURL(findColumn(label));
	}

	@Override
	@Deprecated
	public InputStream getUnicodeStream(int column) throws SQLException {
		throw SqlExceptions.unsupported("getUnicodeStream");
	}

	@Override
	@Deprecated
	public InputStream getUnicodeStream(String label) throws SQLException {
		return getUnicodeStream(findColumn(label));
	}

	@Override
	public String getCursorName() throws SQLException {
		throw SqlExceptions.unsupported("getCursorName");
	}

}
