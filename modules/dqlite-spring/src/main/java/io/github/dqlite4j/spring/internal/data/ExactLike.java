package io.github.dqlite4j.spring.internal.data;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.GlobPattern;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokenizer;
import io.r2dbc.spi.Parameter;

import org.springframework.r2dbc.core.PreparedOperation;
import org.springframework.r2dbc.core.binding.BindTarget;

/**
 * A statement of Spring Data whose {@code LIKE} means what it does in PostgreSQL.
 * SQLite's ignores case and has no escape character, so values with {@code %} or
 * {@code _} would never be found. {@code GLOB} is case-sensitive and can use an index.
 *
 * @param original the generated statement
 * @param sql the corrected text
 * @param globs the indexes of the parameters with a pattern for {@code GLOB}
 */
record ExactLike(PreparedOperation<?> original, String sql, Set<Integer> globs) implements PreparedOperation<Object> {

	static ExactLike of(PreparedOperation<?> original) {
		String sql = original.toQuery();
		if (!sql.contains(" LIKE ")) {
			return new ExactLike(original, sql, Set.of());
		}
		List<SqlToken> tokens = tokens(sql);
		StringBuilder corrected = new StringBuilder(sql);
		Set<Integer> globs = new HashSet<>();
		// backwards, so that the positions stay valid
		for (int i = tokens.size() - 2; i >= 0; i--) {
			SqlToken token = tokens.get(i);
			if (token.is("LIKE") && isMarker(tokens, i + 1)) {
				corrected.replace(token.start(), token.end(), "GLOB");
				globs.add(Integer.parseInt(tokens.get(i + 1).text().substring(1)) - 1);
			}
			else if (token.is("LIKE") && tokens.get(i + 1).is("UPPER") && isMarker(tokens, i + 3)) {
				corrected.insert(tokens.get(i + 4).end(), " ESCAPE '\\'");
			}
		}
		return new ExactLike(original, corrected.toString(), globs);
	}

	private static List<SqlToken> tokens(String sql) {
		List<SqlToken> tokens = new ArrayList<>();
		SqlTokenizer tokenizer = new SqlTokenizer(sql);
		for (SqlToken token = tokenizer.next(); token != null; token = tokenizer.next()) {
			tokens.add(token);
		}
		return tokens;
	}

	private static boolean isMarker(List<SqlToken> tokens, int index) {
		return index < tokens.size() && tokens.get(index).text().matches("\\$\\d+");
	}

	@Override
	public Object getSource() {
		return this.original.getSource();
	}

	@Override
	public String toQuery() {
		return this.sql;
	}

	@Override
	public void bindTo(BindTarget target) {
		this.original.bindTo(this.globs.isEmpty() ? target : new Patterns(target, this.globs));
	}

	private record Patterns(BindTarget target, Set<Integer> globs) implements BindTarget {

		@Override
		public void bind(int index, Object value) {
			Object content = (value instanceof Parameter parameter) ? parameter.getValue() : value;
			this.target.bind(index,
					(content != null && this.globs.contains(index)) ? GlobPattern.of(content.toString(), '\\') : value);
		}

		@Override
		public void bind(String marker, Object value) {
			bind(Integer.parseInt(marker.substring(1)) - 1, value);
		}

		@Override
		public void bindNull(int index, Class<?> type) {
			this.target.bindNull(index, type);
		}

		@Override
		public void bindNull(String marker, Class<?> type) {
			this.target.bindNull(marker, type);
		}

	}

}
