package io.github.dqlite4j.jdbc;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.JDBCType;
import java.sql.NClob;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.Ref;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLType;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.List;
import java.util.function.Predicate;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.dispatch.Call;
import io.github.dqlite4j.jdbc.internal.dispatch.GeneratedKeys;
import io.github.dqlite4j.jdbc.internal.dispatch.JoinedBatches;
import io.github.dqlite4j.jdbc.internal.execution.Action;
import io.github.dqlite4j.jdbc.internal.execution.RewrittenBatch;
import io.github.dqlite4j.jdbc.internal.hook.NoNamedParameters;
import io.github.dqlite4j.jdbc.internal.hook.NoOutParameters;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.ParameterConverter;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * A statement with parameters. The first execution sends the SQL text. The statement is
 * prepared on the server for the second one.
 */
public class DqlitePreparedStatement extends DqliteStatement implements PreparedStatement {

	private static final Object UNSET = new Object();

	private final List<SqlStatement> statement;

	private final GeneratedKeys keys;

	private final @Nullable Object[] values;

	private final List<@Nullable Object[]> batch = new ArrayList<>();

	/**
	 * The outcome of the batch, if it has {@linkplain #runAhead run ahead}.
	 */
	private @Nullable Action<long[]> outcome;

	DqlitePreparedStatement(DqliteConnection connection, SqlStatement statement, boolean scrollable,
			GeneratedKeys keys) {
		super(connection, scrollable);
		this.statement = List.of(statement);
		this.keys = keys;
		this.values = new Object[statement.parameterCount()];
		Arrays.fill(this.values, UNSET);
	}

	private void set(int parameter, @Nullable Object value) throws SQLException {
		requireOpen();
		if (parameter < 1 || parameter > this.values.length) {
			throw SqlExceptions.state(
					"There is no parameter " + parameter + ": the statement has " + this.values.length,
					SqlState.INVALID_DESCRIPTOR_INDEX);
		}
		this.values[parameter - 1] = value;
	}

	private @Nullable Object[] arguments() throws SQLException {
		for (int i = 0; i < this.values.length; i++) {
			if (this.values[i] == UNSET) {
				throw SqlExceptions.state("The parameter " + (i + 1) + " of " + this.values.length + " has no value",
						SqlState.WRONG_NUMBER_OF_PARAMETERS);
			}
		}
		return this.values;
	}

	/**
	 * Reject the methods that take an SQL text, which JDBC forbids for prepared
	 * statements.
	 */
	@Override
	List<SqlStatement> parse(String sql) throws SQLException {
		throw SqlExceptions.state("A prepared statement can't run another SQL text: call the method without an "
				+ "argument, or use Connection.createStatement()", SqlState.FUNCTION_SEQUENCE_ERROR);
	}

	@Override
	public void addBatch(String sql) throws SQLException {
		parse(sql);
	}

	@Override
	public boolean execute() throws SQLException {
		run(this.statement, arguments(), this.keys.renewed().fromReturning());
		return getResultSet() != null;
	}

	@Override
	public ResultSet executeQuery() throws SQLException {
		requireRows(this.statement);
		run(this.statement, arguments(), this.keys.renewed());
		return rows();
	}

	@Override
	public long executeLargeUpdate() throws SQLException {
		run(this.statement, arguments(), forUpdate(this.statement, this.keys.renewed()));
		return updateCount();
	}

	@Override
	public int executeUpdate() throws SQLException {
		return toInt(executeLargeUpdate());
	}

	@Override
	public void addBatch() throws SQLException {
		requireOpen();
		this.batch.add(arguments().clone());
	}

	@Override
	public void clearBatch() throws SQLException {
		requireOpen();
		this.batch.clear();
		this.outcome = null;
	}

	@Override
	public long[] executeLargeBatch() throws SQLException {
		requireOpen();
		GeneratedKeys batchKeys = forUpdate(this.statement, this.keys.renewed());
		List<@Nullable Object[]> executions = List.copyOf(this.batch);
		Action<long[]> known = this.outcome;
		clearBatch();
		useKeys(batchKeys);
		if (known != null) {
			return known.run();
		}
		if (executions.isEmpty()) {
			return new long[0];
		}
		return runBatch(() -> connection().runner()
			.runBatch(this.statement.get(0), executions, call(Call.Origin.BATCH, Call.NO_ARGUMENTS)));
	}

	/**
	 * Return the size of the batch if it can {@linkplain #runAhead run ahead}, or else
	 * -1. A large batch is faster alone. This is no API.
	 */
	public int sizeToRunAhead() {
		boolean plain = this.batch.size() < RewrittenBatch.MIN_BATCH && !this.keys.areRequested()
				&& JoinedBatches.accepts(this.statement.get(0), connection().hooked());
		return plain ? this.batch.size() : -1;
	}

