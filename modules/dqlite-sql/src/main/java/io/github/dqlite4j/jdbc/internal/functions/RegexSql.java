package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.functions.RegexReader.Piece;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Matches a regular expression with GLOB and {@code trim}, because SQLite has no other
 * means. It takes pieces off both ends of the text for as long as it is certain where
 * they end. An expression for which that is not enough is refused.
 */
public final class RegexSql {

	private static final int MOST_LENGTHS = 16;

	private static final int MOST_TRIMMED = 500;

	private static final int LONGEST_SQL = 200_000;

	private static final Piece ANYTHING = new Piece(Characters.ANY, 0, RegexReader.UNLIMITED, null);

	private final String pattern;

	private int written;

	private RegexSql(String pattern) {
		this.pattern = pattern;
	}

	/**
	 * Return the condition that a text has a match.
	 * @throws SQLException if the expression can't be translated (0A500)
	 */
	public static String matches(String text, String pattern, boolean ignoresCase) throws SQLException {
		RegexSql writer = new RegexSql(pattern);
		List<String> conditions = new ArrayList<>();
		for (List<Piece> row : RegexReader.read(pattern, ignoresCase)) {
			conditions.add(writer.whole("(" + text + ")", writer.anchored(row)));
		}
		return "(" + String.join(" OR ", conditions) + ")";
	}

	/**
	 * Return a condition that all texts with a match pass, and that an index can serve,
	 * or an empty text. For {@code ^ab\d+} it is {@code text GLOB 'ab*'}.
	 * @throws SQLException if the expression can't be translated (0A500)
	 */
	public static String prefixCondition(String text, String pattern, boolean ignoresCase) throws SQLException {
		Set<String> prefixes = prefixes(pattern, ignoresCase);
		return prefixes.isEmpty() ? ""
				: prefixes.stream()
					.map((prefix) -> glob("(" + text + ")", prefix + "*"))
					.collect(Collectors.joining(" OR ", "(", ")"));
	}

	/**
	 * Return the patterns of GLOB with which the texts with a match begin; none if they
	 * may begin with anything.
	 * @throws SQLException if the expression can't be translated (0A500)
	 */
	public static Set<String> prefixes(String pattern, boolean ignoresCase) throws SQLException {
		Set<String> prefixes = new LinkedHashSet<>();
		for (List<Piece> row : new RegexReader(pattern, ignoresCase, true).read()) {
			String prefix = (row.indexOf(RegexReader.START) == 0) ? prefix(row.subList(1, row.size())) : "";
			if (prefix.isEmpty()) {
				return Set.of();
			}
			prefixes.add(prefix);
		}
		return prefixes;
	}

	private static String prefix(List<Piece> pieces) {
		StringBuilder prefix = new StringBuilder();
		for (int i = 0; i < pieces.size() && pieces.get(i).characters().isSingle(); i++) {
			Piece piece = pieces.get(i);
			prefix.append(piece.times(piece.least()).glob());
			if (!piece.isFixed()) {
				break;
			}
		}
		return prefix.toString();
	}

	/**
	 * Return whether a pattern has a class of which the SQL knows only the part in ASCII.
	 */
	public static boolean hasAsciiClass(String pattern) {
		return pattern.matches("(?s).*(\\\\[wWsS]|\\[:(?!x?digit)).*");
	}

	/**
	 * Return whether {@link #replaceAll} copies the text for each of its characters.
	 */
	public static boolean replacesByCharacter(String pattern) throws SQLException {
		List<Piece> row = RegexReader.read(pattern, false).get(0);
		return row.size() == 1 && !(row.get(0).isOne() && row.get(0).characters().isSingle());
	}

	/**
	 * Return the regular expression for a pattern of SIMILAR TO, in which an escaped
	 * double quote only divides parts.
	 */
	public static String ofSimilar(String pattern) {
		Matcher special = Pattern.compile("\\\\.|\\[\\^?+]?+(?:\\[:\\w++:]|[^]])*+]|[%_.^$]").matcher(pattern);
		return "^(" + special.replaceAll((match) -> Matcher.quoteReplacement(switch (match.group()) {
			case "%" -> ".*";
			case "_" -> ".";
			case "\\\"" -> ")(";
			case ".", "^", "$" -> "\\" + match.group();
			default -> match.group();
		})) + ")$";
	}

