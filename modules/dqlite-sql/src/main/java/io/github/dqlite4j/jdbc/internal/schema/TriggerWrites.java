package io.github.dqlite4j.jdbc.internal.schema;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds what a stored trigger writes to. This reads tokens, because a verbatim trigger
 * need not have a tree.
 */
public final class TriggerWrites {

	private TriggerWrites() {
	}

	/**
	 * Return the tables that the statements of a trigger write to.
	 */
	public static List<String> tablesOf(String trigger) {
		List<SqlToken> tokens = SqlTokens.all(trigger);
		List<String> tables = new ArrayList<>();
		for (int i = 1; i + 3 < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			boolean begins = tokens.get(i - 1).is("BEGIN") || tokens.get(i - 1).is(';');
			if (token.is("INTO") || token.is("FROM") && tokens.get(i - 1).is("DELETE")) {
				tables.add(tokens.get(i + 1).name());
			}
			else if (begins && token.is("UPDATE")) {
				tables.add(tokens.get(tokens.get(i + 1).is("OR") ? i + 3 : i + 1).name());
			}
		}
		return tables;
	}

}
