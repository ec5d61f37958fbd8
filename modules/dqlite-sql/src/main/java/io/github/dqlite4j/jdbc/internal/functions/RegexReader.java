package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Reads a regular expression as alternatives, each of which is a row of repeated classes.
 */
final class RegexReader {

	static final int UNLIMITED = Integer.MAX_VALUE;

	/**
	 * Stands for {@code ^}.
	 */
	static final Piece START = new Piece(Characters.ANY, -1, -1, null);

	/**
	 * Stands for {@code $}.
	 */
	static final Piece END = new Piece(Characters.ANY, -2, -2, null);

	private static final int LONGEST = 500;

	private static final int MOST_ALTERNATIVES = 128;

	private static final int MOST_PIECES = 300;

	private static final Pattern REPETITION = Pattern.compile("(?:[?*+]|\\{(\\d{1,3})(,(\\d{1,3})?)?})\\??");

	private static final Map<String, String> CLASSES = Map.of("digit", "09", "alpha", "AZaz", "alnum", "09AZaz",
			"upper", "AZ", "lower", "az", "xdigit", "09AFaf", "space", "\t\r  ", "blank", "\t\t  ", "word", "09AZ__az",
			"punct", "!/:@[`{~");

	private static final Map<String, Characters> unicodeClasses = new ConcurrentHashMap<>();

	private final String pattern;

	private final boolean folds;

	/**
	 * Whether the pattern is for a {@link RegexProgram}, whose classes go beyond ASCII.
	 */
	private final boolean compiled;

	private int position;

	RegexReader(String pattern, boolean ignoresCase, boolean compiled) throws SQLException {
		this.pattern = pattern;
		this.compiled = compiled;
		this.folds = skip("(?i)") || ignoresCase;
		require(pattern.length() <= LONGEST && pattern.indexOf(0) < 0);
	}

	static List<List<Piece>> read(String pattern, boolean ignoresCase) throws SQLException {
		return new RegexReader(pattern, ignoresCase, false).read();
	}

	List<List<Piece>> read() throws SQLException {
		List<List<Piece>> alternatives = alternatives();
		require(isAtEnd());
		return alternatives;
	}

	static SQLException unsupported(String pattern) {
		return Unsupported.of("The regular expression " + Quoting
			.literal(SqlErrors.shorten(pattern)), "In this place, the driver only translates "
					+ "classes, their repetitions and alternatives. Divide it into simpler ones, or use LIKE or GLOB");
	}

	private SQLException refusal() {
		return !this.compiled ? unsupported(this.pattern) : Unsupported.of("This regular expression",
				"Check its syntax and size. Use no back references or lookarounds, and write (?:…)* for (…)*");
	}

	void require(boolean condition) throws SQLException {
		if (!condition) {
			throw refusal();
		}
	}

	boolean isAtEnd() {
		return this.position == this.pattern.length();
	}

	boolean isAt(String text) {
		return this.pattern.startsWith(text, this.position);
	}

	boolean skip(String text) {
		boolean found = isAt(text);
		this.position += found ? text.length() : 0;
		return found;
	}

	private int take() throws SQLException {
		require(this.position < this.pattern.length());
		int code = this.pattern.codePointAt(this.position);
		this.position += Character.charCount(code);
		return code;
	}

	private List<List<Piece>> alternatives() throws SQLException {
		List<List<Piece>> all = new ArrayList<>();
		do {
			List<List<Piece>> rows = List.of(List.of());
			while (this.position < this.pattern.length() && !isAt("|") && !isAt(")")) {
				rows = skip("^") ? joined(rows, row(START))
						: skip("$") ? joined(rows, row(END)) : repeated(rows, atom());
			}
			all.addAll(rows);
		}
		while (skip("|"));
		require(all.size() <= MOST_ALTERNATIVES);
		return all;
	}

	private static List<List<Piece>> row(Piece piece) {
		return List.of(List.of(piece));
	}

	private List<List<Piece>> joined(List<List<Piece>> beginnings, List<List<Piece>> ends) throws SQLException {
		require(beginnings.size() * ends.size() <= MOST_ALTERNATIVES);
		List<List<Piece>> rows = new ArrayList<>();
		for (List<Piece> beginning : beginnings) {
			for (List<Piece> end : ends) {
				require(beginning.size() + end.size() <= MOST_PIECES);
				rows.add(Stream.concat(beginning.stream(), end.stream()).toList());
			}
		}
		return rows;
	}

	/**
	 * Add an atom as often as what follows it says.
	 */
	private List<List<Piece>> repeated(List<List<Piece>> before, List<List<Piece>> atom) throws SQLException {
		Repetition times = repetition();
		if (times == null) {
			return joined(before, atom);
		}
		int least = times.least();
		int most = times.most();
		if (atom.stream().allMatch((row) -> row.size() == 1 && row.get(0).isOne())) {
			Characters any = atom.stream().map((row) -> row.get(0).characters()).reduce(Characters::or).orElseThrow();
			return joined(before, row(new Piece(any, least, most, null)));
		}
		List<List<Piece>> rows = before;
		for (int i = 0; i < least; i++) {
			rows = joined(rows, atom);
		}
		if (most == UNLIMITED) {
			return words(rows, atom);
		}
		List<List<Piece>> all = new ArrayList<>(rows);
		for (int i = least; i < most; i++) {
			rows = joined(rows, atom);
			all.addAll(rows);
		}
		return all;
	}

