package io.github.dqlite4j.versions.internal.storage;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.RowChange;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a {@link MergedTable}: a compressed sequence of values, each with
 * its type. It can hold the rows of any definition exactly, which no table of the branch
 * can.
 */
final class MergedTableCodec {

	private static final int PART = 1 << 20;

	private static final int NULL = 0;

	private static final int INTEGER = 1;

	private static final int REAL = 2;

	private static final int TEXT = 3;

	private static final int BLOB = 4;

	private static final int NO_ROW = 0;

	private static final int SAME_COLUMNS = 1;

	private static final int OTHER_COLUMNS = 2;

	private MergedTableCodec() {
	}

	/**
	 * Return the stored form, in parts of at most 1 MB.
	 */
	static List<byte[]> encode(MergedTable table) {
		PartedOutput bytes = new PartedOutput(table.changes().scratch().list());
		Deflater deflater = new Deflater(Deflater.BEST_SPEED);
		try (DataOutputStream out = new DataOutputStream(
				new BufferedOutputStream(new DeflaterOutputStream(bytes, deflater)))) {
			out.writeInt(table.definitions().size());
			for (SchemaObject object : table.definitions()) {
				writeAll(out, List.of(object.type(), object.name(), object.table(), object.sql()));
			}
			for (Map<String, ?> map : List.<Map<String, ?>>of(table.before(), table.after(), table.added())) {
				writeAll(out, map.keySet());
				writeAll(out, map.values());
			}
			writeAll(out, table.changes().key());
			out.writeInt(table.changes().rows().size());
			List<String> from = new ArrayList<>();
			List<String> to = new ArrayList<>();
			for (Map.Entry<List<@Nullable Object>, RowChange> change : table.changes().rows().entrySet()) {
				writeRow(out, change.getValue().from(), from);
				writeRow(out, change.getValue().to(), to);
				write(out, table.origins().get(change.getKey()));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		finally {
			deflater.end();
		}
		return bytes.parts;
	}

	private static void writeRow(DataOutputStream out, @Nullable Map<String, @Nullable Object> row,
			List<String> columns) throws IOException {
		if (row == null) {
			out.writeByte(NO_ROW);
			return;
		}
		if (row.size() == columns.size() && columns.stream().allMatch(row::containsKey)) {
			out.writeByte(SAME_COLUMNS);
		}
		else {
			columns.clear();
			columns.addAll(row.keySet());
			out.writeByte(OTHER_COLUMNS);
			writeAll(out, columns);
		}
		for (String column : columns) {
			write(out, row.get(column));
		}
	}

	private static void writeAll(DataOutputStream out, Collection<?> values) throws IOException {
		out.writeInt(values.size());
		for (Object value : values) {
			write(out, value);
		}
	}

	private static void write(DataOutputStream out, @Nullable Object value) throws IOException {
		if (value == null) {
			out.writeByte(NULL);
		}
		else if (value instanceof Double real) {
			out.writeByte(REAL);
			out.writeDouble(real);
		}
		else if (value instanceof Number integer) {
			out.writeByte(INTEGER);
			out.writeLong(integer.longValue());
		}
		else {
			byte[] bytes = (value instanceof byte[] blob) ? blob : ((String) value).getBytes(StandardCharsets.UTF_8);
			out.writeByte((value instanceof byte[]) ? BLOB : TEXT);
			out.writeInt(bytes.length);
			out.write(bytes);
		}
	}

	static MergedTable decode(String name, boolean redefined, List<byte[]> content, Scratch scratch)
			throws SQLException {
		InputStream bytes = new SequenceInputStream(new Enumeration<InputStream>() {

			private final Iterator<byte[]> rest = content.iterator();

			@Override
			public boolean hasMoreElements() {
				return this.rest.hasNext();
			}

			@Override
			public InputStream nextElement() {
				return new ByteArrayInputStream(this.rest.next());
			}

		});
		try (DataInputStream in = new DataInputStream(new BufferedInputStream(new InflaterInputStream(bytes)))) {
			Set<SchemaObject> definitions = new LinkedHashSet<>();
			for (int i = in.readInt(); i > 0; i--) {
				List<String> parts = readTexts(in);
				definitions.add(new SchemaObject(parts.get(0), parts.get(1), parts.get(2), parts.get(3), 0));
			}
			Map<String, String> before = readNames(in);
			Map<String, String> after = readNames(in);
			List<String> columns = readTexts(in);
			in.readInt();
			Map<String, @Nullable Object> added = readValues(in, columns);
			RowChanges changes = new RowChanges(name, readTexts(in), scratch);
			Map<List<@Nullable Object>, String> origins = scratch.map();
			readChanges(in, changes, origins);
			return new MergedTable(definitions, redefined, before, after, added, changes, origins);
		}
		catch (IOException ex) {
			throw new SQLException("The stored changes of table " + name + " in vc_merged_table are damaged",
					SqlState.DATA_CORRUPTED, ex);
		}
	}

	private static void readChanges(DataInputStream in, RowChanges changes, Map<List<@Nullable Object>, String> origins)
			throws IOException {
		List<String> fromColumns = new ArrayList<>();
		List<String> toColumns = new ArrayList<>();
		for (int i = in.readInt(); i > 0; i--) {
			Map<String, @Nullable Object> from = readRow(in, fromColumns);
			Map<String, @Nullable Object> to = readRow(in, toColumns);
			List<@Nullable Object> key = changes.keyOf(Objects.requireNonNull((from != null) ? from : to));
			changes.rows().put(key, new RowChange(changes.table(), from, to));
			if (read(in) instanceof String origin) {
				origins.put(key, origin);
			}
		}
	}

	private static @Nullable Map<String, @Nullable Object> readRow(DataInputStream in, List<String> columns)
			throws IOException {
		int kind = in.readByte();
		if (kind == OTHER_COLUMNS) {
			columns.clear();
			columns.addAll(readTexts(in));
		}
		return (kind != NO_ROW) ? readValues(in, columns) : null;
	}

	private static Map<String, @Nullable Object> readValues(DataInputStream in, List<String> columns)
			throws IOException {
		Map<String, @Nullable Object> row = new LinkedHashMap<>();
		for (String column : columns) {
			row.put(column, read(in));
		}
		return row;
	}

	private static Map<String, String> readNames(DataInputStream in) throws IOException {
		List<String> keys = readTexts(in);
		Iterator<String> values = readTexts(in).iterator();
		Map<String, String> names = new LinkedHashMap<>();
		keys.forEach((key) -> names.put(key, values.next()));
		return names;
	}

	private static List<String> readTexts(DataInputStream in) throws IOException {
		List<String> texts = new ArrayList<>();
		for (int i = in.readInt(); i > 0; i--) {
			texts.add(String.valueOf(read(in)));
		}
		return texts;
	}

	private static @Nullable Object read(DataInputStream in) throws IOException {
		int type = in.readByte();
		return switch (type) {
			case NULL -> null;
			case INTEGER -> Long.valueOf(in.readLong());
			case REAL -> Double.valueOf(in.readDouble());
			case TEXT -> new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
			case BLOB -> in.readNBytes(in.readInt());
			default -> throw new IOException("Unknown type " + type);
		};
	}

	/**
	 * Collects bytes as a list of parts.
	 */
	private static final class PartedOutput extends ByteArrayOutputStream {

		private final List<byte[]> parts;

		PartedOutput(List<byte[]> parts) {
			this.parts = parts;
		}

		@Override
		public void write(byte[] bytes, int offset, int length) {
			if (size() + length > PART) {
				close();
			}
			super.write(bytes, offset, length);
		}

		@Override
		public void close() {
			if (size() > 0) {
				this.parts.add(toByteArray());
				reset();
			}
		}

	}

}