	/**
	 * Run the batches of statements in one round trip, or none of them. The caller must
	 * then call {@link #executeBatch()} on each in order, which reports the outcome or
	 * runs the batch as usual. This is no API.
	 * @param statements statements with a {@link #sizeToRunAhead()}
	 * @param oneRowEach selects those whose executions must each change exactly one row
	 */
	public static void runAhead(List<DqlitePreparedStatement> statements,
			Predicate<DqlitePreparedStatement> oneRowEach) {
		if (statements.isEmpty()) {
			return;
		}
		DqlitePreparedStatement first = statements.get(0);
		List<JoinedBatches.Part> parts = new ArrayList<>();
		for (DqlitePreparedStatement each : statements) {
			if (each.connection() != first.connection()) {
				return;
			}
			parts.add(new JoinedBatches.Part(each.statement.get(0), each.batch, oneRowEach.test(each)));
		}
		try {
			List<long[]> counts = first
				.runBatch(() -> new JoinedBatches(first.connection().runner(), parts).run(first.deadline()));
			for (int i = 0; i < counts.size(); i++) {
				long[] ofStatement = counts.get(i);
				statements.get(i).outcome = () -> ofStatement;
			}
		}
		catch (SQLException ex) {
			first.outcome = () -> {
				throw ex;
			};
		}
	}

	@Override
	public void clearParameters() throws SQLException {
		requireOpen();
		Arrays.fill(this.values, UNSET);
	}

	@Override
	public ParameterMetaData getParameterMetaData() throws SQLException {
		requireOpen();
		return new DqliteParameterMetaData(this.values.length);
	}

	/**
	 * Return the metadata of the last result, or {@code null} before the first execution,
	 * because the engine does not describe prepared statements.
	 */
	@Override
	public @Nullable ResultSetMetaData getMetaData() throws SQLException {
		ResultSet rows = getResultSet();
		return (rows != null) ? rows.getMetaData() : null;
	}

	@Override
	public void setNull(int parameter, int type) throws SQLException {
		set(parameter, null);
	}

	@Override
	public void setNull(int parameter, int type, String typeName) throws SQLException {
		set(parameter, null);
	}

	@Override
	public void setBoolean(int parameter, boolean value) throws SQLException {
		set(parameter, TypedText.of(value));
	}

	@Override
	public void setByte(int parameter, byte value) throws SQLException {
		set(parameter, (long) value);
	}

	@Override
	public void setShort(int parameter, short value) throws SQLException {
		set(parameter, (long) value);
	}

	@Override
	public void setInt(int parameter, int value) throws SQLException {
		set(parameter, (long) value);
	}

	@Override
	public void setLong(int parameter, long value) throws SQLException {
		set(parameter, value);
	}