	/**
	 * Replace all matches of one class of characters, or of a plain text. Matches at the
	 * ends of the text can only be removed.
	 */
	public static String replaceAll(String text, String pattern, String replacement) throws SQLException {
		List<List<Piece>> rows = RegexReader.read(pattern, false);
		List<Piece> row = rows.get(0);
		boolean lazy = pattern.contains("+?") || pattern.contains(",}?");
		if (rows.size() == 1 && !row.isEmpty() && !replacement.contains("\\") && !lazy) {
			if (row.stream().allMatch((piece) -> piece.isOne() && piece.characters().isSingle())) {
				String plain = row.stream().map((piece) -> piece.characters().text()).collect(Collectors.joining());
				return "replace(" + text + ", " + Quoting.literal(plain) + ", " + Quoting.literal(replacement) + ")";
			}
			if (row.size() == 1 && (row.get(0).isOne() || isRun(row.get(0)))) {
				return TextSql.replaceEach(text, row.get(0).characters().glob(), isRun(row.get(0)), replacement);
			}
		}
		String sql = text;
		for (List<Piece> each : rows) {
			boolean left = each.indexOf(RegexReader.START) == 0;
			Piece run = (each.size() == 2 && (left || each.indexOf(RegexReader.END) == 1)) ? each.get(left ? 1 : 0)
					: RegexReader.START;
			if (!isRun(run) || run.characters().negated() || !replacement.isEmpty() || rows.size() > 2 || lazy
					|| each != row && left == row.contains(RegexReader.START)) {
				throw RegexReader.unsupported(pattern);
			}
			sql = (left ? "ltrim(" : "rtrim(") + sql + ", " + Quoting.literal(run.characters().text()) + ")";
		}
		return sql;
	}

	private static boolean isRun(Piece piece) {
		return piece.least() == 1 && piece.most() == RegexReader.UNLIMITED && piece.separators() == null;
	}

	/**
	 * Return pieces that must match all of the text. Beside anything, the shortest
	 * repetition is enough.
	 */
	private List<Piece> anchored(List<Piece> row) throws SQLException {
		List<Piece> pieces = new ArrayList<>(row);
		if (pieces.indexOf(RegexReader.START) == 0) {
			pieces.remove(0);
		}
		else {
			pieces.add(0, ANYTHING);
		}
		if (!pieces.isEmpty() && pieces.lastIndexOf(RegexReader.END) == pieces.size() - 1) {
			pieces.remove(pieces.size() - 1);
		}
		else {
			pieces.add(ANYTHING);
		}
		if (pieces.contains(RegexReader.START) || pieces.contains(RegexReader.END)) {
			throw RegexReader.unsupported(this.pattern);
		}
		for (int side = 0; side < 2; side++) {
			boolean besideAnything = false;
			for (int i = 0; i < pieces.size(); i++) {
				Piece piece = pieces.get(i);
				if (besideAnything && !piece.isAnything() && piece.separators() == null) {
					pieces.set(i, piece.times(piece.least()));
				}
				besideAnything = piece.isAnything() || besideAnything && pieces.get(i).most() == 0;
			}
			Collections.reverse(pieces);
		}
		pieces.removeIf((piece) -> piece.most() == 0);
		return pieces;
	}

	private String whole(String text, List<Piece> pieces) throws SQLException {
		this.written += text.length() + this.pattern.length();
		if (this.written > LONGEST_SQL + text.length()) {
			throw RegexReader.unsupported(this.pattern);
		}
		List<Piece> repeated = pieces.stream().filter((piece) -> !piece.isFixed()).toList();
		if (repeated.stream().allMatch(Piece::isAnything)) {
			return glob(text, pattern(pieces));
		}
		if (pieces.size() == 1 || isOfOneClass(pieces, repeated)) {
			return ofOneClass(text, pieces, repeated.get(0));
		}
		int first = pieces.indexOf(repeated.get(0));
		int end = pieces.lastIndexOf(repeated.get(repeated.size() - 1)) + 1;
		if (first > 0 || end < pieces.size()) {
			int before = length(pieces.subList(0, first));
			int behind = length(pieces.subList(end, pieces.size()));
			String middle = "substr(" + text + ", " + (before + 1)
					+ ((behind > 0) ? ", length(" + text + ") - " + (before + behind) : "") + ")";
			return glob(text, pattern(pieces)) + " AND " + whole(middle, pieces.subList(first, end));
		}
		String divided = fromLeft(text, pieces);
		divided = (divided != null) ? divided : fromRight(text, pieces);
		return (divided != null) ? divided : byLength(text, pieces);
	}

