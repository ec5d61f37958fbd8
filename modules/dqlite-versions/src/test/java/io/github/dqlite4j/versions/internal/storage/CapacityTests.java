package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;

import io.github.dqlite4j.versions.TestNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link Capacity}.
 */
class CapacityTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void copyThatExceedsTheLimitIsRejected() throws SQLException {
		Capacity capacity = new Capacity(450 << 20);
		capacity.require("It", 200 << 20, 250 << 20);
		capacity.require("It", 4096, 460 << 20);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> capacity.require("It", 201 << 20, 250 << 20))
			.withMessageContaining("It needs 201 MiB in addition to the existing 250 MiB");
	}

	@Test
	void thereIsNoLimitUnlessOneIsSet() throws SQLException {
		Database database = Repository.open(new Database(node.connect(""))).database();
		assertThatNoException().isThrownBy(() -> Capacity.of(database).require("It", 1L << 50, 1L << 50));
		database.run("INSERT INTO dolt_settings VALUES ('size_limit', '2GB')");
		assertThat(Capacity.of(database).limit()).isEqualTo(2L << 30);
	}

}
