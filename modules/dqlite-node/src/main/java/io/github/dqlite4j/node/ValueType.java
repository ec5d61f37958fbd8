package io.github.dqlite4j.node;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

import io.github.dqlite4j.client.internal.SettingText;

/**
 * The values that a {@link NodeKey} takes: how they are read and written, and which of
 * them are allowed.
 *
 * @param <T> the type of a value
 * @param javaType its class
 * @param label what stands for a value in a help text
 * @param parser reads a value, or throws an {@link IllegalArgumentException} that says
 * what to write
 * @param printer writes a value so that the parser reads it
 * @param allowed whether a value is in range
 * @param rule the range in words, as the beginning of a sentence
 */
record ValueType<T>(Class<T> javaType, String label, Function<String, T> parser, Function<T, String> printer,
		Predicate<T> allowed, String rule) {

	private static final long MEBIBYTE = 1024L * 1024;

	private static final int NANOS_PER_MILLI = 1_000_000;

	static ValueType<String> text(String label) {
		return new ValueType<>(String.class, label, String::strip, String::toString, (value) -> true, "");
	}

	static ValueType<Entries> list(String label) {
		return new ValueType<>(Entries.class, label, (text) -> Entries.of(List.of(text)),
				(entries) -> String.join(",", entries.values()), (value) -> true, "");
	}

	static ValueType<Path> file() {
		return new ValueType<>(Path.class, "FILE", (text) -> Path.of(SettingText.path(text)), Path::toString,
				(value) -> true, "");
	}

	static ValueType<Boolean> flag() {
		return new ValueType<>(Boolean.class, "BOOLEAN", ValueType::parseFlag, String::valueOf, (value) -> true, "");
	}

	static ValueType<Duration> time(Predicate<Duration> allowed, String rule) {
		return new ValueType<>(Duration.class, "TIME", SettingText::time, ValueType::printTime, allowed, rule);
	}

	static ValueType<Integer> count(Predicate<Integer> allowed, String rule) {
		return new ValueType<>(Integer.class, "NUMBER", ValueType::parseCount, String::valueOf, allowed, rule);
	}

	static ValueType<Long> number(Predicate<Long> allowed, String rule) {
		return new ValueType<>(Long.class, "NUMBER", ValueType::parseNumber, String::valueOf, allowed, rule);
	}

	static ValueType<Long> size(Predicate<Long> allowed, String rule) {
		return new ValueType<>(Long.class, "SIZE", SettingText::size, ValueType::printSize, allowed, rule);
	}

	String print(Object value) {
		return this.printer.apply(this.javaType.cast(value));
	}

	/**
	 * Check that a value is in range.
	 * @throws IllegalArgumentException if it is not
	 */
	void check(Object value) {
		if (!this.allowed.test(this.javaType.cast(value))) {
			throw new IllegalArgumentException(this.rule + ", but is " + print(value));
		}
	}

	private static boolean parseFlag(String text) {
		return SettingText.flag(text.strip());
	}

	private static int parseCount(String text) {
		long number = parseNumber(text);
		if (number != (int) number) {
			throw new IllegalArgumentException("use a number of at most " + Integer.MAX_VALUE);
		}
		return (int) number;
	}

	private static long parseNumber(String text) {
		try {
			return Long.parseLong(text.strip());
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException("use a whole number", ex);
		}
	}

	private static String printTime(Duration time) {
		boolean inMillis = time.getNano() % NANOS_PER_MILLI == 0 && time.abs().getSeconds() < Integer.MAX_VALUE;
		return inMillis ? time.toMillis() + "ms" : time.toString();
	}

	private static String printSize(long bytes) {
		return (bytes % MEBIBYTE == 0) ? bytes / MEBIBYTE + "MB" : bytes + "B";
	}

	/**
	 * The value of a list.
	 *
	 * @param values its entries
	 */
	record Entries(List<String> values) {

		/**
		 * Read a list. Texts without any entry, as from a variable that is not set, are
		 * kept as they are: the node refuses them, but would found a cluster with an
		 * empty list.
		 */
		static Entries of(List<String> texts) {
			List<String> entries = SettingText.entries(texts);
			return new Entries(entries.isEmpty() ? List.copyOf(texts) : entries);
		}

	}

}
