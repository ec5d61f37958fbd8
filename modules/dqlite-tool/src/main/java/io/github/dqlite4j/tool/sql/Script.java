package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.script.Copy;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter.Part;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;
import io.github.dqlite4j.tool.cli.Output;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.cli.internal.ScriptFile;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements and commands of a script. Stops at the first error unless told to
 * continue.
 */
public final class Script {

	private final SqlRunner runner;

	private final ShellCommands commands;

	private final boolean keepsGoing;

	private final PrintWriter err;

	/**
	 * Whether it fills a new database, in which there is nothing to drop at first.
	 */
	private boolean isDump;

	private int status = ExitStatus.OK;

	Script(SqlRunner runner, boolean keepsGoing, PrintWriter err) {
		this.runner = runner;
		this.commands = new ShellCommands(runner, this);
		this.keepsGoing = keepsGoing;
		this.err = err;
	}

	/**
	 * Run a dump in a new database, without printing its results.
	 * @throws CommandFailure at the first error, with its line
	 */
	public static void runDump(Path file, @Nullable Charset encoding, boolean mysql, Connection connection,
			Progress progress) throws IOException {
		SqlSettings settings = new SqlSettings();
		settings.encoding(encoding);
		settings.mysql(mysql);
		PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
		SqlRunner runner = new SqlRunner(connection, settings, nowhere, false);
		runner.progress(progress);
		Script script = new Script(runner, false, nowhere);
		script.isDump = true;
		try (ScriptFile text = ScriptFile.open(file, encoding)) {
			script.run(text.name(), text);
		}
		catch (ScriptFailure ex) {
			// the file may be too large for an editor
			String statement = SqlErrors.shorten(ex.statement().strip().replaceAll("\\s+", " "));
			throw new CommandFailure(ex.status(), ex.getMessage() + "\nStatement: " + Output.printable(statement),
					ex.getCause());
		}
	}

	/**
	 * Run a file.
	 * @see #run(String, Reader)
	 */
	int run(Path file) throws ScriptFailure, IOException {
		ScriptFile.requireText(file, this.runner.settings().encoding());
		try (ScriptFile text = ScriptFile.open(file, this.runner.settings().encoding())) {
			return run(text.name(), text);
		}
	}

	/**
	 * Run a script.
	 * @param name the name of the script for messages
	 * @param text the script
	 * @return the exit code of the first error, if the script continued after errors
	 * @throws ScriptFailure if a statement or command fails
	 * @throws IOException if the script can't be read
	 */
	int run(String name, Reader text) throws ScriptFailure, IOException {
		StatementSplitter splitter = new StatementSplitter(text, this.runner.settings().mysql());
		Runnable progress = () -> {
			if (text instanceof ScriptFile file) {
				file.show(this.runner.progress());
			}
		};
		try {
			for (Part part = splitter.next(); part != null; part = splitter.next()) {
				Part current = part;
				Copy copy = part.isStatement() ? Copy.parse(part.text()) : null;
				if (copy != null) {
					Copy.Rows rows = Copy.rows(splitter);
					attempt(name, part, () -> this.runner.copy(copy, rows, progress));
					rows.skip();
				}
				else {
					if (part.isStatement() && text instanceof ScriptFile) {
						this.runner.progress().showTime(name + ", line " + part.line());
					}
					attempt(name, part, () -> run(current, text));
				}
				if (this.commands.isDone()) {
					break;
				}
				progress.run();
			}
		}
		finally {
			this.runner.progress().clear();
		}
		return this.status;
	}

	private void run(Part part, Reader text) throws SQLException, IOException, ScriptFailure {
		if (part.isStatement()) {
			if (!(text instanceof ScriptFile file && ClientEncoding.confirms(part.text(), file.charset()))) {
				runStatement(part.text());
			}
		}
		else if (part.kind() != StatementSplitter.Kind.COMMAND) {
			throw new IllegalArgumentException(part.problem());
		}
		else if (!part.isWithoutEffect()) {
			this.commands.run(part.text());
		}
	}

	/**
	 * {@code pg_dump --clean} begins by dropping all its objects. Those statements fail
	 * in a new database, and psql goes on. So does a dump here, until it has a table.
	 */
	private void runStatement(String sql) throws SQLException {
		try {
			this.runner.run(sql);
		}
		catch (SQLException ex) {
			if (!this.isDump || !drops(sql)
					|| !this.runner.texts("SELECT name FROM sqlite_schema WHERE type = 'table'").isEmpty()) {
				throw ex;
			}
		}
	}

	private static boolean drops(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (tokens.skip("ALTER", "TABLE")) {
			tokens.skipTo(Set.of("DROP"));
		}
		return tokens.isAt("DROP");
	}

	private void attempt(String name, Part part, Step step) throws ScriptFailure {
		try {
			step.run();
		}
		catch (SQLException | IOException | IllegalArgumentException ex) {
			String message = name + ", line " + part.line() + ": " + FailureReporter.describe(ex);
			int failure = FailureReporter.statusOf(ex);
			if (!this.keepsGoing) {
				throw new ScriptFailure(failure, message, part.text(), ex);
			}
			this.runner.progress().clear();
			this.err.println("dqlite: " + message);
			this.err.flush();
			this.status = (this.status == ExitStatus.OK) ? failure : this.status;
		}
	}

	/**
	 * A statement or a command.
	 */
	@FunctionalInterface
	private interface Step {

		void run() throws SQLException, IOException, ScriptFailure;

	}

}
