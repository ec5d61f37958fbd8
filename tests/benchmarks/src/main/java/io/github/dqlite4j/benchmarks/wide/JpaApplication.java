package io.github.dqlite4j.benchmarks.wide;

import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * The entities and repositories below this package, with Boot's defaults.
 */
@SpringBootApplication(proxyBeanMethods = false)
class JpaApplication {

	static ConfigurableApplicationContext start(String url, @Nullable String password) {
		Map<String, Object> properties = new HashMap<>(
				Map.of("spring.datasource.url", url, "logging.level.root", "error"));
		if (password != null) {
			properties.put("spring.datasource.password", password);
		}
		return new SpringApplicationBuilder(JpaApplication.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties(properties)
			.run();
	}

}
