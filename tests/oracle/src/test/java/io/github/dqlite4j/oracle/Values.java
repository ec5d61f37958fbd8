package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

import io.github.dqlite4j.oracle.Node.Trait;

/**
 * Generates values, and spells them as literals or parameters. It often repeats an
 * earlier value in another spelling, so that comparisons meet equal values.
 */
final class Values {

	private static final List<String> TEXTS = List.of("Müller", "MÜLLER", "müller", "Muller", "Иванов", "иванов",
			"Émile", "émile", "Özil", "café", "straße", "ΟΔΟΣ", "İzmir", "ırmak", "anna", "Anna", "ANNA", "O'Neil",
			"a_b", "100%", "10", "9", "1.50", "true", "", " x ", "日本", "a😀");

	/**
	 * Ordinary days, and those on which the clocks change in the zones of the scenarios.
	 */
	private static final List<String> DAYS = List.of("2024-03-01", "2024-03-01", "2024-02-29", "2024-03-31",
			"2024-10-27", "2024-03-10", "2024-11-03", "2023-12-31", "2024-01-01", "1969-12-31", "2040-07-15");

	private static final List<String> DOCUMENTS = List.of("{\"n\": 5, \"s\": \"Müller\", \"ok\": true}",
			"{\"n\":5.0,\"ok\":true,\"s\":\"M\\u00fcller\"}", "{\"n\": 1.10, \"s\": \"10\", \"ok\": false}",
			"{\"n\": 1.0E1, \"s\": null}", "{\"n\": -0.5, \"o\": {\"n\": 9}}", "{}", "[1, 2.50]", "7", "\"anna\"");

	private final Dice dice;

	private final boolean hql;

	private final Map<Type, List<Object>> earlier;

	/**
	 * Whether the values pass through Hibernate. On PostgreSQL, it cuts a
	 * {@code LocalTime} to milliseconds, and moves a time that the JVM's zone skips.
	 */
	private final boolean mapped;

	Values(Dice dice, boolean mapped) {
		this(dice, mapped, false, new EnumMap<>(Type.class));
	}

	private Values(Dice dice, boolean mapped, boolean hql, Map<Type, List<Object>> earlier) {
		this.dice = dice;
		this.mapped = mapped;
		this.hql = hql;
		this.earlier = earlier;
	}

	/**
	 * Return a generator that spells the same values for HQL.
	 */
	Values inHql() {
		return new Values(this.dice, this.mapped, true, this.earlier);
	}

	Node any(Type type) {
		Object value = next(type);
		// on PostgreSQL, Hibernate may cast a parameter to the type of the column beside
		// it
		return (this.hql && value instanceof BigDecimal decimal && decimal.scale() > 2) ? literal(type, value)
				: spell(type, value);
	}

	Node literal(Type type) {
		return literal(type, next(type));
	}

	Node spell(Type type, Object value) {
		return this.dice.oneIn(2) ? parameter(type, value) : literal(type, value);
	}

	/**
	 * Return a value that the column takes, if need be after rounding, or {@code null}.
	 */
	Object fitting(Column column) {
		if (this.dice.oneIn(8)) {
			return null;
		}
		while (true) {
			Object value = (column.type() == Type.DECIMAL && this.dice.oneIn(5))
					? decimal(column.size() - column.scale(), column.scale()) : next(column.type());
			if (fits(value, column)) {
				return value;
			}
		}
	}

	private static boolean fits(Object value, Column column) {
		return switch (column.type()) {
			case DECIMAL ->
				((BigDecimal) value).setScale(column.scale(), RoundingMode.HALF_UP).precision() <= column.size();
			case INTEGER -> BigInteger.valueOf((Long) value).bitLength() < column.size();
			case TEXT -> ((String) value).codePoints().count() <= column.size();
			default -> true;
		};
	}