	private static int length(List<Piece> fixed) {
		return fixed.stream().mapToInt(Piece::least).sum();
	}

	private static String pattern(List<Piece> pieces) {
		return pieces.stream().map(Piece::glob).collect(Collectors.joining());
	}

	private static String glob(String text, String pattern) {
		return text + " GLOB " + Quoting.literal(pattern);
	}

	private static boolean isOfOneClass(List<Piece> pieces, List<Piece> repeated) {
		Characters characters = repeated.get(0).characters();
		return repeated.stream()
			.allMatch((piece) -> piece.most() == RegexReader.UNLIMITED && piece.separators() == null
					&& piece.characters().equals(characters))
				&& pieces.stream().noneMatch((piece) -> piece.characters().overlaps(characters.others()));
	}

	private static String ofOneClass(String text, List<Piece> pieces, Piece repeated) {
		List<String> conditions = new ArrayList<>(List.of(glob(text, pattern(pieces))));
		if (!repeated.characters().equals(Characters.ANY)) {
			conditions.add("NOT " + glob(text, "*" + repeated.characters().others().glob() + "*"));
		}
		if (repeated.most() != RegexReader.UNLIMITED) {
			conditions.add("length(" + text + ") <= " + repeated.most());
		}
		if (repeated.separators() != null) {
			String separator = repeated.separators().glob();
			conditions.add("NOT " + glob(text, "*" + separator));
			conditions.add("NOT " + glob(text, "*" + separator + separator + "*"));
			if (repeated.least() > 0) {
				conditions.add("NOT " + glob(text, separator + "*"));
			}
		}
		return String.join(" AND ", conditions);
	}

	/**
	 * Return whether the first piece has no character with which the others can begin.
	 */
	private static boolean endsClearly(List<Piece> pieces) {
		for (Piece next : pieces.subList(1, pieces.size())) {
			if (next.characters().overlaps(pieces.get(0).characters())) {
				return false;
			}
			if (next.least() > 0) {
				break;
			}
		}
		return true;
	}

	private static boolean canBeTrimmed(Piece piece) {
		return !piece.characters().negated() && piece.characters().listed().cardinality() <= MOST_TRIMMED;
	}

	private @Nullable String fromLeft(String text, List<Piece> pieces) throws SQLException {
		Piece first = pieces.get(0);
		Piece second = pieces.get(1);
		if (!endsClearly(pieces) || !canBeTrimmed(first) && (second.least() == 0 || !second.characters().isSingle())) {
			return null;
		}
		String rest;
		String head;
		if (canBeTrimmed(first)) {
			rest = "ltrim(" + text + ", " + Quoting.literal(first.characters().text()) + ")";
			head = "substr(" + text + ", 1, length(" + text + ") - length(" + rest + "))";
		}
		else {
			String found = "instr(" + text + ", " + Quoting.literal(second.characters().text()) + ")";
			rest = "substr(" + text + ", " + found + ")";
			head = "substr(" + text + ", 1, " + found + " - 1)";
		}
		return whole(head, List.of(first)) + " AND " + whole(rest, pieces.subList(1, pieces.size()));
	}

	private @Nullable String fromRight(String text, List<Piece> pieces) throws SQLException {
		List<Piece> reversed = new ArrayList<>(pieces);
		Collections.reverse(reversed);
		Piece last = reversed.get(0);
		if (!endsClearly(reversed) || !canBeTrimmed(last)) {
			return null;
		}
		String rest = "rtrim(" + text + ", " + Quoting.literal(last.characters().text()) + ")";
		return whole("substr(" + text + ", length(" + rest + ") + 1)", List.of(last)) + " AND "
				+ whole(rest, pieces.subList(0, pieces.size() - 1));
	}

	/**
	 * Try each length of a piece that has only a few.
	 */
	private String byLength(String text, List<Piece> pieces) throws SQLException {
		for (int i = 0; i < pieces.size(); i++) {
			Piece piece = pieces.get(i);
			if (!piece.isFixed() && piece.most() - piece.least() < MOST_LENGTHS) {
				List<String> conditions = new ArrayList<>();
				for (int count = piece.least(); count <= piece.most(); count++) {
					List<Piece> fixed = new ArrayList<>(pieces);
					fixed.set(i, piece.times(count));
					conditions.add(whole(text, fixed));
				}
				return "(" + String.join(" OR ", conditions) + ")";
			}
		}
		throw RegexReader.unsupported(this.pattern);
	}

}
