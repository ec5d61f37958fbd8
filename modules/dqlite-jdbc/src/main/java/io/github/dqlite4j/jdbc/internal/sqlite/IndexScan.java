package io.github.dqlite4j.jdbc.internal.sqlite;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.sqlite.RowReader.Text;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement.Index;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Compares an index with its table by reading each of them once, from start to end. The
 * index is sound if each entry sorts after the one before it, no key of a unique index
 * repeats, and the entries are those that the rows call for. For the last, both sides add
 * up a 64-bit hash of each key with its rowid, so their orders need not agree.
 * <p>
 * The table must have rowids, and the file must store text as UTF-8.
 */
final class IndexScan {

	private static final int EXPRESSION = -2;

	private static final long FNV_PRIME = 0x100000001b3L;

	/**
	 * Operations of SQLite that neither read a value nor skip an entry.
	 */
	private static final Set<String> NEUTRAL = Set.of("DeferredSeek", "RealAffinity");

	private final String index;

	private final List<Key> keys;

	private final boolean unique;

	private final String entriesSql;

	private final String rowsSql;

	private IndexScan(String table, String index, List<Key> keys, boolean unique, @Nullable Expression condition) {
		this.index = index;
		this.keys = keys;
		this.unique = unique;
		String select = keys.stream()
			.map(Key::sql)
			.collect(Collectors.joining(", ", "SELECT ", ", _rowid_ FROM main." + Quoting.identifier(table)));
		String where = (condition != null) ? " WHERE " + condition.place().text() : "";
		this.entriesSql = select + " INDEXED BY " + Quoting.identifier(index) + where;
		this.rowsSql = select + " NOT INDEXED" + where;
	}

	/**
	 * Return the scans of all indexes of a table.
	 * @return {@code null} if one of them can't be checked in this way
	 */
	static @Nullable List<IndexScan> allOf(Connection sqlite, String table) throws SQLException {
		List<IndexScan> scans = new ArrayList<>();
		try (Statement statement = sqlite.createStatement();
				ResultSet indexes = statement.executeQuery("PRAGMA main.index_list(" + Quoting.literal(table) + ")")) {
			while (indexes.next()) {
				IndexScan scan = of(sqlite, table, indexes.getString("name"), indexes.getBoolean("unique"),
						indexes.getBoolean("partial"));
				if (scan == null || !scan.readsStoredEntries(sqlite)) {
					return null;
				}
				scans.add(scan);
			}
		}
		return scans;
	}

	private static @Nullable IndexScan of(Connection sqlite, String table, String index, boolean unique,
			boolean partial) throws SQLException {
		List<Key> keys = new ArrayList<>();
		try (Statement statement = sqlite.createStatement();
				ResultSet columns = statement.executeQuery("PRAGMA main.index_xinfo(" + Quoting.literal(index) + ")")) {
			while (columns.next() && columns.getBoolean("key")) {
				Comparator<Text> collation = collation(columns.getString("coll"));
				if (collation == null) {
					return null;
				}
				String sql = (columns.getInt("cid") == EXPRESSION)
						? definition(sqlite, index).terms().get(keys.size()).place().text()
						: Quoting.identifier(columns.getString("name"));
				keys.add(new Key(sql, collation, columns.getBoolean("desc")));
			}
			return new IndexScan(table, index, keys, unique, partial ? definition(sqlite, index).where() : null);
		}
		catch (IllegalArgumentException ex) {
			// SQLite accepts definitions that our parser does not
			return null;
		}
	}

	private static Index definition(Connection sqlite, String index) throws SQLException {
		try (Statement statement = sqlite.createStatement();
				ResultSet row = statement
					.executeQuery(ObjectQueries.objects("type = 'index' AND name = " + Quoting.literal(index)))) {
			return Index.parse(row.next() ? row.getString("sql") : "");
		}
	}

	private static @Nullable Comparator<Text> collation(String name) {
		if (name.equalsIgnoreCase("BINARY")) {
			return Comparator.comparing(Text::bytes, Arrays::compareUnsigned);
		}
		Comparator<String> ours = SchemaFunctions.collation(name);
		return (ours != null) ? Comparator.comparing(Text::toString, ours) : null;
	}

