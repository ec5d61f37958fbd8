package io.github.dqlite4j.types;

import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;

import javax.sql.rowset.serial.SerialBlob;
import javax.sql.rowset.serial.SerialClob;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for searching and changing a {@link Blob} or {@link Clob} that was read from a
 * table.
 */
class LargeObjectTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	private Blob blob;

	private Clob clob;

	@BeforeEach
	void read() throws SQLException {
		this.connection = node.connect();
		Sql.execute(this.connection, "create table t (b blob, c text)",
				"insert into t values (x'0102030203', 'abcbc')");
		try (ResultSet row = this.connection.createStatement().executeQuery("select b, c from t")) {
			row.next();
			this.blob = row.getBlob("b");
			this.clob = row.getClob("c");
		}
	}

	@Test
	void findsBytes() throws SQLException {
		byte[] pattern = { 2, 3 };
		assertThat(this.blob.position(pattern, 1)).isEqualTo(2);
		assertThat(this.blob.position(pattern, 2)).isEqualTo(2);
		assertThat(this.blob.position(new SerialBlob(pattern), 3)).isEqualTo(4);
		assertThat(this.blob.position(pattern, 5)).isEqualTo(-1);
		assertThat(this.blob.position(pattern, 99)).isEqualTo(-1);
		assertThat(this.blob.position(new byte[9], 1)).isEqualTo(-1);
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> this.blob.position(pattern, 0));
	}

	@Test
	void findsText() throws SQLException {
		assertThat(this.clob.position("bc", 1)).isEqualTo(2);
		assertThat(this.clob.position("bc", 2)).isEqualTo(2);
		assertThat(this.clob.position(new SerialClob("bc".toCharArray()), 3)).isEqualTo(4);
		assertThat(this.clob.position("bc", 5)).isEqualTo(-1);
		assertThat(this.clob.position("bc", 99)).isEqualTo(-1);
		assertThat(this.clob.position("BC", 1)).isEqualTo(-1);
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> this.clob.position("bc", 0));
	}

	@Test
	void truncates() throws SQLException {
		this.blob.truncate(2);
		this.clob.truncate(3);
		assertThat(stored()).containsExactly("0102 abc");
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> this.blob.truncate(3))
			.withMessage("The length 3 is not between 0 and 2");
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> this.clob.truncate(-1))
			.withMessage("The length -1 is not between 0 and 3");
		this.blob.truncate(0);
		this.clob.truncate(0);
		assertThat(stored()).containsExactly(" ");
	}

	@Test
	void writesAscii() throws Exception {
		try (OutputStream stream = this.clob.setAsciiStream(4)) {
			stream.write('X');
			stream.write("YZ".getBytes(StandardCharsets.US_ASCII));
			assertThatIOException().isThrownBy(() -> stream.write(0xE9)).withMessageContaining("233 is not ASCII");
		}
		assertThat(stored()).containsExactly("0102030203 abcXYZ");
	}

	@Test
	void flushedDataIsStored() throws SQLException, IOException {
		try (OutputStream bytes = this.blob.setBinaryStream(5); Writer text = this.clob.setCharacterStream(5)) {
			bytes.write(7);
			bytes.flush();
			text.write("é");
			text.flush();
			assertThat(stored()).containsExactly("0102030207 abcbé");
			bytes.write(8);
			text.write("!");
		}
		assertThat(stored()).containsExactly("010203020708 abcbé!");
	}

	@Test
	void freedObjectsAreRejected() throws SQLException {
		this.blob.free();
		this.clob.free();
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.blob.position(new byte[1], 1))
			.withMessage("The BLOB was freed");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.clob.truncate(0))
			.withMessage("The CLOB was freed");
	}

	private List<String> stored() throws SQLException {
		try (PreparedStatement update = this.connection.prepareStatement("update t set b = ?, c = ?")) {
			update.setBlob(1, this.blob);
			update.setClob(2, this.clob);
			update.executeUpdate();
		}
		return Sql.rows(this.connection, "select hex(b) || ' ' || c from t");
	}

}
