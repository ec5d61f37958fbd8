package io.github.dqlite4j.spring.internal.events;

import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.PolymorphicTypeValidator;
import tools.jackson.databind.module.SimpleModule;

/**
 * Turns events into JSON and back. The mapper is not that of the application, whose
 * settings serve its web API and may change between two of its releases.
 */
final class EventJson {

	static final int MAX_BYTES = 64 * 1024;

	private final JsonMapper mapper = JsonMapper.builder()
		.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
		.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
		.enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
		.polymorphicTypeValidator(new NoClassNames())
		.addModule(new SimpleModule().setDeserializerModifier(new NoClassValues()))
		.build();

	/**
	 * Also reads the result, so that the publisher learns of a record that nobody could
	 * receive as it is.
	 */
	String write(Object event) {
		String subject = "The event " + event.getClass().getName();
		try {
			byte[] bytes = this.mapper.writeValueAsBytes(event);
			if (bytes.length > MAX_BYTES) {
				throw new IllegalArgumentException(
						subject + " has " + bytes.length + " bytes of JSON, but the limit is " + MAX_BYTES
								+ ". Store the data in a table, and publish its key.");
			}
			String json = new String(bytes, StandardCharsets.UTF_8);
			Field changed = new DeepEquality().firstDifference(event, read(json, event.getClass()));
			if (changed != null) {
				throw new IllegalArgumentException(subject + " would arrive with another value in '" + changed.getName()
						+ "', because JSON does not keep all of it. Use exact types in place of Object, and records in place of other"
						+ " classes, or leave it out with @JsonIgnore.");
			}
			return json;
		}
		catch (JacksonException ex) {
			throw new IllegalArgumentException(subject
					+ " can't be written as JSON and read back. Give it plain values, records and collections of them: "
					+ ex.getOriginalMessage(), ex);
		}
	}

	Object read(String json, Class<?> type) {
		return Objects.requireNonNull(this.mapper.readValue(json, type), "The payload is null");
	}

	/**
	 * Refuses {@code @JsonTypeInfo(use = CLASS)}, by which a payload would load a class.
	 */
	@SuppressWarnings("serial")
	private static final class NoClassNames extends PolymorphicTypeValidator.Base {

		@Override
		public Validity validateBaseType(DatabindContext context, JavaType type) {
			return Validity.DENIED;
		}

	}

	/**
	 * Refuses values and keys that are classes, for the same reason.
	 */
	@SuppressWarnings("serial")
	private static final class NoClassValues extends ValueDeserializerModifier {

		@Override
		public ValueDeserializer<?> modifyDeserializer(DeserializationConfig config, BeanDescription.Supplier bean,
				ValueDeserializer<?> deserializer) {
			requireNoClass(bean.getType());
			return deserializer;
		}

		@Override
		public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type,
				KeyDeserializer deserializer) {
			requireNoClass(type);
			return deserializer;
		}

		private static void requireNoClass(JavaType type) {
			if (type.isTypeOrSubTypeOf(Type.class)) {
				throw new IllegalArgumentException("an event must not name a class");
			}
		}

	}

}
