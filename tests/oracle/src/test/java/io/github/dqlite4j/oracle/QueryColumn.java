package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The columns that each {@link QueryTable} has. Each has few values, so that comparisons,
 * joins and groups meet equal ones. A value is kept as PostgreSQL's text.
 */
enum QueryColumn {

	/**
	 * Differs in each row, but no key says so. It makes an order complete.
	 */
	N("bigint", "1", "2", "7", "20", "45"),

	ID("bigint", "1", "2", "3", "5", "8", "13", "30", "0"),

	PARENT("bigint", "1", "2", "3", "4", "5", "6", "8", "11", "13", "999"),

	QTY("integer", "1", "0", "2", "3", "-1", "10", "100"),

	BIG("bigint", "1", "9007199254740992", "9007199254740993", "0", "-3000000000", "2", "10"),

	/**
	 * Its sums are exact, so they do not depend on the order of the rows.
	 */
	RATIO("double precision", "1", "0", "-0.0", "0.5", "2", "-1.25", "10", "4294967296"),

	PRICE("numeric(10,2)", "1.00", "0.10", "0.20", "0.30", "19.99", "-999.90", "0.00", "10.00", "99999999.99", "2.00"),

	TOTAL("numeric(30,4)", "1.0000", "0.1000", "10.0000", "9.0000", "-0.0001", "0.0000", "19.9900",
			"12345678901234567890.1234", "12345678901234567890.1235", "-92233720368547758.0800"),

	AMOUNT("numeric", "1", "1.0", "1.00", "0.1", "10", "-2.50", "0", "3", "2024", "0.333333333333333333333"),

	NAME("varchar(20)", "anna", "Anna", "ANNA", "anna ", "Émile", "emile", "Zoe", "", "10", "9", "1.0", "a_b", "ab",
			"O'Neil", "Müller", "日本"),

	CODE("text collate \"C\"", "ab", "AB", "anna", "Anna", "Zoe", "Émile", "1", "01", "1.0", "", "a%", "ab ", "b", "c"),

	MAIL("citext", "anna", "Anna", "ANNA", "émile", "ÉMILE", "zoe", "Zoe", "ab", "b", "10"),

	TAG("char(4)", "ab", "ab ", "AB", "anna", "", "b", " b", "10"),

	DUE("date", "2024-03-01", "2024-02-29", "2024-03-31", "2024-10-27", "2023-12-31", "2024-01-01", "1969-12-31",
			"2021-01-03", "2040-07-15"),

	ACTIVE("boolean", "true", "false"),

	REF("uuid", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11", "00000000-0000-0000-0000-000000000001",
			"ffffffff-0000-4000-8000-00000000000a", "12345678-1234-1234-1234-123456789012",
			"1e000000-0000-0000-0000-000000000000"),

	MOOD("mood", "sad", "ok", "glad", "Angry"),

	/**
	 * This and the next two come last, because some schemas add them to the table later.
	 */
	DOC("jsonb", "{\"n\": 5, \"s\": \"anna\", \"ok\": true}", "{\"ok\":true,\"s\":\"\\u0061nna\",\"n\":5}",
			"{\"n\": 1.10, \"s\": \"M\\u00fcller\", \"ok\": false}", "{\"n\": 1.0E1, \"s\": null}",
			"{\"o\": {\"s\": \"inner\", \"n\": 9}, \"n\": -2.50}", "{\"a\": \"\\\"s\\\": 1\", \"s\": \"a\\\"b\\\\\"}",
			"{\"\\u0073\": \"tab\\t\\n\\/\\ud83d\\ude00\", \"ss\": \"x\", \"S\": \"Zoe\"}",
			"{\"a\": [\"s\", {\"s\": \"]}\"}], \"s\": {\"b\": [1, 2.50], \"a\": \"\\\\\"}, \"a\\\"b\": 1}",
			"{\"s\": 10, \"\": \"\", \"é\": \"Émile\", \"a.b\": 2, \"0\": 3}", "{\"s\": true}", "{}", "[\"s\", 2.50]",
			"\"s\"", "null"),