	/**
	 * Return whether SQLite answers the query of the entries with just what the index
	 * holds. It is free to take a value from the row, to compute an expression again, or
	 * to put in a constant of the index's condition, and the scan would then compare the
	 * table with itself. Only the compiled program tells, so its loop must be this:
	 * {@code Rewind}, a {@code Column} for each key, {@code IdxRowid}, {@code ResultRow},
	 * {@code Next}, all on one cursor.
	 */
	private boolean readsStoredEntries(Connection sqlite) throws SQLException {
		List<String> loop = new ArrayList<>();
		int cursor = -1;
		try (Statement statement = sqlite.createStatement();
				ResultSet program = statement.executeQuery("EXPLAIN " + this.entriesSql)) {
			while (program.next() && !program.getString("opcode").equals("Next")) {
				String operation = program.getString("opcode");
				if (operation.equals("Rewind")) {
					cursor = program.getInt("p1");
				}
				else if (cursor >= 0 && !NEUTRAL.contains(operation)) {
					loop.add(switch (operation) {
						case "Column" -> operation + program.getInt("p1") + "." + program.getInt("p2");
						case "IdxRowid" -> operation + program.getInt("p1");
						default -> operation;
					});
				}
			}
		}
		List<String> expected = new ArrayList<>();
		for (int i = 0; i < this.keys.size(); i++) {
			expected.add("Column" + cursor + "." + i);
		}
		expected.addAll(List.of("IdxRowid" + cursor, "ResultRow"));
		return loop.equals(expected);
	}

	/**
	 * Read the index and the table.
	 */
	boolean isSound(Connection sqlite, Path file) throws SQLException, IOException {
		return IndexPages.areWellFormed(sqlite, file, this.index, this.keys.size() + 1) && hasRightEntries(sqlite);
	}

	private boolean hasRightEntries(Connection sqlite) throws SQLException {
		long difference = 0;
		try (Statement statement = sqlite.createStatement()) {
			try (ResultSet entries = statement.executeQuery(this.entriesSql)) {
				RowReader reader = new RowReader(entries, true);
				@Nullable Object[] previous = null;
				while (entries.next()) {
					@Nullable Object[] entry = reader.read();
					if (previous != null && !mayFollow(previous, entry)) {
						return false;
					}
					difference += hash(entry);
					previous = entry;
				}
			}
			try (ResultSet rows = statement.executeQuery(this.rowsSql)) {
				RowReader reader = new RowReader(rows, true);
				while (rows.next()) {
					difference -= hash(reader.read());
				}
			}
		}
		return difference == 0;
	}

	private boolean mayFollow(@Nullable Object[] previous, @Nullable Object[] entry) {
		boolean hasNull = false;
		for (int i = 0; i < this.keys.size(); i++) {
			Key key = this.keys.get(i);
			int order = key.compare(previous[i], entry[i]);
			if (order != 0) {
				return key.descending() ? order > 0 : order < 0;
			}
			hasNull |= entry[i] == null;
		}
		int rowid = this.keys.size();
		return (hasNull || !this.unique)
				&& (Long) Objects.requireNonNull(previous[rowid]) < (Long) Objects.requireNonNull(entry[rowid]);
	}

	private static long hash(@Nullable Object[] values) {
		long hash = 0;
		for (Object value : values) {
			hash = mix(hash + StorageClass.of(value).ordinal());
			hash = mix(switch (value) {
				case Long number -> hash ^ number;
				case Double number -> ~hash ^ Double.doubleToLongBits(number);
				case Text text -> hash(hash, text.bytes());
				case byte[] bytes -> hash(hash, bytes);
				case null, default -> hash;
			});
		}
		return hash;
	}

	private static long hash(long seed, byte[] bytes) {
		long hash = seed;
		for (byte each : bytes) {
			hash = (hash ^ Byte.toUnsignedInt(each)) * FNV_PRIME;
		}
		return hash;
	}

	/**
	 * Let each bit depend on all others, so that two wrong entries can't cancel out in
	 * the sum.
	 */
	private static long mix(long value) {
		return new SplittableRandom(value).nextLong();
	}

	/**
	 * The kinds of values, in the order in which SQLite sorts them.
	 */
	private enum StorageClass {

		NULL, NUMBER, TEXT, BLOB;

		static StorageClass of(@Nullable Object value) {
			return (value == null) ? NULL : (value instanceof Text) ? TEXT : (value instanceof byte[]) ? BLOB : NUMBER;
		}

	}

	/**
	 * A column or expression of the index.
	 */
	private record Key(String sql, Comparator<Text> collation, boolean descending) {

		int compare(@Nullable Object first, @Nullable Object second) {
			if (first instanceof Long a && second instanceof Long b) {
				return a.compareTo(b);
			}
			if (first instanceof Text a && second instanceof Text b) {
				return Arrays.equals(a.bytes(), b.bytes()) ? 0 : this.collation.compare(a, b);
			}
			if (first instanceof byte[] a && second instanceof byte[] b) {
				return Arrays.compareUnsigned(a, b);
			}
			if (first instanceof Number a && second instanceof Number b) {
				// a large integer may equal its neighbors as a double, and -0.0 equals
				// 0.0
				double x = a.doubleValue();
				double y = b.doubleValue();
				return (x != y) ? Double.compare(x, y) : (a.equals(b) ? 0 : exact(a).compareTo(exact(b)));
			}
			return StorageClass.of(first).compareTo(StorageClass.of(second));
		}

		private static BigDecimal exact(Number number) {
			return (number instanceof Long whole) ? BigDecimal.valueOf(whole) : new BigDecimal(number.doubleValue());
		}

	}

}
