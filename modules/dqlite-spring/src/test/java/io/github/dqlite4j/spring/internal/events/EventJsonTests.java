package io.github.dqlite4j.spring.internal.events;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link EventJson}.
 */
class EventJsonTests {

	private final EventJson json = new EventJson();

	@Test
	void valuesArriveAsTheyWere() {
		Values values = new Values(Long.MAX_VALUE, new BigDecimal("1.10"),
				OffsetDateTime.parse("2026-03-01T10:00:00.123456789+02:00"),
				ZonedDateTime.parse("2026-03-01T10:00+01:00[Europe/Paris]"),
				Map.of(UUID.randomUUID(), List.of(DayOfWeek.MONDAY)));
		assertThat(this.json.read(this.json.write(values), Values.class)).isEqualTo(values);
		assertThat(this.json.read(this.json.write(new Empty()), Empty.class)).isEqualTo(new Empty());
	}

	@Test
	void missingFieldsAreNullOrZero() {
		assertThat(this.json.read("{}", Values.class)).isEqualTo(new Values(0, null, null, null, null));
	}

	@Test
	void payloadCannotNameAClass() {
		for (Record event : List.of(new Typed(new Empty()), new ClassValue(List.of(Empty.class)),
				new ClassKey(Map.of(Empty.class, 1)))) {
			assertThatIllegalArgumentException().as("%s", event)
				.isThrownBy(() -> this.json.write(event))
				.withMessageContaining("can't be written as JSON and read back");
		}
	}

	@Test
	void valueThatWouldChangeIsRefused() {
		Money money = new Money();
		money.cents = 995;
		for (Record event : List.of(new Payment(List.of(money)),
				new Untyped(Map.of("price", new BigDecimal("12345678901234567.10"))), new Untyped(Map.of("id", 5L)))) {
			assertThatIllegalArgumentException().isThrownBy(() -> this.json.write(event))
				.withMessageContaining("would arrive with another value in 'value'");
		}
	}

	@Test
	void valuesNeedNoEquals() {
		Mixed sent = new Mixed(new byte[][] { { 1, 2 } }, Set.of("a", "b", "c", "d"), new Money(),
				new Untyped(Map.of("n", 1)), "local");
		assertThat(this.json.read(this.json.write(sent), Mixed.class)).usingRecursiveComparison()
			.ignoringFields("ignored")
			.isEqualTo(sent);
	}

	static class Money {

		private long cents;

	}

	record Payment(List<Money> value) {
	}

	record Untyped(Map<String, Object> value) {
	}

	record Mixed(byte[][] bytes, Set<String> tags, Money money, Untyped more, @JsonIgnore String ignored) {
	}

	record Values(long id, BigDecimal price, OffsetDateTime offset, ZonedDateTime zoned,
			Map<UUID, List<DayOfWeek>> days) {
	}

	record Empty() {
	}

	record Typed(@JsonTypeInfo(use = JsonTypeInfo.Id.CLASS) Record value) {
	}

	record ClassValue(List<Class<?>> types) {
	}

	record ClassKey(Map<Class<?>, Integer> counts) {
	}

}
