package io.github.dqlite4j.jdbc.internal.replay;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes an INSERT as it is sent to the engine.
 */
public final class InsertText {

	private InsertText() {
	}

	/**
	 * Return the table into which a write inserts, or {@code null} if it is no INSERT.
	 */
	public static @Nullable String target(String sql) {
		return skipTarget(new SqlTokens(sql));
	}

	private static @Nullable String skipTarget(SqlTokens tokens) {
		tokens.skipTo(Set.of("INTO"));
		return tokens.skip("INTO") ? tokens.takeQualifiedName() : null;
	}

	/**
	 * Give other values to columns of an INSERT. With 7 for {@code id},
	 * {@code INSERT INTO t (a) VALUES (?)} becomes
	 * {@code INSERT INTO t (a, id) WITH r (c0) AS (VALUES (?)) SELECT c0, 7 FROM r}.
	 * @param all the columns of an INSERT that names none
	 * @param given makes the expression of each column from the written one, or from
	 * NULL. It may use window functions
	 */
	public static String withValues(String sql, List<String> all, Map<String, UnaryOperator<String>> given) {
		SqlTokens tokens = new SqlTokens(sql);
		skipTarget(tokens);
		if (tokens.skip("AS")) {
			tokens.next();
		}
		String head = sql.substring(0, tokens.start());
		if (tokens.skip("DEFAULT", "VALUES")) {
			return head + list(given.keySet()) + " SELECT "
					+ given.values().stream().map((value) -> value.apply("NULL")).collect(Collectors.joining(", "))
					+ " " + sql.substring(tokens.previousEnd());
		}
		List<String> columns = new ArrayList<>(tokens.is('(') ? tokens.takeNames() : all);
		List<String> folded = columns.stream().map(InsertText::folded).toList();
		List<String> names = IntStream.range(0, columns.size()).mapToObj((i) -> "c" + i).toList();
		List<String> values = new ArrayList<>(names);
		given.forEach((column, value) -> {
			int position = folded.indexOf(folded(column));
			if (position >= 0) {
				values.set(position, value.apply(names.get(position)));
			}
			else {
				columns.add(column);
				values.add(value.apply("NULL"));
			}
		});
		int start = tokens.start();
		int end = start;
		while (!tokens.isAtEnd() && !tokens.skip("ON", "CONFLICT") && !tokens.skip("RETURNING")) {
			tokens.skipOne();
			end = tokens.previousEnd();
		}
		return head + list(columns) + " WITH dqlite4j_rows (" + String.join(", ", names) + ") AS ("
				+ sql.substring(start, end) + ") SELECT " + String.join(", ", values) + " FROM dqlite4j_rows WHERE 1 "
				+ sql.substring(end);
	}

	/**
	 * Return at which position RETURNING has the unchanged value of a column, or -1. The
	 * label does not tell, because of {@code upper(code) AS code}.
	 */
	public static int returnedAt(String sql, List<String> labels, String column) {
		SqlTokens tokens = new SqlTokens(sql);
		tokens.skipTo(Set.of("RETURNING"));
		for (int position = 0; !tokens.isAtEnd(); position++) {
			tokens.next();
			if (tokens.skip('*')) {
				return (position == 0 && tokens.isAtEnd()) ? labels.indexOf(column) : -1;
			}
			if (!tokens.is('(') && tokens.type() != SqlToken.Type.LITERAL
					&& tokens.takeQualifiedName().equalsIgnoreCase(column)
					&& (tokens.isAtEndOfItem() || tokens.isAt("AS"))) {
				return position;
			}
			while (!tokens.isAtEndOfItem()) {
				tokens.skipOne();
			}
		}
		return -1;
	}

