package io.github.dqlite4j.client.internal;

import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for mistyped environment variables.
 */
class SettingNamesTests {

	@ParameterizedTest
	@CsvSource({ "DQLITE_SECRETS, DQLITE_SECRET", "dqlite_secret, DQLITE_SECRET", "DQLITE_NODE, DQLITE_NODES",
			"DQLITE_URI, DQLITE_URL", "DQLITE_S3_ENDPIONT, DQLITE_S3_ENDPOINT" })
	void mistypedVariableIsRefusedIfTheRightOneIsMissing(String typed, String name) {
		assertThatIllegalArgumentException().isThrownBy(() -> SettingNames.variable(name, Map.of(typed, "sesame")))
			.withMessageContainingAll(typed + " is unknown", name + " is not set")
			.withMessageNotContaining("sesame");
		assertThat(SettingNames.variable(name, Map.of(typed, "other", name, "value"))).isEqualTo("value");
	}

	@Test
	void variablesOfOthersAreLeftAlone() {
		Map<String, String> environment = Map.of("DQLITE_PORT", "", "DQLITE_SERVICE_HOST", "", "DQLITE_NODE_PORT", "",
				"DQLITE_JAR", "", "SQLITE_HISTORY", "", "SQLITE_URL", "");
		assertThat(SettingNames.variable("DQLITE_URL", environment)).isNull();
		assertThat(SettingNames.variable("DQLITE_NODES", environment)).isNull();
		assertThat(SettingNames.variable("DQLITE_HISTORY", environment)).isNull();
	}

}
