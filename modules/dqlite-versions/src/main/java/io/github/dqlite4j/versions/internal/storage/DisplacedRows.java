package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition.Column;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Tells a trigger before a write which rows REPLACE could delete for it, because the
 * engine fires no trigger for these. There is a search for the row ID and for each unique
 * index, which that index serves. For {@code (lower(n)) WHERE live}, it is about
 * {@code (live) AND (lower(n)) = lower(new.n)}.
 * <p>
 * A search may find too many rows, because an image that equals its row is no change. So
 * the last one finds all rows if the trigger can't know a value yet: REPLACE puts the
 * default in place of a NULL only later, a generated ID is -1 until then, and another
 * trigger may change the row before its update.
 */
final class DisplacedRows {

	private final String table;

	private final TableDefinition definition;

	private final List<String> searches = new ArrayList<>();

	/**
	 * The stored columns on which any key depends.
	 */
	private final Set<Column> inputs = new LinkedHashSet<>();

	/**
	 * Those from which a part of a key is calculated.
	 */
	private final Set<Column> operands = new LinkedHashSet<>();

	private final @Nullable String rowid;

	private final boolean changesBeforeUpdate;

	/**
	 * Read the keys of a table.
	 */
	DisplacedRows(Database database, String table) throws SQLException {
		this.table = table;
		this.definition = TableDefinition.parse(TableShape.storedSql(database, table));
		this.rowid = rowid();
		if (this.rowid != null) {
			this.searches.add(this.rowid + " = new." + this.rowid);
		}
		Map<String, List<Part>> indexes = new LinkedHashMap<>();
		database.forEach(
				(row) -> indexes.computeIfAbsent(row.getString(1), (name) -> new ArrayList<>())
					.add(new Part(row.getString(2), row.getString(3), row.getString(4))),
				"""
						SELECT l.name, x.name, x.coll, s.sql FROM pragma_index_list(?, 'main') l
						JOIN pragma_index_xinfo(l.name, 'main') x LEFT JOIN main.sqlite_schema s ON s.type = 'index' AND s.name = l.name
						WHERE l."unique" AND x.key ORDER BY l.name, x.seqno""",
				table);
		indexes.values().forEach(this::addSearch);
		addSearchForUnknownValues();
		this.changesBeforeUpdate = database.strings(
				"SELECT sql FROM main.sqlite_schema WHERE type = 'trigger' AND tbl_name = ? COLLATE NOCASE AND name NOT GLOB 'vc_*'",
				table)
			.stream()
			.anyMatch(this::assignsKeyBeforeUpdate);
	}

	private boolean assignsKeyBeforeUpdate(String trigger) {
		List<SqlToken> tokens = SqlTokens.all(trigger);
		List<SqlToken> event = tokens.stream().takeWhile((token) -> !token.is("ON")).toList();
		if (event.stream().anyMatch((token) -> token.is("AFTER"))
				|| event.stream().noneMatch((token) -> token.is("UPDATE"))) {
			return false;
		}
		return IntStream.range(event.size() + 1, tokens.size() - 1)
			.filter((i) -> tokens.get(i + 1).is('=') && (tokens.get(i - 1).is("SET") || tokens.get(i - 1).is(',')))
			.anyMatch((i) -> columnsIn(tokens.get(i).text()).stream().anyMatch(this.inputs::contains));
	}

	private @Nullable String rowid() {
		Column alias = this.definition.rowidAlias();
		if (alias != null) {
			return Database.quote(alias.name());
		}
		return Stream.of(TableShape.ROWID, "rowid", "oid")
			.filter((name) -> !this.definition.withoutRowid() && columnsIn(name).isEmpty())
			.findFirst()
			.orElse(null);
	}

	private void addSearch(List<Part> parts) {
		String sql = parts.getFirst().index();
		Statement.Index index = (sql != null) ? Statement.Index.parse(sql) : null;
		String condition = (index != null && index.where() != null) ? index.where().place().withoutQualifiers() : "";
		this.inputs.addAll(inputsOf(condition));
		List<String> tests = new ArrayList<>(condition.isEmpty() ? List.of() : List.of("(" + condition + ")"));
		for (int i = 0; i < parts.size(); i++) {
			String column = parts.get(i).column();
			String term = (column != null) ? Database.quote(column)
					: "(" + Objects.requireNonNull(index).list().get(i).value().place().text() + ")";
			this.inputs.addAll(inputsOf(term));
			if (column == null || !inputsOf(term).equals(columnsIn(term))) {
				this.operands.addAll(inputsOf(term));
			}
			tests.add(term + " = " + ((column != null) ? "new." + term : ofNewRow(term, condition)) + " COLLATE "
					+ Database.quote(parts.get(i).collation()));
		}
		this.searches.add(String.join(" AND ", tests));
	}

