package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds what another node, or another version of SQLite, may calculate differently: the
 * last digit of {@code log10(f)}, which the C library decides, and the text of a double.
 * An index on that would miss rows.
 */
final class UnstableAnswers {

	private UnstableAnswers() {
	}

	/**
	 * Return the first such part of translated SQL, or of the virtual columns that it
	 * reads; {@code null} if there is none.
	 */
	static @Nullable String in(String sql, Table table) {
		List<TableDefinition.Column> virtual = new ArrayList<>(TableDefinition.parse(table.sql()).columns());
		virtual.removeIf((column) -> column.generated() == null
				|| column.constraints().stream().anyMatch((clause) -> clause.has(Constraint.Option.Kind.STORED)));
		List<SqlToken> tokens = new ArrayList<>(SqlTokens.all(sql));
		for (int i = 0; i < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			if (i + 1 < tokens.size() && tokens.get(i + 1).is('(')) {
				if (Signatures.has(token.name().toUpperCase(Locale.ROOT), Trait.PLATFORM_DEPENDENT)) {
					return token.name().toLowerCase(Locale.ROOT) + "()";
				}
			}
			else if (token.type() == SqlToken.Type.LITERAL) {
				if (token.text().startsWith("'%!")) {
					return "the text of a double";
				}
			}
			else {
				for (TableDefinition.Column column : List.copyOf(virtual)) {
					if (column.name().equalsIgnoreCase(token.name())) {
						virtual.remove(column);
						tokens.addAll(SqlTokens.all(Objects.requireNonNull(column.generated()).place().text()));
					}
				}
			}
		}
		return null;
	}

}
