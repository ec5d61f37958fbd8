package io.github.dqlite4j.jdbc.internal.functions;

import java.util.BitSet;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A class of characters in a regular expression.
 *
 * @param listed the codes of the characters that it lists
 * @param negated whether it has all others instead
 */
record Characters(BitSet listed, boolean negated) {

	static final Characters ANY = new Characters(new BitSet(), true);

	/**
	 * The characters that mean something in the brackets of GLOB.
	 */
	private static final String SPECIAL = "]^-";

	/**
	 * Return the class of ranges that are given by their first and last character.
	 */
	static Characters ranges(String bounds) {
		BitSet listed = new BitSet();
		int[] codes = bounds.codePoints().toArray();
		for (int i = 0; i < codes.length; i += 2) {
			listed.set(codes[i], codes[i + 1] + 1);
		}
		return new Characters(listed, false);
	}

	/**
	 * Return what a class such as {@code alpha} has beyond ASCII, as in a UTF-8 locale.
	 */
	static Characters beyondAscii(String name) {
		IntPredicate letter = (code) -> Character.isAlphabetic(code) || Character.isDigit(code);
		IntPredicate member = switch (name) {
			case "alpha", "alnum", "word" -> letter;
			case "upper" -> Character::isUpperCase;
			case "lower" -> Character::isLowerCase;
			case "space" -> Character::isWhitespace;
			case "punct" -> (code) -> Character.isDefined(code) && !letter.test(code) && !Character.isWhitespace(code)
					&& !Character.isISOControl(code);
			default -> (code) -> false;
		};
		BitSet listed = new BitSet();
		IntStream.rangeClosed(0x80, Character.MAX_CODE_POINT).filter(member).forEach(listed::set);
		return new Characters(listed, false);
	}

	static Characters of(int code) {
		return ranges(Character.toString(code).repeat(2));
	}

	Characters others() {
		return new Characters(this.listed, !this.negated);
	}

	Characters or(Characters other) {
		return others().and(other.others()).others();
	}

	private Characters and(Characters other) {
		if (this.negated && !other.negated) {
			return other.and(this);
		}
		BitSet both = (BitSet) this.listed.clone();
		if (this.negated) {
			both.or(other.listed);
		}
		else if (other.negated) {
			both.andNot(other.listed);
		}
		else {
			both.and(other.listed);
		}
		return new Characters(both, this.negated);
	}

	boolean overlaps(Characters other) {
		Characters both = and(other);
		return both.negated || !both.listed.isEmpty();
	}

	Characters inBothCases() {
		BitSet both = (BitSet) this.listed.clone();
		this.listed.stream().forEach((code) -> {
			both.set(Character.toLowerCase(code));
			both.set(Character.toUpperCase(code));
		});
		return new Characters(both, this.negated);
	}

	boolean isSingle() {
		return !this.negated && this.listed.cardinality() == 1;
	}

	/**
	 * Return the listed characters.
	 */
	String text() {
		int[] codes = this.listed.stream().toArray();
		return new String(codes, 0, codes.length);
	}

	/**
	 * Return the pattern of GLOB for one character. Empty brackets match nothing.
	 */
	String glob() {
		if (equals(ANY)) {
			return "?";
		}
		if (isSingle()) {
			return "*?[".contains(text()) ? "[" + text() + "]" : text();
		}
		BitSet plain = (BitSet) this.listed.clone();
		SPECIAL.chars().forEach(plain::clear);
		StringBuilder inside = new StringBuilder(this.listed.get(']') ? "]" : "");
		for (int first = plain.nextSetBit(0); first >= 0; first = plain.nextSetBit(plain.nextClearBit(first))) {
			int last = plain.nextClearBit(first) - 1;
			inside.appendCodePoint(first).append('-').appendCodePoint(last);
		}
		// behind a whole range or at the beginning, a dash stands for itself
		inside.append(this.listed.get('-') ? "-" : "").append(this.listed.get('^') ? "^" : "");
		return (this.negated ? "[^" : "[") + inside + "]";
	}

}
