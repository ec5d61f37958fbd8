package io.github.dqlite4j.tool.cli.internal;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.tool.cli.ExitStatus;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;

/**
 * Runs a command so that no text is lost on its way in or out. Java decodes arguments and
 * encodes output by the locale, replaces what does not fit, and hides failed writes.
 */
public final class StandardStreams implements IExecutionStrategy {

	/**
	 * The message when results could not be written.
	 */
	public static final String OUTPUT_FAILED = "the output can't be written, so it is incomplete. Is the disk full, or"
			+ " the pipe closed?";

	private static final char UNDECODED = '\uFFFD';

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
		if (arguments.expandedArgs().stream().anyMatch((each) -> each.indexOf(UNDECODED) >= 0) && !wereUtf8()) {
			throw new ParameterException(commandLine, "An argument has characters that can't be read in this locale."
					+ " Set LC_ALL=C.UTF-8 and write UTF-8, or pass the SQL in a file.");
		}
		int status = new RunLast().execute(arguments);
		if (commandLine.getOut().checkError() && status == ExitStatus.OK) {
			commandLine.getErr().println("dqlite: the command has run, but " + OUTPUT_FAILED);
			commandLine.getErr().flush();
			return ExitStatus.FAILED;
		}
		return status;
	}

	/**
	 * Return whether the replacement character was really in the arguments.
	 */
	private static boolean wereUtf8() {
		try {
			return "UTF-8".equals(System.getProperty("native.encoding"))
					&& Files.readString(Path.of("/proc/self/cmdline")).indexOf(UNDECODED) >= 0;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
