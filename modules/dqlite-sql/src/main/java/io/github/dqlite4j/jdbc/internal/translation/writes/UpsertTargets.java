package io.github.dqlite4j.jdbc.internal.translation.writes;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.numbers.StoredDecimals;
import io.github.dqlite4j.jdbc.internal.translation.stored.PlainIndexSql;
import io.github.dqlite4j.jdbc.internal.translation.stored.StoredSql;

/**
 * Writes the key and the condition of an upsert as the table's unique indexes have them,
 * because the engine compares the texts.
 * <p>
 * For an index with {@code NULLS NOT DISTINCT}, {@code ON CONFLICT (a)} becomes
 * {@code ON CONFLICT (a IS NULL, ifnull(a, 0))}.
 */
public final class UpsertTargets {

	private UpsertTargets() {
	}

	public static void put(Context context, Splice text, Statement.Upsert upsert, Table table) throws SQLException {
		List<Expression> key = upsert.key();
		refuseDeferrable(key, table);
		Statement.Index index = key.isEmpty() ? null : new TranslatedTarget(context, table, upsert).find();
		if (index != null && TranslatedTarget.isTranslated(index.terms())) {
			Place first = key.getFirst().place();
			text.put(first.part(first.start(), key.getLast().place().end()),
					index.terms().stream().map((term) -> term.place().text()).collect(Collectors.joining(", ")));
		}
		else {
			putKey(text, upsert, table);
		}
		Expression condition = upsert.condition();
		if (condition != null && index != null) {
			text.put(condition, (index.where() != null) ? index.where().place().text() : "1");
		}
		else if (condition != null) {
			putCondition(text, key, condition, table);
		}
	}

	private static void putKey(Splice text, Statement.Upsert upsert, Table table) throws SQLException {
		if (!putSortKeys(text, upsert, table)
				&& upsert.key().stream().allMatch((term) -> term instanceof Expression.Name)) {
			putNullsAsEqual(text, upsert.key(), table);
		}
		for (Expression term : upsert.key()) {
			if (!(term instanceof Expression.Name) && !isInUniqueIndex(term, table)) {
				putIfIndexed(text, term, stored(term, table, false), table);
			}
		}
	}

	/**
	 * An upsert without a key concerns all unique keys.
	 */
	private static void refuseDeferrable(List<Expression> key, Table table) throws SQLException {
		for (Statement.Index index : table.indexes()) {
			boolean concerned = key.isEmpty() || key.size() == index.list().size() && index.list()
				.stream()
				.allMatch((term) -> key.stream()
					.anyMatch((part) -> part instanceof Expression.Name name
							&& name.name().equalsIgnoreCase(term.name())));
			if (concerned && SchemaObject.markIn(index.written().body().sql()).equals(SchemaObject.DEFERRABLE)) {
				throw SqlErrors.state(
						"ON CONFLICT can't use the deferrable constraint " + index.name()
								+ ". Name another key, or add that one again without DEFERRABLE",
						SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
			}
		}
	}

	private static void putCondition(Splice text, List<Expression> key, Expression condition, Table table) {
		if (isInUniqueIndex(condition, table)) {
			return;
		}
		Expression stored = stored(condition, table, true);
		if (!putIfIndexed(text, condition, stored, table)) {
			Expression implied = new IndexPredicates(table).implied(key,
					Stream.concat(Stream.of(condition), Stream.ofNullable(stored)).toList());
			if (implied != null) {
				text.put(condition, implied.place().text());
			}
			else if (stored != null && DialectCalls.occurIn(condition.place().text())) {
				// the engine then misses the index, and not a function
				text.put(condition, stored.place().text());
			}
		}
	}

	private static boolean putIfIndexed(Splice text, Expression part, @Nullable Expression stored, Table table) {
		if (stored == null || !isInUniqueIndex(stored, table)) {
			return false;
		}
		text.put(part, stored.place().text());
		return true;
	}

	/**
	 * Return a term or a condition as an index would store it, or {@code null} if none
	 * can. The engine then judges it as it is written.
	 */
	private static @Nullable Expression stored(Expression part, Table table, boolean condition) {
		try {
			return StatementParser.expression(plain(table).of(part, true, condition));
		}
		catch (SQLException ex) {
			return null;
		}
	}

	private static PlainIndexSql plain(Table table) {
		return new PlainIndexSql(new StoredSql(Catalog.NONE, Target.ofStatements(false)), table);
	}

	/**
	 * An index with NULLS NOT DISTINCT has two terms for each column.
	 */
	private static void putNullsAsEqual(Splice text, List<Expression> key, Table table) throws SQLException {
		Set<String> terms = new HashSet<>();
		List<String> pairs = new ArrayList<>();
		for (Expression column : key) {
			String missing = column.place().text() + " IS NULL";
			String value = "ifnull(" + column.place().text() + ", 0)";
			Expression wide = StoredDecimals.occurIn(column, table) ? StatementParser.expression(value) : null;
			value = (wide != null) ? plain(table).of(wide, true, false) : value;
			terms.addAll(List.of(Table.signature(missing), Table.signature(value)));
			pairs.add(missing + ", " + value);
		}
		if (table.indexes()
			.stream()
			.anyMatch((index) -> index.unique()
					&& index.terms().stream().map(Table::signature).collect(Collectors.toSet()).equals(terms))) {
			text.put(key, pairs);
		}
	}

	/**
	 * Only its sort index knows that 1.0 conflicts with 1.00, so {@code ON CONFLICT (a)}
	 * becomes {@code ON CONFLICT (key(a))}.
	 * @return whether the key has a unique sort index
	 */
	private static boolean putSortKeys(Splice text, Statement.Upsert upsert, Table table) {
		List<Expression.Name> names = upsert.key()
			.stream()
			.filter(Expression.Name.class::isInstance)
			.map(Expression.Name.class::cast)
			.toList();
		for (Statement.Index index : table.sortIndexes()) {
			List<String> terms = names.stream()
				.flatMap((name) -> index.terms()
					.stream()
					.filter((term) -> (term instanceof Expression.Name || term instanceof Expression.Case)
							&& term.uses(name.name()))
					.limit(1))
				.map((term) -> term.place().text())
				.toList();
			if (index.unique() && index.terms().size() == upsert.key().size() && terms.size() == names.size()
					&& (index.where() == null || upsert.condition() != null)) {
				text.put(names, terms);
				return true;
			}
		}
		return false;
	}

	private static boolean isInUniqueIndex(Expression part, Table table) {
		return table.indexes()
			.stream()
			.filter(Statement.Index::unique)
			.flatMap((index) -> Stream.concat(index.terms().stream(), Stream.ofNullable(index.where())))
			.map(Table::signature)
			.anyMatch(Table.signature(part)::equals);
	}

}
