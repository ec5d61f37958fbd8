package io.github.dqlite4j.versions.internal.merging;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.internal.storage.Literals;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * A row of the history of Flyway or Liquibase.
 *
 * @param row its values, by names in any case
 */
record Migration(Map<String, @Nullable Object> row) {

	private static final String RANK = "installed_rank";

	private static final String ORDER = "orderexecuted";

	/**
	 * Return whether a table is such a history. Applications can give it any name.
	 */
	static boolean fits(Collection<String> columns) {
		List<String> names = columns.stream().map(Literals::lowerCase).toList();
		return names.containsAll(List.of(RANK, "script"))
				|| names.containsAll(List.of(ORDER, "id", "author", "filename", "md5sum"));
	}

	private String column(String name) {
		return this.row.containsKey(name) ? name : name.toUpperCase(Locale.ROOT);
	}

	private String text(String name) {
		return Objects.toString(this.row.get(column(name)), "");
	}

	private boolean isFlyway() {
		return this.row.containsKey(column(RANK));
	}

	String rankColumn() {
		return column(isFlyway() ? RANK : ORDER);
	}

	long rank() {
		return (this.row.get(rankColumn()) instanceof Number rank) ? rank.longValue() : 0;
	}

	Migration withRank(long rank) {
		Map<String, @Nullable Object> moved = new LinkedHashMap<>(this.row);
		moved.put(rankColumn(), rank);
		return new Migration(moved);
	}

	/**
	 * Return this row with what was changed in another one, as by a repair or a tag.
	 */
	Migration changed(Migration from, Migration to) {
		Map<String, @Nullable Object> changed = new LinkedHashMap<>(this.row);
		changed
			.replaceAll((name, own) -> Objects.equals(from.row.get(name), to.row.get(name)) ? own : to.row.get(name));
		return new Migration(changed).withRank(rank());
	}

	/**
	 * Return by what the library knows the migration. For Flyway, 2, 02 and 2.0 are one
	 * version.
	 */
	String name() {
		if (!isFlyway()) {
			return "change set " + text("filename") + "::" + text("id") + "::" + text("author");
		}
		return isRepeatable() ? text("script")
				: "version " + text("version").replaceAll("\\b0+(?=\\d)", "").replaceFirst("(\\.0)+$", "");
	}

	boolean isRepeatable() {
		return isFlyway() && text("version").isEmpty();
	}

	/**
	 * Return whether this row says that a script is gone, which frees its version.
	 */
	boolean isDeletion() {
		return text("type").equals("DELETE");
	}

	/**
	 * Return whether another row of the same name stands for the same script. Liquibase
	 * accepts any for a checksum that was cleared.
	 */
	boolean hasScriptOf(Migration other) {
		if (isFlyway()) {
			return Stream.of("description", "type", "checksum", "success")
				.allMatch((name) -> text(name).equals(other.text(name)));
		}
		return text("md5sum").isEmpty() || other.text("md5sum").isEmpty()
				|| text("md5sum").equals(other.text("md5sum"));
	}

	boolean isSameRow(Migration other) {
		return this.row.keySet()
			.stream()
			.allMatch(
					(name) -> name.equals(TableShape.ROWID) || Objects.equals(this.row.get(name), other.row.get(name)));
	}

	String checksum() {
		return text(isFlyway() ? "checksum" : "md5sum");
	}

	/**
	 * Return the name that its author knows.
	 */
	String label() {
		return isFlyway() ? text("script") : name();
	}

	/**
	 * Return the script for a message.
	 */
	String script() {
		return "'" + text(isFlyway() ? "script" : "description") + "' (checksum " + checksum()
				+ (text("success").equals("0") ? ", failed)" : ")");
	}

}
