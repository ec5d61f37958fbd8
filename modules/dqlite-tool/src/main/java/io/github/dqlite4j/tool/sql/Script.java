package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Reader;
import java.nio.file.Path;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.script.Copy;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter.Part;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;
import io.github.dqlite4j.tool.cli.internal.ScriptFile;

/**
 * Runs the statements and commands of a script. Stops at the first error unless told to
 * continue.
 */
final class Script {

	private final SqlRunner runner;

	private final ShellCommands commands;

	private final boolean keepsGoing;

	private final PrintWriter err;

	private int status = ExitStatus.OK;

	Script(SqlRunner runner, boolean keepsGoing, PrintWriter err) {
		this.runner = runner;
		this.commands = new ShellCommands(runner, this);
		this.keepsGoing = keepsGoing;
		this.err = err;
	}

	/**
	 * Run a file.
	 * @see #run(String, Reader)
	 */
	int run(Path file) throws ScriptFailure, IOException {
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
					attempt(name, part, () -> run(current));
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

	private void run(Part part) throws SQLException, IOException, ScriptFailure {
		if (part.isStatement()) {
			this.runner.run(part.text());
		}
		else if (part.kind() != StatementSplitter.Kind.COMMAND) {
			throw new IllegalArgumentException(part.problem());
		}
		else if (!part.isWithoutEffect()) {
			this.commands.run(part.text());
		}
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
