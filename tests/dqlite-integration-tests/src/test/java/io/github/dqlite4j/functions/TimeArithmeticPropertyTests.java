package io.github.dqlite4j.functions;

import java.io.IOException;
import java.time.LocalDateTime;
import java.time.ZoneId;

import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.TemporalText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the engine calculates with times as the development node does with
 * {@code java.time}.
 */
class TimeArithmeticPropertyTests {

	private static final int ROUNDS = Integer.getInteger("rounds", 300);

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	private final RandomValues random = new RandomValues(Long.getLong("seed", 1));

	@Test
	void sumsAndEpochsAreTheSame() throws IOException {
		assertThat(
				nodes.values("SELECT dqlite_add_interval(?1, 'wall', 1, 1, -1, NULL), dqlite_microseconds(?1, 'wall')",
						"1970-01-31"))
			.containsExactly("1970-02-28 23:59:59.999999000", 30 * 86_400_000_000L);
		RandomValues r = this.random;
		for (int i = 0; i < ROUNDS; i++) {
			Object time = r.mostly(r.oneOf(r.time(), stored(), "0000-01-01 00:00+18", "9999-12-31 23:59-18"));
			Object type = r.mostly(r.oneOf("wall", "timestamp", "instant"));
			byte[] zone = Zones.table(ZoneId.of(r.oneOf("America/Chicago", "Australia/Lord_Howe").toString()));
			nodes.value("dqlite_microseconds(?, ?)", time, type);
			nodes.value("dqlite_add_interval(?, ?, ?, ?, ?, ?)", time, type, amount(), amount(), amount(),
					r.mostly(r.oneOf(zone, null)));
		}
	}

	@Test
	void storedFormsWithOneOtherCharacterAreReadAlike() throws IOException {
		RandomValues r = this.random;
		for (int i = 0; i < ROUNDS; i++) {
			char[] time = stored().toCharArray();
			time[r.below(time.length)] = "01234569/:-. TZ".charAt(r.below(15));
			nodes.value("dqlite_convert(?, ?, ?, 't.c')", new String(time),
					r.oneOf("date", "time", "timestamp", "wall", "instant", "utc"), r.below(11) - 1);
		}
	}

	private String stored() {
		RandomValues r = this.random;
		return TemporalText
			.of(LocalDateTime.of(1890, 1, 1, 0, 0).plusSeconds(9L * r.below(1 << 30)).withNano(r.below(1_000_000_000)))
				+ r.oneOf("", "Z");
	}

	private Object amount() {
		RandomValues r = this.random;
		return r.mostly((r.below(10) == 0) ? r.oneOf(Long.MIN_VALUE, Long.MAX_VALUE, -1L << r.below(63))
				: r.oneOf(0, r.below(60) - 30, r.below(200_000) - 100_000));
	}

}
