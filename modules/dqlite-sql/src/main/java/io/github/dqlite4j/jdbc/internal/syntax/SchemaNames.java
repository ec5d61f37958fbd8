package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlStatement.Trait;

/**
 * Removes the schemas from names, because the engine knows an object by its name alone:
 * {@code SELECT shop.id FROM shop.shop} becomes {@code SELECT shop.id FROM shop}. The
 * parser tells which names have one. A verbatim text keeps its schemas.
 */
public final class SchemaNames {

	private static final Set<String> KEPT = Set.of("", "main", "temp", "information_schema");

	private static final int MAX_CACHED = 500;

	private static final int MAX_CACHED_LENGTH = 8_000;

	private static final Map<String, List<SqlStatement>> cache = new ConcurrentHashMap<>();

	private SchemaNames() {
	}

	/**
	 * Split a text into statements, and remove their schemas and {@linkplain QuotedNames
	 * needless quotes}.
	 */
	public static List<SqlStatement> parse(String sql) {
		List<SqlStatement> statements = cache.get(sql);
		if (statements == null) {
			statements = SqlParser.parse(sql).stream().map(QuotedNames::without).map(SchemaNames::without).toList();
			if (sql.length() <= MAX_CACHED_LENGTH) {
				if (cache.size() >= MAX_CACHED) {
					cache.clear();
				}
				cache.put(sql, statements);
			}
		}
		return statements;
	}

	/**
	 * Return the names of a statement in their order, with the schemas that it had.
	 */
	public static List<NameUse> in(SqlStatement statement) {
		if (statement.pragma() != null || statement.words().indexOf("SET") == 0) {
			return List.of();
		}
		String sql = Objects.requireNonNullElse(statement.qualified(), statement.sql());
		return Objects.requireNonNullElseGet(StatementParser.names(sql), () -> GuessedNames.in(sql));
	}

	/**
	 * Return those names that WITH gives to queries.
	 */
	public static List<String> commonTables(List<NameUse> names) {
		return names.stream().filter((use) -> use.role() == Role.COMMON_TABLE).map(NameUse::name).toList();
	}

	private static SqlStatement without(SqlStatement statement) {
		if (!statement.has(Trait.MAY_HAVE_SCHEMA) || statement.has(Trait.VERBATIM)) {
			return statement;
		}
		String sql = statement.sql();
		List<NameUse> names = in(statement);
		List<String> queries = commonTables(names);
		StringBuilder text = new StringBuilder();
		int copied = 0;
		for (NameUse use : names) {
			if (!KEPT.contains(use.schema())) {
				boolean touches = use.start() > 0 && Splice.mayJoin(sql.charAt(use.start() - 1));
				boolean hidden = use.role() == Role.TABLE && queries.contains(use.name());
				text.append(sql, copied, use.start()).append(touches ? " " : "").append(hidden ? "main." : "");
				copied = use.tokens().get(use.object()).start();
			}
		}
		return (copied == 0) ? statement : statement.unqualified(text.append(sql, copied, sql.length()).toString());
	}

}
