package io.github.dqlite4j.jdbc.internal.values;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * Gives a document the text that PostgreSQL prints for a {@code jsonb}:
 * <code>{"bb":1e2,"a":"\/"}</code> becomes <code>{"a": "/", "bb": 100}</code>.
 * <p>
 * Shorter keys come first, and those of one length follow their bytes. Of a repeated key,
 * the last value stays. A string has only the escapes that it needs, and a number keeps
 * its scale but has no exponent.
 * <p>
 * The text is read once, and written as it is read. Only an object whose keys were not in
 * order is written again when it ends. There is no recursion, so no answer depends on the
 * stack of a thread.
 */
public final class JsonbText {

	private static final int LARGEST_EXPONENT = 1000;

	/** Without it, a megabyte of {@code 1e1000} would become 140 megabytes. */
	private static final int MOST_ADDED_DIGITS = 10_000_000;

	/** PostgreSQL's limits for the digits before and after the point. */
	private static final int MOST_WHOLE_DIGITS = 131_072;

	private static final int LARGEST_SCALE = 16_383;

	private static final int ESCAPE_LENGTH = 6;

	private static final Refusal NO_JSON = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not JSON: correct its syntax");

	private static final Refusal HALF_CHARACTER = new Refusal(SqlState.INVALID_TEXT_REPRESENTATION,
			"is not JSON: it has half of a surrogate pair. Cut its strings only between characters");

	private static final Refusal NUL = new Refusal(SqlState.UNTRANSLATABLE_CHARACTER,
			"has the escape \\u0000, which a jsonb can't hold: remove it, or use the type json");

	private static final Refusal TOO_DEEP = new Refusal(SqlState.STATEMENT_TOO_COMPLEX,
			"has more than " + JsonSyntax.DEEPEST + " levels of objects and arrays: flatten it, or store it as text");

	private static final Refusal TOO_LONG = new Refusal(SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
			"has numbers that are too long for a jsonb, which writes out exponents up to " + LARGEST_EXPONENT
					+ ": put them into strings, or use the type json");

	/** The text, and behind it a NUL, which no rule accepts. */
	private final char[] in;

	private int position;

	private char[] out;

	private int length;

	private int addedDigits;

	private boolean repeatsKey;

	/** The members so far of all open objects, the innermost last. */
	private final List<Member> members = new ArrayList<>();

	private @Nullable Open innermost;

	private Refusal refusal = NO_JSON;

	private JsonbText(String text) {
		this.in = new char[text.length() + 1];
		text.getChars(0, text.length(), this.in, 0);
		this.out = new char[text.length() + text.length() / 4 + ESCAPE_LENGTH];
	}

	/**
	 * Return the text of a document. That is {@code dqlite_jsonb} in SQL.
	 * @param value its text in any spelling, or a number
	 * @param name what to name in the error if it is no {@code jsonb}, or {@code null} to
	 * return such a value unchanged
	 */
	public static Object of(Object value, @Nullable String name) throws SQLException {
		Object result = switch (value) {
			case String text -> new JsonbText(text).orRefusal(text);
			case Long number -> number.toString();
			case Double number when Double.isFinite(number) ->
				BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
			default -> NO_JSON;
		};
		if (result instanceof Refusal refusal && name != null) {
			throw refusal.of(value, name);
		}
		return (result instanceof Refusal) ? value : result;
	}

	/**
	 * Return the text of a document, or any other text as it is.
	 */
	public static String orUnchanged(String text) {
		return (new JsonbText(text).orRefusal(text) instanceof String printed) ? printed : text;
	}