	@Override
	public void setFloat(int parameter, float value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setDouble(int parameter, double value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setBigDecimal(int parameter, @Nullable BigDecimal value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setString(int parameter, @Nullable String value) throws SQLException {
		set(parameter, value);
	}

	@Override
	public void setNString(int parameter, @Nullable String value) throws SQLException {
		setString(parameter, value);
	}

	@Override
	public void setBytes(int parameter, byte @Nullable [] value) throws SQLException {
		set(parameter, (value != null) ? value.clone() : null);
	}

	@Override
	public void setDate(int parameter, @Nullable Date value, @Nullable Calendar calendar) throws SQLException {
		set(parameter, (value != null) ? TypedText.of(value, ParameterConverter.convertDate(value, calendar)) : null);
	}

	@Override
	public void setDate(int parameter, @Nullable Date value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setTime(int parameter, @Nullable Time value, @Nullable Calendar calendar) throws SQLException {
		set(parameter, (value != null) ? TypedText.of(value, ParameterConverter.convertDate(value, calendar)) : null);
	}

	@Override
	public void setTime(int parameter, @Nullable Time value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setTimestamp(int parameter, @Nullable Timestamp value, @Nullable Calendar calendar)
			throws SQLException {
		Object time = (value != null) ? TypedText.of(value, ParameterConverter.convertDate(value, calendar)) : null;
		set(parameter, (time instanceof TypedText typed && calendar != null) ? typed.in(calendar.getTimeZone()) : time);
	}

	@Override
	public void setTimestamp(int parameter, @Nullable Timestamp value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setObject(int parameter, @Nullable Object value) throws SQLException {
		// the dialect for Hibernate has converted its times
		set(parameter,
				(value instanceof TypedText) ? value
						: (value != null && DqliteArray.isArray(value)) ? DqliteArray.parameter(value)
								: PgObjects.typed(value, TypedText.of(value, ParameterConverter.convert(value))));
	}

	@Override
	public void setObject(int parameter, @Nullable Object value, int type) throws SQLException {
		if (type == Types.OTHER || type == Types.ARRAY && DqliteArray.isArray(value)) {
			setObject(parameter, value);
			return;
		}
		set(parameter, TypedText.of(value, ParameterConverter.convert(value, type), type));
	}

	@Override
	public void setObject(int parameter, @Nullable Object value, int type, int scaleOrLength) throws SQLException {
		Object converted = TypedText.of(value, ParameterConverter.convert(value, type, scaleOrLength), type);
		set(parameter, (type == Types.OTHER) ? PgObjects.typed(value, converted) : converted);
	}

	@Override
	public void setObject(int parameter, @Nullable Object value, SQLType type) throws SQLException {
		setObject(parameter, value, number(type));
	}

	@Override
	public void setObject(int parameter, @Nullable Object value, SQLType type, int scaleOrLength) throws SQLException {
		setObject(parameter, value, number(type), scaleOrLength);
	}

	private static int number(SQLType type) throws SQLException {
		if (type instanceof JDBCType standard) {
			return standard.getVendorTypeNumber();
		}
		throw SqlExceptions.unsupported("The SQL type " + type + " (use one of java.sql.JDBCType)");
	}

	@Override
	public void setBinaryStream(int parameter, @Nullable InputStream value, long length) throws SQLException {
		set(parameter, (value != null) ? ParameterConverter.readBytes(value, length) : null);
	}

	@Override
	public void setBinaryStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
		setBinaryStream(parameter, value, (long) length);
	}

	@Override
	public void setBinaryStream(int parameter, @Nullable InputStream value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setAsciiStream(int parameter, @Nullable InputStream value) throws SQLException {
		setAsciiStream(parameter, value, -1L);
	}

	@Override
	public void setAsciiStream(int parameter, @Nullable InputStream value, long length) throws SQLException {
		set(parameter, (value != null)
				? new String(ParameterConverter.readBytes(value, length), StandardCharsets.US_ASCII) : null);
	}

	@Override
	public void setAsciiStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
		setAsciiStream(parameter, value, (long) length);
	}

	@Override
	public void setCharacterStream(int parameter, @Nullable Reader value, long length) throws SQLException {
		set(parameter, (value != null) ? ParameterConverter.readText(value, length) : null);
	}

	@Override
	public void setCharacterStream(int parameter, @Nullable Reader value, int length) throws SQLException {
		setCharacterStream(parameter, value, (long) length);
	}

	@Override
	public void setCharacterStream(int parameter, @Nullable Reader value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setNCharacterStream(int parameter, @Nullable Reader value, long length) throws SQLException {
		setCharacterStream(parameter, value, length);
	}

	@Override
	public void setNCharacterStream(int parameter, @Nullable Reader value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setBlob(int parameter, @Nullable Blob value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setBlob(int parameter, @Nullable InputStream value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setBlob(int parameter, @Nullable InputStream value, long length) throws SQLException {
		setBinaryStream(parameter, value, length);
	}

	@Override
	public void setClob(int parameter, @Nullable Clob value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setClob(int parameter, @Nullable Reader value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setClob(int parameter, @Nullable Reader value, long length) throws SQLException {
		setCharacterStream(parameter, value, length);
	}

	@Override
	public void setNClob(int parameter, @Nullable NClob value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setNClob(int parameter, @Nullable Reader value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setNClob(int parameter, @Nullable Reader value, long length) throws SQLException {
		setCharacterStream(parameter, value, length);
	}

	@Override
	public void setArray(int parameter, @Nullable Array value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setRef(int parameter, @Nullable Ref value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setRowId(int parameter, @Nullable RowId value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setSQLXML(int parameter, @Nullable SQLXML value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	public void setURL(int parameter, @Nullable URL value) throws SQLException {
		setObject(parameter, value);
	}

	@Override
	@Deprecated
	public void setUnicodeStream(int parameter, @Nullable InputStream value, int length) throws SQLException {
		throw SqlExceptions.unsupported("setUnicodeStream");
	}

	/**
	 * A call of a procedure of a hook.
	 */
	public static final class Procedure extends DqlitePreparedStatement implements NoOutParameters, NoNamedParameters {

		Procedure(DqliteConnection connection, SqlStatement statement, boolean scrollable) {
			super(connection, statement, scrollable, GeneratedKeys.none());
		}

	}

}
