package io.github.dqlite4j.benchmarks;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A command line of options with one value each.
 */
public final class Arguments {

	private final Map<String, List<String>> values = new HashMap<>();

	/**
	 * Split a command line.
	 * @param usage the help text, in which each known option begins a line
	 * @param words the command line
	 * @throws IllegalArgumentException if an option is unknown or has no value
	 */
	public Arguments(String usage, List<String> words) {
		for (int i = 0; i < words.size(); i += 2) {
			String option = words.get(i);
			if (!option.startsWith("--") || !usage.contains("\n  " + option + " ")) {
				throw new IllegalArgumentException("The option " + option + " is unknown.");
			}
			if (i + 1 == words.size()) {
				throw new IllegalArgumentException("The option " + option + " requires a value.");
			}
			this.values.computeIfAbsent(option, (key) -> new ArrayList<>()).add(words.get(i + 1));
		}
	}

	/**
	 * Read the options of a program. If they are invalid, print the help text and exit
	 * with status 2.
	 */
	public static <T> T parseOrExit(String usage, List<String> words, Function<Arguments, T> parser) {
		try {
			return parser.apply(new Arguments(usage, words));
		}
		catch (IllegalArgumentException ex) {
			PrintStream err = System.err;
			err.println(ex.getMessage());
			err.print(usage);
			System.exit(2);
			throw ex;
		}
	}

	/**
	 * Return the entries of an option, which are separated by commas or repeat it.
	 */
	public List<String> list(String option, String fallback) {
		return List.of(String.join(",", this.values.getOrDefault(option, List.of(fallback))).split(",", -1));
	}

	/**
	 * Return the entries of an option, each of which must be one of the given.
	 */
	public List<String> choices(String option, String fallback, List<String> known) {
		List<String> entries = list(option, fallback);
		for (String entry : entries) {
			if (!known.contains(entry)) {
				throw invalid(option, entry, "some of " + String.join(", ", known));
			}
		}
		return entries;
	}

	/**
	 * Return the entries of an option, each of which must be a number that is not
	 * negative.
	 */
	List<Double> numbers(String option, String fallback) {
		return list(option, fallback).stream()
			.map((entry) -> Double.valueOf(matching(option, entry, "\\d{1,6}(\\.\\d+)?", "numbers such as 0 or 0.5")))
			.toList();
	}

	/**
	 * Return the value of an option, which must be a number above 0.
	 */
	public double positive(String option, double fallback) {
		return Double.parseDouble(matching(option, last(option, Double.toString(fallback)),
				"(?=.*[1-9])\\d{1,6}(\\.\\d+)?", "a number above 0"));
	}

	int count(String option, int fallback) {
		return Integer.parseInt(
				matching(option, last(option, Integer.toString(fallback)), "[1-9]\\d{0,5}", "a whole number above 0"));
	}

	/**
	 * Return the values of an option that is repeated with {@code KEY=VALUE}.
	 */
	Map<String, String> settings(String option) {
		Map<String, String> settings = new LinkedHashMap<>();
		for (String setting : this.values.getOrDefault(option, List.of())) {
			String[] parts = matching(option, setting, "[^=]+=.*", "KEY=VALUE").split("=", 2);
			settings.put(parts[0], parts[1]);
		}
		return settings;
	}

	/**
	 * Return the value of an option; the last, if it is repeated.
	 */
	public String last(String option, String fallback) {
		List<String> given = this.values.getOrDefault(option, List.of(fallback));
		return given.get(given.size() - 1);
	}

	private static String matching(String option, String value, String pattern, String expected) {
		if (!value.matches(pattern)) {
			throw invalid(option, value, expected);
		}
		return value;
	}

	/**
	 * Return the exception for a value that an option does not take.
	 */
	public static IllegalArgumentException invalid(String option, Object value, String expected) {
		return new IllegalArgumentException(option + " " + value + " is not valid: use " + expected + ".");
	}

}
