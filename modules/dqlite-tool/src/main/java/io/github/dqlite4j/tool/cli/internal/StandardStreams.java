package io.github.dqlite4j.tool.cli.internal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

import io.github.dqlite4j.tool.cli.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Runs a command so that no text is lost on its way out. Java encodes output by the
 * locale, replaces what does not fit, and hides failed writes.
 */
public final class StandardStreams implements IExecutionStrategy {

	/**
	 * The message when results could not be written.
	 */
	public static final String OUTPUT_FAILED = "the output can't be written, so it is incomplete. Is the disk full, or"
			+ " the pipe closed?";

	/**
	 * Let a command line write UTF-8 to the streams of the process.
	 */
	public static CommandLine connect(CommandLine commandLine) {
		return commandLine.setOut(writer(FileDescriptor.out)).setErr(writer(FileDescriptor.err));
	}

	private static PrintWriter writer(FileDescriptor stream) {
		return new PrintWriter(new FileOutputStream(stream), true, StandardCharsets.UTF_8);
	}

	@Override
	public int execute(ParseResult arguments) {
		CommandLine commandLine = arguments.commandSpec().commandLine();
		int status = new RunLast().execute(arguments);
		if (commandLine.getOut().checkError() && status == ExitStatus.OK) {
			commandLine.getErr().println("dqlite: the command has run, but " + OUTPUT_FAILED);
			commandLine.getErr().flush();
			return ExitStatus.FAILED;
		}
		return status;
	}

}
