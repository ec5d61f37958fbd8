package io.github.dqlite4j.functions;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.values.Cases;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.TemporalText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the engine gives the results and errors of the development node, which
 * calculates with {@code BigDecimal} and {@code java.time}, and that these have the
 * properties on which the driver relies.
 */
class FunctionPropertyTests {

	private static final String LETTERS = "aAiIkKsS\u212a\u0130\u0131\u017fσςΣιΙßÿµǅтȺⱥ\ud801\udc00\ud801\udc28 \"\\\n";

	private static final String SORTED = "aaaAAáæelL·ŀиИй\u0306 -1\u0001\u200b\u2603\u4e00\ud840\udc00";

	private static final String ROWS = "WITH t(i, x) AS (VALUES (1, ?1), (2, ?2), (3, ?3), (4, ?4), (5, ?5)) ";

	private static final List<String> ZONES = ZoneId.getAvailableZoneIds().stream().sorted().toList();

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	private RandomValues random;

	@Test
	void fewCases() throws IOException {
		check(1, 40);
	}

	@Test
	@Tag("slow")
	void manyCases() throws IOException {
		check(Long.getLong("seed", 2), Integer.getInteger("rounds", 500));
	}

	@Test
	@Tag("slow")
	void everyCodePointHasTheSameCases() throws IOException {
		for (int start = 0; start <= Character.MAX_CODE_POINT; start += 0x4000) {
			int[] points = IntStream.range(Math.max(start, 1), start + 0x4000)
				.filter((point) -> Character.getType(point) != Character.SURROGATE)
				.toArray();
			String text = new String(points, 0, points.length);
			assertThat(nodes.values("SELECT dqlite_lower(?1), dqlite_upper(?1)", text))
				.containsExactly(Cases.lower(text), Cases.upper(text));
			for (int point : points) {
				String letter = Character.toString(point);
				if (!Cases.lower(letter).equals(Cases.upper(letter))) {
					assertIsFoundByItsSpellings(letter, "lower");
					assertIsFoundByItsSpellings(letter, "upper");
				}
			}
		}
	}

	private void check(long seed, int rounds) throws IOException {
		this.random = new RandomValues(seed);
		for (int i = 0; i < rounds; i++) {
			decimals();
			aggregates();
			numbersCompareAsTheirDecimals();
			texts();
			conversions();
			zones();
		}
	}

	private void decimals() throws IOException {
		RandomValues r = this.random;
		for (String operation : List.of("add", "subtract", "multiply", "divide", "modulo")) {
			nodes.value("dqlite_" + operation + "(?, ?, ?, ?)", r.number(), r.scale(), r.number(), r.scale());
		}
		nodes.value("dqlite_decimal(?, ?)", r.number(), r.scale());
		nodes.value("dqlite_round(?, ?, ?)", r.number(), r.scale(),
				r.mostly(r.oneOf("nearest", "floor", "ceiling", "zero")));
		nodes.value("dqlite_number(?)", r.number());
		nodes.value("dqlite_divisor(?)", r.number());
		nodes.value("dqlite_fit(?, ?, ?, ?, ?)", r.number(), r.mostly(r.oneOf(0, 0, 4, 12, 38)), r.scale(),
				r.mostly(r.oneOf("text", "exact", "near")), r.oneOf("t.price", null));
	}

	private void aggregates() throws IOException {
		Object[] values = Stream.generate(this.random::number).limit(6).toArray();
		values[5] = this.random.scale();
		Object frame = this.random.oneOf("2 PRECEDING AND 1 PRECEDING", "1 FOLLOWING AND 2 FOLLOWING",
				"CURRENT ROW AND UNBOUNDED FOLLOWING", "UNBOUNDED PRECEDING AND CURRENT ROW",
				"CURRENT ROW AND CURRENT ROW", "UNBOUNDED PRECEDING AND CURRENT ROW EXCLUDE CURRENT ROW");
		nodes.values(ROWS + "SELECT dqlite_sum(x), dqlite_avg(x), dqlite_sum(x, ?6), dqlite_avg(x, ?6) FROM t", values);
		nodes.values(ROWS + "SELECT i, ?6 IS NULL FROM t ORDER BY x COLLATE dqlite_decimal, i", values);
		// the development node also refuses an invalid value that is in no frame
		for (int i = 0; i < 5; i++) {
			values[i] = String.valueOf(nodes.value("dqlite_number(?)", values[i])).startsWith("failure") ? null
					: values[i];
		}
		nodes.values(ROWS + "SELECT dqlite_sum(x, min(?6, 1000)) OVER w, dqlite_avg(x) OVER w FROM t"
				+ " WINDOW w AS (ORDER BY i ROWS BETWEEN " + frame + ")", values);
	}

	private void numbersCompareAsTheirDecimals() throws IOException {
		BigDecimal exact = new BigDecimal(this.random.below(9) + 1 + "." + this.random.digits(this.random.below(25)))
			.scaleByPowerOfTen(this.random.below(30) - 15);
		for (RoundingMode mode : List.of(RoundingMode.FLOOR, RoundingMode.CEILING)) {
			BigDecimal stored = exact.round(new MathContext(15, mode));
			assertThat(nodes.value("sign(dqlite_number(?) - CAST(? AS NUMERIC))", exact.toPlainString(),
					stored.toPlainString()))
				.as("%s and %s", exact, stored)
				.isEqualTo((long) exact.compareTo(stored));
		}
	}

