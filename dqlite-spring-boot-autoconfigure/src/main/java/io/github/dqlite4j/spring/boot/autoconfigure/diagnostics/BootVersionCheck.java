package io.github.dqlite4j.spring.boot.autoconfigure.diagnostics;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Stops an application on a version of Spring Boot that is too old, before its
 * auto-configuration collides with that of Boot 4. Uses only what Boot 3 has as well.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class BootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {

	@Override
	public void initialize(ConfigurableApplicationContext context) {
		check(SpringBootVersion.getVersion());
	}

	static void check(@Nullable String version) {
		if (version != null && version.matches("[1-3]\\..*")) {
			throw new DqliteConfigurationException(
					"The dqlite starter supports Spring Boot 4.0 to 4.2, but this application runs on Spring Boot "
							+ version + ".",
					"Upgrade the application to Spring Boot 4.2.");
		}
	}

}