	/**
	 * Return a {@code json} in which SQLite finds what PostgreSQL does. Of a repeated
	 * key, that is the last value and not the first. This is {@code dqlite_json_unique}
	 * in SQL.
	 * @param name what to name in the error if a key is repeated, or {@code null} to give
	 * such a document the text of a {@code jsonb}
	 * @return any other value as it is
	 */
	public static Object withUniqueKeys(Object value, @Nullable String name) throws SQLException {
		if (!(value instanceof String text)) {
			return value;
		}
		JsonbText reader = new JsonbText(text);
		boolean isJsonb = reader.document();
		if (name != null && (isJsonb ? reader.repeatsKey : JsonSyntax.repeatedKey(text) != null)) {
			throw SqlErrors.data("A key occurs twice in an object of " + name
					+ ". SQLite would read its first value, and PostgreSQL its last: remove one, or use the type jsonb",
					SqlState.DUPLICATE_JSON_OBJECT_KEY_VALUE);
		}
		return (isJsonb && reader.repeatsKey) ? new String(reader.out, 0, reader.length) : text;
	}

	private Object orRefusal(String text) {
		if (!document()) {
			return this.refusal;
		}
		return Arrays.equals(this.in, 0, text.length(), this.out, 0, this.length) ? text
				: new String(this.out, 0, this.length);
	}

	private boolean refuse(Refusal reason) {
		this.refusal = reason;
		return false;
	}

	private boolean document() {
		while (true) {
			char first = peek();
			if (first == '{' || first == '[') {
				Open open = new Open(this.innermost, first, this.members.size());
				if (open.depth > JsonSyntax.DEEPEST) {
					return refuse(TOO_DEEP);
				}
				this.innermost = open;
				copy(1);
				if (peek() != open.closer) {
					if (first == '{' && !key(open)) {
						return false;
					}
					continue;
				}
			}
			else if (!scalar(first)) {
				return false;
			}
			Open open = close();
			if (open == null) {
				return peek() == 0 && this.position == this.in.length - 1;
			}
			if (!separator(',') || open.closer == '}' && !key(open)) {
				return false;
			}
		}
	}

	/**
	 * Take the brackets behind a value.
	 * @return the innermost object or array that stays open
	 */
	private @Nullable Open close() {
		Open open = this.innermost;
		while (open != null) {
			List<Member> all = this.members;
			if (all.size() > open.firstMember) {
				all.getLast().end = this.length;
			}
			if (peek() != open.closer) {
				break;
			}
			if (!open.sorted) {
				sort(all.subList(open.firstMember, all.size()));
			}
			while (all.size() > open.firstMember) {
				all.removeLast();
			}
			copy(1);
			open = open.outer;
		}
		this.innermost = open;
		return open;
	}

	private boolean key(Open object) {
		int start = this.length;
		if (peek() != '"' || !string()) {
			return false;
		}
		int bytes = 0;
		for (int i = start + 1; i < this.length - 1; i += width(i)) {
			char next = unescaped(i);
			bytes += (next < 0x80) ? 1 : (next < 0x800 || Character.isSurrogate(next)) ? 2 : 3;
		}
		Member member = new Member(start, bytes);
		if (object.sorted && this.members.size() > object.firstMember) {
			object.sorted = compare(this.members.getLast(), member) < 0;
		}
		this.members.add(member);
		return separator(':');
	}

	private int compare(Member one, Member other) {
		if (one.keyBytes != other.keyBytes) {
			return one.keyBytes - other.keyBytes;
		}
		int offset = 1;
		while (this.out[one.start + offset] != '"') {
			char left = unescaped(one.start + offset);
			char right = unescaped(other.start + offset);
			if (left != right) {
				return JsonbCollation.inOrderOfBytes(left) - JsonbCollation.inOrderOfBytes(right);
			}
			offset += width(one.start + offset);
		}
		return 0;
	}

	/**
	 * Return the character of a string that was written at an index.
	 */
	private char unescaped(int index) {
		return switch (width(index)) {
			case 1 -> this.out[index];
			case 2 -> JsonSyntax.ESCAPED.charAt(JsonSyntax.ESCAPES.indexOf(this.out[index + 1]));
			default -> (char) hex(this.out, index + 2);
		};
	}

	private int width(int index) {
		return (this.out[index] != '\\') ? 1 : (this.out[index + 1] != 'u') ? 2 : ESCAPE_LENGTH;
	}

