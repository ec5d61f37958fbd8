package io.github.dqlite4j.jdbc.internal.hook;

import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.net.URL;
import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.RowId;
import java.sql.SQLException;
import java.sql.SQLXML;
import java.sql.Time;
import java.sql.Timestamp;
import java.util.Calendar;

import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Rejects the methods for parameters with names: those of procedures have none.
 */
public interface NoNamedParameters extends CallableStatement {

	private static SQLException refused() {
		return SqlExceptions.unsupported("A parameter with a name (set it by its number)");
	}

	@Override
	default void setAsciiStream(String name, InputStream value, int length) throws SQLException {
		throw refused();
	}

	@Override
	default void setAsciiStream(String name, InputStream value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setAsciiStream(String name, InputStream value) throws SQLException {
		throw refused();
	}

	@Override
	default void setBigDecimal(String name, BigDecimal value) throws SQLException {
		throw refused();
	}

	@Override
	default void setBinaryStream(String name, InputStream value, int length) throws SQLException {
		throw refused();
	}

	@Override
	default void setBinaryStream(String name, InputStream value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setBinaryStream(String name, InputStream value) throws SQLException {
		throw refused();
	}

	@Override
	default void setBlob(String name, InputStream value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setBlob(String name, InputStream value) throws SQLException {
		throw refused();
	}

	@Override
	default void setBlob(String name, Blob value) throws SQLException {
		throw refused();
	}

	@Override
	default void setBoolean(String name, boolean value) throws SQLException {
		throw refused();
	}

	@Override
	default void setByte(String name, byte value) throws SQLException {
		throw refused();
	}

	@Override
	default void setBytes(String name, byte[] value) throws SQLException {
		throw refused();
	}

	@Override
	default void setCharacterStream(String name, Reader value, int length) throws SQLException {
		throw refused();
	}

	@Override
	default void setCharacterStream(String name, Reader value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setCharacterStream(String name, Reader value) throws SQLException {
		throw refused();
	}

	@Override
	default void setClob(String name, Reader value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setClob(String name, Reader value) throws SQLException {
		throw refused();
	}

	@Override
	default void setClob(String name, Clob value) throws SQLException {
		throw refused();
	}

	@Override
	default void setDate(String name, Date value, Calendar calendar) throws SQLException {
		throw refused();
	}

	@Override
	default void setDate(String name, Date value) throws SQLException {
		throw refused();
	}

	@Override
	default void setDouble(String name, double value) throws SQLException {
		throw refused();
	}

	@Override
	default void setFloat(String name, float value) throws SQLException {
		throw refused();
	}

	@Override
	default void setInt(String name, int value) throws SQLException {
		throw refused();
	}

	@Override
	default void setLong(String name, long value) throws SQLException {
		throw refused();
	}

	@Override
	default void setNCharacterStream(String name, Reader value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setNCharacterStream(String name, Reader value) throws SQLException {
		throw refused();
	}

	@Override
	default void setNClob(String name, Reader value, long length) throws SQLException {
		throw refused();
	}

	@Override
	default void setNClob(String name, Reader value) throws SQLException {
		throw refused();
	}

	@Override
	default void setNClob(String name, NClob value) throws SQLException {
		throw refused();
	}

	@Override
	default void setNString(String name, String value) throws SQLException {
		throw refused();
	}

	@Override
	default void setNull(String name, int type, String typeName) throws SQLException {
		throw refused();
	}

	@Override
	default void setNull(String name, int type) throws SQLException {
		throw refused();
	}

	@Override
	default void setObject(String name, Object value, int type, int scale) throws SQLException {
		throw refused();
	}

	@Override
	default void setObject(String name, Object value, int type) throws SQLException {
		throw refused();
	}

	@Override
	default void setObject(String name, Object value) throws SQLException {
		throw refused();
	}

	@Override
	default void setRowId(String name, RowId value) throws SQLException {
		throw refused();
	}

	@Override
	default void setSQLXML(String name, SQLXML value) throws SQLException {
		throw refused();
	}

	@Override
	default void setShort(String name, short value) throws SQLException {
		throw refused();
	}

	@Override
	default void setString(String name, String value) throws SQLException {
		throw refused();
	}

	@Override
	default void setTime(String name, Time value, Calendar calendar) throws SQLException {
		throw refused();
	}

	@Override
	default void setTime(String name, Time value) throws SQLException {
		throw refused();
	}

	@Override
	default void setTimestamp(String name, Timestamp value, Calendar calendar) throws SQLException {
		throw refused();
	}

	@Override
	default void setTimestamp(String name, Timestamp value) throws SQLException {
		throw refused();
	}

	@Override
	default void setURL(String name, URL value) throws SQLException {
		throw refused();
	}

}
