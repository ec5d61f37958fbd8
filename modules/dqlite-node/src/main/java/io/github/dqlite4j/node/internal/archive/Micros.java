package io.github.dqlite4j.node.internal.archive;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;

/**
 * Times as microseconds since 1970.
 */
final class Micros {

	private Micros() {
	}

	static long now() {
		return of(Instant.now());
	}

	static long of(Instant time) {
		return TimeUnit.MICROSECONDS.convert(Duration.ofSeconds(time.getEpochSecond(), time.getNano()));
	}

	static Instant instant(long micros) {
		return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
	}

}