	/**
	 * Write the members of an object again. The sort is stable, so the last of equal keys
	 * is the one that was read last.
	 */
	private void sort(List<Member> own) {
		int start = own.getFirst().start;
		own.sort(this::compare);
		char[] sorted = new char[this.length - start];
		int end = 0;
		for (int i = 0; i < own.size(); i++) {
			Member member = own.get(i);
			if (i + 1 == own.size() || compare(member, own.get(i + 1)) != 0) {
				if (end > 0) {
					sorted[end++] = ',';
					sorted[end++] = ' ';
				}
				System.arraycopy(this.out, member.start, sorted, end, member.end - member.start);
				end += member.end - member.start;
			}
		}
		System.arraycopy(sorted, 0, this.out, start, end);
		this.repeatsKey |= start + end < this.length;
		this.length = start + end;
	}

	private boolean separator(char expected) {
		if (peek() != expected) {
			return false;
		}
		copy(1);
		write(' ');
		return true;
	}

	private boolean scalar(char first) {
		return switch (first) {
			case '"' -> string();
			case 't' -> word("true");
			case 'f' -> word("false");
			case 'n' -> word("null");
			default -> number();
		};
	}

	private boolean word(String word) {
		for (int i = 0; i < word.length(); i++) {
			if (this.in[this.position + i] != word.charAt(i)) {
				return false;
			}
		}
		copy(word.length());
		return true;
	}

	private boolean string() {
		int end = this.position + 1;
		while (true) {
			char next = this.in[end];
			if (next == '"') {
				copy(end + 1 - this.position);
				return true;
			}
			if (next == '\\') {
				copy(end - this.position);
				if (!escape()) {
					return false;
				}
				end = this.position;
			}
			else if (next < ' ') {
				return false;
			}
			else if (!Character.isSurrogate(next)) {
				end++;
			}
			else if (Character.isSurrogatePair(next, this.in[end + 1])) {
				end += 2;
			}
			else {
				return refuse(HALF_CHARACTER);
			}
		}
	}

	private boolean escape() {
		int simple = JsonSyntax.ESCAPES.indexOf(this.in[this.position + 1]);
		if (simple >= 0) {
			this.position += 2;
			writeInString(JsonSyntax.ESCAPED.charAt(simple));
			return true;
		}
		int code = codeUnit();
		if (code <= 0) {
			return refuse((code == 0) ? NUL : NO_JSON);
		}
		writeInString((char) code);
		if (Character.isSurrogate((char) code)) {
			int low = codeUnit();
			if (low < 0 || !Character.isSurrogatePair((char) code, (char) low)) {
				return refuse(HALF_CHARACTER);
			}
			write((char) low);
		}
		return true;
	}

	/**
	 * Take an escape with four hexadecimal digits, or return -1.
	 */
	private int codeUnit() {
		int code = (this.in[this.position] == '\\' && this.in[this.position + 1] == 'u')
				? hex(this.in, this.position + 2) : -1;
		this.position += (code >= 0) ? ESCAPE_LENGTH : 0;
		return code;
	}

	private static int hex(char[] text, int start) {
		int code = 0;
		for (int i = start; i < start + 4; i++) {
			if (!HexFormat.isHexDigit(text[i])) {
				return -1;
			}
			code = code * 16 + HexFormat.fromHexDigit(text[i]);
		}
		return code;
	}

	private void writeInString(char character) {
		int simple = (character != '/') ? JsonSyntax.ESCAPED.indexOf(character) : -1;
		if (simple >= 0) {
			write('\\');
			write(JsonSyntax.ESCAPES.charAt(simple));
		}
		else if (character < ' ') {
			write("\\u" + HexFormat.of().toHexDigits(character));
		}
		else {
			write(character);
		}
	}

