package io.github.dqlite4j.client.internal;

import java.util.Locale;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Recognizes the mistyped name of a setting.
 * <p>
 * Not every variable that begins with {@code DQLITE_} is ours: Kubernetes sets
 * {@code DQLITE_PORT} and others for a service of that name, and scripts have their own.
 * So a variable counts as mistyped only if it is one letter away from one that is needed
 * and missing.
 */
public final class SettingNames {

	private static final String VARIABLE_PREFIX = "DQLITE_";

	private SettingNames() {
	}

	/**
	 * Read one of our environment variables.
	 * @param name its name, such as {@code DQLITE_SECRET}
	 * @return its value, or {@code null} if it is not set
	 * @throws IllegalArgumentException if a mistyped one is set in its place
	 */
	public static @Nullable String variable(String name) {
		return variable(name, System.getenv());
	}

	static @Nullable String variable(String name, Map<String, String> environment) {
		String value = environment.get(name);
		for (String other : environment.keySet()) {
			if (value == null && isMistypedVariable(other, name)) {
				throw new IllegalArgumentException("the environment variable " + other + " is unknown, and " + name
						+ " is not set: rename it, or remove it");
			}
		}
		return value;
	}

	/**
	 * Return whether the name of a variable is one of ours with one mistake, or in
	 * another letter case.
	 * @param name the name that is set
	 * @param ours the name that is read
	 * @return {@code false} if they are equal
	 */
	public static boolean isMistypedVariable(String name, String ours) {
		String capitals = name.toUpperCase(Locale.ROOT);
		// SQLITE_HISTORY belongs to the shell of SQLite
		return !name.equals(ours) && capitals.startsWith(VARIABLE_PREFIX) && editDistance(capitals, ours) <= 1;
	}

	/**
	 * Count the letters that are missing, superfluous, wrong or swapped.
	 * @param from one name
	 * @param to the other one
	 * @return the number of mistakes
	 */
	public static int editDistance(String from, String to) {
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
