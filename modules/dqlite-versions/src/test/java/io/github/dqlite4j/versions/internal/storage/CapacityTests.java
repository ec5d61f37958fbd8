package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link Capacity}.
 */
class CapacityTests {

	@Test
	void copyThatExceedsTheLimitIsRejected() throws SQLException {
		Capacity capacity = Capacity.forMemory(1L << 30);
		capacity.require("It", 200 << 20, 250 << 20);
		capacity.require("It", 4096, 460 << 20);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> capacity.require("It", 201 << 20, 250 << 20))
			.withMessageContaining("It needs 201 MiB in addition to the existing 250 MiB");
	}

	@Test
	void limitFollowsTheMemory() {
		assertThat(Capacity.forMemory(8L << 30).limit()).isEqualTo(2L << 30);
	}

}
