package io.github.dqlite4j.chaos.fuzz;

import java.sql.SQLException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.github.dqlite4j.chaos.fuzz.Sample.Purpose;

/**
 * Counts the statements that succeed, because one that fails early tests little.
 */
final class Tally {

	private static final int SHOWN_FAILURES = 25;

	private static final int LONGEST_FAILURE = 70;

	private final Map<Purpose, Long> sent = new EnumMap<>(Purpose.class);

	private final Map<Purpose, Long> succeeded = new EnumMap<>(Purpose.class);

	private final Map<String, Long> failures = new HashMap<>();

	void sent(Purpose purpose) {
		this.sent.merge(purpose, 1L, Long::sum);
	}

	void succeeded(Purpose purpose) {
		this.succeeded.merge(purpose, 1L, Long::sum);
	}

	void failed(SQLException failure) {
		String text = String.valueOf(failure.getMessage()).replaceAll("(?s)'.*'|\".*\"|\\d+", "_");
		this.failures.merge(failure.getSQLState() + " " + text.substring(0, Math.min(text.length(), LONGEST_FAILURE)),
				1L, Long::sum);
	}

	long statements() {
		return this.sent.values().stream().mapToLong(Long::longValue).sum();
	}

	double successPercent(Purpose purpose) {
		return 100.0 * this.succeeded.getOrDefault(purpose, 0L) / this.sent.getOrDefault(purpose, 1L);
	}

	String summary() {
		long successes = this.succeeded.values().stream().mapToLong(Long::longValue).sum();
		return String.format(Locale.ROOT, "%d statements, %.0f%% succeeded (%s)", statements(),
				100.0 * successes / Math.max(1, statements()),
				this.sent.keySet()
					.stream()
					.map((purpose) -> String.format(Locale.ROOT, "%s %.0f%%", purpose.name().toLowerCase(Locale.ROOT),
							successPercent(purpose)))
					.collect(Collectors.joining(", ")));
	}

	String commonFailures() {
		return this.failures.entrySet()
			.stream()
			.sorted(Map.Entry.<String, Long>comparingByValue().reversed())
			.limit(SHOWN_FAILURES)
			.map((entry) -> String.format(Locale.ROOT, "%7d %s", entry.getValue(), entry.getKey()))
			.collect(Collectors.joining("\n"));
	}

}
