package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A name that stands for a value, and so means a column or a variable. In
 * {@code UPDATE t SET n = n + 1}, only the second {@code n} is one.
 *
 * @param place its text, with any qualifier
 * @param labels whether it gives its name to a result column
 */
public record Reference(Place place, boolean labels) {

	private static final List<String> BEFORE_TABLE = List.of("INTO", "UPDATE", "FROM", "JOIN");

	/**
	 * Return the references of a statement in their order, or {@code null} if it is not
	 * read in full.
	 */
	public static @Nullable List<Reference> in(String sql) throws SQLException {
		Cursor cursor = new Cursor(sql, true);
		Map<Integer, Reference> byStart = cursor.collectReferences();
		return (new StatementParser(cursor).whole() instanceof Statement.Unknown) ? null
				: List.copyOf(byStart.values());
	}

	/**
	 * Return the references of a statement, the tables that it names behind a keyword,
	 * and the columns that it writes, in their order.
	 */
	public static List<Place> renamableIn(String sql, Statement tree) throws SQLException {
		List<Place> values = Objects.requireNonNullElse(in(sql), List.<Reference>of())
			.stream()
			.map(Reference::place)
			.toList();
		Place listed = (tree instanceof Statement.Insert insert && insert.query() != null) ? insert.names() : null;
		List<Place> names = new ArrayList<>(values);
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 1; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			boolean named = BEFORE_TABLE.stream().anyMatch(tokens.get(i - 1)::is) || covers(listed, token)
					|| i + 1 < tokens.size() && (tokens.get(i + 1).is('=') || tokens.get(i + 1).is('.'));
			if (named && (token.type() == SqlToken.Type.WORD || token.type() == SqlToken.Type.QUOTED_NAME)
					&& values.stream().noneMatch((value) -> covers(value, token))) {
				names.add(new Place(sql, token.start(), token.end()));
			}
		}
		names.sort(Comparator.comparingInt(Place::start));
		return names;
	}

	private static boolean covers(@Nullable Place place, SqlToken token) {
		return place != null && token.start() >= place.start() && token.end() <= place.end();
	}

	/**
	 * Return the {@linkplain #folded names} between the dots.
	 */
	public List<String> parts() {
		return SqlTokens.all(this.place.text())
			.stream()
			.filter((token) -> !token.is('.'))
			.map(Reference::folded)
			.toList();
	}

	/**
	 * Return a name as PostgreSQL compares it: in lower case, unless it has quotes.
	 */
	public static String folded(SqlToken name) {
		return (name.type() == SqlToken.Type.WORD) ? name.text().toLowerCase(Locale.ROOT) : name.name();
	}

}
