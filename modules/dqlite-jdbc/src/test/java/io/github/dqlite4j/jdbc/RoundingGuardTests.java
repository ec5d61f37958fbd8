package io.github.dqlite4j.jdbc;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class RoundingGuardTests {

	@ParameterizedTest
	@ValueSource(strings = { "12345678901234567890", "-9223372036854775809", "12345678901234567.25",
			" 0.12345678901234567890 ", ".12345678901234567890e5", "1E+400", "1e-400", "1E+999999999",
			"9007199254740993.0", "59.970000000000006", "12345678901234.56" })
	void longNumberIsDetected(String number) {
		assertThat(RoundingGuard.isLongNumber(number)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "e", "1.10", "9223372036854775807", "-9223372036854775808", "1234567890123.45",
			"0.3000000000000000000000", "1E+300", "0E-5000", "2026-11-21 14:30:00.000000000",
			"12345678901234567890 pieces", "1.2.3.4.5.6.7.8.9.10", "12345678-1234-1234-1234-123456789012",
			"٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣٣" })
	void otherTextIsNotALongNumber(String text) {
		assertThat(RoundingGuard.isLongNumber(text)).isFalse();
	}

}