	CREATED("timestamp", "2024-03-01 00:00:00", "2024-03-01 10:00:00", "2024-03-01 10:00:00.5",
			"2024-03-01 10:00:00.123456", "2024-02-29 23:59:59.999999", "2024-03-31 04:30:00", "2024-01-01 00:00:00",
			"2023-12-31 23:30:10", "1969-12-31 23:59:59.5", "2021-01-03 12:00:00", "2040-07-15 13:05:00"),

	/**
	 * Some are within an hour of a change of the clocks, or of the month, in the zones of
	 * {@link QuerySchema}.
	 */
	SEEN("timestamptz", "2024-03-01 00:00:00Z", "2024-02-29 23:00:00Z", "2024-03-01 03:29:59.999999Z",
			"2024-03-01 10:00:00.12Z", "2024-03-31 00:59:59Z", "2024-03-31 01:00:00Z", "2024-10-27 00:30:00Z",
			"2024-10-27 01:30:00Z", "2024-11-03 04:15:00Z", "2023-12-31 23:30:00Z", "1969-12-31 23:59:59.5Z",
			"2040-07-15 22:00:00Z");

	final String declaration;

	final List<String> texts;

	QueryColumn(String declaration, String... texts) {
		this.declaration = declaration;
		this.texts = List.of(texts);
	}

	String sql() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Return the type without its size and collation.
	 */
	String type() {
		return (this == TAG) ? "bpchar" : this.declaration.replaceAll("\\(.*| collate.*", "");
	}

	/**
	 * Choose a value. The first ones are common, and the last ones rare.
	 */
	String skewed(Dice dice) {
		return this.texts.get(dice.below(1 + dice.below(this.texts.size())));
	}

	/**
	 * Return a text that is the same for equal values.
	 */
	String identity(String text) {
		return switch (this) {
			case RATIO, AMOUNT -> new BigDecimal(text).stripTrailingZeros().toString();
			case MAIL -> text.toLowerCase(Locale.ROOT);
			case TAG -> text.stripTrailing();
			default -> text;
		};
	}

	/**
	 * Return whether equal values can look different, so that a group may show either.
	 */
	boolean hasLookAlikes() {
		return this == RATIO || this == AMOUNT || this == MAIL;
	}

	boolean isNumber() {
		return compareTo(AMOUNT) <= 0;
	}

	boolean isText() {
		return this == NAME || this == CODE || this == MAIL || this == TAG;
	}

	boolean isTime() {
		return this == DUE || this == CREATED || this == SEEN;
	}

	/**
	 * Return whether PostgreSQL 15 has {@code min} and {@code max} for it.
	 */
	boolean hasExtremes() {
		return this != ACTIVE && this != REF && this != DOC;
	}

	boolean isComparableWith(QueryColumn other) {
		return this == other || isNumber() && other.isNumber() || isText() && other.isText()
				|| isTime() && other.isTime();
	}

	String literal(@Nullable String text) {
		if (text == null) {
			return "null";
		}
		return (isNumber() && this != RATIO || this == ACTIVE) ? text : "'" + text.replace("'", "''") + "'";
	}

	Object parameter(String text) {
		return switch (this) {
			case N, ID, PARENT, BIG -> Long.valueOf(text);
			case QTY -> Integer.valueOf(text);
			case RATIO -> Double.valueOf(text);
			case PRICE, TOTAL, AMOUNT -> new BigDecimal(text);
			case DUE -> LocalDate.parse(text);
			case CREATED -> LocalDateTime.parse(text.replace(' ', 'T'));
			case SEEN -> OffsetDateTime.parse(text.replace(' ', 'T'));
			case ACTIVE -> Boolean.valueOf(text);
			case REF -> UUID.fromString(text);
			case NAME, CODE, MAIL, TAG, MOOD, DOC -> text;
		};
	}

}
