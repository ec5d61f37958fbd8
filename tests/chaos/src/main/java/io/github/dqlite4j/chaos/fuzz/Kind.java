package io.github.dqlite4j.chaos.fuzz;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/**
 * What an expression is likely to hold. Statements mostly combine kinds that fit, so that
 * they run.
 */
enum Kind {

	NUMBER(0, 1, 2, 3, -7, (short) 5, 42L, Long.MAX_VALUE, Long.MIN_VALUE, 0.1, -2.5f, Double.MAX_VALUE,
			Double.MIN_VALUE, Double.POSITIVE_INFINITY, new BigDecimal("10.00"), new BigDecimal("-0.001"),
			new BigDecimal("123456789012345678901234.5"), new BigDecimal("1e-900")),

	TEXT("", "a", "abc", "ABC", "one two three", "a%", "12", "\u0130\u017f\u212a\u023a", "\ud83d\ude00", "'\"\\",
			"x".repeat(70_000), new UUID(1, 2)),

	TIME(LocalDate.of(2024, 2, 29), LocalDate.of(1, 1, 1), LocalDateTime.of(2026, 3, 29, 2, 30, 0, 999_999_999),
			Instant.EPOCH, OffsetDateTime.parse("2026-10-25T02:30+14:00"), Timestamp.valueOf("2026-11-21 14:30:00.5"),
			LocalTime.MAX, "2026-11-21 14:30:00"),

	BOOLEAN(true, false),

	JSON("[]", "[1, \"a\", null]", "{\"a\": 1, \"b\": {\"c\": [2.5]}}"),

	BLOB(new byte[0], new byte[] { 0, -1 }, new byte[16], new byte[70_000]),

	ANY(1, "a");

	/**
	 * All but {@link #ANY}, the common ones several times.
	 */
	static final List<Kind> SPECIFIC = List.of(NUMBER, NUMBER, NUMBER, NUMBER, TEXT, TEXT, TEXT, TIME, TIME, BOOLEAN,
			JSON, BLOB);

	private final List<Object> parameters;

	Kind(Object... parameters) {
		this.parameters = List.of(parameters);
	}

	static Kind named(String name) {
		return valueOf(name.toUpperCase(Locale.ROOT));
	}

	static Kind declared(String type) {
		String name = type.toLowerCase(Locale.ROOT);
		if (name.matches(".*(int|real|doub|floa|num|dec).*")) {
			return NUMBER;
		}
		if (name.matches(".*(date|timestamp).*")) {
			return TIME;
		}
		if (name.contains("json")) {
			return JSON;
		}
		return name.matches(".*(text|char|clob).*") ? TEXT
				: name.contains("bool") ? BOOLEAN : name.contains("blob") ? BLOB : ANY;
	}

	/**
	 * Return the name of its rule in the grammar.
	 */
	String rule() {
		return name().toLowerCase(Locale.ROOT);
	}

	Object parameter(Dice dice) {
		return dice.oneOf(this.parameters);
	}

}
