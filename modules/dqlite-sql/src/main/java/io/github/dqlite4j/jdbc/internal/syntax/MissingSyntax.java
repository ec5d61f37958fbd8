package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Remedies;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Names the construct at which the parser has stopped.
 */
final class MissingSyntax {

	private static final int TOKENS_AROUND = 6;

	/**
	 * A pattern, the construct and the remedy. The pattern is searched in the tokens
	 * around the stop, which is a §. Words are in upper case, a literal is {@code ''}, a
	 * subscript is {@code []}, and blanks separate all but symbols of one operator. The
	 * first match wins.
	 */
	private static final Remedies CONSTRUCTS = new Remedies((regex) -> Pattern.compile(" (" + regex + ") "),
			"""
					§ SET NEW \\. \\S+ => An assignment to NEW => declare the column with ON UPDATE CURRENT_TIMESTAMP or a DEFAULT, or write AFTER UPDATE … BEGIN UPDATE … ; END
					SET (NULL|DEFAULT) § \\( => A list of columns behind ON DELETE SET => remove the whole action, and set the columns in a trigger: CREATE TRIGGER name BEFORE DELETE ON parent BEGIN UPDATE child SET b = NULL WHERE a = OLD.a AND b = OLD.b; END
					§ ON COMMIT (DROP|DELETE|PRESERVE) => ON COMMIT => a temporary table lasts as long as its connection: remove the clause, and use DROP TABLE
					§ LATERAL => This use of LATERAL => write LATERAL (SELECT f(…) AS name) for a function with one value, and remove the word before one with rows
					§ (LISTEN|UNLISTEN|NOTIFY) => LISTEN or NOTIFY => events take the place of notifications: see docs/events.md
					§ ONLY|ONLY (\\S+ )?§ => ONLY => remove it: no table inherits from another
					TABLESAMPLE §|§ TABLESAMPLE => TABLESAMPLE => use ORDER BY random() with LIMIT
					WITH § ORDINALITY|§ WITH ORDINALITY => WITH ORDINALITY => use row_number() OVER (), or the column key of json_each
					ROWS § FROM => ROWS FROM => join the functions by row_number() OVER ()
					WITHIN § GROUP|§ WITHIN GROUP => This use of WITHIN GROUP => only percentile_cont has it. An aggregate that collects values takes the order inside the call, as in array_agg(x ORDER BY y); from HQL, use listagg or a native query. For percentile_disc(f), select cume_dist() OVER (ORDER BY x) AS d of the values that are not NULL, and from those min(x) WHERE d >= f. For mode(), write GROUP BY x ORDER BY count(x) DESC, x LIMIT 1
					BY \\( § \\)|BY § (DISTINCT|ALL) => GROUPING SETS => write a query for each grouping, and connect them with UNION ALL
					(EXCEPT|INTERSECT) § ALL => ALL behind EXCEPT or INTERSECT => add row_number() OVER (PARTITION BY all columns) to both queries
					\\) § (SEARCH|CYCLE) => SEARCH or CYCLE => keep the depth and the path in columns of the recursive query
					(§ FETCH|FETCH §) .*WITH TIES => This use of WITH TIES => select rank() OVER (ORDER BY …) in a subquery, and compare that
					§ FETCH|FETCH §|§ OFFSET|OFFSET § => This form of FETCH or OFFSET => write LIMIT count OFFSET start
					§ USING [<>] => ORDER BY with USING => write ASC or DESC
					§ INTO => SELECT INTO => write CREATE TABLE name AS SELECT …
					§ TABLE => TABLE as a query => write SELECT * FROM
					SELECT § (FROM|UNION|INTERSECT|EXCEPT|\\)) => A SELECT without columns => select a column or 1
					EXPLAIN § => EXPLAIN with options => write EXPLAIN QUERY PLAN
					CURRENT § OF => WHERE CURRENT OF => find the row by its key
					§ OVERRIDING => OVERRIDING USER VALUE => leave the column out
					OVERLAPS §|§ OVERLAPS => This form of OVERLAPS => write start1 < end2 AND start2 < end1
					§ (SIMILAR|ESCAPE) => SIMILAR with ESCAPE => use LIKE, or ~ with a regular expression
					VARIADIC (\\S+ )?§ => VARIADIC => list the arguments
					= § >|§ := => A named argument => give the arguments in their order
					INTERVAL (\\S+ ){0,3}§ (TO|YEAR|MONTH|DAY|HOUR|MINUTE|SECOND)|INTERVAL '' SECOND § => An interval with fields => write it like interval '1 day 02:03:04'
					ARRAY \\( §|§ ARRAY\\[ => An array => keep a list as JSON: write json_array or json_group_array, and read it with json_each
					§ \\[]|\\[] § => A subscript => read it as tags[1] or tags[(n)], and assign the whole value
					\\. § \\*\\S*|\\* § ::\\S*|\\) § \\.\\S* => ROW_AS_VALUE
					§ @@ => The operator @@ => search words with MATCH in a table of FTS5
					§ \\?\\d* (\\?\\d*|''|[|&]) => The operator ? => write ?? before a parameter or a column
					§ [#@^|&]\\S*|[-<>|&*~^]+ § [-<>=]\\S* => This operator => use a function, or calculate in the application
					(INT[248]?|INTEGER|(BIG|SMALL)INT|FLOAT[48]?|REAL|PRECISION|DECIMAL|BOOL|TEXT|(VAR)?CHAR|BYTEA|INET|TIMETZ|NAME) (§ ''|'' §) \
					=> A literal behind the name of this type => write 'value'::type
					\\) (§ WITH(OUT)?|WITH(OUT)? §) TIME ZONE '' => A literal behind the name of this type => write 'value'::type
					(ANY|SOME|ALL) \\( '' § \\) => An empty array => write TRUE for ALL, and FALSE for ANY
					'' § ''|'' '' § => A literal in several parts => write it as one, or join the parts with concat
					USING \\( .*\\) § AS => An alias behind USING => remove it
					(AS|\\)|(FROM|JOIN|\\() \\w+) \\w+ § \\( => A list of columns behind this alias => name the columns in a subquery: (SELECT a AS x FROM t) AS alias
					§ B'' => A string of bits => use an integer, or bytes such as '\\x0f'::bytea
					U & '' (\\w+ )?§ => U&'…' => write the characters themselves, or use E'…'
					§ ON(?! CONFLICT| DUPLICATE) => An ON that does not follow its table => put the inner join in parentheses
					] § , ARRAY\\[ => unnest of several arrays => list the rows with VALUES
					AS § [A-Z]+ => A keyword as a name => put it in double quotes
					"""
				.replace("ROW_AS_VALUE", "A row as a value" + Remedies.ARROW + Doubt.ROW_REMEDY));

