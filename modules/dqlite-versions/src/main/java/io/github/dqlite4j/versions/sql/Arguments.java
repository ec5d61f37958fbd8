package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * The arguments of a procedure, which have the form of command-line arguments such as
 * {@code '-am', 'message'}.
 *
 * @param names the arguments that are not options
 * @param options the values of the options by name, which are empty for options without a
 * value
 */
record Arguments(List<String> names, Map<String, String> options) {

	/**
	 * Parse arguments.
	 * @param arguments the arguments
	 * @param allowed the names of the allowed options, followed by {@code =} if they have
	 * a value
	 */
	static Arguments parse(List<@Nullable Object> arguments, String... allowed) throws SQLException {
		Set<String> known = Set.of(allowed);
		List<String> names = new ArrayList<>();
		Map<String, String> options = new LinkedHashMap<>();
		Iterator<@Nullable Object> rest = arguments.iterator();
		while (rest.hasNext()) {
			String argument = String.valueOf(rest.next());
			if (!argument.startsWith("-") || argument.length() == 1) {
				names.add(argument);
				continue;
			}
			List<String> parsed = argument.startsWith("--") ? List.of(argument.substring(2))
					: argument.substring(1).chars().mapToObj(Character::toString).toList();
			for (String option : parsed) {
				boolean hasValue = known.contains(option + "=");
				if (!hasValue && !known.contains(option) || hasValue && !rest.hasNext()) {
					throw new SQLException("The option " + argument
							+ (hasValue ? " needs a value" : " is unknown: the options are " + known), "42000");
				}
				options.put(option, hasValue ? String.valueOf(rest.next()) : "");
			}
		}
		return new Arguments(names, options);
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

	/**
	 * Return a required argument that is not an option.
	 */
	String name(int index, String what) throws SQLException {
		if (index >= this.names.size()) {
			throw new SQLException("An argument is missing: " + what, "42000");
		}
		return this.names.get(index);
	}

	String nameOr(int index, String otherwise) {
		return (index < this.names.size()) ? this.names.get(index) : otherwise;
	}

}
