package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.dqlite4j.node.internal.repair.DirectoryCheck;
import org.slf4j.LoggerFactory;

/**
 * Collects what starts say about the files in one directory.
 */
final class DirectoryLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {

	private final Logger logger = (Logger) LoggerFactory.getLogger(DirectoryCheck.class);

	private final Queue<String> lines = new ConcurrentLinkedQueue<>();

	private final Path directory;

	DirectoryLog(Path directory) {
		this.directory = directory;
		this.logger.setLevel(Level.INFO);
		this.logger.setAdditive(false);
		start();
		this.logger.addAppender(this);
	}

	@Override
	protected void append(ILoggingEvent event) {
		if (event.getFormattedMessage().contains(this.directory.toString())) {
			this.lines.add(event.getLevel() + " " + event.getFormattedMessage());
		}
	}

	String text() {
		return String.join("\n", this.lines);
	}

	@Override
	public void close() {
		this.logger.detachAppender(this);
	}

}
