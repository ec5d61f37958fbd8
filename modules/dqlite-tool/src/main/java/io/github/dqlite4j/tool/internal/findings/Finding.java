package io.github.dqlite4j.tool.internal.findings;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * One fact about a table, column or view: how often it occurs, and the first examples.
 */
public final class Finding {

	private static final int SHOWN = 60;

	private final String kind;

	private final String table;

	private final @Nullable String column;

	private final LongFunction<String> summary;

	private final List<Example> examples = new ArrayList<>();

	private @Nullable String state;

	private @Nullable String repair;

	private @Nullable String advice;

	private long count;

	/**
	 * Create a finding that has not occurred yet.
	 * @param kind its name in JSON
	 * @param summary says what it is, for the number of its occurrences
	 */
	public Finding(String kind, String table, @Nullable String column, LongFunction<String> summary) {
		this.kind = kind;
		this.table = table;
		this.column = column;
		this.summary = summary;
	}

	/**
	 * Set the SQLState with which the rows would be refused.
	 */
	public Finding withState(@Nullable String sqlState) {
		this.state = sqlState;
		return this;
	}

	/**
	 * Set the sentence that follows the examples.
	 */
	public Finding withAdvice(String sentence) {
		this.advice = sentence;
		return this;
	}

	/**
	 * Set the statement or command that mends it.
	 * @param label what stands before it in the text
	 */
	public Finding withRepair(String label, String statement) {
		this.repair = statement;
		return withAdvice(label + ": " + statement);
	}

	/**
	 * Return a number with its noun, such as {@code 2 rows}.
	 */
	public static String counted(long count, String thing) {
		return count + " " + thing + ((count != 1) ? "s" : "");
	}

	/**
	 * Return a value as SQL, with dots in place of the end of a long one.
	 */
	public static String show(@Nullable Object value) {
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
	 * Return the key of a row, such as {@code id=7}.
	 */
	public static String showKey(Map<String, String> key) {
		return key.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
	}

	/**
	 * Count an occurrence.
	 * @param limit the most examples to keep
	 * @return whether it should be {@link #add added} as an example
	 */
	public boolean occurs(int limit) {
		return ++this.count <= limit;
	}

	/**
	 * Add an example.
	 * @param key the columns that tell its row, with their values as SQL
	 */
	public void add(Map<String, String> key, @Nullable Object value, String reason) {
		this.examples.add(new Example(key, show(value), reason));
	}

	/**
	 * Return the name of its table or view.
	 */
	public String table() {
		return this.table;
	}

	/**
	 * Return what it is, without the name and the examples.
	 */
	public String summary() {
		return this.summary.apply(this.count);
	}

	/**
	 * Return how often it has occurred.
	 */
	public long count() {
		return this.count;
	}

	/**
	 * Return it for programs.
	 */
	public Map<String, @Nullable Object> json() {
		Map<String, @Nullable Object> json = new LinkedHashMap<>();
		json.put("kind", this.kind);
		json.put("table", this.table);
		json.put("column", this.column);
		json.put("sql_state", this.state);
		json.put("count", this.count);
		json.put("examples", this.examples.stream().map(Example::json).toList());
		json.put("repair", this.repair);
		return json;
	}

	/**
	 * Return it for people.
	 */
	public List<String> lines() {
		List<String> lines = new ArrayList<>();
		String name = this.table + ((this.column != null) ? "." + this.column : "");
		lines.add(name + ": " + summary());
		this.examples.forEach((example) -> lines.add("    " + example.line()));
		if (!this.examples.isEmpty() && this.count > this.examples.size()) {
			lines.add("    and " + (this.count - this.examples.size()) + " more");
		}
		if (this.advice != null) {
			lines.add("    " + this.advice);
		}
		return lines;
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
			return this.key.isEmpty() ? this.reason : showKey(this.key) + ": " + this.reason;
		}

	}

}
