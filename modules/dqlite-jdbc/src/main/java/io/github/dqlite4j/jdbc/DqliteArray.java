package io.github.dqlite4j.jdbc;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.ArrayText;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.internal.schema.EnumArrayColumn;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.type.ParameterConverter;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.jdbc.type.TemporalText;
import org.jspecify.annotations.Nullable;

/**
 * An array of one dimension. It holds its elements, so it outlives its result.
 */
final class DqliteArray implements Array {

	private final ElementType type;

	/**
	 * The elements as they are stored.
	 */
	private final List<@Nullable String> elements;

	/**
	 * Create an array from a text in either spelling.
	 */
	DqliteArray(ArrayType type, Object text) throws SQLException {
		this.type = type.element();
		this.elements = ArrayText.parse(type.unlimited().stored(text, "the array"));
	}

	/**
	 * Create an array from one of Java.
	 */
	static DqliteArray of(ArrayType type, Object values) throws SQLException {
		return new DqliteArray(type, literal(values, type.element() == ElementType.TIMESTAMPTZ));
	}

	/**
	 * Return whether a parameter is an array. Bytes are not.
	 */
	static boolean isArray(@Nullable Object value) {
		return value instanceof Array || value != null && value.getClass().isArray() && !(value instanceof byte[])
				&& ElementType.of(value.getClass().getComponentType()) != null;
	}

	/**
	 * Return an array of JDBC or of Java as a parameter. It gets the type of what it is
	 * stored in or compared with.
	 */
	static TypedText parameter(Object value) throws SQLException {
		if (value instanceof DqliteArray own) {
			return TypedText.array(own.elements);
		}
		return literal((value instanceof Array other) ? other.getArray() : value, false);
	}

	private static TypedText literal(Object values, boolean instants) throws SQLException {
		List<@Nullable String> texts = new ArrayList<>();
		for (int i = 0; i < java.lang.reflect.Array.getLength(values); i++) {
			Object value = java.lang.reflect.Array.get(values, i);
			if (value instanceof byte[]) {
				throw SqlExceptions.unsupported("An array of byte arrays");
			}
			if (value != null && value.getClass().isArray()) {
				throw ArrayText.severalDimensions();
			}
			Object exact = (instants && value instanceof Timestamp time) ? time.toInstant() : value;
			boolean asItIs = value instanceof Boolean || value instanceof Float;
			texts.add(Objects.toString(asItIs ? value : ParameterConverter.convert(exact), null));
		}
		return TypedText.array(texts);
	}

	/**
	 * Return the elements as an array of a class.
	 */
	Object as(Class<?> component) throws SQLException {
		Class<?> wanted = (component == Object.class) ? this.type.javaType()
				: MethodType.methodType(component).wrap().returnType();
		Object values = java.lang.reflect.Array.newInstance(component, this.elements.size());
		for (int i = 0; i < this.elements.size(); i++) {
			String element = this.elements.get(i);
			if (element == null && component.isPrimitive()) {
				throw SqlExceptions.data("The array has a NULL: read it as " + wanted.getSimpleName() + "[]",
						SqlState.NULL_VALUE_NO_INDICATOR_PARAMETER);
			}
			java.lang.reflect.Array.set(values, i, (element != null) ? read(element, wanted) : null);
		}
		return values;
	}