	/**
	 * The only group that may repeat without an end is that of {@code [a-z]+(-[a-z]+)*}.
	 */
	private List<List<Piece>> words(List<List<Piece>> before, List<List<Piece>> group) throws SQLException {
		require(group.size() == 1 && group.get(0).size() == 2 && group.get(0).get(0).isOne());
		Characters separators = group.get(0).get(0).characters();
		Piece word = group.get(0).get(1);
		require(word.equals(new Piece(word.characters(), 1, UNLIMITED, null))
				&& !separators.overlaps(word.characters()));
		List<List<Piece>> rows = new ArrayList<>();
		for (List<Piece> row : before) {
			Piece last = row.isEmpty() ? START : row.get(row.size() - 1);
			require(last.characters().equals(word.characters()) && last.most() == UNLIMITED && last.least() <= 1
					&& last.separators() == null);
			List<Piece> changed = new ArrayList<>(row.subList(0, row.size() - 1));
			changed.add(new Piece(word.characters().or(separators), last.least(), UNLIMITED, separators));
			rows.add(changed);
		}
		return rows;
	}

	private List<List<Piece>> atom() throws SQLException {
		if (skip("(?:") || skip("(")) {
			List<List<Piece>> group = alternatives();
			require(skip(")"));
			return group;
		}
		return row(new Piece(characters(), 1, 1, null));
	}

	/**
	 * Read what stands for one character.
	 */
	Characters characters() throws SQLException {
		require(!isAt("?") && !isAt("*") && !isAt("+") && !isAt("{"));
		Characters characters = skip(".") ? Characters.ANY : skip("[") ? brackets() : character();
		return this.folds ? characters.inBothCases() : characters;
	}

	/**
	 * Read a quantifier, if one follows.
	 */
	@Nullable Repetition repetition() throws SQLException {
		Matcher times = REPETITION.matcher(this.pattern).region(this.position, this.pattern.length());
		if (!times.lookingAt()) {
			return null;
		}
		char sign = this.pattern.charAt(this.position);
		this.position = times.end();
		boolean exact = sign == '{' && times.group(2) == null;
		int least = (sign == '{') ? Integer.parseInt(times.group(1)) : (sign == '+') ? 1 : 0;
		int most = (sign == '?') ? 1
				: (times.group(3) != null) ? Integer.parseInt(times.group(3)) : exact ? least : UNLIMITED;
		require(least <= most);
		return new Repetition(least, most, exact, times.group().indexOf('?', 1) > 0);
	}

	private Characters brackets() throws SQLException {
		boolean negated = skip("^");
		Characters all = Characters.ANY.others();
		do {
			all = all.or(skip("[:") ? named() : range());
		}
		while (!skip("]"));
		return negated ? all.others() : all;
	}

	private Characters named() throws SQLException {
		for (String name : CLASSES.keySet()) {
			if (skip(name + ":]")) {
				return named(name);
			}
		}
		throw refusal();
	}

	private Characters named(String name) {
		Characters ascii = Characters.ranges(Objects.requireNonNull(CLASSES.get(name)));
		if (!this.compiled) {
			return ascii;
		}
		if (this.folds && (name.equals("upper") || name.equals("lower"))) {
			return named("alpha");
		}
		return unicodeClasses.computeIfAbsent(name, (key) -> ascii.or(Characters.beyondAscii(name)));
	}

	private Characters range() throws SQLException {
		require(!isAt("[.") && !isAt("[="));
		Characters first = character();
		if (!first.isSingle() || isAt("-]") || !skip("-")) {
			return first;
		}
		Characters last = character();
		require(last.isSingle() && first.listed().length() <= last.listed().length());
		return Characters.ranges(first.text() + last.text());
	}

	private Characters character() throws SQLException {
		boolean escaped = skip("\\");
		int code = take();
		if (!escaped || !Character.isLetterOrDigit(code)) {
			return Characters.of(code);
		}
		if ("nrt".indexOf(code) >= 0) {
			return Characters.of("\n\r\t".charAt("nrt".indexOf(code)));
		}
		int index = "dswDSW".indexOf(code);
		require(index >= 0);
		Characters named = named(List.of("digit", "space", "word").get(index % 3));
		return (index < 3) ? named : named.others();
	}

	/**
	 * A quantifier. An exact one, such as <code>{2}</code>, is neither greedy nor lazy.
	 */
	record Repetition(int least, int most, boolean exact, boolean lazy) {
	}

	/**
	 * A class of characters that is repeated.
	 *
	 * @param characters the class
	 * @param least the least number of characters
	 * @param most the greatest, or {@link #UNLIMITED}
	 * @param separators those of the class that must be followed by others, and that must
	 * not come first unless the piece may be empty
	 */
	record Piece(Characters characters, int least, int most, @Nullable Characters separators) {

		boolean isFixed() {
			return this.least == this.most;
		}

		boolean isOne() {
			return isFixed() && this.least == 1;
		}

		boolean isAnything() {
			return this.most == UNLIMITED && this.separators == null && this.characters.equals(Characters.ANY);
		}

		Piece times(int count) {
			return new Piece(this.characters, count, count, null);
		}

		/**
		 * Return the pattern of GLOB, which does not check what the repetition adds.
		 */
		String glob() {
			return this.characters.glob().repeat(this.least) + (isFixed() ? "" : "*");
		}

	}

}
