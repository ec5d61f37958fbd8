package io.github.dqlite4j.versions.internal.storage;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

import io.github.dqlite4j.client.internal.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * A digest of rows that does not depend on their order. Sorting them could exceed the
 * memory that a node allows a statement.
 */
public final class RowsDigest {

	private final MessageDigest digest = Sha256.newDigest();

	private long sum;

	/**
	 * Return the digest of some expressions for all rows of a table.
	 */
	public static String of(Database database, String table, List<String> values) throws SQLException {
		return ofFirst(-1, database, table, values);
	}

	/**
	 * The same for the first rows by their key, or for all if the count is negative.
	 */
	public static String ofFirst(long count, Database database, String table, List<String> values) throws SQLException {
		RowsDigest rows = new RowsDigest();
		database.forEach((row) -> rows.add(Row.read(row, values, 1).values()), "SELECT " + String.join(", ", values)
				+ " FROM " + Database.quote(table) + ((count >= 0) ? " NOT INDEXED LIMIT " + count : ""));
		return rows.toString();
	}

	/**
	 * Add the stored values of a row.
	 */
	public void add(Collection<@Nullable Object> row) {
		row.forEach((value) -> this.digest.update((Literals.of(value) + ",").getBytes(StandardCharsets.UTF_8)));
		this.sum += ByteBuffer.wrap(this.digest.digest()).getLong();
	}

	@Override
	public String toString() {
		return Long.toHexString(this.sum);
	}

}
