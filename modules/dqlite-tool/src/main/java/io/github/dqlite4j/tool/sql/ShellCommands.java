package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * The commands of the shell. They begin with a dot, as in SQLite's shell, or with a
 * backslash. The most common commands of PostgreSQL's shell work as well.
 */
final class ShellCommands {

	private static final String SEQUENCES = """
			SELECT printf('CREATE SEQUENCE "%w" START WITH %d INCREMENT BY %d', name, start_value, increment_by)
				|| iif(minimum_value > -9223372036854775808, ' MINVALUE ' || minimum_value, '')
				|| iif(maximum_value < 9223372036854775807, ' MAXVALUE ' || maximum_value, '')
				|| iif(cycles, ' CYCLE', '')
			FROM dqlite_sequence WHERE ?1 COLLATE NOCASE IN ('', name)""";

	private static final Map<String, String> SHORT = Map.of("q", "quit", "exit", "quit", "dt", "tables", "d", "schema",
			"i", "read", "timing", "timer", "h", "help", "?", "help");

	private static final Map<String, String> HELP = new TreeMap<>(
			Map.of("tables [PATTERN]", "list tables and views that match a LIKE pattern", "schema [NAME]",
					"show CREATE statements", "indexes [TABLE]", "list indexes", "mode MODE",
					"set the output format: table, csv, spreadsheet, json or line", "headers on|off",
					"show or hide column names", "nullvalue TEXT", "set the text for NULL", "timer on|off",
					"show or hide execution times", "read FILE", "run statements from a file", "quit",
					"leave the shell (also Ctrl-D)", "help", "show this list"));

	static {
		HELP.put("translate SQL", "show what the driver would send, without running it");
	}

	private final SqlRunner runner;

	private final Script script;

	private boolean done;

	ShellCommands(SqlRunner runner, Script script) {
		this.runner = runner;
		this.script = script;
	}

	/**
	 * Check whether a line is a command.
	 * @param line a line that is not the continuation of a statement
	 */
	static boolean isCommand(String line) {
		String text = line.stripLeading();
		return text.startsWith(".") || text.startsWith("\\");
	}

	static List<String> names() {
		return HELP.keySet().stream().map((form) -> "." + form.split(" ")[0]).toList();
	}

	/**
	 * Return whether the user has quit.
	 */
	boolean isDone() {
		return this.done;
	}

	/**
	 * Run a command.
	 * @param line the line
	 * @throws IllegalArgumentException if the command does not exist
	 */
	void run(String line) throws SQLException, IOException, ScriptFailure {
		List<String> words = Arrays.asList(line.strip().substring(1).split("\\s+", 2));
		String given = words.get(0).toLowerCase(Locale.ROOT);
		String name = SHORT.getOrDefault(given, given);
		String argument = (words.size() > 1) ? words.get(1).strip() : "";
		switch (name) {
			case "tables" -> list("SELECT name, type FROM sqlite_schema WHERE type IN ('table', 'view')"
					+ " AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\' AND name NOT IN ('dqlite_definition', 'vc_dqlite_event')"
					+ (argument.isEmpty() ? " AND NOT " + CatalogAdditions.OF_VERSIONS
							: " AND name LIKE " + Quoting.literal(argument))
					+ " ORDER BY name");
			case "indexes" -> list("SELECT name, tbl_name AS \"table\" FROM sqlite_schema WHERE type = 'index'"
					+ (argument.isEmpty() ? "" : " AND tbl_name LIKE " + Quoting.literal(argument)) + " ORDER BY 2, 1");
			case "schema" -> schema(argument);
			case "translate" -> this.runner.translate(argument);
			case "mode" -> this.runner.settings().mode(mode(argument));
			case "headers" -> this.runner.settings().headers(isOn(name, argument));
			case "timer" -> this.runner.settings().timer(isOn(name, argument));
			case "nullvalue" -> this.runner.settings().nullText(argument);
			case "read" -> read(argument);
			case "connect", "c" -> throw new IllegalArgumentException("the database can't be changed: name it with"
					+ " --database, and make a dump with pg_dump without --create");
			case "quit" -> this.done = true;
			case "help" -> HELP.forEach((form, text) -> this.runner.out().printf("  .%-26s%s%n", form, text));
			default ->
				throw new IllegalArgumentException("unknown command '" + words.get(0) + "'; .help lists all commands");
		}
		this.runner.out().flush();
	}

	/**
	 * SQLite's LIKE ignores the case, as its names do.
	 */
	private void list(String query) throws SQLException {
		this.runner.run(SqlParser.verbatim(query));
	}

	private void schema(String name) throws SQLException {
		// in the order of their creation, so that the output is a script
		List<String> statements = this.runner
			.texts("SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite\\_%' ESCAPE '\\'"
					+ " AND name NOT IN ('dqlite_sequence', 'dqlite_definition', 'vc_dqlite_event') AND name NOT IN (SELECT name FROM pragma_table_list WHERE type = 'shadow')"
					+ " AND ?1 COLLATE NOCASE IN ('', name, tbl_name) ORDER BY rowid", name);
		if (!this.runner.texts("SELECT name FROM sqlite_schema WHERE name = 'dqlite_sequence'").isEmpty()) {
			statements.addAll(this.runner.texts(SEQUENCES, name));
		}
		if (!this.runner.texts("SELECT name FROM sqlite_schema WHERE name = 'dqlite_definition'").isEmpty()) {
			statements.addAll(this.runner.texts(
					"SELECT definition FROM dqlite_definition WHERE ?1 COLLATE NOCASE IN ('', name) ORDER BY rowid",
					name));
		}
		if (statements.isEmpty() && !name.isEmpty()) {
			throw new IllegalArgumentException(
					"there is no object named '" + name + "'; .tables lists tables and views");
		}
		statements.forEach((sql) -> this.runner.out().println(sql + ";"));
	}

	private void read(String file) throws IOException, ScriptFailure {
		if (file.isEmpty()) {
			throw new IllegalArgumentException("the file is missing: use .read FILE");
		}
		this.script.run(Path.of(file));
	}

	private static ResultMode mode(String argument) {
		try {
			return ResultMode.valueOf(argument.toUpperCase(Locale.ROOT));
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("'" + argument + "' is not a valid mode: use one of "
					+ Arrays.stream(ResultMode.values())
						.map((mode) -> mode.name().toLowerCase(Locale.ROOT))
						.collect(Collectors.joining(", ")),
					ex);
		}
	}

	private boolean isOn(String name, String argument) {
		return switch (argument) {
			case "on" -> true;
			case "off" -> false;
			case "" -> (name.equals("timer")) ? !this.runner.settings().timer() : !this.runner.settings().headers();
			default -> throw new IllegalArgumentException("'" + argument + "' is not valid: use on or off");
		};
	}

}
