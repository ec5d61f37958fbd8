package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction;
import io.github.dqlite4j.jdbc.internal.values.JavaFunctions;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds the functions and collations in SQL that only our engine has. A schema may name
 * them once every member of the cluster can run them, which log format 4 says.
 * <p>
 * The functions of locks don't count, because triggers could call them before.
 */
public final class EngineNames {

	private static final String PREFIX = "dqlite_";

	private static final String IN_C = """
			add add_interval avg bigint convert decimal divide divisor double_var_pop double_var_samp fail first_spelling
			fit glob initcap is_recheck json_contains last_spelling lower md5 microseconds modulo multiply now number
			percentile regexp_like regexp_match regexp_replace regexp_split reverse root round session_zone sha256 shift
			spellings statement_time subtract sum transaction_time upper var_pop var_samp""";

	private static final Set<String> FUNCTIONS = Stream
		.concat(Stream.of(IN_C.split("\\s")).map(PREFIX::concat), JavaFunctions.all().stream().map(JavaFunction::name))
		.collect(Collectors.toUnmodifiableSet());

	private EngineNames() {
	}

	/**
	 * Return the first of our functions and collations in some SQL, such as
	 * {@code dqlite_lower}, or {@code null} if any SQLite can run it.
	 */
	public static @Nullable String firstIn(String sql) {
		if (!sql.toLowerCase(Locale.ROOT).contains(PREFIX)) {
			return null;
		}
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 0; i < tokens.size(); i++) {
			String name = tokens.get(i).name().toLowerCase(Locale.ROOT);
			if (i > 0 && tokens.get(i - 1).is("COLLATE") && name.startsWith(PREFIX)
					|| i + 1 < tokens.size() && tokens.get(i + 1).is('(') && FUNCTIONS.contains(name)) {
				return name;
			}
		}
		return null;
	}

	/**
	 * Like {@link #firstIn}, for what a definition leaves in the replicated schema. That
	 * excludes temporary objects, and the query of a {@code CREATE TABLE … AS}.
	 */
	public static @Nullable String firstStoredBy(String definition) {
		SqlTokens tokens = new SqlTokens(definition);
		if (tokens.skip("CREATE", "TEMP") || tokens.skip("CREATE", "TEMPORARY")) {
			return null;
		}
		if (tokens.skip("CREATE", "TABLE")) {
			tokens.skip("IF", "NOT", "EXISTS");
			tokens.takeQualifiedName();
			return tokens.isAt("AS") ? null : firstIn(definition);
		}
		return (tokens.isAt("CREATE") || tokens.isAt("ALTER")) ? firstIn(definition) : null;
	}

	/**
	 * Return the error for a definition that a member of the cluster could not run.
	 * @param name what it needs
	 * @param ourEngine whether the leader runs any release of our engine
	 */
	public static SQLException refusal(String name, boolean ourEngine) {
		return new SQLFeatureNotSupportedException("The definition needs " + name + (ourEngine
				? ", which not every member of the cluster is known to have. Finish the rolling upgrade first, and repeat"
						+ " it when the leader has logged the switch to log format 4. 'dqlite cluster' names the members"
						+ " that the switch waits for"
				: ", which is not available on this engine. Run the cluster on the nodes of dqlite4j, or leave out the"
						+ " expression or collation that needs it"),
				SqlState.NOT_SUPPORTED);
	}

}