	/**
	 * Return whether it is certain which row gets which key. It is not if the rows come
	 * from a table, or if a conflict may leave out some of them.
	 * @param told whether the application was told the keys. If not, it is enough that no
	 * row is left out
	 */
	public static boolean hasFixedRows(String sql, boolean told) {
		SqlTokens tokens = new SqlTokens(sql);
		skipTarget(tokens);
		boolean ignores = SqlTokens.all(sql.substring(0, tokens.start()))
			.stream()
			.anyMatch((token) -> token.is("IGNORE"));
		boolean several = false;
		while (!tokens.isAtEnd() && !tokens.isAt("ON", "CONFLICT") && !tokens.isAt("RETURNING")) {
			if (told && tokens.isAt("FROM")) {
				return false;
			}
			several |= tokens.is(',') || tokens.isAt("UNION") || tokens.isAt("FROM");
			tokens.skipOne();
		}
		return !several || !ignores && !tokens.isAt("ON", "CONFLICT");
	}

	/**
	 * Remove the WHERE condition of an INSERT whose SELECT has no FROM. It only decides
	 * whether the one row is inserted. Any other statement is returned as it is.
	 * @param aggregates the names of the functions that give a row whatever it decides
	 */
	public static String withoutConditionOfItsRow(String sql, Set<String> aggregates) {
		Query outer = (parse(sql) instanceof Statement.Insert insert) ? insert.query() : null;
		if (outer == null) {
			return sql;
		}
		Query.Select select = onlySelect(isWrapped(outer) ? outer.with().get(0).query() : outer);
		Expression condition = (select != null && select.from().sources().isEmpty()) ? select.where() : null;
		if (condition == null || mayAggregate(select, aggregates) || mayAggregate(onlySelect(outer), aggregates)) {
			return sql;
		}
		return sql.substring(0, condition.place().start()) + "1" + sql.substring(condition.place().end());
	}

	private static boolean mayAggregate(Query.@Nullable Select select, Set<String> aggregates) {
		return select == null || select.items()
			.stream()
			.flatMap((item) -> Stream.ofNullable(item.expression()))
			.flatMap((item) -> item.walk().stream())
			.anyMatch((part) -> part instanceof Expression.Unread
					|| part instanceof Expression.Call call && aggregates.contains(call.name()));
	}

	/**
	 * Return whether a query only selects from all rows of its one WITH clause. The
	 * translator adds columns that way:
	 * {@code WITH r (c0) AS (SELECT 'k') SELECT c0, dqlite_now() FROM r WHERE 1}.
	 */
	public static boolean isWrapped(Query query) {
		Query.Select select = onlySelect(query);
		return select != null && query.with().size() == 1 && select.from().sources().size() == 1
				&& select.from().sources().get(0).schema() == null
				&& select.from().sources().get(0).name().equals(query.with().get(0).name())
				&& select.where() instanceof Expression.Literal && select.groups().isEmpty();
	}

	private static Query.@Nullable Select onlySelect(Query query) {
		return (query.parts().size() == 1 && query.parts().get(0) instanceof Query.Select select) ? select : null;
	}

	/**
	 * Return the tree of a statement, or {@code null} if it exceeds the parser's limits.
	 */
	public static @Nullable Statement parse(String sql) {
		try {
			return StatementParser.parse(sql);
		}
		catch (SQLException ex) {
			return null;
		}
	}

	/**
	 * Return whether a row that it counts may be one that it has updated.
	 */
	public static boolean mayUpdate(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		while (!tokens.isAtEnd() && !tokens.isAt("DO", "UPDATE")) {
			tokens.skipOne();
		}
		return !tokens.isAtEnd();
	}

	/**
	 * Return whether the stored values may depend on existing rows.
	 */
	public static boolean readsRows(String sql) {
		return SqlTokens.all(sql).stream().anyMatch((token) -> token.is("SELECT") || token.is("UPDATE"));
	}

	/**
	 * Return a value for {@link #withValues} that yields to a written one.
	 */
	public static UnaryOperator<String> unlessGiven(String value) {
		return (written) -> "coalesce(" + written + ", " + value + ")";
	}

	private static String list(Collection<String> columns) {
		return columns.stream().map(Quoting::name).collect(Collectors.joining(", ", " (", ")"));
	}

	private static String folded(String name) {
		return name.toLowerCase(Locale.ROOT);
	}

}
