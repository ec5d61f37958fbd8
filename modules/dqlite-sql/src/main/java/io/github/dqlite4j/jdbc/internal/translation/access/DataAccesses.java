package io.github.dqlite4j.jdbc.internal.translation.access;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.NameUse;
import io.github.dqlite4j.jdbc.internal.syntax.Parsed;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.WithPart;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.dialect.DialectRewriter;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Finds out what a statement itself reads and writes, without triggers and foreign keys.
 *
 * @param catalog the tables
 * @param conditions translates the filters
 */
public record DataAccesses(Catalog catalog, Conditions conditions) {

	/**
	 * Return the accesses of a statement. Only TRUNCATE and a WITH that writes have
	 * several.
	 */
	public List<DataAccess> of(SqlStatement statement) throws SQLException {
		List<DataAccess> accesses = new ArrayList<>();
		if (statement.has(SqlStatement.Trait.WRITES_INSIDE_WITH)) {
			for (WithPart part : WithPart.split(statement.sql())) {
				addPart(of(SqlParser.parse(part.sql()).get(0)), accesses);
			}
			return accesses;
		}
		Parsed<Statement> parsed = StatementParser
			.read((statement.parameterCount() > 0) ? Placeholders.numbered(statement.sql(), false) : statement.sql());
		if (parsed.tree() instanceof Definition.Truncate truncate) {
			for (Identifier table : truncate.tables()) {
				accesses.addAll(of(SqlParser.parse("DELETE FROM " + Quoting.name(table.text())).get(0)));
			}
		}
		else if (statement.kind().readsTables() || statement.kind().countsRows()
				|| parsed.tree() instanceof Statement.Derived derived && !derived.view()
						&& !derived.written().empty()) {
			accesses.add(of(statement, DialectRewriter.of(parsed, this.catalog).tree()));
		}
		return accesses;
	}

	/**
	 * Later parts of a WITH may use what a part has read, like the result of a query.
	 */
	private static void addPart(List<DataAccess> part, List<DataAccess> all) {
		for (DataAccess access : part) {
			all.add(new DataAccess(Kind.QUERY, "", List.of(), List.of(), access.reads()));
			if (access.kind() != Kind.QUERY) {
				all.add(access);
			}
		}
	}

	private DataAccess of(SqlStatement statement, Statement tree) throws SQLException {
		ReadSet set = new ReadSet(this.catalog, this.conditions);
		if (tree instanceof Statement.Change change) {
			set.add(change, changesRow(change));
			return new DataAccess(change.assignments().isEmpty() ? Kind.DELETE : Kind.UPDATE, change.target().name(),
					assigned(change.assignments().stream()), List.of(), set.reads());
		}
		if (tree instanceof Statement.Insert insert) {
			return insert(insert, statement.words(), set);
		}
		if (tree instanceof Statement.Derived derived) {
			set.add(derived.query());
			Kind kind = (derived.columns().isEmpty() && !copiedColumns(derived.query()).isEmpty()) ? Kind.COPY
					: Kind.INSERT;
			return new DataAccess(kind, derived.written().head().name().text(), List.of(), List.of(), set.reads());
		}
		if (tree instanceof Query query) {
			set.add(query);
		}
		else {
			for (NameUse mention : SchemaNames.in(statement)) {
				set.addWhole(mention.name());
			}
		}
		return new DataAccess(Kind.QUERY, "", List.of(), List.of(), set.reads());
	}

	private static List<String> assigned(Stream<Statement.Assignment> assignments) {
		return assignments.flatMap((assignment) -> assignment.columns().stream()).toList();
	}

	/**
	 * {@code SET mail = lower(mail)} only concerns rows with
	 * {@code mail IS NOT lower(mail)}. A collation would hide such a difference.
	 */
	private @Nullable Expression changesRow(Statement.Change change) throws SQLException {
		Table table = this.catalog.table(null, change.target().name());
		List<String> differences = new ArrayList<>();
		for (Statement.Assignment assignment : change.assignments()) {
			String column = assignment.columns().get(0);
			StoredType type = (table != null) ? table.storedTypes().get(column) : null;
			if (type == null || !type.hasExactEquality() || assignment.columns().size() > 1) {
				return null;
			}
			differences.add(Quoting.name(column) + " IS NOT (" + assignment.value().place().text() + ")");
		}
		return (differences.isEmpty() || !change.returning().isEmpty()) ? null
				: StatementParser.expression(String.join(" OR ", differences));
	}

