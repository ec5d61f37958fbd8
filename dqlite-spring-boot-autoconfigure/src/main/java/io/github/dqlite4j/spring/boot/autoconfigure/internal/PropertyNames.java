package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.beans.PropertyDescriptor;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.internal.SettingNames;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;

/**
 * The names of the starter's properties, and which of them a wrong name stands for.
 *
 * @param prefix the prefix of the names
 * @param all the names in canonical form
 * @param lists those of them whose value is a list
 */
public record PropertyNames(String prefix, SortedSet<String> all, SortedSet<String> lists) {

	/**
	 * The property for a JDBC URL, which is Boot's own.
	 */
	public static final String URL = "spring.datasource.url";

	private static final String NODE = "node.";

	private static final String JOIN = NODE + "join";

	private static final Pattern NO_LETTERS = Pattern.compile("[^a-z]+");

	private static final List<String> SHORTENED_PREFIXES = List.of("springdqlite", "springdatadqlite",
			"datasourcedqlite");

	private static final List<String> SHARED_PREFIXES = List.of("dqlite", "springdatasource", "springdatasourcesqlite");

	/**
	 * Other words for the properties that decide where the data is.
	 */
	private static final Map<String, List<String>> SYNONYMS = Map.of(JOIN,
			List.of("peers", "seeds", "members", "cluster"), "nodes", List.of("hosts", "servers"), "database",
			List.of("db", "dbname", "databasename"), "node.data-dir", List.of("dir", "data", "path", "datapath"),
			"node.address", List.of("addr"));

	/**
	 * Find the names of all properties.
	 * @param prefix the prefix of the names
	 * @param type the class of the properties
	 * @return the names, including those of nested classes
	 */
	public static PropertyNames of(String prefix, Class<?> type) {
		PropertyNames names = new PropertyNames(prefix, new TreeSet<>(), new TreeSet<>());
		names.collect(prefix, type);
		return names;
	}

	private void collect(String parent, Class<?> type) {
		for (PropertyDescriptor property : BeanUtils.getPropertyDescriptors(type)) {
			String name = parent + "." + DataObjectPropertyName.toDashedForm(property.getName());
			if (property.getWriteMethod() != null) {
				this.all.add(name);
				if (property.getPropertyType() == List.class) {
					this.lists.add(name);
				}
			}
			else if (!property.getName().equals("class")) {
				collect(name, property.getPropertyType());
			}
		}
	}

	/**
	 * Find the property that a wrong name stands for: one that is spelled almost the
	 * same, at any level, or that means the same.
	 * @param name the wrong name without the prefix, as a property or as a variable
	 * @return the name of the property, or empty if all are too different
	 */
	public Optional<String> nearest(String name) {
		String whole = letters(name).replace("directory", "dir");
		String word = whole.replaceFirst("^nodes?(?=.{2})", "");
		if (isJoin(name) || isJoin(word)) {
			return Optional.of(this.prefix + "." + JOIN);
		}
		if (List.of("url", "uri", "jdbcurl").contains(word)) {
			return Optional.of(URL);
		}
		for (Map.Entry<String, List<String>> synonyms : SYNONYMS.entrySet()) {
			if (synonyms.getValue().contains(word)) {
				return Optional.of(this.prefix + "." + synonyms.getKey());
			}
		}
		int tolerance = Math.max(1, word.length() / 3);
		return this.all.stream()
			.filter((candidate) -> mistakes(whole, word, candidate) <= tolerance)
			.min(Comparator.<String>comparingInt((candidate) -> mistakes(whole, word, candidate))
				.thenComparingInt((candidate) -> SettingNames.editDistance(whole, tail(candidate))));
	}

	/**
	 * Find the property that a name spells correctly, but after a wrong prefix. After a
	 * misspelt one, such as {@code spring.dqlite}, every property counts. After one that
	 * others use too, such as {@code dqlite} or {@code spring.datasource}, only
	 * {@code node.*} and {@code join} do.
	 * @param name a whole name that is not below the prefix
	 * @return the name of the property, or empty if the name may well be the
	 * application's own
	 */
	Optional<String> misplaced(String name) {
		String whole = letters(name);
		return this.all.stream().filter((property) -> {
			String key = property.substring(this.prefix.length() + 1);
			String full = before(whole, key);
			String brief = before(whole, key.startsWith(NODE) ? key.substring(NODE.length()) : key);
			return isMisspeltPrefix(full) || isMisspeltPrefix(brief)
					|| (key.startsWith(NODE) && SHARED_PREFIXES.contains(full))
					|| (key.equals(JOIN) && SHARED_PREFIXES.contains(brief));
		}).min(Comparator.comparingInt(String::length));
	}

	private static String before(String whole, String key) {
		String end = letters(key);
		return whole.endsWith(end) ? whole.substring(0, whole.length() - end.length()) : "";
	}

	/**
	 * A second data source may well be called "dqlite2" or "sqlite".
	 */
	private boolean isMisspeltPrefix(String start) {
		String right = letters(this.prefix);
		return !start.isEmpty() && !start.startsWith(right) && !SHARED_PREFIXES.contains(start)
				&& (SHORTENED_PREFIXES.contains(start) || SettingNames.editDistance(start, right) <= 2);
	}

	private int mistakes(String whole, String word, String candidate) {
		String tail = tail(candidate);
		String last = letters(candidate.substring(candidate.lastIndexOf('.')));
		return Math.min(SettingNames.editDistance(whole, tail),
				Math.min(SettingNames.editDistance(word, tail), SettingNames.editDistance(word, last)));
	}

	private String tail(String candidate) {
		return letters(candidate.substring(this.prefix.length())).replace("directory", "dir");
	}

	/**
	 * Return whether a name has the word "join", perhaps with one mistake, and is not
	 * about the time that joining may take.
	 */
	private static boolean isJoin(String name) {
		List<String> words = words(name);
		for (int i = words.size() - 1; i >= 0; i--) {
			String word = words.get(i);
			if (word.contains("join") || SettingNames.editDistance(word, "join") <= 1) {
				String rest = word.replaceFirst(word.contains("join") ? ".*join" : ".*", "")
						+ String.join("", words.subList(i + 1, words.size()));
				return !rest.contains("time") && SettingNames.editDistance(rest, "timeout") > 2;
			}
		}
		return false;
	}

	/**
	 * Split a name at everything but letters.
	 */
	private static List<String> words(String name) {
		return List.of(NO_LETTERS.split(name.toLowerCase(Locale.ROOT)));
	}

	/**
	 * Return the letters of a name in lower case, which all its spellings have in common.
	 */
	private static String letters(String name) {
		return String.join("", words(name));
	}

}
