package io.github.dqlite4j.tool.internal.export;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.SequenceDefinition;
import io.github.dqlite4j.client.SequenceState;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.internal.schema.ArrayText;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.backup.SchemaObject;
import io.github.dqlite4j.tool.backup.SourceFile;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import org.jspecify.annotations.Nullable;

/**
 * The script for one backup: the procedures of {@code load.sql}, their calls, and the
 * rows. Names only occur in literals, so psql never takes one for a command.
 */
final class PsqlScript {

	private static final Set<String> OF_DRIVER = Set.of(SequenceDefinition.TABLE, "dqlite_definition");

	private final SourceFile source;

	private final Schemas schemas;

	private final List<TableExport> tables = new ArrayList<>();

	private final List<SequenceState> sequences = new ArrayList<>();

	private final List<String> historyChecks = new ArrayList<>();

	private final List<String> omissions = new ArrayList<>();

	/** The names of {@code --exclude} that have not been met yet. */
	private final Set<String> excluded = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private long rows;

	PsqlScript(SourceFile source, List<String> excluded, @Nullable ZoneId zone) throws IOException, SQLException {
		this.source = source;
		this.schemas = Schemas.read(source::rows);
		this.excluded.addAll(excluded);
		this.omissions.add("tables' definitions, indexes, views and triggers: the migrations create them");
		if (source.hasVersions()) {
			this.omissions
				.add("commits, tags, other branches and open conflicts: the export has the present rows of main");
		}
		if (source.hasTable(EventTable.NAME)) {
			this.omissions.add("events for all instances: PostgreSQL does not deliver them");
		}
		for (SchemaObject object : source.objects()) {
			if (!OF_DRIVER.contains(object.name()) && !SystemTables.isDefinedBy(object.sql())) {
				add(object, zone);
			}
		}
		for (SequenceState sequence : source.sequences(DatabaseBackup.sequencesOf(source.path()),
				"Keep the files of a backup together.")) {
			if (!excludes(Schemas.Kind.SEQUENCE, sequence.definition().name())) {
				this.sequences.add(sequence);
			}
		}
		if (!this.excluded.isEmpty()) {
			throw new CommandFailure(ExitStatus.USAGE,
					"--exclude names " + this.excluded + ", but there is no such table or sequence", null);
		}
		if (this.tables.isEmpty()) {
			throw new CommandFailure(ExportCommand.REFUSAL + "the database has no tables to export. Check its name.");
		}
	}

	private void add(SchemaObject object, @Nullable ZoneId zone) throws SQLException {
		String name = object.name();
		if (object.kind() == SchemaObject.Kind.VIRTUAL_TABLE && !excludes(Schemas.Kind.TABLE, name)) {
			this.omissions.add("virtual table " + name + ": to keep its rows, copy them into a plain table first");
		}
		if (object.kind() != SchemaObject.Kind.TABLE || excludes(Schemas.Kind.TABLE, name)) {
			return;
		}
		Table table = new Table(object.sql(), List.of());
		MigrationHistory history = MigrationHistory.of(table);
		if (history == null) {
			this.tables.add(new TableExport(this.source, table, zone));
			return;
		}
		this.omissions.add("table " + name + ": " + history.tool + " keeps its own on PostgreSQL");
		if (history.query != null) {
			// the history of a second schema has a name such as "stock.history"
			int dot = name.indexOf('.');
			this.historyChecks
				.add(call("history", (dot > 0) ? name.substring(0, dot) : schema(Schemas.Kind.TABLE, name),
						name.substring(dot + 1), history.tool, history.query,
						array(this.source.texts(history.query.formatted(Quoting.name(name))))));
		}
	}

	private boolean excludes(Schemas.Kind kind, String name) {
		boolean named = this.excluded.remove(name) || this.excluded.remove(schema(kind, name) + "." + name);
		if (named) {
			this.omissions.add(kind.word() + " " + name + ": --exclude names it");
		}
		return named;
	}

	private String schema(Schemas.Kind kind, String name) {
		return Objects.requireNonNullElse(this.schemas.of(new Schemas.Member(kind, name)), Schemas.PUBLIC);
	}

	/**
	 * Write the script.
	 * @throws CommandFailure with each column that has values which PostgreSQL can't hold
	 */
	void write(CopyText out, Progress progress) throws IOException, SQLException {
		writePreparation(out);
		List<String> refusals = new ArrayList<>();
		for (TableExport table : this.tables) {
			out.write("\nCOPY dqlite_rows (" + fields(table.columnNames().size(), "") + ") FROM STDIN;\n");
			long count = table.write(out, progress);
			out.write("\\.\n" + call("load", table.name(), count));
			String key = table.model().rowidAlias();
			if (key != null) {
				out.write(call("identity", table.name(), key, table.counter()));
			}
			this.rows += count;
			refusals.addAll(table.refusals());
			this.omissions.addAll(table.omissions());
		}
		if (!refusals.isEmpty()) {
			throw new CommandFailure(ExportCommand.REFUSAL + "these values can't be written for PostgreSQL."
					+ refusals.stream()
						.map((refusal) -> "\n  " + Output.printable(refusal))
						.collect(Collectors.joining()));
		}
		out.write("\n" + call("finish") + "COMMIT;\n\\echo Loaded " + this.rows + " rows.\n\\endif\n");
	}

	/**
	 * Write all that can fail because the schema differs, before the first row.
	 */
	private void writePreparation(CopyText out) throws IOException {
		try (InputStream procedures = Objects.requireNonNull(PsqlScript.class.getResourceAsStream("load.sql"))) {
			out.write(new String(procedures.readAllBytes(), StandardCharsets.UTF_8));
		}
		out.write(String.join("", this.historyChecks));
		Map<String, Table.Column> users = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		int width = 0;
		for (TableExport table : this.tables) {
			out.write(
					call("table", schema(Schemas.Kind.TABLE, table.name()), table.name(), array(table.columnNames())));
			users.putAll(table.columnsBySequence());
			width = Math.max(width, table.columnNames().size());
		}
		out.write("CALL pg_temp.dqlite_prepare(:'replace');\nCREATE TEMP TABLE dqlite_rows (" + fields(width, " text")
				+ ");\n");
		for (SequenceState state : this.sequences) {
			SequenceDefinition sequence = state.definition();
			Table.Column user = users.get(sequence.name());
			out.write(call("sequence", schema(Schemas.Kind.SEQUENCE, sequence.name()), sequence.name(),
					(user != null) ? user.table() : "", (user != null) ? user.name() : "", sequence.increment(),
					state.lastValue().orElse(sequence.firstValue()), state.lastValue().isPresent()));
		}
	}

	private static String call(String procedure, Object... arguments) {
		return Arrays.stream(arguments)
			.map((argument) -> Quoting.literal(argument.toString()))
			.collect(Collectors.joining(", ", "CALL pg_temp.dqlite_" + procedure + "(", ");\n"));
	}

	private static String array(List<String> elements) {
		return ArrayText.literal(new ArrayList<@Nullable String>(elements));
	}

	private static String fields(int count, String type) {
		return IntStream.rangeClosed(1, count).mapToObj((i) -> "c" + i + type).collect(Collectors.joining(", "));
	}

	Summary summary() {
		return new Summary(this.tables.size(), this.rows, this.sequences.size(), this.omissions);
	}

	/**
	 * What the written script has, and what it lacks.
	 */
	record Summary(int tables, long rows, int sequences, List<String> omissions) {
	}

}
