package io.github.dqlite4j.spring.boot.autoconfigure.internal;

import java.beans.PropertyDescriptor;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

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

	private static final String JOIN = "node.join";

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
				.thenComparingInt((candidate) -> editDistance(whole, tail(candidate))));
	}

	private int mistakes(String whole, String word, String candidate) {
		String tail = tail(candidate);
		String last = letters(candidate.substring(candidate.lastIndexOf('.')));
		return Math.min(editDistance(whole, tail), Math.min(editDistance(word, tail), editDistance(word, last)));
	}

	private String tail(String candidate) {
		return letters(candidate.substring(this.prefix.length())).replace("directory", "dir");
	}

	/**
	 * Return whether a name has the word "join", perhaps with one mistake, and is not
	 * about the time that joining may take.
	 */
	static boolean isJoin(String name) {
		List<String> words = words(name);
		for (int i = words.size() - 1; i >= 0; i--) {
			String word = words.get(i);
			if (word.contains("join") || editDistance(word, "join") <= 1) {
				String rest = word.replaceFirst(word.contains("join") ? ".*join" : ".*", "")
						+ String.join("", words.subList(i + 1, words.size()));
				return !rest.contains("time") && editDistance(rest, "timeout") > 2;
			}
		}
		return false;
	}

	/**
	 * Split a name at everything but letters.
	 */
	static List<String> words(String name) {
		return List.of(name.toLowerCase(Locale.ROOT).split("[^a-z]+"));
	}

	/**
	 * Return the letters of a name in lower case, which all its spellings have in common.
	 */
	static String letters(String name) {
		return String.join("", words(name));
	}

	/**
	 * Count the letters that are missing, superfluous, wrong or swapped.
	 */
	static int editDistance(String from, String to) {
		int[][] distance = new int[from.length() + 1][to.length() + 1];
		for (int i = 0; i <= from.length(); i++) {
			for (int j = 0; j <= to.length(); j++) {
				if (i == 0 || j == 0) {
					distance[i][j] = i + j;
					continue;
				}
				int replaced = distance[i - 1][j - 1] + ((from.charAt(i - 1) != to.charAt(j - 1)) ? 1 : 0);
				distance[i][j] = Math.min(replaced, 1 + Math.min(distance[i - 1][j], distance[i][j - 1]));
				if (i > 1 && j > 1 && from.charAt(i - 1) == to.charAt(j - 2)
						&& from.charAt(i - 2) == to.charAt(j - 1)) {
					distance[i][j] = Math.min(distance[i][j], 1 + distance[i - 2][j - 2]);
				}
			}
		}
		return distance[from.length()][to.length()];
	}

}
