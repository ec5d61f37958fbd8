package io.github.dqlite4j.testing;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Writes the output of each test class to a file in the directory
 * {@code dqlite.test.logs}, and prints each failure with the end of its log. Surefire's
 * {@code redirectTestOutputToFile} would hide the log of a failure too.
 * <p>
 * A JVM runs one class at a time, so the output of all threads belongs to that class.
 * JUnit finds this listener as a service. It does nothing without the property.
 */
public final class TestLogs implements TestExecutionListener {

	/** Further failures of a class are only in its file and in Surefire's summary. */
	private static final int FAILURES_SHOWN = 3;

	private static final int TRACE_LINES = 40;

	private static final int LINE_LENGTH = 400;

	/** One for the JVM, because loggers keep the stream that they first saw. */
	private static @Nullable TestOutput output;

	private String testClass = "";

	private int failures;

	private long endOfLastTest;

	static PrintStream console() {
		return (output != null) ? output.console() : System.out;
	}

	/**
	 * Return the name of a test class that is not nested, or null for anything else.
	 */
	static @Nullable String topLevelClass(TestIdentifier test) {
		return (test.getSource().orElse(null) instanceof ClassSource source
				&& test.getUniqueIdObject().getSegments().size() == 2) ? source.getClassName() : null;
	}

	static boolean isFrameOfLibrary(String line) {
		return line.matches("\\s+at (java|jdk|org)\\..*");
	}

	@Override
	public void executionStarted(TestIdentifier test) {
		String name = topLevelClass(test);
		String directory = System.getProperty("dqlite.test.logs", "");
		if (name != null && !directory.isEmpty()) {
			if (output == null) {
				output = new TestOutput(Path.of(directory));
			}
			output.begin(name);
			this.testClass = name;
			this.failures = 0;
			this.endOfLastTest = 0;
		}
		else if (output != null && test.isTest()) {
			output.println("--- " + test.getLegacyReportingName());
		}
	}

	@Override
	public void executionFinished(TestIdentifier test, TestExecutionResult result) {
		if (output == null) {
			return;
		}
		if (result.getStatus() == TestExecutionResult.Status.FAILED) {
			StringWriter trace = new StringWriter();
			result.getThrowable().ifPresent((failure) -> failure.printStackTrace(new PrintWriter(trace)));
			if (++this.failures <= FAILURES_SHOWN) {
				show(test, trace.toString(), output);
			}
			output.println("--- FAILED: " + trace);
		}
		this.endOfLastTest = output.file().toFile().length();
	}

	private void show(TestIdentifier test, String trace, TestOutput log) {
		List<String> lines = new ArrayList<>();
		lines.add(this.testClass + ((topLevelClass(test) != null) ? "" : " " + test.getLegacyReportingName()));
		trace.lines().filter((line) -> !isFrameOfLibrary(line)).limit(TRACE_LINES).forEach(lines::add);
		lines.add("The end of its log, from " + log.file() + ":");
		// what prepares a test, such as the start of Spring, comes before its own start
		lines.addAll(log.tail(test.isTest() ? this.endOfLastTest : 0));
		// in one piece, because other JVMs print too
		log.console()
			.println(lines.stream()
				.map((line) -> "[FAILED] " + line.substring(0, Math.min(line.length(), LINE_LENGTH)))
				.collect(Collectors.joining("\n", "\n", "\n")));
	}

}
