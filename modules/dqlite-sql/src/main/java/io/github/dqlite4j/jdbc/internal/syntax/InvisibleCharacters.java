package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Explains a failure by a character that the user can't see. SQL from a web page often
 * has a no-break space, which is a part of a name for SQLite and PostgreSQL alike.
 */
public final class InvisibleCharacters {

	private static final Pattern INVISIBLE = Pattern.compile("[\\p{Z}\\p{Cf}\\p{Cc}&&[^ \\t\\r\\n]]");

	private InvisibleCharacters() {
	}

	/**
	 * Describe the first such character outside of quotes, or return {@code null}.
	 */
	public static @Nullable Doubt in(String sql) {
		return in(sql, SqlTokens.all(sql));
	}

	/**
	 * Like {@link #in(String)}, for a part of the statement.
	 * @param tokens the tokens of the statement that may have caused its failure
	 */
	static @Nullable Doubt in(String sql, List<SqlToken> tokens) {
		for (SqlToken token : tokens) {
			Matcher found = INVISIBLE.matcher(token.text());
			if (token.type() != SqlToken.Type.LITERAL && token.type() != SqlToken.Type.QUOTED_NAME && found.find()) {
				int character = found.group().codePointAt(0);
				return new Doubt(
						"The statement has the invisible character U+%04X %s".formatted(character,
								Character.getName(character)),
						new Place(sql, token.start(), sql.length()),
						"it does not separate words: replace it with a space, or remove it");
			}
		}
		return null;
	}

}
