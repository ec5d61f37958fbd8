package io.github.dqlite4j.spring.internal.events;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * Turns declared records into entries of the log and back.
 */
public final class EventCodec {

	/**
	 * Keeps the names of the application apart from those of other users of the log.
	 */
	static final String PREFIX = "event:";

	private final DeclaredEvents types;

	private final @Nullable EventJson json;

	/**
	 * Create a codec. It needs Jackson unless no event is declared.
	 */
	public EventCodec(DeclaredEvents types) {
		this.types = types;
		this.json = types.isEmpty() ? null : new EventJson();
	}

	/**
	 * Return the type of the entry for an event.
	 */
	public String typeOf(Object event) {
		return PREFIX + this.types.nameOf(event.getClass());
	}

	/**
	 * Return the text of the entry for an event.
	 */
	public String encode(Object event) {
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
