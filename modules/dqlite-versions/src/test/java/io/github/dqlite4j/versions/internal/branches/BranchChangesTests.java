package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.Iterator;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link BranchChanges}.
 */
class BranchChangesTests {

	private static String run(String... states) throws SQLException {
		Iterator<String> failures = List.of(states).iterator();
		return BranchChanges.repeat(() -> {
			if (failures.hasNext()) {
				throw new SQLException("failed", failures.next());
			}
			return "done";
		});
	}

	@Test
	void lostLeaderIsRepeated() throws SQLException {
		assertThat(run("40001", "08007")).isEqualTo("done");
		assertThat(run("08001", "08006")).isEqualTo("done");
	}

	@Test
	void changeStaysInDoubtIfNoLeaderIsFoundAfterwards() {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("08007", "08001", "08001"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08007"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run("08007", "55000"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("55000"));
	}

	@Test
	void changeStaysInDoubtIfItMayHaveChangedTheFingerprintItself() {
		Iterator<SQLException> failures = List
			.of(new SQLException("failed", "08007"), new Fingerprint.MismatchException("main"))
			.iterator();
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> BranchChanges.repeat(() -> {
			throw failures.next();
		})).satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08007"));
	}

}
