package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests for {@link BootVersionCheck}.
 */
class BootVersionCheckTests {

	@ParameterizedTest
	@ValueSource(strings = { "2.7.18", "3.0.0", "3.5.7" })
	void olderVersionIsToldTheSupportedOnes(String version) {
		assertThatExceptionOfType(DqliteConfigurationException.class).isThrownBy(() -> BootVersionCheck.check(version))
			.withMessageContainingAll("supports Spring Boot 4.0 to 4.2", "runs on Spring Boot " + version);
	}

	@ParameterizedTest
	@NullSource
	@ValueSource(strings = { "4.0.0", "4.1.3", "4.2.0-M1", "10.0.0" })
	void otherVersionsStart(String version) {
		assertThatNoException().isThrownBy(() -> BootVersionCheck.check(version));
	}

	@Test
	void runsBeforeAllOtherInitializers() {
		assertThat(new SpringApplication().getInitializers()).first().isInstanceOf(BootVersionCheck.class);
	}

}
