package io.github.dqlite4j.spring.internal.backup;

import java.time.Instant;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link BackupSchedule}.
 */
class BackupScheduleTests {

	private static final Instant THREE = Instant.parse("2026-11-21T03:00:00Z");

	@Test
	void cronExpressionUsesUtc() {
		BackupSchedule schedule = BackupSchedule.parse("0 0 3 * * *");
		assertThat(schedule.after(THREE.minusSeconds(1))).isEqualTo(THREE);
		assertThat(schedule.after(THREE)).isEqualTo("2026-11-22T03:00:00Z");
	}

	@Test
	void intervalStartsAtTheNewestBackup() {
		BackupSchedule schedule = BackupSchedule.parse("6h");
		assertThat(schedule.first(THREE)).isEqualTo(THREE);
		assertThat(schedule.after(THREE)).isEqualTo("2026-11-21T09:00:00Z");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "often", "0s", "-1h", "0 3 * * *" })
	void rejectsOtherText(String text) {
		assertThatIllegalArgumentException().isThrownBy(() -> BackupSchedule.parse(text))
			.withMessageMatching(".*(such as '6h'|must be positive).*");
	}

}