	/**
	 * Return a value at or past the limits of a column.
	 */
	Node doubtful(Column column) {
		Type type = column.type();
		return switch (type) {
			case DECIMAL ->
				(!this.hql && this.dice.oneIn(3)) ? quoted(type, "12,50", "abc", "", "12.50", " 1.5 ", "1e1")
						: spell(type,
								BigDecimal.TEN.pow(column.size() - column.scale())
									.subtract(new BigDecimal(this.dice.of("0", "0.4", "0.5", "0.6", "1"))
										.movePointLeft(column.scale()))
									.multiply(new BigDecimal(this.dice.of("1", "-1"))));
			case INTEGER -> this.dice.oneIn(3) ? quoted(type, "1.5", "x", "", "12", "2147483648")
					: spell(Type.DECIMAL, new BigDecimal(this.dice.of("2147483647", "2147483648", "-2147483648",
							"-2147483649", "9223372036854775807", "9223372036854775808", "1.5", "2.5", "-0.5")));
			case TEXT -> spell(type, this.dice.of("x", "ü", "😀").repeat(column.size()) + this.dice.of("", "y", "  "));
			case BOOLEAN -> quoted(type, "maybe", "2", "", " true ", "tr");
			case DATE -> quoted(type, "2024-02-30", "2023-02-29", "2024-13-01", "soon", "", "2024-3-1", "20240301",
					"2024-03-01 10:00:00");
			case TIME -> quoted(type, "25:00:00", "10:61:00", "noon", "", "9:05", "24:00:00");
			case TIMESTAMP, INSTANT -> quoted(type, "2024-02-30 10:00:00", "2024-03-01 25:00:00", "soon", "",
					"2024-3-1 9:05:00", "2024-03-01 24:00:00", "2024-03-01 10:00:00 UTC", "2024-03-01 10:00:00 +0200");
			case UUID -> quoted(type, "123", "", "g0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11");
			case JSON -> quoted(type, "{oops", "", "{n: 1}", "[1,]", "anna", "null", "1.10");
			case BINARY -> quoted(type, "\\x1", "\\xzz", "abc", "a\\001");
		};
	}

	private Node quoted(Type type, String... texts) {
		return Node.of(type, quote(this.dice.of(texts))).with(Trait.LITERAL);
	}

	Object next(Type type) {
		List<Object> known = this.earlier.computeIfAbsent(type, (key) -> new ArrayList<>());
		if (known.size() > 2 && this.dice.below(5) < 3) {
			return known.get(this.dice.below(Math.min(known.size(), 12)));
		}
		Object value = fresh(type);
		known.add(value);
		return value;
	}

	private Object fresh(Type type) {
		return switch (type) {
			case DECIMAL -> this.dice.oneIn(3)
					? new BigDecimal(this.dice.of("0.10", "0.20", "0.30", "10.00", "0.00", "19.99", "2.01", "0.5",
							"1.19", "100.0", "1.005", "-999.90", "1000.10", "3.30", "1.10", "9.00"))
					: decimal(this.dice.below(5), this.dice.oneIn(3) ? 1 + this.dice.below(5) : 2);
			case INTEGER ->
				this.dice.oneIn(25) ? Long.valueOf(this.dice.of("2147483647", "9007199254740993", "-3000000000"))
						: Long.valueOf(this.dice.oneIn(4) ? this.dice.below(1000) : this.dice.below(14) - 3);
			case TEXT -> this.dice.among(TEXTS);
			case BOOLEAN -> this.dice.oneIn(2);
			case DATE -> LocalDate.parse(this.dice.among(DAYS));
			case TIME -> timeOfDay().truncatedTo(this.mapped ? ChronoUnit.MILLIS : ChronoUnit.MICROS);
			case TIMESTAMP -> {
				LocalDateTime time = ((LocalDate) next(Type.DATE)).atTime(timeOfDay());
				yield this.mapped ? time.atZone(ZoneId.systemDefault()).toLocalDateTime() : time;
			}
			case INSTANT -> ((LocalDateTime) next(Type.TIMESTAMP))
				.atZone(this.dice.oneIn(2) ? ZoneOffset.UTC : ZoneId.systemDefault())
				.toInstant();
			case UUID -> UUID.nameUUIDFromBytes(new byte[] { (byte) this.dice.below(6) });
			case JSON -> this.dice.among(DOCUMENTS);
			case BINARY -> HexFormat.of().parseHex(this.dice.of("", "00", "0102", "deadbeef", "616263", "ff00"));
		};
	}

	private LocalTime timeOfDay() {
		return LocalTime.parse(this.dice.of("00:00", "00:00", "00:30", "01:30", "02:00", "02:30", "03:00", "04:30",
				"10:00", "10:00:10", "10:00:00.5", "10:00:00.12", "10:00:00.123456", "23:30", "23:59:59.999999"));
	}

	private BigDecimal decimal(int before, int after) {
		BigDecimal value = new BigDecimal(new BigInteger("0" + this.dice.digits(before + after)), after);
		return this.dice.oneIn(5) ? value.negate() : value;
	}