	private boolean number() {
		boolean negative = this.in[this.position] == '-';
		int start = this.position + (negative ? 1 : 0);
		int point = (this.in[start] == '0') ? start + 1 : behindDigits(start);
		int end = (this.in[point] == '.') ? behindDigits(point + 1) : point;
		if (point == start || end == point + 1) {
			return false;
		}
		boolean hasExponent = this.in[end] == 'e' || this.in[end] == 'E';
		if (!hasExponent && !(negative && this.in[start] == '0') && end - start <= LARGEST_SCALE) {
			copy(end - this.position);
			return true;
		}
		int exponent = 0;
		this.position = end;
		if (hasExponent) {
			char sign = this.in[end + 1];
			int first = end + ((sign == '-' || sign == '+') ? 2 : 1);
			this.position = behindDigits(first);
			if (this.position == first) {
				return false;
			}
			for (int i = first; i < this.position && exponent <= LARGEST_EXPONENT; i++) {
				exponent = exponent * 10 + this.in[i] - '0';
			}
			this.addedDigits += exponent;
			if (exponent > LARGEST_EXPONENT || this.addedDigits > MOST_ADDED_DIGITS) {
				return refuse(TOO_LONG);
			}
			exponent = (sign == '-') ? -exponent : exponent;
		}
		return writeNumber(negative, new String(this.in, start, end - start).replace(".", ""),
				point - start + exponent);
	}

	/**
	 * Write a number in full. Zero has no sign.
	 * @param point how many of the digits stand before the point; it may lie outside them
	 */
	private boolean writeNumber(boolean negative, String digits, int point) {
		String all = "0".repeat(Math.max(1 - point, 0)) + digits + "0".repeat(Math.max(point - digits.length(), 0));
		int whole = Math.max(point, 1);
		int zeros = 0;
		while (zeros < all.length() && all.charAt(zeros) == '0') {
			zeros++;
		}
		if (whole - zeros > MOST_WHOLE_DIGITS || all.length() - whole > LARGEST_SCALE) {
			return refuse(TOO_LONG);
		}
		write(((negative && zeros < all.length()) ? "-" : "") + all.substring(Math.min(zeros, whole - 1), whole)
				+ ((whole < all.length()) ? "." + all.substring(whole) : ""));
		return true;
	}

	private int behindDigits(int start) {
		int end = start;
		while (this.in[end] >= '0' && this.in[end] <= '9') {
			end++;
		}
		return end;
	}

	/**
	 * Skip blanks, and return the next character without taking it.
	 */
	private char peek() {
		char next = this.in[this.position];
		while (next == ' ' || next == '\n' || next == '\t' || next == '\r') {
			next = this.in[++this.position];
		}
		return next;
	}

	private void copy(int count) {
		reserve(count);
		System.arraycopy(this.in, this.position, this.out, this.length, count);
		this.position += count;
		this.length += count;
	}

	private void write(char character) {
		reserve(1);
		this.out[this.length++] = character;
	}

	private void write(String text) {
		reserve(text.length());
		text.getChars(0, text.length(), this.out, this.length);
		this.length += text.length();
	}

	private void reserve(int count) {
		if (count > this.out.length - this.length) {
			this.out = Arrays.copyOf(this.out, Math.max(this.length + count, this.length + this.length / 2));
		}
	}

	/**
	 * An object or array whose end has yet to come.
	 */
	private static final class Open {

		final @Nullable Open outer;

		final char closer;

		final int depth;

		/** Where its own begin among the members. */
		final int firstMember;

		/** Whether each key so far follows the one before it. */
		boolean sorted = true;

		Open(@Nullable Open outer, char opener, int firstMember) {
			this.outer = outer;
			this.closer = (opener == '{') ? '}' : ']';
			this.depth = (outer != null) ? outer.depth + 1 : 1;
			this.firstMember = firstMember;
		}

	}

	/**
	 * Where a key and its value were written.
	 */
	private static final class Member {

		final int start;

		/** The length of the key in UTF-8. */
		final int keyBytes;

		int end;

		Member(int start, int keyBytes) {
			this.start = start;
			this.keyBytes = keyBytes;
		}

	}

}
