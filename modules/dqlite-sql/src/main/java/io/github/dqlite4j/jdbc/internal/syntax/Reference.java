package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * A name that stands for a value, and so means a column or a variable. In
 * {@code UPDATE t SET n = n + 1}, only the second {@code n} is one.
 *
 * @param place its text, with any qualifier
 * @param labels whether it gives its name to a result column
 */
public record Reference(Place place, boolean labels) {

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
