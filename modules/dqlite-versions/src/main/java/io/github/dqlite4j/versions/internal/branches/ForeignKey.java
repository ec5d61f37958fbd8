package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Writes the conditions that check a foreign key for some rows. They compare as
 * {@code PRAGMA foreign_key_check} does: with the affinity and the collation of the
 * parent's column. The row of the child is {@code c}.
 *
 * @param table the child
 * @param number the number of the key in its table
 * @param parent the table that it refers to
 * @param columns the columns of the child
 * @param named those of the parent, or none for its primary key
 */
record ForeignKey(String table, int number, String parent, List<String> columns, List<String> named) {

	private static final String BINARY = " COLLATE BINARY";

	/**
	 * Return the foreign keys of a database.
	 * @param ignored the query for the parents that do not count, or an empty text
	 */
	static List<ForeignKey> all(Database database, String ignored) throws SQLException {
		Map<List<Object>, ForeignKey> keys = new LinkedHashMap<>();
		database.forEach((row) -> {
			ForeignKey first = new ForeignKey(row.getString(1), row.getInt(2), row.getString(3), new ArrayList<>(),
					new ArrayList<>());
			ForeignKey key = keys.computeIfAbsent(List.of(first.table, first.number), (same) -> first);
			key.columns.add(row.getString(4));
			if (row.getString(5) != null) {
				key.named.add(row.getString(5));
			}
		}, """
				SELECT s.name, f.id, f."table", f."from", f."to" FROM sqlite_schema s, pragma_foreign_key_list(s.name) f
				WHERE s.type = 'table' AND f."table" COLLATE NOCASE NOT IN (%s) ORDER BY s.name, f.id, f.seq"""
			.formatted(ignored));
		return List.copyOf(keys.values());
	}

	/**
	 * Return whether the parent is missing, or has the unique index that this key needs.
	 */
	boolean fits(TableShape parent) {
		return parent.types().isEmpty() || !collations(parent).isEmpty();
	}

	/**
	 * Return the condition that a row violates the key, which must {@link #fits fit}.
	 */
	String lacksParent(TableShape parent) {
		List<String> conditions = new ArrayList<>();
		this.columns.forEach((column) -> conditions.add("c." + Database.quote(column) + " IS NOT NULL"));
		if (!parent.types().isEmpty()) {
			conditions.add(isMissing(parent, "c", this.columns));
		}
		return String.join(" AND ", conditions);
	}

	/**
	 * The {@code +} takes the affinity from a value. The index for named columns has
	 * their collation, but a primary key may have its own.
	 */
	private String isMissing(TableShape parent, String row, List<String> values) {
		List<String> targets = targets(parent);
		List<String> equal = new ArrayList<>();
		for (int i = 0; i < targets.size(); i++) {
			equal.add("p." + Database.quote(targets.get(i)) + " = +" + row + "." + Database.quote(values.get(i))
					+ (this.named.isEmpty() ? collation(parent.key().getOrDefault(targets.get(i), "")) : ""));
		}
		return "NOT EXISTS (SELECT 1 FROM " + Database.quote(this.parent) + " p WHERE " + String.join(" AND ", equal)
				+ ")";
	}

	/**
	 * Return the query for the keys that the parent has had, and no longer has.
	 * @param images the earlier states of its changed rows
	 * @return the query, or {@code null} if the key has a generated column, of which
	 * there are no images
	 */
	@Nullable String lostKeys(TableShape parent, String images) {
		List<String> targets = targets(parent);
		if (!targets.stream().allMatch(types(parent)::containsKey)) {
			return null;
		}
		return "SELECT " + Database.quote(targets) + " FROM " + images + " i WHERE vc_old AND "
				+ String.join(" AND ", targets.stream().map((name) -> Database.quote(name) + " IS NOT NULL").toList())
				+ " AND " + isMissing(parent, "i", targets);
	}

	/**
	 * Return a condition that holds at least for the rows that refer to some keys, and
	 * can use an index of the child. Values that are equal in {@code BINARY} are so in
	 * any collation.
	 * @return the condition, or {@code null} if the columns of the child would compare in
	 * another way than those of the parent
	 */
	@Nullable String refersTo(String keys, TableShape child, TableShape parent) {
		Set<List<String>> collations = collations(parent);
		if (collations.size() != 1) {
			return null;
		}
		List<String> targets = targets(parent);
		List<String> values = new ArrayList<>();
		for (String collation : collations.iterator().next()) {
			String column = this.columns.get(values.size());
			if (!conversion(child, column).equals(conversion(parent, targets.get(values.size())))) {
				return null;
			}
			values.add("c." + Database.quote(column) + (collation.equalsIgnoreCase(BINARY) ? "" : collation));
		}
		return "(" + String.join(", ", values) + ") IN (" + keys + ")";
	}

	private List<String> targets(TableShape parent) {
		return (!this.named.isEmpty() || parent.isKeyless()) ? this.named : List.copyOf(parent.key().keySet());
	}

	/**
	 * Return the collations of the parent's columns in each unique index that may serve.
	 */
	private Set<List<String>> collations(TableShape parent) {
		List<String> targets = targets(parent);
		Set<List<String>> found = new HashSet<>();
		Stream.concat(Stream.of(parent.key()), this.named.isEmpty() ? Stream.empty() : parent.unique().stream())
			.map(ForeignKey::ignoringCase)
			.filter((index) -> index.size() == targets.size() && targets.size() == this.columns.size()
					&& targets.stream().allMatch(index::containsKey))
			.forEach((index) -> found
				.add(targets.stream().map((column) -> collation(index.getOrDefault(column, ""))).toList()));
		return found;
	}

	/**
	 * Return the COLLATE clause in what a shape says of an indexed column.
	 */
	private static String collation(String description) {
		int start = description.indexOf(" COLLATE ");
		return (start < 0) ? BINARY : description.substring(start);
	}

	/**
	 * Return what a column converts a value to before it compares: a text, a number or
	 * nothing.
	 */
	private static String conversion(TableShape table, String column) {
		String affinity = SqlType.affinity(types(table).getOrDefault(column, ""));
		return (affinity.equals("TEXT") || affinity.equals("BLOB")) ? affinity : "NUMERIC";
	}

	private static Map<String, String> types(TableShape table) {
		return ignoringCase(table.types());
	}

	private static Map<String, String> ignoringCase(Map<String, String> byColumn) {
		Map<String, String> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		copy.putAll(byColumn);
		return copy;
	}

}
