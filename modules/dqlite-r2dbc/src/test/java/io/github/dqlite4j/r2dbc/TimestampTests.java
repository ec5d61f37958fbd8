package io.github.dqlite4j.r2dbc;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.TimeZone;

import io.r2dbc.spi.Connection;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;

import io.github.dqlite4j.testing.RestoresTimeZone;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests instants in a {@code timestamp}. The values of a new column are those that
 * r2dbc-postgresql 1.1.3 stores and reads as an {@code Instant}.
 */
@RestoresTimeZone
class TimestampTests {

	@AutoClose
	private final Database database = new Database();

	@ParameterizedTest
	@CsvSource({ "'', 2024-06-01T00:30:00.1234565Z, 2024-06-01T02:30:00.123457, 2024-06-01T00:30:00.123457Z",
			"'', 2024-10-27T00:30:00Z, 2024-10-27T02:30, 2024-10-27T00:30:00Z",
			"'', 1850-06-01T12:00:00Z, 1850-06-01T12:53:28, 1850-06-01T12:00:00Z",
			"/* no stored form */, 2024-06-01T00:30:00.1234565Z, 2024-06-01T00:30:00.123456500Z, 2024-06-01T00:30:00.1234565Z" })
	void holdsAnInstant(String mark, Instant instant, String stored, Instant read) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		Connection connection = this.database.connect();
		Database.all(Database.update(connection, "create table visit (made " + mark + " timestamp)"));
		for (Object value : List.of(instant, instant.atOffset(ZoneOffset.ofHours(-5)),
				instant.atZone(ZoneOffset.UTC))) {
			Flux<List<Object>> rows = Flux.from(
					connection.createStatement("insert into visit values ($1) returning made").bind(0, value).execute())
				.flatMap((result) -> result.map((row) -> List.<Object>of(String.valueOf(row.get(0)),
						row.get(0, Instant.class), row.get(0, OffsetDateTime.class))));
			assertThat(Database.all(rows)).containsExactly(List.of(stored, read, read.atOffset(ZoneOffset.UTC)));
		}
	}

}
