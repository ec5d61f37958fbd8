package io.github.dqlite4j.node.internal.supervisor;

import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;

import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/**
 * Forwards log messages of a node's process to the application, whose configuration then
 * applies. Debug messages are not forwarded.
 */
final class ForwardingLogger extends LegacyAbstractLogger {

	private static final long serialVersionUID = 1L;

	private final transient PrintStream out;

	ForwardingLogger(String name, PrintStream out) {
		this.name = name;
		this.out = out;
	}

	@Override
	protected void handleNormalizedLoggingCall(Level level, @Nullable Marker marker, String pattern,
			Object @Nullable [] arguments, @Nullable Throwable cause) {
		StringWriter text = new StringWriter();
		text.append(MessageFormatter.basicArrayFormat(pattern, arguments));
		if (cause != null) {
			text.append(System.lineSeparator());
			cause.printStackTrace(new PrintWriter(text));
		}
		this.out.println(Message.of(Message.Kind.LOG, level.name(), this.name, text.toString().stripTrailing()).line());
	}

	@Override
	protected @Nullable String getFullyQualifiedCallerName() {
		return null;
	}

	@Override
	public boolean isTraceEnabled() {
		return false;
	}

	@Override
	public boolean isDebugEnabled() {
		return false;
	}

	@Override
	public boolean isInfoEnabled() {
		return true;
	}

	@Override
	public boolean isWarnEnabled() {
		return true;
	}

	@Override
	public boolean isErrorEnabled() {
		return true;
	}

}
