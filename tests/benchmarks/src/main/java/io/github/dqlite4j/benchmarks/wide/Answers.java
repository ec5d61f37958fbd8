package io.github.dqlite4j.benchmarks.wide;

import java.math.BigDecimal;
import java.math.MathContext;
import java.sql.Timestamp;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

import io.github.dqlite4j.benchmarks.wide.jpa.Shown;
import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.Page;

/**
 * Compares what the two sides answer to the same operation. Numbers and times are
 * compared by value, whatever their class.
 */
final class Answers {

	/**
	 * A sum of floating-point numbers depends on their order.
	 */
	private static final MathContext DIGITS_OF_A_DOUBLE = new MathContext(11);

	private static final int CONTEXT = 60;

	private final Map<Integer, String> unmatched = new HashMap<>();

	private @Nullable String difference;

	/**
	 * Keep the answer to an operation, or compare it with that of the other side.
	 */
	void add(Object side, int operation, @Nullable Object answer) {
		String text = text(answer);
		String other = this.unmatched.remove(operation);
		if (other == null) {
			this.unmatched.put(operation, text);
		}
		else if (this.difference == null && !other.equals(text)) {
			int at = 0;
			while (at < Math.min(text.length(), other.length()) && text.charAt(at) == other.charAt(at)) {
				at++;
			}
			this.difference = "in operation %s, %s has `%s` for `%s`".formatted(operation, side, around(text, at),
					around(other, at));
		}
	}

	/**
	 * Describe the first difference, if there was one.
	 */
	@Nullable String difference() {
		return this.difference;
	}

	private static String around(String text, int at) {
		return text.substring(Math.max(0, at - CONTEXT), Math.min(text.length(), at + CONTEXT));
	}

	static String text(@Nullable Object value) {
		return switch (value) {
			case null -> "null";
			case Page<?> page -> text(page.getContent()) + " of " + page.getTotalElements();
			case Iterable<?> values -> {
				StringJoiner joined = new StringJoiner(", ", "[", "]");
				values.forEach((each) -> joined.add(text(each)));
				yield joined.toString();
			}
			case Object[] values -> text(Arrays.asList(values));
			case Optional<?> optional -> text(optional.orElse(null));
			case Shown entity -> text(entity.shown());
			case Double number -> text(new BigDecimal(number, DIGITS_OF_A_DOUBLE));
			case BigDecimal number -> number.stripTrailingZeros().toPlainString();
			case Timestamp time -> time.toInstant().toString();
			case OffsetDateTime time -> time.toInstant().toString();
			default -> value.toString();
		};
	}

}
