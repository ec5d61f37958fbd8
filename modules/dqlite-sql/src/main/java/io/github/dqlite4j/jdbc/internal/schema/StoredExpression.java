package io.github.dqlite4j.jdbc.internal.schema;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Reference;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * An expression in the schema, or a statement of a trigger. If the engine needs other SQL
 * than the application has written, a comment before that SQL keeps the original:
 *
 * <pre>
 * /&#42; means (5d1c9a02 name) lower(name) = name &#42;/ dqlite_lower(name) = name
 * </pre>
 *
 * The parentheses have a checksum, and the columns that the translation names. Whoever
 * renames a column, SQLite changes the translation and leaves the comment alone. So the
 * checksum leaves the columns out, and the original gets their present names when it is
 * read. After any other change the original is outdated, and only the translation counts.
 * The checksum also tells our comment from one that a person has written.
 *
 * @param place the translation, with the comment if there is one
 * @param translation what the engine runs
 * @param original what was written, with the present names; {@code null} if there is no
 * comment, or it is outdated
 */
public record StoredExpression(Place place, Place translation, @Nullable String original) {

	/**
	 * Begins the translation of a CHECK with the clock or the zone of the session. It
	 * lets rows pass that were accepted at another time.
	 */
	public static final String UNLESS_RECHECKED = "dqlite_is_recheck() OR ";

	private static final String START = "/* means (";

	private static final String END = "*/";

	private static final Pattern BEGINNING = Pattern.compile("/\\* means \\((\\p{XDigit}{8})");

	private static final Pattern COMMENT = Pattern.compile(BEGINNING + "(.*) \\*/\\s*+", Pattern.DOTALL);

	/**
	 * Return the text to store. It has no comment if nothing was translated.
	 */
	public static String of(String original, String translation) throws SQLException {
		if (original.equals(translation)) {
			return original;
		}
		String names = names(translation).values().stream().map((name) -> " " + name).collect(Collectors.joining(","));
		String content = names + ") " + original;
		return START + checksum(content, translation)
				+ content.replace("\\", "\\\\").replace("*/", "*\\/").replace("/*", "/\\*") + " " + END + " "
				+ translation;
	}

	/**
	 * Read what {@link #of} has returned, or any other expression.
	 */
	public static StoredExpression read(String stored) throws SQLException {
		List<SqlToken> tokens = SqlTokens.all(stored);
		return at(tokens.isEmpty() ? new Place(stored, 0, 0)
				: new Place(stored, tokens.getFirst().start(), tokens.getLast().end()));
	}

	/**
	 * Read an expression of a definition.
	 * @param translation its place as the parser gives it, which has no comment before it
	 */
	public static StoredExpression at(Place translation) throws SQLException {
		String sql = translation.sql();
		int start = sql.lastIndexOf(START, translation.start() - 1);
		Matcher comment = COMMENT.matcher(sql);
		if (start < 0 || !comment.region(start, translation.start()).matches() || comment.group(2).contains(END)
				|| !isBetweenTokens(sql, start, translation.start())) {
			return new StoredExpression(translation, translation, null);
		}
		String content = unescaped(comment.group(2));
		boolean applies = comment.group(1).equals(checksum(content, translation.text()));
		return new StoredExpression(translation.part(start, translation.end()), translation,
				applies ? withPresentNames(content, translation.text()) : null);
	}

	/**
	 * Return a definition or a message of the engine with the original in place of each
	 * translation that fills a pair of parentheses, or the rest of the text.
	 */
	public static String shown(String text) {
		try {
			return withOriginals(text);
		}
		catch (SQLException ex) {
			// it exceeds the limits of the parser
			return text;
		}
	}

	/**
	 * Return the original of a stored expression whose end is cut off, with the names
	 * that it was written with. A text without one stays as it is.
	 */
	public static String shownWithoutEnd(String beginning) {
		Matcher comment = COMMENT.matcher(beginning)
			.region(0, Math.min(beginning.indexOf(END) + END.length(), beginning.length()));
		return comment.matches() ? withoutNames(unescaped(comment.group(2)), new ArrayList<>()) : beginning;
	}

	private static String unescaped(String content) {
		return content.replaceAll("(?s)\\\\(.)", "$1");
	}

	private static String withOriginals(String text) throws SQLException {
		Splice shown = new Splice(new Place(text, 0, text.length()));
		List<SqlToken> tokens = text.contains(START) ? SqlTokens.all(text) : List.of();
		for (int i = 0; i < tokens.size(); i++) {
			int start = tokens.get(i).start();
			if (text.substring((i > 0) ? tokens.get(i - 1).end() : 0, start).contains(START)) {
				int last = lastBeforeClosing(tokens, i);
				StoredExpression stored = at(new Place(text, start, tokens.get(last).end()));
				if (stored.original != null) {
					shown.put(stored.place, stored.original);
					i = last;
				}
			}
		}
		return shown.text();
	}

