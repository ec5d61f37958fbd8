package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * How a text is prepared for a pattern with word boundaries. The node's matcher can't
 * look at a character without taking it. So the SQL writes marks around each word, a
 * boundary takes one mark, each class skips the marks before it, and the SQL removes them
 * from the result.
 * <p>
 * With {@code <} and {@code >} for the marks, {@code a 12} becomes
 * {@code <<<<a>>>> <<<<12>>>>}, and {@code \m\d} becomes {@code <[<>]*\d}. There are
 * enough marks for a match that ends in a place and for one that begins there.
 */
public enum WordMarks {

	/**
	 * The text stays as it is.
	 */
	NONE,

	/**
	 * Marks at both ends of each word.
	 */
	BOUNDARIES,

	/**
	 * Marks at all other positions too, for {@code \Y}.
	 */
	EVERYWHERE;

	/**
	 * The most boundaries that one match can test in one place.
	 */
	static final int MOST_IN_ONE_PLACE = 2;

	/**
	 * The marks are noncharacters, which Unicode keeps for the internal use of programs.
	 */
	private static final String START = "\uFDD0";

	private static final String END = "\uFDD1";

	private static final String OTHER = "\uFDD2";

	static final Characters ALL = Characters.ranges(START + OTHER);

	/**
	 * The marks that each kind of boundary takes.
	 */
	static final Map<String, Characters> BY_SPELLING = Map.of("\\m", Characters.ranges(START + START), "[[:<:]]",
			Characters.ranges(START + START), "\\M", Characters.ranges(END + END), "[[:>:]]",
			Characters.ranges(END + END), "\\y", Characters.ranges(START + END), "\\Y",
			Characters.ranges(OTHER + OTHER));

	private static final Pattern ESCAPE = Pattern.compile("\\\\.|\\[\\[:[<>]:]]");

	/**
	 * Return the marks that a pattern needs.
	 */
	public static WordMarks of(String pattern) {
		List<String> escapes = ESCAPE.matcher(pattern).results().map(MatchResult::group).toList();
		return escapes.contains("\\Y") ? EVERYWHERE
				: escapes.stream().anyMatch(BY_SPELLING::containsKey) ? BOUNDARIES : NONE;
	}

	/**
	 * Return the SQL of a text with its marks.
	 * @param programs gives the SQL that stands for a compiled pattern
	 */
	public String add(String text, Function<byte[], String> programs) throws SQLException {
		if (this == NONE) {
			return text;
		}
		if (this == BOUNDARIES) {
			return replaceAll(text, "\\w+", copies(START) + "\\&" + copies(END), programs);
		}
		String marked = replaceAll(replaceAll(text, "\\w+", START + "\\&" + END, programs), "", OTHER, programs);
		return replace(replace(replace(marked, OTHER + START + OTHER, copies(START)), OTHER + END + OTHER, copies(END)),
				OTHER, copies(OTHER));
	}

	/**
	 * Return the SQL of a result without its marks.
	 */
	public String remove(String result) {
		return (this == NONE) ? result : replace(replace(replace(result, START, ""), END, ""), OTHER, "");
	}

	/**
	 * Return the SQL of a text that fails if it has a mark of its own.
	 * @param failure the SQL that fails
	 */
	public static String requireNone(String text, String failure) {
		return "CASE WHEN (" + text + ") GLOB " + Quoting.literal("*" + ALL.glob() + "*") + " THEN " + failure
				+ " ELSE " + text + " END";
	}

	private static String copies(String mark) {
		return mark.repeat(2 * MOST_IN_ONE_PLACE);
	}

	private static String replace(String text, String from, String to) {
		return "replace(" + text + ", " + Quoting.literal(from) + ", " + Quoting.literal(to) + ")";
	}

	private static String replaceAll(String text, String pattern, String replacement, Function<byte[], String> programs)
			throws SQLException {
		return "dqlite_regexp_replace(" + text + ", " + programs.apply(RegexProgram.compile(pattern, false, false))
				+ ", " + Quoting.literal(replacement) + ", 1)";
	}

}
