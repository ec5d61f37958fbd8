package io.github.dqlite4j.jdbc.sql;

import org.jspecify.annotations.Nullable;

/**
 * A statement that only takes the next value of a sequence.
 *
 * @param sequence the name of the sequence as SQL, or {@code null} if it is a parameter
 * @param label the column label of the result
 */
public record NextValue(@Nullable String sequence, String label) {

	/**
	 * Parse {@code SELECT nextval('name')} or {@code SELECT NEXT VALUE FOR name}.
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
		if (tokens.skip("NEXT", "VALUE", "FOR")) {
			int start = tokens.start();
			tokens.takeQualifiedName();
			sequence = sql.substring(start, tokens.previousEnd());
		}
		else {
			boolean call = tokens.skip("NEXTVAL") && tokens.skip('(');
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
		return (complete && tokens.isAtEnd()) ? new NextValue(sequence, label.isEmpty() ? "nextval" : label) : null;
	}

}
