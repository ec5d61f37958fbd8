package io.github.dqlite4j.oracle;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.oracle.Verdict.Outcome;

/**
 * Counts verdicts, and keeps an example of each kind of failure.
 */
final class Report {

	private final Map<Outcome, Map<String, Integer>> counts = new EnumMap<>(Outcome.class);

	private final Map<String, String> examples = new TreeMap<>();

	/**
	 * Count a case.
	 * @return how many cases have had this verdict
	 */
	int add(Verdict verdict) {
		return this.counts.computeIfAbsent(verdict.outcome(), (key) -> new TreeMap<>())
			.merge(verdict.detail(), 1, Integer::sum);
	}

	boolean hasExample(Verdict verdict, String shape) {
		return this.examples.containsKey(title(verdict, shape));
	}

	void addExample(Verdict verdict, String shape, String example) {
		this.examples.putIfAbsent(title(verdict, shape), example);
	}

	private static String title(Verdict verdict, String shape) {
		return verdict.outcome().description + ": " + verdict.detail() + " " + shape;
	}

	int count(Outcome outcome) {
		return this.counts.getOrDefault(outcome, Map.of()).values().stream().mapToInt(Integer::intValue).sum();
	}

	int cases() {
		return Stream.of(Outcome.values()).filter(Outcome::counts).mapToInt(this::count).sum();
	}

	String summary() {
		StringBuilder text = new StringBuilder(cases() + " cases\n");
		this.counts.forEach((outcome, kinds) -> {
			text.append("%7d %s\n".formatted(count(outcome), outcome.description));
			kinds.forEach((kind, count) -> text.append(kind.isEmpty() ? "" : "%15d %s\n".formatted(count, kind)));
		});
		return text.toString();
	}

	@Override
	public String toString() {
		StringBuilder text = new StringBuilder(summary());
		this.examples
			.forEach((title, example) -> text.append("\n").append(title).append("\n").append(example).append("\n"));
		return text.toString();
	}

}
