package io.github.dqlite4j.tool.migration;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * One problem of a column or view: how often it occurs, and the first examples.
 */
final class Finding {

	private static final int SHOWN = 60;

	private final Kind kind;

	private final String table;

	private final @Nullable String column;

	private final @Nullable String state;

	private final @Nullable String repair;

	private final List<Example> examples = new ArrayList<>();

	private long count;

	private Finding(Kind kind, String table, @Nullable String column, @Nullable String state, @Nullable String repair) {
		this.kind = kind;
		this.table = table;
		this.column = column;
		this.state = state;
		this.repair = repair;
	}

	static Finding refused(Table.Column column, String state) {
		return new Finding(Kind.REFUSED, column.table(), column.name(), state, null);
	}

	static Finding spelling(Table.Column column, String repair) {
		return new Finding(Kind.SPELLING, column.table(), column.name(), null, repair);
	}

	/**
	 * Return the note on a decimal column that holds fewer digits than it declares. It
	 * counts no problem, because all its rows are right.
	 */
	static Finding narrow(Table.Column column) {
		return new Finding(Kind.NARROW, column.table(), column.name(), null,
				"ALTER TABLE " + Quoting.name(column.table()) + " ALTER COLUMN " + Quoting.name(column.name())
						+ " TYPE " + column.declaredType());
	}

	static Finding view(String name) {
		return new Finding(Kind.VIEW, name, null, null, null);
	}

	/**
	 * Return the problem of a view, or of a table's stored SQL, that may have been
	 * written for the rules of SQLite.
	 * @param notice the reason and the remedy
	 */
	static Finding dialect(String name, String notice) {
		Finding finding = new Finding(Kind.DIALECT, name, null, null, null);
		finding.count = 1;
		finding.add(Map.of(), name, notice);
		return finding;
	}

	/**
	 * Return a value as SQL, with dots in place of the end of a long one.
	 */
	static String show(@Nullable Object value) {
		if (value instanceof byte[] bytes) {
			int length = Math.min(bytes.length, SHOWN / 2);
			return "x'" + HexFormat.of().formatHex(bytes, 0, length) + ((length < bytes.length) ? "...'" : "'");
		}
		if (value instanceof String text) {
			boolean fits = text.codePointCount(0, text.length()) <= SHOWN;
			return Quoting.literal(fits ? text : text.substring(0, text.offsetByCodePoints(0, SHOWN)) + "...");
		}
		return (value != null) ? value.toString() : "NULL";
	}

	/**
	 * Count an occurrence.
	 * @param limit the most examples to keep
	 * @return whether it should be {@link #add added} as an example
	 */
	boolean occurs(int limit) {
		return ++this.count <= limit;
	}

	void add(Map<String, String> key, @Nullable Object value, String reason) {
		this.examples.add(new Example(key, show(value), reason));
	}

	long count() {
		return this.count;
	}

	Map<String, @Nullable Object> json() {
		Map<String, @Nullable Object> json = new LinkedHashMap<>();
		json.put("kind", this.kind.name().toLowerCase(Locale.ROOT));
		json.put("table", this.table);
		json.put("column", this.column);
		json.put("sql_state", this.state);
		json.put("count", this.count);
		json.put("examples", this.examples.stream().map(Example::json).toList());
		json.put("repair", this.repair);
		return json;
	}

	List<String> lines() {
		List<String> lines = new ArrayList<>();
		String name = this.table + ((this.column != null) ? "." + this.column : "");
		lines.add(name + ": " + switch (this.kind) {
			case REFUSED -> "invalid value in " + counted("row") + " (SQLState " + this.state + ")";
			case SPELLING -> "queries may miss " + counted("row");
			case NARROW -> "keeps only 15 digits, and refuses longer values such as an average";
			case VIEW -> "the view has " + counted("string") + " in double quotes";
			case DIALECT -> "a definition depends on the dialect";
		});
		this.examples.forEach((example) -> lines.add("    " + example.line()));
		if (!this.examples.isEmpty() && this.count > this.examples.size()) {
			lines.add("    and " + (this.count - this.examples.size()) + " more");
		}
		if (this.kind == Kind.REFUSED) {
			lines.add("    Correct the values, or change the column");
		}
		if (this.repair != null) {
			lines.add(((this.kind == Kind.NARROW) ? "    Widen it: " : "    Repair: ") + this.repair);
		}
		return lines;
	}

	private String counted(String thing) {
		return this.count + " " + thing + ((this.count != 1) ? "s" : "");
	}

	private enum Kind {

		REFUSED, SPELLING, VIEW, DIALECT, NARROW

	}

	private record Example(Map<String, String> key, String value, String reason) {

		Map<String, Object> json() {
			Map<String, Object> json = new LinkedHashMap<>();
			json.put("key", this.key);
			json.put("value", this.value);
			json.put("reason", this.reason);
			return json;
		}

		String line() {
			return this.key.isEmpty() ? this.reason
					: this.key.entrySet().stream().map(Object::toString).collect(Collectors.joining(", ")) + ": "
							+ this.reason;
		}

	}

}
