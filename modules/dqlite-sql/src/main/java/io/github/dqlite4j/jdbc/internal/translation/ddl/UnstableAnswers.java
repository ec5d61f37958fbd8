package io.github.dqlite4j.jdbc.internal.translation.ddl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;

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
		return in(sql, virtual);
	}

	/**
	 * Search SQL, and then the columns that it names.
	 * @param virtual those that were not searched yet
	 */
	private static @Nullable String in(String sql, List<TableDefinition.Column> virtual) {
		for (String function : PrintedSql.functions(sql)) {
			if (Signatures.has(function, Trait.PLATFORM_DEPENDENT)) {
				return function.toLowerCase(Locale.ROOT) + "()";
			}
		}
		String found = PrintedSql.hasText(sql, "%!") ? "the text of a double" : null;
		Set<String> names = PrintedSql.names(sql).keySet();
		for (TableDefinition.Column column : List.copyOf(virtual)) {
			if (found == null && names.contains(column.name()) && virtual.remove(column)) {
				found = in(Objects.requireNonNull(column.generated()).place().text(), virtual);
			}
		}
		return found;
	}

}