	Node parameter(Type type, Object value) {
		if (type == Type.JSON && !this.hql) {
			return Node.of(type, "cast(§ as jsonb)", Node.parameter(Type.TEXT, value));
		}
		if (value instanceof Long number && number == number.intValue() && (this.hql || !this.dice.oneIn(3))) {
			return Node.parameter(type, number.intValue());
		}
		return Node.parameter(type, (value == null || this.hql || this.dice.oneIn(2)) ? value : inAnotherClass(value));
	}

	private Object inAnotherClass(Object value) {
		if (value instanceof LocalDate date) {
			return java.sql.Date.valueOf(date);
		}
		if (value instanceof LocalTime time && time.getNano() == 0) {
			return Time.valueOf(time);
		}
		if (value instanceof LocalDateTime time) {
			return Timestamp.valueOf(time);
		}
		if (value instanceof Instant instant) {
			return this.dice.oneIn(2) ? Timestamp.from(instant) : instant.atOffset(offset());
		}
		return value;
	}

	private ZoneOffset offset() {
		return ZoneOffset.of(this.dice.of("Z", "Z", "+02:00", "-03:30"));
	}

	Node literal(Type type, Object value) {
		if (value == null) {
			return Node.of(type, "null").with(Trait.LITERAL);
		}
		if (this.hql) {
			return hqlLiteral(type, value);
		}
		String text = switch (type) {
			case DECIMAL -> decimal((BigDecimal) value);
			case INTEGER -> value.toString();
			case TEXT, JSON, DATE -> quote(value.toString());
			case BOOLEAN -> this.dice.oneIn(2) ? value.toString()
					: quote((Boolean) value ? this.dice.of("t", "true", "TRUE", "yes", "on", "1")
							: this.dice.of("f", "false", "FALSE", "no", "off", "0"));
			case TIME -> quote(time((LocalTime) value));
			case TIMESTAMP -> quote(timestamp((LocalDateTime) value, true));
			case INSTANT -> quote(instant((Instant) value));
			case UUID -> quote(this.dice.of(value.toString(), value.toString().toUpperCase(Locale.ROOT),
					value.toString().replace("-", ""), "{" + value + "}"));
			case BINARY -> quote("\\x"
					+ (this.dice.oneIn(2) ? HexFormat.of() : HexFormat.of().withUpperCase()).formatHex((byte[]) value));
		};
		return Node.of(type, text).with(Trait.LITERAL);
	}

	/**
	 * Without a point, it would be an integer.
	 */
	private static String decimal(BigDecimal value) {
		return value.setScale(Math.max(value.scale(), 1)).toPlainString();
	}

	private Node hqlLiteral(Type type, Object value) {
		DateTimeFormatter seconds = DateTimeFormatter.ISO_LOCAL_TIME;
		String text = switch (type) {
			case DECIMAL -> decimal((BigDecimal) value) + "bd";
			case INTEGER -> value + (((Long) value == ((Long) value).intValue()) ? "" : "L");
			case BOOLEAN -> value.toString();
			case TEXT -> quote(value.toString());
			case DATE -> "date " + value;
			case TIME -> "time " + seconds.format(((LocalTime) value).withNano(0));
			case TIMESTAMP ->
				"datetime " + ((LocalDateTime) value).toLocalDate() + " " + seconds.format((LocalDateTime) value);
			default -> null;
		};
		return (text != null) ? Node.of(type, text).with(Trait.LITERAL) : parameter(type, value);
	}

	private String time(LocalTime time) {
		return this.dice.of(time.toString(), DateTimeFormatter.ISO_LOCAL_TIME.format(time),
				DateTimeFormatter.ISO_LOCAL_TIME.format(time),
				DateTimeFormatter.ofPattern("HH:mm:ss.SSSSSS").format(time));
	}

	private String timestamp(LocalDateTime time, boolean mayBeDay) {
		if (mayBeDay && time.toLocalTime().equals(LocalTime.MIDNIGHT) && this.dice.oneIn(2)) {
			return time.toLocalDate().toString();
		}
		return time.toLocalDate() + this.dice.of(" ", " ", "T") + time(time.toLocalTime());
	}

	private String instant(Instant instant) {
		if (this.dice.oneIn(3)) {
			return timestamp(LocalDateTime.ofInstant(instant, ZoneId.systemDefault()), true);
		}
		ZoneOffset offset = offset();
		String suffix = offset.equals(ZoneOffset.UTC) ? this.dice.of("Z", "+00", "+00:00")
				: this.dice.of(offset.getId(), offset.getId().replace(":00", ""));
		return timestamp(LocalDateTime.ofInstant(instant, offset), false) + suffix;
	}

	private static String quote(String text) {
		return "'" + text.replace("'", "''") + "'";
	}

}
