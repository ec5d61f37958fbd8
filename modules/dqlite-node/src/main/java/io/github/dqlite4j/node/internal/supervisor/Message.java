package io.github.dqlite4j.node.internal.supervisor;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * A message between an application and the process of its node, written as one line.
 * Fields can contain any text. All other output of that process is not a message.
 *
 * @param kind the kind of message
 * @param fields the content
 */
record Message(Kind kind, List<String> fields) {

	private static final String PREFIX = "@dqlite4j";

	static Message of(Kind kind, String... fields) {
		return new Message(kind, List.of(fields));
	}

	/**
	 * Parse a line.
	 * @param line a line of output or input
	 * @return the message, or {@code null} if the line is not a message
	 */
	static @Nullable Message parse(String line) {
		String[] words = line.split(" ", -1);
		if (words.length < 2 || !words[0].equals(PREFIX)) {
			return null;
		}
		return new Message(Kind.valueOf(words[1]),
				Arrays.stream(words).skip(2).map((word) -> URLDecoder.decode(word, StandardCharsets.UTF_8)).toList());
	}

	/**
	 * Return the message as a line.
	 * @return the line, without a line separator
	 */
	String line() {
		String head = PREFIX + " " + this.kind;
		return this.fields.isEmpty() ? head
				: this.fields.stream()
					.map((field) -> URLEncoder.encode(field, StandardCharsets.UTF_8))
					.collect(Collectors.joining(" ", head + " ", ""));
	}

	/**
	 * Return the kind only, because fields may contain a private key.
	 */
	@Override
	public String toString() {
		return this.kind.name();
	}

	String field(int index) {
		return this.fields.get(index);
	}

	/**
	 * The kinds of messages.
	 */
	enum Kind {

		/** To the node: start with these settings. */
		START,

		/** To the node: hold back writes to this database when it stops. */
		DATABASE,

		/** To the node: use these certificates for new connections. */
		CERTIFICATES,

		/** To the node: hand over and stop. */
		STOP,

		/**
		 * From the node: it has started. Contains its id, address, directory and engine
		 * version.
		 */
		READY,

		/**
		 * From the node: it could not start. Contains reason, problem, remedy and stack
		 * trace.
		 */
		FAILED,

		/**
		 * From the node: why it is suspended, and its warning about the disk. Each may be
		 * empty.
		 */
		PROBLEM,

		/** From the node: one field for each of its background threads that has died. */
		DEAD_THREADS,

		/**
		 * To the application: the fields of the status of the archive.
		 */
		ARCHIVE,

		/**
		 * To the application: the number of a call of its store, the operation, a name, a
		 * file, and where a list begins.
		 */
		STORE_CALL,

		/**
		 * To the node: the number of that call, its outcome, and the text of a failure.
		 */
		STORE_ANSWER,

		/** From the node: a log message. Contains level, logger and text. */
		LOG

	}

}
