package io.github.dqlite4j.tool.internal.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.sqlite.RowReader;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.tool.backup.SourceFile;
import io.github.dqlite4j.tool.backup.internal.RowBatches;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a table in the text format of COPY.
 */
final class TableExport {

	private static final long BATCH_BYTES = 256 * 1024;

	private final SourceFile source;

	private final Table model;

	private final boolean utf8;

	private final List<Table.Column> columns;

	private final List<PostgreSqlValues> values;

	private final Map<String, Refused> refused = new LinkedHashMap<>();

	private long written;

	TableExport(SourceFile source, Table model, @Nullable ZoneId zone) throws SQLException {
		this.source = source;
		this.model = model;
		this.utf8 = source.isUtf8();
		this.columns = model.columns().stream().filter((column) -> !column.generated()).toList();
		this.values = this.columns.stream().map((column) -> new PostgreSqlValues(column.type(), zone)).toList();
	}

	Table model() {
		return this.model;
	}

	String name() {
		return this.model.name();
	}

	List<String> columnNames() {
		return this.columns.stream().map(Table.Column::name).toList();
	}

	/**
	 * Return the highest ID that the table has ever had, or 0 if that is not recorded.
	 */
	long counter() throws SQLException {
		return (this.model.counted() != null)
				? this.source.number("SELECT seq FROM sqlite_sequence WHERE name = " + Quoting.literal(name())) : 0;
	}

	/**
	 * Return the columns whose default is just {@code nextval('s')}, by that name.
	 */
	Map<String, Table.Column> columnsBySequence() {
		Map<String, Table.Column> users = new HashMap<>();
		for (Table.Column column : this.columns) {
			List<SqlToken> words = SqlTokens.all(Objects.requireNonNullElse(column.defaultValue(), ""))
				.stream()
				.filter((token) -> !token.is('(') && !token.is(')'))
				.toList();
			if (words.size() == 2 && words.get(0).is("NEXTVAL")) {
				users.put(Identifier.parse(words.get(1).name()).text(), column);
			}
		}
		return users;
	}

	/**
	 * Write all rows. The result is only valid if there are no {@link #refusals()}.
	 * @return their number
	 */
	long write(CopyText out, Progress progress) throws IOException, SQLException {
		// an index that SQLite now computes differently could lack rows
		String from = " FROM " + Quoting.name(name()) + " NOT INDEXED";
		String activity = "export " + Output.printable(name());
		progress.showTime(activity);
		long total = this.source.number("SELECT count(*)" + from);
		String select = columnNames().stream()
			.map(Quoting::identifier)
			.collect(Collectors.joining(", ", "SELECT ", from));
		try (RowBatches<@Nullable Object[]> batches = new RowBatches<>(this.source.connection(), select, this.utf8,
				BATCH_BYTES, (row) -> row)) {
			batches.forEach((rows) -> {
				for (@Nullable
				Object[] row : rows) {
					writeRow(out, row);
				}
				progress.show(activity, this.written, total, "rows");
			});
		}
		return this.written;
	}

	private void writeRow(CopyText out, @Nullable Object[] row) throws IOException, SQLException {
		this.written++;
		for (int i = 0; i < row.length; i++) {
			try {
				out.writeField(convert(row[i], i), i == row.length - 1);
			}
			catch (SQLDataException ex) {
				this.refused.merge(this.columns.get(i).fullName(), new Refused(1, key(row) + ": " + ex.getMessage()),
						(first, next) -> new Refused(first.rows() + 1, first.example()));
			}
		}
	}

	private @Nullable Object convert(@Nullable Object stored, int column) throws SQLException {
		return (stored != null)
				? this.values.get(column).convert((stored instanceof RowReader.Text text) ? decode(text) : stored)
				: null;
	}

	private static String decode(RowReader.Text stored) throws SQLDataException {
		String text = stored.toString();
		// invalid UTF-8 is decoded to U+FFFD
		if (text.indexOf('\uFFFD') >= 0 && !Arrays.equals(text.getBytes(StandardCharsets.UTF_8), stored.bytes())) {
			throw new SQLDataException("the text is not UTF-8. Correct it, or store it as bytes");
		}
		return text;
	}

	private String key(@Nullable Object[] row) {
		StringJoiner key = new StringJoiner(", ").setEmptyValue("row " + this.written);
		for (String column : this.model.key(null)) {
			for (int i = 0; i < row.length; i++) {
				if (this.columns.get(i).name().equalsIgnoreCase(column)) {
					key.add(column + " = " + SqlErrors.shorten((row[i] instanceof byte[] bytes)
							? "\\x" + HexFormat.of().formatHex(bytes) : String.valueOf(row[i])));
				}
			}
		}
		return key.toString();
	}

	/**
	 * Return a line for each column with values that could not be written.
	 */
	List<String> refusals() {
		return this.refused.entrySet()
			.stream()
			.map((each) -> each.getKey() + " (rows: " + each.getValue().rows() + "), first at "
					+ each.getValue().example())
			.toList();
	}

	List<String> omissions() {
		return IntStream.range(0, this.columns.size())
			.filter((i) -> this.values.get(i).hasMetNanoseconds())
			.mapToObj((i) -> "nanoseconds of " + this.columns.get(i).fullName() + ": PostgreSQL rounds to microseconds")
			.toList();
	}

	private record Refused(long rows, String example) {
	}

}
