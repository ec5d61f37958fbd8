package io.github.dqlite4j.libraries.unedited;

import java.util.List;
import java.util.stream.Stream;

/**
 * The settings with which each check runs.
 */
enum Settings {

	NONE, STRICT_WITH_ROW_LOCKS;

	boolean isStrict() {
		return this == STRICT_WITH_ROW_LOCKS;
	}

	/**
	 * Return the end of a URL.
	 */
	String options() {
		return isStrict() ? "?strict=true&abortOnError=true&rowLocks=true" : "";
	}

	/**
	 * Return the arguments of a Spring application.
	 */
	List<String> arguments() {
		return isStrict() ? Stream.of("strict", "abort-on-error", "row-locks")
			.map((key) -> "--spring.datasource.dqlite." + key + "=true")
			.toList() : List.of();
	}

}
