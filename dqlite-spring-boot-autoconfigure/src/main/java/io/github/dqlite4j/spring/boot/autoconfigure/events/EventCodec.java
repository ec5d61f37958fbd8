package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.util.Objects;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Turns declared records into entries of the log and back.
 */
final class EventCodec {

	/**
	 * Keeps the names of the application apart from those of other users of the log.
	 */
	static final String PREFIX = "event:";

	private final EventTypes types;

	private final @Nullable EventJson json;

	EventCodec(EventTypes types, @Nullable ClassLoader classLoader) {
		if (!types.isEmpty() && !ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", classLoader)) {
			throw new DqliteConfigurationException(
					"The application declares a @ClusterWide record, but Jackson 3 is not on the class path.",
					"Add the dependency org.springframework.boot:spring-boot-starter-jackson.");
		}
		this.types = types;
		this.json = types.isEmpty() ? null : new EventJson();
	}

	String typeOf(Object event) {
		return PREFIX + this.types.nameOf(event.getClass());
	}

	String encode(Object event) {
		return Objects.requireNonNull(this.json).write(event);
	}

	/**
	 * Return the event, or {@code null} if this instance does not know its type.
	 */
	@Nullable Object decode(String type, String text) {
		Class<?> declared = this.types.find(type.substring(PREFIX.length()));
		return (declared != null) ? Objects.requireNonNull(this.json).read(text, declared) : null;
	}

}
