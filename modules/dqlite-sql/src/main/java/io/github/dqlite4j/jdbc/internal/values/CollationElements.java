package io.github.dqlite4j.jdbc.internal.values;

import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * What each character counts as in the {@link UnicodeCollation}. An element is
 * {@code rank << 3 | variant}: {@code É} has the rank of {@code e} as a capital, and then
 * the rank of the acute accent.
 * <p>
 * Indexes store this order, so it never changes. Of the JDK, it uses only the
 * decompositions of assigned characters, which Unicode keeps stable.
 * <p>
 * The engine's {@code collation_table.h} is generated from this class by
 * {@code CollationTableTests}.
 */
public final class CollationElements {

	/**
	 * The first and last code points of the blocks that have elements of their own.
	 */
	public static final List<Integer> BLOCKS = List.of(0, 0x52f, 0x1e00, 0x206f, 0x20a0, 0x20bf, 0xfb00, 0xfb04);

	static final int VARIANT_BITS = 3;

	private static final int LIGATURE = 1;

	private static final int CAPITAL = 2;

	private static final int OTHER_FORM = 4;

	/**
	 * Stands in {@link #ORDER} for the accent that tells {@code æ} from {@code ae}.
	 */
	private static final String JOINER = "\ue000";

	private static final String ACCENTS = "\u0332\u0313\u0314\u0301\u0300\u0306\u0302\u030c\u030a\u0342\u0308\u030b\u0303"
			+ "\u0307\u0338\u0327\u0328\u0304\u030d\u0329\u0335\u0305\u0309\u030f\u0310\u0311\u031b\u0323\u0324\u0325\u0326"
			+ "\u032d\u032e\u0330\u0331\u0345\u0358\u0361" + JOINER;

	private static final String PUNCTUATION = "\t\n\u000b\f\r\u0085\u2028\u2029 _-‐‒–—―,;:!¡?¿.·'‘’‚‹›\"“”„«»()[]{}§¶@*/\\&#%‰†‡•′"
			+ "`´˜^¯¨¸ʹʺ°©®+±÷×<=>¬|¦~⁄";

	private static final String CURRENCIES = "¤¢$£¥₦₩₪₫€₱₴₸₹₺₽₿";

	private static final String LATIN = "aɑbƀɓcƈdɖɗeǝəɛfƒgǥɠɣhʻiıɨɩjkƙlmnɲŋoɔɵpƥqĸrɍsʃtŧƭʈuʉʊvʋwxyƴȝzƶʒþƿʔʼʾʿǀǁǂǃ";

	private static final String GREEK = "αβγδεϝϛζηθικλμνξοπϟϙρστυφχψωϡ";

	private static final String CYRILLIC = "аәӕбвгғҕӷдђҙеєжҗзѕӡиійјкқӄҡҟҝԛлљмнңӈҥњоөпԥҧрсҫтҭћуүұфхҳһцҵчҷӌҹҽҿџшщъыьѣэюяѫѳѵҩԝӏ";

	/**
	 * The position of a character is its rank. Rank 0 is not used, and each further NUL
	 * keeps a place for characters that are not listed.
	 */
	private static final String ORDER = "\0" + ACCENTS + PUNCTUATION + "\0" + CURRENCIES + "0123456789" + LATIN + GREEK
			+ CYRILLIC + "\0";

	/**
	 * Lower ranks are those of accents.
	 */
	public static final int FIRST_BASE = 1 + ACCENTS.length();

	/**
	 * The rank of the symbols that are not listed, such as emoji.
	 */
	public static final int OTHER_SYMBOL = FIRST_BASE + PUNCTUATION.length();

	/**
	 * The rank of all other characters that are not listed.
	 */
	public static final int OTHER_LETTER = ORDER.length() - 1;

	private static final Map<String, String> STROKED = Map.of("đ", "d\u0335", "ħ", "h\u0335", "ł", "l\u0335", "ø",
			"o\u0338", "ŀ", "l" + JOINER);