	private DataAccess insert(Statement.Insert insert, List<String> words, ReadSet set) throws SQLException {
		Table table = this.catalog.table(null, insert.target().name());
		List<String> all = storedColumns(table);
		List<String> columns = insert.columns().isEmpty() ? all
				: insert.columns().stream().map(DataAccesses::folded).toList();
		List<String> assigned = words.contains("REPLACE") ? all
				: assigned(insert.upserts().stream().flatMap((upsert) -> upsert.assignments().stream()));
		boolean resolves = !insert.upserts().isEmpty() || words.contains("REPLACE") || words.contains("IGNORE");
		Query query = insert.query();
		set.with(insert.with());
		if (query != null) {
			set.add(query);
		}
		if (resolves && table != null) {
			readConflicts(insert, table, columns, assigned, set);
		}
		boolean copies = !resolves && query != null && insert.with().isEmpty() && !columns.isEmpty()
				&& copiedColumns(query).equals(columns);
		return new DataAccess(copies ? Kind.COPY : Kind.INSERT, insert.target().name(), assigned, List.of(),
				set.reads());
	}

	/**
	 * An upsert reads the rows that have the key of one of its own rows.
	 */
	private void readConflicts(Statement.Insert insert, Table table, List<String> columns, List<String> assigned,
			ReadSet set) throws SQLException {
		List<String> used = new ArrayList<>(assigned.stream().map(Quoting::name).toList());
		for (Statement.Upsert upsert : insert.upserts()) {
			Stream
				.concat(upsert.assignments().stream().map(Statement.Assignment::value),
						Stream.ofNullable(upsert.where()))
				.forEach((expression) -> used.add(expression.place().text()));
		}
		List<List<String>> keys = table.keys()
			.stream()
			.map((key) -> key.stream().map(DataAccesses::folded).toList())
			.filter((key) -> !Collections.disjoint(key, columns))
			.toList();
		if (table.indexes().stream().anyMatch((index) -> index.unique() && table.key(index.name()).isEmpty())) {
			set.addWhole(table.name());
		}
		for (List<String> key : keys) {
			String sql = "SELECT %s FROM %s AS %s%s".formatted(
					Stream.concat(key.stream().map(Quoting::name), used.stream()).collect(Collectors.joining(", ")),
					Quoting.name(table.name()),
					Quoting.name(Objects.requireNonNullElse(insert.target().alias(), table.name())),
					withInsertedKey(insert.query(), key, columns));
			if (StatementParser.parse(sql) instanceof Query conflicts) {
				set.add(conflicts);
			}
			else {
				set.addWhole(table.name());
			}
		}
	}

	private static String withInsertedKey(@Nullable Query query, List<String> key, List<String> columns) {
		if (query == null || query.parts().size() > 1 || !(query.parts().get(0) instanceof Query.Values values)
				|| values.rows().stream().anyMatch((row) -> row.items().size() != columns.size())) {
			return "";
		}
		return key.stream()
			.filter(columns::contains)
			.map((column) -> values.rows()
				.stream()
				.map((row) -> row.items().get(columns.indexOf(column)).place().text())
				.collect(Collectors.joining(", ", Quoting.name(column) + " IN (", ")")))
			.collect(Collectors.joining(" AND ", " WHERE ", ""));
	}

	/**
	 * Return the columns of a query that gives all rows of a table as they are, or else
	 * none.
	 */
	private List<String> copiedColumns(Query query) throws SQLException {
		if (query.parts().size() > 1 || !query.with().isEmpty() || !query.limit().isEmpty()
				|| !(query.parts().get(0) instanceof Query.Select select) || select.distinct() || select.where() != null
				|| !select.groups().isEmpty() || select.from().sources().size() != 1) {
			return List.of();
		}
		List<String> all = storedColumns(this.catalog.table(null, select.from().sources().get(0).name()));
		List<String> copied = new ArrayList<>();
		for (Query.Item item : select.items()) {
			if (item.expression() == null) {
				copied.addAll(all);
			}
			else if (item.expression() instanceof Expression.Name name && all.contains(folded(name.name()))
					&& (item.name() == null || name.name().equalsIgnoreCase(item.name()))) {
				copied.add(folded(name.name()));
			}
			else {
				return List.of();
			}
		}
		return copied;
	}

	private static List<String> storedColumns(@Nullable Table table) {
		return (table == null) ? List.of()
				: table.columns()
					.stream()
					.filter((column) -> !column.generated())
					.map((column) -> folded(column.name()))
					.toList();
	}

	private static String folded(String name) {
		return name.toLowerCase(Locale.ROOT);
	}

	/**
	 * Translates conditions as the connection does for the statement.
	 */
	@FunctionalInterface
	public interface Conditions {

		/**
		 * Return SQL of the engine with the values of the parameters in it, or
		 * {@code null} if the condition can't be evaluated later.
		 * @param from the table with its alias
		 */
		@Nullable String translate(String condition, String from) throws SQLException;

	}

}
