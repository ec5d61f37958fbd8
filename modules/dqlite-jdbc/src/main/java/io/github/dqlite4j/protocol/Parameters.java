package io.github.dqlite4j.protocol;

import org.jspecify.annotations.Nullable;

/**
 * The parameter values of one execution, in order. A value is {@code null}, a
 * {@link Long}, a {@link Double}, a {@link String}, a {@code byte[]} or a {@link Boolean}
 * (stored as 1 or 0). The engine stores NaN as NULL.
 */
public final class Parameters {

	/**
	 * How many versions of a schema the mark of a request tells apart. New statistics
	 * raise the version by this number, and so keep its mark.
	 */
	public static final int SCHEMA_MARKS = 0x8000;

	/**
	 * No values.
	 */
	public static final Parameters NONE = new Parameters(new Object[0], -1);

	private static final int MAX_COUNT_OF_FIRST_FORM = 255;

	private final @Nullable Object[] values;

	private final int schemaVersion;

	private Parameters(@Nullable Object[] values, int schemaVersion) {
		this.values = values;
		this.schemaVersion = schemaVersion;
	}

	/**
	 * Create parameters from an array. It is not copied, and must not be changed before
	 * the request is written.
	 * @param values the values
	 * @return the parameters
	 */
	public static Parameters of(@Nullable Object... values) {
		return (values.length != 0) ? new Parameters(values, -1) : NONE;
	}

	/**
	 * Like {@link #of}, for an execution that the bundled engine refuses unless the
	 * schema has a certain version.
	 * @param schemaVersion the version, or -1 for any
	 * @param values the values
	 * @return the parameters
	 */
	public static Parameters forSchema(int schemaVersion, @Nullable Object[] values) {
		return (schemaVersion < 0) ? of(values) : new Parameters(values, schemaVersion);
	}

	/**
	 * Return the version that the schema must have.
	 * @return the version, or -1 for any
	 */
	public int schemaVersion() {
		return this.schemaVersion;
	}

	/**
	 * Return the number of values.
	 * @return the number
	 */
	public int count() {
		return this.values.length;
	}

	/**
	 * Return a value.
	 * @param index the index, starting at 0
	 * @return the value
	 */
	public @Nullable Object value(int index) {
		return this.values[index];
	}

	/**
	 * Return the total length of all texts and blobs.
	 * @return the number of characters and bytes
	 */
	public long length() {
		long sum = 0;
		for (Object value : this.values) {
			if (value instanceof String text) {
				sum += text.length();
			}
			else if (value instanceof byte[] bytes) {
				sum += bytes.length;
			}
		}
		return sum;
	}

	/**
	 * Return the version of the format that the values need. Version 0 has one byte for
	 * their number.
	 * @return 0 or 1
	 */
	public int schema() {
		return (this.values.length <= MAX_COUNT_OF_FIRST_FORM) ? 0 : 1;
	}

	void writeTo(FrameWriter writer) {
		if (this.schemaVersion >= 0) {
			writer.markSchema(this.schemaVersion);
		}
		if (this.values.length == 0) {
			return;
		}
		if (schema() == 0) {
			writer.putByte(this.values.length);
		}
		else {
			writer.putInt(this.values.length);
		}
		for (Object value : this.values) {
			writer.putByte(typeOf(value).code());
		}
		writer.pad();
		for (Object value : this.values) {
			write(writer, value);
		}
	}

	static ValueType typeOf(@Nullable Object value) {
		if (value == null) {
			return ValueType.NULL;
		}
		if (value instanceof Long) {
			return ValueType.INTEGER;
		}
		if (value instanceof String) {
			return ValueType.TEXT;
		}
		if (value instanceof Double) {
			return ValueType.FLOAT;
		}
		if (value instanceof byte[]) {
			return ValueType.BLOB;
		}
		if (value instanceof Boolean) {
			return ValueType.BOOLEAN;
		}
		throw new IllegalArgumentException("a " + value.getClass().getName() + " can't be sent as a parameter");
	}

	static void write(FrameWriter writer, @Nullable Object value) {
		if (value instanceof Long number) {
			writer.putLong(number);
		}
		else if (value instanceof String text) {
			writer.putText(text);
		}
		else if (value instanceof Double number) {
			writer.putDouble(number);
		}
		else if (value instanceof byte[] bytes) {
			writer.putBlob(bytes);
		}
		else {
			writer.putLong(Boolean.TRUE.equals(value) ? 1 : 0);
		}
	}

	@Override
	public String toString() {
		return this.values.length + " values";
	}

}
