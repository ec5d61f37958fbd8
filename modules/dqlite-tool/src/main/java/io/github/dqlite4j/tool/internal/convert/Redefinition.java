package io.github.dqlite4j.tool.internal.convert;

import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * The statements that define a CHECK, a generated column, a default, an index or a
 * trigger again, as the application has written it.
 *
 * @param table the table that it belongs to
 * @param subject what it is, such as {@code index by_name}
 * @param before the statements that drop it
 * @param actions the actions of the ALTER TABLE that also converts the columns
 * @param after the statements that create it
 */
record Redefinition(String table, String subject, List<String> before, List<String> actions, List<String> after) {

	static Redefinition ofObject(SchemaObject stored, String written) {
		return new Redefinition(stored.table(), Definitions.subject(stored), List.of(SqlParser.asStored(stored.drop())),
				List.of(), List.of(written));
	}

	/**
	 * Return one without statements, for a definition whose written text is lost.
	 */
	static Redefinition unknown(String table, String subject) {
		return new Redefinition(table, subject, List.of(), List.of(), List.of());
	}

	/**
	 * Return one that does what several of one table do.
	 */
	static Redefinition together(String table, List<Redefinition> all) {
		return new Redefinition(table, "definitions", all.stream().flatMap((each) -> each.before.stream()).toList(),
				all.stream().flatMap((each) -> each.actions.stream()).toList(),
				all.stream().flatMap((each) -> each.after.stream()).toList());
	}

	/**
	 * Return the one ALTER TABLE for some actions, or {@code null} if there are none.
	 */
	static @Nullable String alteration(String table, List<String> actions) {
		return actions.isEmpty() ? null : "ALTER TABLE main." + Quoting.name(table) + " " + String.join(", ", actions);
	}

	/**
	 * Return the statements for it alone.
	 */
	List<String> statements() {
		return Stream
			.of(this.before.stream(), Stream.ofNullable(alteration(this.table, this.actions)), this.after.stream())
			.flatMap((statements) -> statements)
			.toList();
	}

	boolean isUnknown() {
		return this.actions.isEmpty() && this.after.isEmpty();
	}

	static Redefinition ofClause(String table, String subject, String action) {
		return new Redefinition(table, subject, List.of(), List.of(action), List.of());
	}

}
