package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A DROP of one or several views, types, functions or sequences.
 *
 * @param names their names
 * @param conditional whether it has IF EXISTS
 * @param cascades whether it has CASCADE
 * @param restricts whether it has RESTRICT
 */
record DropList(List<String> names, boolean conditional, boolean cascades, boolean restricts) {

	/**
	 * Read a statement.
	 * @param statement its first two words
	 */
	static DropList of(String sql, String statement) throws SQLException {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.next();
		tokens.next();
		boolean conditional = tokens.skip("IF", "EXISTS");
		List<String> names = new ArrayList<>();
		do {
			names.add(Refusals.requireName(tokens, statement));
			// the parameters of a function
			tokens.takeItems();
		}
		while (tokens.skip(','));
		// H2 also has it here
		conditional |= tokens.skip("IF", "EXISTS");
		boolean cascades = tokens.skip("CASCADE");
		boolean restricts = tokens.skip("RESTRICT");
		Refusals.requireEnd(tokens, statement);
		return new DropList(names, conditional, cascades, restricts);
	}

}
