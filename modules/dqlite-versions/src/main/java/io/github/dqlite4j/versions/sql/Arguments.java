package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Author;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a procedure, which have the form of command-line arguments such as
 * {@code '-am', 'message'}. After {@code '--'}, all are names.
 *
 * @param procedure the name of the procedure
 * @param names the arguments that are not options
 * @param options the values of the options by name, which are empty for options without a
 * value
 */
record Arguments(String procedure, List<String> names, Map<String, String> options) {

	/**
	 * Parse arguments.
	 * @param procedure the name of the procedure
	 * @param arguments the arguments
	 * @param allowed the names of the allowed options, followed by {@code =} if they have
	 * a value
	 */
	static Arguments parse(String procedure, List<@Nullable String> arguments, String... allowed) throws SQLException {
		Set<String> known = new TreeSet<>(List.of(allowed));
		Arguments parsed = new Arguments(procedure, new ArrayList<>(), new LinkedHashMap<>());
		Deque<String> rest = new ArrayDeque<>(withoutNull(procedure, arguments));
		while (!rest.isEmpty()) {
			String argument = rest.pop();
			int equals = argument.indexOf('=');
			if (!argument.startsWith("-") || argument.length() == 1 || parsed.has("--")) {
				parsed.names.add(argument);
			}
			else if (argument.equals("--")) {
				parsed.options.put(argument, "");
			}
			else if (argument.startsWith("--") && equals > 0 && known.contains(argument.substring(2, equals + 1))) {
				parsed.put(argument.substring(2, equals), argument.substring(equals + 1));
			}
			else {
				parsed.addOptions(argument, known, rest);
			}
		}
		return parsed;
	}

	static List<String> withoutNull(String procedure, List<@Nullable String> arguments) throws SQLException {
		List<String> texts = new ArrayList<>();
		for (String argument : arguments) {
			if (argument == null) {
				throw new SQLException(
						"Argument " + (texts.size() + 1) + " of " + procedure + " is NULL: use a text instead",
						SqlState.NULL_VALUE_NOT_ALLOWED);
			}
			texts.add(argument);
		}
		return texts;
	}

	private void addOptions(String argument, Set<String> known, Deque<String> rest) throws SQLException {
		List<String> options = argument.startsWith("--") ? List.of(argument.substring(2))
				: argument.substring(1).chars().mapToObj(Character::toString).toList();
		for (String option : options) {
			boolean hasValue = known.contains(option + "=");
			if (!hasValue && (!known.contains(option) || option.endsWith("=")) || hasValue && rest.isEmpty()) {
				throw new SQLException(
						"The option " + argument
								+ (hasValue ? " needs a value" : " is unknown: the options are " + known),
						SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
			}
			put(option, hasValue ? rest.pop() : "");
		}
	}

	private void put(String option, String value) throws SQLException {
		String former = this.options.put(option, value);
		if (former != null && !former.equals(value)) {
			throw new SQLException("The option " + spelled(option) + " of " + this.procedure + " has two values: '"
					+ former + "' and '" + value + "'", SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
	}

	private static String spelled(String option) {
		return ((option.length() == 1) ? "-" : "--") + option;
	}

	/**
	 * Reject arguments that would be ignored.
	 */
	Arguments atMost(int count) throws SQLException {
		if (this.names.size() > count) {
			throw new SQLException("Nothing was changed: " + this.procedure + " has no use for the argument '"
					+ this.names.get(count) + "'", SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		return this;
	}

	/**
	 * Reject options that contradict each other.
	 * @param groups the names of options that go together, separated by spaces
	 */
	Arguments exclusive(String... groups) throws SQLException {
		List<String> used = new ArrayList<>();
		for (String group : groups) {
			List.of(group.split(" ")).stream().filter(this::has).limit(1).map(Arguments::spelled).forEach(used::add);
		}
		if (used.size() > 1) {
			throw new SQLException(
					"The options " + String.join(" and ", used) + " of " + this.procedure + " exclude each other",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		return this;
	}

	boolean has(String... keys) {
		return List.of(keys).stream().anyMatch(this.options::containsKey);
	}

	/**
	 * Return the value of an option that has several names.
	 */
	@Nullable String value(String... keys) {
		return List.of(keys).stream().map(this.options::get).filter((value) -> value != null).findFirst().orElse(null);
	}

	@Nullable Author author() {
		String author = value("author");
		return (author != null) ? Author.parse(author) : null;
	}

	/**
	 * Return a required argument that is not an option.
	 */
	String name(int index, String what) throws SQLException {
		if (index >= this.names.size()) {
			throw new SQLException("An argument is missing: " + what, SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION);
		}
		return this.names.get(index);
	}

	String nameOr(int index, String otherwise) {
		return (index < this.names.size()) ? this.names.get(index) : otherwise;
	}

}