	private void texts() throws IOException {
		RandomValues r = this.random;
		String text = r.text(LETTERS, 30);
		String function = r.oneOf("lower", "upper").toString();
		nodes.value("dqlite_" + function + "(?)", r.mostly(text));
		nodes.values("SELECT dqlite_spellings(?1, ?2), dqlite_first_spelling(?1, ?2), dqlite_last_spelling(?1, ?2)",
				r.mostly(r.oneOf(text, Cases.lower(text), Cases.upper(text))), r.mostly(function));
		assertIsFoundByItsSpellings(text, function);
		assertIsInTheOrderOfItsKey(r.text(SORTED, 4), r.text(SORTED, 4));
		nodes.value("dqlite_glob(?, ?)", r.mostly(r.text("%_*?[]\\é", 6)), r.mostly(r.oneOf("", "\\", "é", "%", "ab")));
		assertThat(nodes.value("(?1 GLOB dqlite_glob(?2, '!')) = (?1 LIKE ?2 ESCAPE '!')", r.text("%_*?[]é", 2) + "a",
				r.text("%%__*?[]é!", 3) + "a"))
			.isEqualTo(1L);
	}

	private static void assertIsInTheOrderOfItsKey(String first, String second) throws IOException {
		assertThat(nodes.value("(?1 < ?2 COLLATE dqlite_unicode) = (dqlite_order_key(?1) < dqlite_order_key(?2))",
				first, second))
			.as("%s and %s", first, second)
			.isEqualTo(1L);
	}

	private static void assertIsFoundByItsSpellings(String text, String function) throws IOException {
		assertThat(nodes.value("""
				F(?1) IN (SELECT value FROM json_each(dqlite_spellings(dqlite_F(?1), 'F'))) OR F(?1)
				BETWEEN dqlite_first_spelling(dqlite_F(?1), 'F') AND dqlite_last_spelling(dqlite_F(?1), 'F')
				""".replaceAll("F(?!ROM)", function), text)).as("%s of %s", function, text).isEqualTo(1L);
	}

	private void conversions() throws IOException {
		RandomValues r = this.random;
		for (String type : List.of("date", "time", "timestamp", "wall", "instant", "utc")) {
			convert(r.time(), type, r.below(11) - 1);
		}
		convert(nodes.value("dqlite_convert(?, ?, -1, NULL)", r.time(), r.oneOf("time", "wall")),
				r.oneOf("first", "last"), -1);
		convert(r.damaged(r.oneOf("true", "FALSE", "Yes", "no", "on", "off", " 1", "0 ", "t", "o").toString(), " e1"),
				"boolean", -1);
		String uuid = new UUID(r.below(1 << 30) * 0xabcdef012345L, -r.below(1 << 30)).toString();
		convert(r.damaged(r.oneOf(uuid, "{" + uuid + "}", uuid.replace("-", "").replace('f', 'F')).toString(), "-{}g "),
				"uuid", -1);
		convert(r.damaged(r.json(3), "[]{},:\"\\0-.e\t"), "json", -1);
		convert(r.oneOf(r.text("a  é\ud801\udc00", 6), r.number()), "text", r.below(7) - 1);
		convert(r.number(), "integer", r.oneOf(16, 32, 64));
		convert(r.number(), r.oneOf("double", "double", "number"), -1);
	}

	private void convert(Object value, Object type, Object size) throws IOException {
		RandomValues r = this.random;
		nodes.value("dqlite_convert(?, ?, ?, ?)", r.mostly(value), r.mostly(type), r.mostly(size),
				r.oneOf("t.c", "t.c", null));
	}

	private void zones() throws IOException {
		RandomValues r = this.random;
		ZoneId zone = ZoneId.of(r.oneOf("Europe/Berlin", ZONES.get(r.below(ZONES.size()))).toString());
		byte[] table = Zones.table(zone);
		Instant near = LocalDateTime.of(1850 + r.below((r.below(2) == 0) ? 300 : 8000), 1 + r.below(12), 1, 0, 0)
			.toInstant(ZoneOffset.UTC);
		ZoneOffsetTransition next = zone.getRules().nextTransition(near);
		Instant instant = ((next != null) ? next.getInstant() : near)
			.plusSeconds((r.below(9) - 4) * 1800L - r.below(2));
		LocalDateTime wall = LocalDateTime.ofInstant(instant, zone).plusMinutes(r.below(3) * 60L - 60);
		assertThat(nodes.values("SELECT dqlite_shift(?1, ?3, 'local'), dqlite_shift(?2, ?3, 'utc')",
				TemporalText.of(instant), TemporalText.of(wall), table))
			.as("%s and %s in %s", instant, wall, zone)
			.containsExactly(TemporalText.of(LocalDateTime.ofInstant(instant, zone)),
					TemporalText.of(Zones.instant(wall, zone)));
		byte[] damaged = table.clone();
		damaged[r.below(damaged.length)] = (byte) r.below(256);
		List<Object> arguments = new ArrayList<>();
		for (Object each : List.of(r.time(), r.oneOf(table, damaged), r.oneOf("local", "utc"))) {
			arguments.add(r.mostly(each));
		}
		nodes.value("dqlite_shift(?, ?, ?)", arguments.toArray());
	}

}
