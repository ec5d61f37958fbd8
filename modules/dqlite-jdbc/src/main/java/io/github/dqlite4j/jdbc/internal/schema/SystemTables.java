package io.github.dqlite4j.jdbc.internal.schema;

import java.util.regex.Pattern;

/**
 * The names of the tables and views that versions and events create. Their prefix is not
 * enough to tell them: an application may have a table such as {@code vc_fund}.
 */
public final class SystemTables {

	private static final Pattern NAMES = Pattern.compile("""
			vc_( [a-z]_\\d+ | alteration | commit | conflict | contested | dqlite_event | format | head
				| id_range | live | merged?(_table)? | origin | point | redefined | renamed | schema
				| staged | type | virtual(_start)? )
			| dolt_( commit_ancestors | commits | ignore | log | settings | status
				| (blame | conflicts | constraint_violations | diff | history)(_.+)? )""",
			Pattern.CASE_INSENSITIVE | Pattern.COMMENTS);

	private SystemTables() {
	}

	/**
	 * Return whether a name is one of them.
	 */
	public static boolean contains(String name) {
		return NAMES.matcher(name).matches();
	}

}
