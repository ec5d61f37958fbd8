package io.github.dqlite4j.functions;

import java.math.BigDecimal;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Arguments that are usual, at a limit, or slightly damaged.
 */
final class RandomValues {

	private final Random random;

	RandomValues(long seed) {
		this.random = new Random(seed);
	}

	int below(int limit) {
		return this.random.nextInt(limit);
	}

	Object oneOf(Object... values) {
		return values[below(values.length)];
	}

	/**
	 * Return mostly the given value, and sometimes one of any type.
	 */
	Object mostly(Object value) {
		return (below(25) > 0) ? value
				: oneOf(null, "", "x", "ß".repeat(50), new byte[0], new byte[16], new byte[] { '1' }, 0, 1, -1, 1.5,
						-0.0, 1e300, Double.NEGATIVE_INFINITY, Long.MIN_VALUE, Long.MAX_VALUE);
	}

	Object number() {
		return mostly(switch (below(10)) {
			case 0 -> this.random.nextLong() >> below(64);
			case 1, 2 -> BigDecimal.valueOf(this.random.nextLong() >> below(64), below(8)).doubleValue();
			case 3 -> Math.scalb(this.random.nextDouble() - 0.5, (below(3) > 0) ? below(140) - 70 : below(2100) - 1075);
			case 4 -> damaged(decimal() + oneOf("", " ", "e" + (below(60) - 30), "E" + (below(2200) - 1100)), " +-.e0");
			case 5 -> oneOf("9223372036854775807", "9223372036854775808", "-9223372036854775808.00", "-0.000", "0e5000",
					"1e99999999999999999999", "1e-1000", "1e999", "1e308", "1e-308", "32767", "32768", "-2147483649",
					".5", "5.", 2.5, 32767.5, 0x1p63, "1234567890123456.001", "1234567890123456.999",
					"99999999999999.96", "9.9999999999999996");
			default -> decimal();
		});
	}

	String decimal() {
		int most = (below(12) == 0) ? 1010 : (below(2) == 0) ? 30 : 6;
		return oneOf("", "-") + digits(1 + below(most)) + ((below(4) > 0) ? "." + digits(1 + below(most)) : "");
	}

	/**
	 * Runs of the same digit cause carries, ties and bad estimates of a quotient.
	 */
	String digits(int count) {
		StringBuilder digits = new StringBuilder();
		boolean runs = this.random.nextBoolean();
		while (digits.length() < count) {
			digits.append(runs ? oneOf(0, 0, 9, 9, 5, 4, 1).toString().repeat(1 + below(12)) : below(10));
		}
		return digits.substring(0, count);
	}

	Object scale() {
		return mostly((below(12) > 0) ? below(7) - 1 : oneOf(-3, 17, 18, 19, 40, 999, 1000, 1001, -1000, -1001));
	}

	String time() {
		String date = oneOf("0000", "9999", "2024", "1900", "+10000", "-0001", 1000 + below(9000), 1900 + below(300))
				+ "-" + oneOf("01-01", "12-31", "02-29", "1-2", two(14) + "-" + two(33));
		String time = oneOf("00:00:00", "23:59:59", "1:2:3", two(25) + ":" + two(61) + ":" + two(61))
				+ oneOf("", "." + digits(9), "." + digits(below(11)), ".999999999").toString();
		Object offset = oneOf("", "", "", "Z", "z", " UTC", "gmt", "+02", " -0330", "+1", "-18:00", "+18:01",
				"+" + two(20) + ":" + two(62) + ":" + two(62));
		return damaged(oneOf(date, time, date + " " + time, date + " " + time, date + "T" + time) + offset.toString(),
				" \t-+:.T0Z");
	}

	private String two(int limit) {
		return "%02d".formatted(below(limit));
	}

	String json(int depth) {
		return switch (below((depth > 0) ? 4 : 2)) {
			case 2 ->
				Stream.generate(() -> json(depth - 1)).limit(below(3)).collect(Collectors.joining(", ", "[", "]"));
			case 3 -> Stream.generate(() -> "\"k\" :" + json(depth - 1))
				.limit(below(3))
				.collect(Collectors.joining(",", " {", "}\n"));
			default -> oneOf("true", "false", "null", "0", "-1.50e+3", "\"é\\u00aF\\n\"", "\"\"").toString();
		};
	}

	String text(String characters, int longest) {
		int[] points = characters.codePoints().toArray();
		StringBuilder text = new StringBuilder();
		for (int i = below(longest + 1); i > 0; i--) {
			text.appendCodePoint(points[below(points.length)]);
		}
		return text.toString();
	}

	String damaged(String text, String characters) {
		if (below(4) > 0) {
			return text;
		}
		int at = below(text.length() + 1);
		return text.substring(0, at) + text(characters, 1) + text.substring(Math.min(at + below(2), text.length()));
	}

}
