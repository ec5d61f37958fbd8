package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.values.LikePatterns;

/**
 * The texts that a column may hold for a boolean, a UUID or a time. Earlier releases
 * stored a literal as it was written, and so do verbatim statements.
 */
public final class OtherSpellings {

	private static final int UUID_LENGTH = 36;

	private static final List<UnaryOperator<Object>> OF_BOOLEANS = Stream
		.of("t f", "T F", "true false", "True False", "TRUE FALSE", "y n", "Y N", "yes no", "Yes No", "YES NO")
		.map((words) -> words.split(" "))
		.<UnaryOperator<Object>>map(
				(words) -> (stored) -> stored.equals(1L) ? words[0] : stored.equals(0L) ? words[1] : stored)
		.toList();

	private static final List<UnaryOperator<Object>> OF_UUIDS = List.of(ofUuid((text) -> text.toUpperCase(Locale.ROOT)),
			ofUuid((text) -> text.replace("-", "")), ofUuid((text) -> text.replace("-", "").toUpperCase(Locale.ROOT)));

	private static final List<UnaryOperator<Object>> OF_TIMES = List.of(
			(stored) -> (stored instanceof String text) ? TimeValue.withoutZeros(text) : stored,
			(stored) -> (stored instanceof String text && TimeValue.parse(text) != null)
					? TimeValue.withoutZeros(text).replace(' ', 'T') : stored);

	private OtherSpellings() {
	}

	private static UnaryOperator<Object> ofUuid(UnaryOperator<String> spelling) {
		return (stored) -> (stored instanceof String text && isUuidWithLetter(text)) ? spelling.apply(text) : stored;
	}

	/**
	 * A column of UUIDs would compare digits without letters as a double, and takes an
	 * {@code e} for its exponent.
	 */
	private static boolean isUuidWithLetter(String text) {
		boolean letter = false;
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (c >= 'a' && c <= 'f') {
				letter |= c != 'e';
			}
			else if (c != '-' && (c < '0' || c > '9')) {
				return false;
			}
		}
		return letter && text.length() == UUID_LENGTH;
	}

	/**
	 * Return the ways from the stored form of a value to its usual other spellings; none
	 * if a kind has only one.
	 */
	public static List<UnaryOperator<Object>> of(Kind kind) {
		return (kind == Kind.BOOLEAN) ? OF_BOOLEANS
				: (kind == Kind.UUID) ? OF_UUIDS : kind.isTemporal() ? OF_TIMES : List.of();
	}

	/**
	 * Return whether a value is a text that is not in the stored form of a kind. Each
	 * execution asks, so this does not parse it.
	 */
	public static boolean isOther(@Nullable Object value, Kind kind) {
		if (kind == Kind.DOUBLE) {
			// a float
			return value instanceof TypedText typed && typed.kind() == kind;
		}
		return value instanceof String text && switch (kind) {
			case BOOLEAN -> true;
			case UUID -> text.length() != UUID_LENGTH || !text.equals(text.toLowerCase(Locale.ROOT));
			case DATE -> text.length() != TimeValue.DATE_LENGTH;
			case TIME -> text.length() != TimeValue.TIME_LENGTH;
			case TIMESTAMP, INSTANT -> text.length() < TimeValue.TIMESTAMP_LENGTH;
			default -> false;
		};
	}

	/**
	 * Return whether a value is a text that would end with a blank in a {@code CHAR(n)}.
	 */
	public static boolean leavesBlanks(@Nullable Object value, int width) {
		return value instanceof String text && (text.codePointCount(0, text.length()) < width || text.endsWith(" "));
	}

	/**
	 * What a translation has assumed of a parameter. Values in their stored form are the
	 * usual ones, and get the plain SQL.
	 *
	 * @param parameter its number, from 1
	 * @param kind that of its column, or {@code null} if it begins a pattern
	 * @param width that of a {@code CHAR(n)}, for which {@link #leavesBlanks} was asked,
	 * or 0
	 * @param other what {@link #isOther} has said, or {@link LikePatterns#lacksPrefix}
	 */
	public record Assumption(int parameter, @Nullable Kind kind, int width, boolean other) {

		/**
		 * Return whether it holds for the values of an execution.
		 */
		public boolean holds(@Nullable Object[] arguments) {
			Object value = (this.parameter <= arguments.length) ? arguments[this.parameter - 1] : null;
			return value == null || ((this.width > 0) ? leavesBlanks(value, this.width)
					: (this.kind != null) ? isOther(value, this.kind) : LikePatterns.lacksPrefix(value)) == this.other;
		}

	}

}
