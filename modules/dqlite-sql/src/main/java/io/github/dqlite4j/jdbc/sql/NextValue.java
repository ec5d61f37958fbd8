package io.github.dqlite4j.jdbc.sql;

import org.jspecify.annotations.Nullable;

/**
 * A statement that only takes the next value of a sequence, or repeats it.
 *
 * @param sequence the name of the sequence as SQL, or {@code null} if it is a parameter
 * @param label the column label of the result
 * @param repeats whether it returns the value that the connection took last
 */
public record NextValue(@Nullable String sequence, String label, boolean repeats) {

	/**
	 * Parse {@code SELECT nextval('name')} or {@code SELECT NEXT VALUE FOR name}, and
	 * their forms {@code currval} and {@code CURRENT VALUE}.
	 * @param sql one statement
	 * @return the parsed statement, or {@code null} if it has another form
	 */
	public static @Nullable NextValue parse(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.skip("SELECT") && !tokens.skip("VALUES")) {
			return null;
		}
		boolean parenthesis = tokens.skip('(');
		String sequence = null;
		boolean repeats = tokens.skip("CURRENT", "VALUE", "FOR");
		if (repeats || tokens.skip("NEXT", "VALUE", "FOR")) {
			int start = tokens.start();
			tokens.takeQualifiedName();
			sequence = sql.substring(start, Math.max(start, tokens.previousEnd()));
		}
		else {
			repeats = tokens.skip("CURRVAL");
			boolean call = (repeats || tokens.skip("NEXTVAL")) && tokens.skip('(');
			sequence = (tokens.type() == SqlToken.Type.LITERAL) ? tokens.takeName() : null;
			if (!call || sequence == null && tokens.takeParameter() == 0 || !tokens.skip(')')) {
				return null;
			}
		}
		boolean complete = !parenthesis || tokens.skip(')');
		String label = "";
		if (!tokens.skip("FROM", "DUAL")) {
			tokens.skip("AS");
			label = tokens.takeName();
			tokens.skip("FROM", "DUAL");
		}
		if (label.isEmpty()) {
			label = repeats ? "currval" : "nextval";
		}
		return (complete && tokens.isAtEnd()) ? new NextValue(sequence, label, repeats) : null;
	}

}