	/**
	 * Return whether a definition has such a comment, which may be outdated.
	 */
	public static boolean occursIn(String definition) {
		return BEGINNING.matcher(definition).find();
	}

	/**
	 * Return the text to show, and to translate again.
	 */
	public String meant() {
		return Objects.requireNonNullElseGet(this.original, this.translation::text);
	}

	/**
	 * Return whether it has an original that no longer applies.
	 */
	public boolean isOutdated() {
		return this.original == null && this.place.start() < this.translation.start();
	}

	private static int lastBeforeClosing(List<SqlToken> tokens, int first) {
		int depth = 0;
		for (int i = first; i < tokens.size(); i++) {
			depth += tokens.get(i).is('(') ? 1 : tokens.get(i).is(')') ? -1 : 0;
			if (depth < 0) {
				return Math.max(i - 1, first);
			}
		}
		return tokens.size() - 1;
	}

	/**
	 * A literal or a name may have the beginning of such a comment.
	 */
	private static boolean isBetweenTokens(String sql, int start, int end) {
		return SqlTokens.all(sql.substring(0, end)).stream().allMatch((token) -> token.end() <= start);
	}

	/**
	 * Return the original in a comment.
	 * @param former gets the keys of the names before it
	 */
	private static String withoutNames(String content, List<String> former) {
		SqlTokens tokens = new SqlTokens(content);
		while (!tokens.isAtEnd() && !tokens.text().equals(")")) {
			int start = tokens.start();
			tokens.takeQualifiedName();
			former.add(key(tokens.since(start)));
			tokens.skip(',');
		}
		return content.substring(Math.min(tokens.start() + ") ".length(), content.length()));
	}

	private static @Nullable String withPresentNames(String content, String translation) throws SQLException {
		List<String> former = new ArrayList<>();
		String original = withoutNames(content, former);
		Map<String, String> renamed = new LinkedHashMap<>();
		List<String> present = List.copyOf(names(translation).values());
		for (int i = 0; i < former.size(); i++) {
			if (!former.get(i).equals(key(present.get(i)))) {
				renamed.put(former.get(i), present.get(i));
			}
		}
		return renamed.isEmpty() ? original : rename(original, renamed);
	}

	/**
	 * Return {@code null} unless the original has each of the names where the parser sees
	 * it. It does not look into a subscript.
	 */
	private static @Nullable String rename(String original, Map<String, String> renamed) throws SQLException {
		boolean inSubscript = SqlTokens.all(original)
			.stream()
			.filter((token) -> token.text().startsWith("[("))
			.flatMap((subscript) -> SqlTokens.all(subscript.name()).stream())
			.anyMatch((token) -> renamed.containsKey(key(token.text())));
		if (inSubscript || !names(original).keySet().containsAll(renamed.keySet())) {
			return null;
		}
		Splice text = new Splice(new Place(original, 0, original.length()));
		for (Place name : references(original)) {
			text.put(name, renamed.getOrDefault(key(name.text()), name.text()));
		}
		return text.text();
	}

	/**
	 * Return the spelling of each name by its key, in the order of their first use.
	 */
	private static Map<String, String> names(String sql) throws SQLException {
		Map<String, String> names = new LinkedHashMap<>();
		references(sql).forEach((name) -> names.putIfAbsent(key(name.text()), name.text()));
		return names;
	}

	private static String key(String name) {
		return SqlTokens.all(name)
			.stream()
			.map((token) -> token.name().toLowerCase(Locale.ROOT))
			.collect(Collectors.joining(" "));
	}

	private static List<Place> references(String sql) throws SQLException {
		Statement tree = StatementParser.read(sql).tree();
		if (tree instanceof Query || tree instanceof Statement.Insert || tree instanceof Statement.Change) {
			return Reference.renamableIn(sql, tree);
		}
		String start = "SELECT ";
		return Objects.requireNonNullElse(Reference.in(start + sql), List.<Reference>of())
			.stream()
			.map((name) -> new Place(sql, name.place().start() - start.length(), name.place().end() - start.length()))
			.toList();
	}

	private static String checksum(String content, String translation) throws SQLException {
		List<String> keys = List.copyOf(names(translation).keySet());
		Splice masked = new Splice(new Place(translation, 0, translation.length()));
		references(translation).forEach((name) -> masked.put(name, " ?" + (keys.indexOf(key(name.text())) + 1) + " "));
		CRC32 sum = new CRC32();
		sum.update(content.getBytes(StandardCharsets.UTF_8));
		for (SqlToken token : SqlTokens.all(masked.text())) {
			sum.update((" " + token.text()).getBytes(StandardCharsets.UTF_8));
		}
		return "%08x".formatted(sum.getValue());
	}

}
