package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.sql.SQLException;

import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.FailureReporter;

/**
 * Adds to any failure of a restore what has become of the database, and what to do.
 *
 * @param source the name of what is restored
 * @param database the target
 * @param replaces whether the target had content
 */
record RestoreFailures(String source, DatabaseName database, boolean replaces) {

	/**
	 * Return the failure for a file that SQLite can't open or check.
	 */
	static CommandFailure unreadable(String source, SQLException ex) {
		return new CommandFailure(ExitStatus.FAILED, "Nothing was restored: " + source + " can't be read: "
				+ sentence(ex)
				+ " If it is damaged, use another backup. If it needs a function, collation or module of another"
				+ " program, use that program to remove such definitions from a copy.", ex);
	}

	void inTrial(Step trial) {
		try {
			trial.run();
		}
		catch (IOException | SQLException | RuntimeException ex) {
			boolean unreachable = FailureReporter.statusOf(ex) == ExitStatus.UNREACHABLE;
			throw new CommandFailure(unreachable ? ExitStatus.UNREACHABLE : ExitStatus.FAILED,
					"Nothing was restored, and the database '" + this.database + "' is unchanged: a trial with "
							+ this.source + " has failed. " + sentence(ex)
							+ " Remove the cause, in the cluster or in a copy of the file, and run the restore again.",
					ex);
		}
	}

	void whileWriting(Step restore) {
		try {
			restore.run();
		}
		catch (IOException | SQLException | RuntimeException ex) {
			// the code for a cluster that can't be reached promises that nothing was done
			boolean inDoubt = FailureReporter.statusOf(ex) == ExitStatus.UNKNOWN_OUTCOME;
			String loss = this.replaces ? " Its former tables, branches and tags are deleted, in part or all." : "";
			throw new CommandFailure(inDoubt ? ExitStatus.UNKNOWN_OUTCOME : ExitStatus.FAILED,
					sentence(ex) + " The restore of the database '" + this.database + "' is not finished." + loss
							+ " Keep the applications stopped. Remove the cause and run the restore again, with "
							+ this.source + " or another backup.",
					ex);
		}
	}

	private static String sentence(Exception ex) {
		String text = FailureReporter.describe(ex);
		return text.endsWith(".") ? text : text + ".";
	}

	/**
	 * A part of a restore.
	 */
	@FunctionalInterface
	interface Step {

		void run() throws IOException, SQLException;

	}

}
