package io.github.dqlite4j.jdbc;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.Calendar;
import java.util.Map;
import java.util.TimeZone;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the methods of JDBC that do the same as others with different arguments.
 */
class OverloadTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void connect() throws SQLException {
		this.connection = node.connect();
	}

	@Test
	void gettersFindTheColumnByItsLabel() throws Exception {
		ResultSet row = this.connection.createStatement()
			.executeQuery("select 0, 7 as n, 'a' as s, '2026-11-21 14:30:00' as t");
		row.next();
		assertThat(new Number[] { row.getByte("n"), row.getShort("n"), row.getInt("n"), row.getLong("n"),
				row.getFloat("n"), row.getDouble("n"), row.getBigDecimal("n") })
			.containsExactly((byte) 7, (short) 7, 7, 7L, 7f, 7d, new BigDecimal(7));
		assertThat(row.getBoolean("n")).isTrue();
		assertThat(new Object[] { row.getString("s"), row.getNString("s"), row.getObject("s"),
				row.getObject("s", Map.of()), row.getClob("s").getSubString(1, 9),
				row.getNClob("s").getSubString(1, 9) })
			.containsOnly("a");
		assertThat(new int[] { row.getBytes("s")[0], row.getBlob("s").getBytes(1, 1)[0],
				row.getBinaryStream("s").read(), row.getAsciiStream("s").read(), row.getCharacterStream("s").read(),
				row.getNCharacterStream("s").read() })
			.containsOnly('a');
		assertThat(row.getDate("t")).isEqualTo(Date.valueOf("2026-11-21"));
		assertThat(row.getTime("t")).isEqualTo(Time.valueOf("14:30:00"));
		assertThat(row.getTimestamp("t")).isEqualTo(Timestamp.valueOf("2026-11-21 14:30:00"));
		Calendar tokyo = Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo"));
		assertThat(row.getDate("t", tokyo).getTime()).isEqualTo(Instant.parse("2026-11-20T15:00:00Z").toEpochMilli());
		assertThat(row.getTime("t", tokyo).getTime()).isEqualTo(Instant.parse("1970-01-01T05:30:00Z").toEpochMilli());
		assertThat(row.getTimestamp("t", tokyo).toInstant()).isEqualTo("2026-11-21T05:30:00Z");
	}

	@Test
	void settersBindTheirValue() throws SQLException {
		assertBound("1", (statement) -> statement.setBoolean(1, true));
		assertBound("0", (statement) -> statement.setBoolean(1, false));
		assertBound("-7", (statement) -> statement.setByte(1, (byte) -7));
		assertBound("-7", (statement) -> statement.setShort(1, (short) -7));
		assertBound("0.5", (statement) -> statement.setFloat(1, 0.5f));
		assertBound("'ab'", (statement) -> statement.setNString(1, "ab"));
		assertBound("NULL", (statement) -> statement.setArray(1, null));
	}

	@Test
	void streamsAreReadToTheirLengthOrEnd() throws SQLException {
		assertBound("X'61'", (statement) -> statement.setBinaryStream(1, bytes(), 1));
		assertBound("X'61'", (statement) -> statement.setBlob(1, bytes(), 1));
		assertBound("X'6162'", (statement) -> statement.setBinaryStream(1, bytes()));
		assertBound("X'6162'", (statement) -> statement.setBlob(1, bytes()));
		assertBound("'a'", (statement) -> statement.setAsciiStream(1, bytes(), 1));
		assertBound("'a'", (statement) -> statement.setCharacterStream(1, text(), 1));
		assertBound("'a'", (statement) -> statement.setNCharacterStream(1, text(), 1));
		assertBound("'a'", (statement) -> statement.setClob(1, text(), 1));
		assertBound("'a'", (statement) -> statement.setNClob(1, text(), 1));
		assertBound("'ab'", (statement) -> statement.setCharacterStream(1, text()));
		assertBound("'ab'", (statement) -> statement.setNCharacterStream(1, text()));
		assertBound("'ab'", (statement) -> statement.setClob(1, text()));
		assertBound("'ab'", (statement) -> statement.setNClob(1, text()));
	}

	@Test
	void resultCanBeScrolledButNotUpdated() throws SQLException {
		Statement statement = this.connection.createStatement(ResultSet.TYPE_SCROLL_INSENSITIVE,
				ResultSet.CONCUR_READ_ONLY, ResultSet.HOLD_CURSORS_OVER_COMMIT);
		ResultSet rows = statement.executeQuery("select 1 as n");
		rows.setFetchDirection(ResultSet.FETCH_REVERSE);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> rows.setFetchDirection(7))
			.withMessageEndingWith("but not 7");
		assertThat(rows.getFetchDirection()).isEqualTo(ResultSet.FETCH_REVERSE);
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class).isThrownBy(() -> rows.updateInt("n", 2))
			.withMessage("updateInt is not supported by the dqlite driver");
	}

	private void assertBound(String literal, Setter setter) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement("select quote(?)")) {
			setter.set(statement);
			ResultSet row = statement.executeQuery();
			row.next();
			assertThat(row.getString(1)).isEqualTo(literal);
		}
	}

	private static InputStream bytes() {
		return new ByteArrayInputStream(new byte[] { 'a', 'b' });
	}

	private static Reader text() {
		return new StringReader("ab");
	}

	@FunctionalInterface
	private interface Setter {

		void set(PreparedStatement statement) throws SQLException;

	}

}