	private Object read(String element, Class<?> wanted) throws SQLException {
		if (wanted == String.class) {
			return shown(element);
		}
		Kind kind = kind(this.type);
		ElementType target = ElementType.of(wanted);
		boolean numbers = Number.class.isAssignableFrom(wanted) && Number.class.isAssignableFrom(this.type.javaType());
		if (target == null || !numbers && kind(target) != kind && !(hasDay(kind) && hasDay(kind(target)))) {
			throw SqlExceptions
				.unsupported("Reading an array of " + this.type.typeName() + " as " + wanted.getName() + "[]");
		}
		try {
			return switch (target) {
				case BOOL -> Boolean.valueOf(element);
				case INT2 -> new BigDecimal(element).shortValueExact();
				case INT4 -> new BigDecimal(element).intValueExact();
				case INT8 -> new BigDecimal(element).longValueExact();
				case FLOAT4 -> Float.valueOf(element);
				case FLOAT8 -> Double.valueOf(element);
				case NUMERIC -> new BigDecimal(element);
				case UUID -> UUID.fromString(element);
				case TIME -> (wanted == LocalTime.class) ? LocalTime.parse(element) : TypedValues.time(
						LocalDate.EPOCH.atTime(LocalTime.parse(element)).atZone(ZoneId.systemDefault()).toInstant(),
						null);
				default -> time(element, wanted);
			};
		}
		catch (ArithmeticException ex) {
			throw SqlExceptions.data("The element " + element + " is no " + wanted.getSimpleName()
					+ ": read the array as " + this.type.javaType().getSimpleName() + "[]",
					SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
		}
	}

	private static Kind kind(ElementType type) {
		return new ArrayType(type, "").elements().kind();
	}

	private static boolean hasDay(Kind kind) {
		return kind.isTemporal() && kind != Kind.TIME;
	}

	private Object time(String element, Class<?> wanted) {
		TemporalText.Parts parts = TemporalText.parse(element);
		boolean zoned = this.type == ElementType.TIMESTAMPTZ;
		Instant instant = zoned ? parts.offsetDateTime().toInstant() : Timestamp.valueOf(parts.dateTime()).toInstant();
		LocalDateTime local = zoned ? LocalDateTime.ofInstant(instant, ZoneId.systemDefault()) : parts.dateTime();
		return Objects.requireNonNull(Map.<Class<?>, Object>of(Timestamp.class, Timestamp.from(instant), Instant.class,
				instant, OffsetDateTime.class, instant.atOffset(ZoneOffset.UTC), ZonedDateTime.class,
				instant.atZone(ZoneOffset.UTC), LocalDateTime.class, local, LocalDate.class, local.toLocalDate(),
				Date.class, Date.valueOf(local.toLocalDate()))
			.get(wanted));
	}

	private String shown(String element) {
		return switch (this.type) {
			case BOOL -> element.substring(0, 1);
			case TIME, TIMESTAMP -> TimeValue.withoutZeros(element);
			case TIMESTAMPTZ -> {
				ZonedDateTime time = TemporalText.parse(element)
					.offsetDateTime()
					.atZoneSameInstant(ZoneId.systemDefault());
				yield TimeValue.withoutZeros(TemporalText.of(time.toLocalDateTime()))
						+ time.getOffset().getId().replace("Z", "+00").replaceFirst(":00$", "");
			}
			default -> element;
		};
	}

	/**
	 * Return the array of a type. The labels of an enum are bound as texts.
	 */
	static ArrayType type(Connection connection, String element) throws SQLException {
		String name = EnumArrayColumn.elementName(element);
		if (name == null) {
			return ArrayType.written(element);
		}
		try (PreparedStatement query = connection.prepareStatement(
				"SELECT 1 FROM pg_type t JOIN pg_enum e ON e.enumtypid = t.oid WHERE lower(t.typname) = lower(?)")) {
			query.setString(1, name);
			return ArrayType.written(query.executeQuery().next() ? "text" : element);
		}
	}

	@Override
	public String getBaseTypeName() {
		return this.type.typeName();
	}

	@Override
	public int getBaseType() {
		return this.type.jdbcType();
	}

	@Override
	public Object getArray() throws SQLException {
		return as(this.type.javaType());
	}

	@Override
	public Object getArray(@Nullable Map<String, Class<?>> map) throws SQLException {
		return getArray(1, this.elements.size(), map);
	}

	@Override
	public Object getArray(long index, int count) throws SQLException {
		if (index < 1 || count < 0 || index - 1 > this.elements.size() - count) {
			throw SqlExceptions.data("There are no " + count + " elements from " + index + ": the array has "
					+ this.elements.size() + ", and the first is 1", SqlState.ARRAY_SUBSCRIPT_ERROR);
		}
		return Arrays.copyOfRange((Object[]) getArray(), (int) index - 1, (int) index - 1 + count);
	}

	@Override
	public Object getArray(long index, int count, @Nullable Map<String, Class<?>> map) throws SQLException {
		if (map != null && !map.isEmpty()) {
			throw SqlExceptions.unsupported("getArray with a type map");
		}
		return getArray(index, count);
	}

	@Override
	public ResultSet getResultSet() throws SQLException {
		throw SqlExceptions.unsupported("Array.getResultSet (call getArray)");
	}

	@Override
	public ResultSet getResultSet(@Nullable Map<String, Class<?>> map) throws SQLException {
		return getResultSet();
	}

	@Override
	public ResultSet getResultSet(long index, int count) throws SQLException {
		return getResultSet();
	}

	@Override
	public ResultSet getResultSet(long index, int count, @Nullable Map<String, Class<?>> map) throws SQLException {
		return getResultSet();
	}

	@Override
	public void free() {
		// it holds nothing but memory
	}

	@Override
	public String toString() {
		List<@Nullable String> texts = new ArrayList<>();
		for (String element : this.elements) {
			texts.add((element != null) ? shown(element) : null);
		}
		return ArrayText.literal(texts);
	}

}
