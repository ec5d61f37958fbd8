package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Term;

/**
 * An index as the application has written it. Each of its terms, and its condition, is a
 * {@link StoredExpression}.
 */
public final class WrittenIndex {

	private WrittenIndex() {
	}

	/**
	 * Return a stored CREATE INDEX with the originals in place of their translations.
	 */
	public static String of(String stored) throws SQLException {
		if (!stored.contains("/*")) {
			return stored;
		}
		Splice text = new Splice(new Place(stored, 0, stored.length()));
		for (Expression part : parts(Statement.Index.parse(stored))) {
			StoredExpression kept = StoredExpression.at(part.place());
			text.put(kept.place(), kept.meant());
		}
		return text.text();
	}

	/**
	 * Return the terms with their collations, and then the condition.
	 */
	public static List<Expression> parts(Statement.Index index) {
		return Stream.concat(index.list().stream().map(Term::expression), Stream.ofNullable(index.where())).toList();
	}

	/**
	 * Return the value of a term that NULLS NOT DISTINCT has added, or {@code null} for
	 * another term. It stores {@code a} as {@code a IS NULL, ifnull(a, 0)}.
	 * @param terms those of an index
	 */
	public static @Nullable Expression withEqualNulls(List<Expression> terms, int position) {
		return (position > 0 && terms.get(position) instanceof Expression.Call call && call.name().equals("IFNULL")
				&& !call.arguments().isEmpty()
				&& Table.signature(terms.get(position - 1))
					.equals(Table.signature(call.arguments().getFirst()) + " IS NULL")) ? call.arguments().getFirst()
							: null;
	}

}
