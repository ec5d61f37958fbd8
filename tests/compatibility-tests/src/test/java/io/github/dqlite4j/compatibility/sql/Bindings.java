package io.github.dqlite4j.compatibility.sql;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Writes a parameter as a text, such as {@code Long:7}, and binds it again. The class of
 * the value is kept, but not the setter. Streams, LOBs and the tests' own classes become
 * NULL.
 */
final class Bindings {

	private static final Map<String, Function<String, Object>> PARSERS = Map.of("String", (text) -> text, "Integer",
			Integer::valueOf, "Long", Long::valueOf, "Boolean", Boolean::valueOf, "BigDecimal", BigDecimal::new, "UUID",
			UUID::fromString, "Instant", Instant::parse, "LocalDate", LocalDate::parse, "LocalDateTime",
			LocalDateTime::parse, "OffsetDateTime", OffsetDateTime::parse);

	private Bindings() {
	}

	static String write(@Nullable Object value) {
		try {
			if (value instanceof Array array) {
				return "Array:" + array.getBaseTypeName() + ":" + serialize(array.getArray());
			}
			if (!(value instanceof Serializable) || !value.getClass().getPackageName().startsWith("java.")) {
				return "null:";
			}
			String type = value.getClass().getSimpleName();
			return PARSERS.containsKey(type) ? type + ":" + value : (value instanceof Timestamp time)
					? "Timestamp:" + time.toLocalDateTime()
					: (value instanceof Date date) ? "Date:" + date.toLocalDate() : "Serialized:" + serialize(value);
		}
		catch (IOException | SQLException ex) {
			return "null:";
		}
	}

	static void bind(PreparedStatement statement, int index, String binding) throws SQLException {
		String[] parts = binding.split(":", 2);
		statement.setObject(index, switch (parts[0]) {
			case "null" -> null;
			case "Timestamp" -> Timestamp.valueOf(LocalDateTime.parse(parts[1]));
			case "Date" -> Date.valueOf(LocalDate.parse(parts[1]));
			case "Serialized" -> deserialize(parts[1]);
			case "Array" -> {
				String[] array = parts[1].split(":", 2);
				yield statement.getConnection().createArrayOf(array[0], (Object[]) deserialize(array[1]));
			}
			default -> PARSERS.get(parts[0]).apply(parts[1]);
		});
	}

	private static String serialize(Object value) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
			out.writeObject(value);
		}
		return Base64.getEncoder().encodeToString(bytes.toByteArray());
	}

	private static Object deserialize(String text) throws SQLException {
		try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text)))) {
			return in.readObject();
		}
		catch (IOException | ClassNotFoundException ex) {
			throw new SQLException("The recorded parameter can't be read", ex);
		}
	}

}