	/**
	 * Return the value of an expression for the new row. Like the index, this leaves out
	 * a row that fails the condition, for which the expression might raise an error.
	 */
	private String ofNewRow(String term, String condition) {
		boolean isKnown = !condition.isEmpty() && inputsOf(condition).stream().noneMatch(this::isRowid);
		String filter = isKnown ? " WHERE " + condition : "";
		String cells = columnsIn(term + filter).stream().map(this::newCell).collect(Collectors.joining(", "));
		return "(SELECT " + term + " FROM (SELECT " + (cells.isEmpty() ? "1" : cells) + ")" + filter + ")";
	}

	/**
	 * In a trigger, {@code new.n} lacks the affinity of its column, so {@code n = '1'}
	 * would have another result than in the index. A subquery has that of its last part.
	 */
	private String newCell(Column column) {
		return "(SELECT new.%1$s UNION ALL SELECT %1$s FROM %2$s t WHERE 0) COLLATE %3$s AS %1$s".formatted(
				Database.quote(column.name()), Database.quote(this.table),
				Database.quote(TableShape.collation(column)));
	}

	private void addSearchForUnknownValues() {
		List<String> doubts = new ArrayList<>();
		for (Column column : this.inputs) {
			if (isRowid(column) && this.operands.contains(column)) {
				doubts.add("new." + this.rowid + " = -1");
			}
			if (column.defaultValue() != null && (column.notNull() || this.definition.withoutRowid())) {
				doubts.add("new." + Database.quote(column.name()) + " IS NULL");
			}
		}
		if (!doubts.isEmpty()) {
			this.searches.add(String.join(" OR ", doubts));
		}
	}

	private boolean isRowid(Column column) {
		return Database.quote(column.name()).equals(this.rowid);
	}

	/**
	 * Return the columns that some SQL may name.
	 */
	private List<Column> columnsIn(String sql) {
		List<String> names = SqlTokens.all(sql)
			.stream()
			.filter((token) -> token.type() != SqlToken.Type.LITERAL)
			.map(SqlToken::name)
			.toList();
		return this.definition.columns()
			.stream()
			.filter((column) -> names.stream().anyMatch(column.name()::equalsIgnoreCase))
			.toList();
	}

	/**
	 * Return the same, with the columns from which a generated one is calculated in its
	 * place.
	 */
	private List<Column> inputsOf(String sql) {
		List<Column> found = new ArrayList<>(columnsIn(sql));
		for (int i = 0; i < found.size(); i++) {
			Expression generated = found.get(i).generated();
			if (generated != null) {
				columnsIn(generated.place().text()).stream()
					.filter((each) -> !found.contains(each))
					.forEach(found::add);
			}
		}
		found.removeIf((column) -> column.generated() != null);
		return found;
	}

	/**
	 * Return the conditions that together hold for each row that {@code new} displaces.
	 */
	List<String> ofInsert() {
		return this.searches;
	}

	/**
	 * Return the same for an update that {@link #keyChanges changes a key}.
	 */
	List<String> ofUpdate() {
		return this.changesBeforeUpdate ? List.of("1") : this.searches;
	}

	/**
	 * Return the condition that an update may change a key. By naming all their inputs,
	 * it also makes the engine calculate generated columns rightly for the trigger.
	 */
	String keyChanges() {
		Set<String> tests = new LinkedHashSet<>();
		Stream.concat(Stream.ofNullable(this.rowid), this.inputs.stream().map((each) -> Database.quote(each.name())))
			.forEach((name) -> tests.add("new.%1$s IS NOT old.%1$s COLLATE BINARY".formatted(name)));
		this.operands.stream()
			.filter((column) -> SqlType.affinity(column.declaredType()).equals("BLOB"))
			.forEach((column) -> tests
				.add("typeof(new.%1$s) <> typeof(old.%1$s)".formatted(Database.quote(column.name()))));
		return String.join(" OR ", tests);
	}

	/**
	 * A part of a unique index.
	 *
	 * @param column {@code null} for an expression
	 * @param collation how it is compared
	 * @param index the definition of the index, or {@code null} for a constraint
	 */
	private record Part(@Nullable String column, String collation, @Nullable String index) {
	}

}
