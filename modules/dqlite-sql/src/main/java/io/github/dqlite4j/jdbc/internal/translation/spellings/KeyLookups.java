package io.github.dqlite4j.jdbc.internal.translation.spellings;

import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.Slot;
import io.github.dqlite4j.jdbc.internal.schema.SpellingUses;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.values.Cases;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Decides whether the rows of a batch may share a statement, although each
 * {@linkplain KeptSpellings looks up its keys} in other spellings.
 * <p>
 * A statement does not see its own rows. One by one, {@code '2026-03-01T10:00'} finds a
 * {@code '2026-03-01 10:00:00'} from earlier in the batch, and fails as a duplicate.
 * Together, both could be stored. So the rows must differ in each unique key that is
 * looked up. They may well have the same parent.
 */
public final class KeyLookups {

	/**
	 * The parameters of each such key. Its literals and defaults tell no rows apart.
	 */
	private final List<List<Slot>> keys = new ArrayList<>();

	private KeyLookups() {
	}

	/**
	 * Describe the only row of an INSERT.
	 * @param row the SQL of each column, without the lookups
	 * @param spelled the columns that are looked up
	 * @return {@code null} if a value is calculated, or if a row may delete what a later
	 * one would find
	 */
	public static @Nullable KeyLookups of(Context context, Table table, Map<String, String> row, Set<String> spelled) {
		if (!row.values().stream().allMatch(PrintedSql::isLiteralOrParameter) || table.mayReplaceRows()) {
			return null;
		}
		KeyLookups lookups = new KeyLookups();
		for (SpellingUses.Key key : table.spellingUses().keys()) {
			if (key.columns().stream().noneMatch(spelled::contains)) {
				continue;
			}
			List<Slot> parts = new ArrayList<>();
			for (String name : key.columns()) {
				int number = PrintedSql.parameter(row.getOrDefault(name, "NULL"));
				if (number > 0) {
					parts.add(context.slots().all().get(number - 1));
				}
			}
			lookups.keys.add(parts);
		}
		return lookups;
	}

	/**
	 * Return whether it is certain that no row would find another one.
	 * @param executions the arguments of each row
	 */
	public boolean areIndependent(List<@Nullable Object[]> executions) throws SQLException {
		for (List<Slot> key : this.keys) {
			Set<List<Object>> seen = new HashSet<>();
			for (@Nullable
			Object[] arguments : executions) {
				if (!addIfNew(seen, key, arguments)) {
					return false;
				}
			}
		}
		return true;
	}

	private static boolean addIfNew(Set<List<Object>> seen, List<Slot> key, @Nullable Object[] arguments)
			throws SQLException {
		List<Object> values = new ArrayList<>(key.size());
		for (Slot part : key) {
			if (part.source() > arguments.length) {
				// the value of a sequence is not among the arguments
				continue;
			}
			Object value = part.value(arguments);
			if (value == null) {
				// a key with NULL equals no other
				return true;
			}
			if (value instanceof Double) {
				// a column of texts rounds it
				return false;
			}
			values.add(folded(value));
		}
		return seen.add(values);
	}

	/**
	 * Return one form for all values that some affinity or collation takes for equal,
	 * such as {@code 7} and {@code '7.0'}, or {@code 'a'} and {@code 'A '}.
	 */
	private static Object folded(Object value) {
		if (value instanceof byte[] bytes) {
			return ByteBuffer.wrap(bytes);
		}
		String text = value.toString().strip();
		return Decimals.isNumeric(text) ? (Object) Math.abs(Double.parseDouble(text))
				: Cases.lower(TimeValue.withoutZeros(text));
	}

}