	private static final Map<String, String> LIGATURES = Map.of("æ", "a" + JOINER + "e", "œ", "o" + JOINER + "e", "ß",
			"s" + JOINER + "s", "ð", "d" + JOINER, "ґ", "г" + JOINER);

	private static final Pattern UNASSIGNED = Pattern.compile(
			"[\u0378\u0379\u0380-\u0383\u038b\u038d\u03a2\u1f16\u1f17\u1f1e\u1f1f\u1f46\u1f47\u1f4e\u1f4f\u1f58\u1f5a"
					+ "\u1f5c\u1f5e\u1f7e\u1f7f\u1fb5\u1fc5\u1fd4\u1fd5\u1fdc\u1ff0\u1ff1\u1ff5\u1fff\u2065]");

	private static final Pattern INVISIBLE = Pattern
		.compile("[\\x00-\\x1f\\x7f-\\x9f\\xad\\u200b-\\u200f\\u202a-\\u202e\\u2060-\\u206f]");

	private static final Pattern MARK = Pattern.compile("[\u0300-\u036f\u0483-\u0487]");

	private static final Pattern LETTER = Pattern.compile(
			"[\u00f8-\u02c1\u02c6-\u02d1\u02ec\u02ee\u0370-\u0374\u0376-\u03f5\u03f7-\u0481\u048a-\u052f\u1e00-\u1fff]");

	private static final int[][] TABLE = new int[BLOCKS.get(BLOCKS.size() - 1) + 1][];

	static {
		for (int i = 0; i < BLOCKS.size(); i += 2) {
			IntStream.rangeClosed(BLOCKS.get(i), BLOCKS.get(i + 1))
				.forEach((point) -> TABLE[point] = derive(point, 0).toArray());
		}
	}

	private CollationElements() {
	}

	/**
	 * Return the elements of a code point; none if it is invisible. The caller must not
	 * change them.
	 */
	public static int[] of(int point) {
		if (point < TABLE.length && TABLE[point] != null) {
			return TABLE[point];
		}
		if (point >= 0xfe00 && point <= 0xfe0f || point == 0xfeff) {
			return new int[0];
		}
		boolean symbol = point >= 0x2070 && point < 0x2c00 || point >= 0x1f000 && point < 0x20000;
		return new int[] { (symbol ? OTHER_SYMBOL : OTHER_LETTER) << VARIANT_BITS };
	}

	private static IntStream derive(int point, int variant) {
		String text = Character.toString(point);
		if (UNASSIGNED.matcher(text).matches()) {
			return element(OTHER_SYMBOL, 0);
		}
		String small = Cases.lower(text);
		if (ORDER.indexOf(small) > 0 && point != 'İ') {
			return element(ORDER.indexOf(small), small.equals(text) ? variant : variant | CAPITAL);
		}
		if (!Normalizer.isNormalized(text, Normalizer.Form.NFD)) {
			return derive(Normalizer.normalize(text, Normalizer.Form.NFD), variant);
		}
		String parts = STROKED.getOrDefault(small, LIGATURES.get(small));
		if (parts != null) {
			return derive(small.equals(text) ? parts : Cases.upper(parts),
					LIGATURES.containsKey(small) ? LIGATURE : variant);
		}
		String plain = (point == 'ς') ? "σ" : Normalizer.normalize(text, Normalizer.Form.NFKD);
		if (!plain.equals(text)) {
			return derive(plain, (plain.length() > 1 || point == 'µ') ? LIGATURE : OTHER_FORM);
		}
		if (INVISIBLE.matcher(text).matches()) {
			return IntStream.empty();
		}
		return MARK.matcher(text).matches() ? derive(JOINER, variant)
				: element(LETTER.matcher(text).matches() ? OTHER_LETTER : OTHER_SYMBOL, 0);
	}

	private static IntStream derive(String parts, int variant) {
		return parts.codePoints().flatMap((part) -> derive(part, variant));
	}

	private static IntStream element(int rank, int variant) {
		return IntStream.of(rank << VARIANT_BITS | variant);
	}

}
