package io.github.dqlite4j.chaos.check;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Guarantee}.
 */
class GuaranteeTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			SHARED_ROWS,   08007, 2, true,  IN_DOUBT
			SHARED_ROWS,   08006, 2, false, NOTICED_FAILOVER
			SHARED_ROWS,   40001, 1, false,
			OWN_ROWS,      40001, 1, false, NOTICED_FAILOVER
			OWN_ROWS,      40001, 0, true,  NOTICED_FAILOVER
			OWN_ROWS,      40001, 1, true,
			OWN_ROWS,      40001, 2, false,
			""")
	void allowsOnlyErrorsThatTheDriverCannotSpare(Guarantee guarantee, String state, int elections, boolean broken,
			@Nullable Anomaly expected) {
		assertThat(guarantee.check(state, new Outage(elections, broken))).isEqualTo(expected);
	}

}