	private MissingSyntax() {
	}

	/**
	 * Describe the stop before the token at an index, or at the end.
	 */
	static Doubt at(String sql, List<SqlToken> tokens, int index) {
		Doubt invisible = InvisibleCharacters.in(sql, tokens.subList(0, Math.min(tokens.size(), index + 1)));
		if (invisible != null) {
			return invisible;
		}
		SqlToken token = (index < tokens.size()) ? tokens.get(index) : null;
		Place place = new Place(sql, (token != null) ? token.start() : sql.length(), sql.length());
		String around = outline(tokens.subList(Math.max(0, index - TOKENS_AROUND), index)) + " §"
				+ outline(tokens.subList(index, Math.min(tokens.size(), index + TOKENS_AROUND))) + " ";
		String construct = CONSTRUCTS.find(around);
		if (construct != null) {
			String[] cells = construct.split(Remedies.ARROW);
			return new Doubt(cells[0] + " is not supported", place, cells[1]);
		}
		return new Doubt(
				(token != null) ? "near \"" + SqlTokens.withoutValues(token.text()) + "\": syntax error"
						: "incomplete input",
				place,
				"this syntax is unknown: correct the statement, or look for its replacement in docs/definitions.md");
	}

	private static String outline(List<SqlToken> tokens) {
		StringBuilder text = new StringBuilder();
		int endOfOperator = -1;
		for (SqlToken token : tokens) {
			String word = token.text().toUpperCase(Locale.ROOT);
			boolean operator = token.type() == SqlToken.Type.SYMBOL && word.length() == 1 && !"(),".contains(word);
			text.append((operator && token.start() == endOfOperator) ? "" : " ").append(switch (token.type()) {
				case LITERAL -> word.startsWith("B") ? "B''" : "''";
				case QUOTED_NAME -> word.startsWith("[") ? "[]" : "name";
				default -> word;
			});
			endOfOperator = operator ? token.end() : -1;
		}
		return text.toString();
	}

}
