package io.github.dqlite4j.protocol;

/**
 * The type of a value in the protocol. It can differ between the rows of a column.
 */
public enum ValueType {

	/**
	 * A signed 64-bit integer.
	 */
	INTEGER(1),

	/**
	 * An IEEE 754 double.
	 */
	FLOAT(2),

	/**
	 * UTF-8 text with a terminating NUL.
	 */
	TEXT(3),

	/**
	 * Bytes with a length.
	 */
	BLOB(4),

	/**
	 * No value.
	 */
	NULL(5),

	/**
	 * Seconds since 1970 in a column declared DATE, DATETIME or TIMESTAMP; never accepted
	 * as a parameter.
	 */
	UNIXTIME(9),

	/**
	 * Text of a column declared DATE, DATETIME or TIMESTAMP; the engine sends NULL as the
	 * empty text.
	 */
	ISO8601(10),

	/**
	 * 0 or 1 of a column declared BOOLEAN; the engine sends NULL as 0.
	 */
	BOOLEAN(11);

	private static final ValueType[] BY_CODE = new ValueType[16];

	static {
		for (ValueType type : values()) {
			BY_CODE[type.code] = type;
		}
	}

	private final int code;

	ValueType(int code) {
		this.code = code;
	}

	/**
	 * Return the code of this type in the protocol.
	 * @return a number of four bits
	 */
	public int code() {
		return this.code;
	}

	/**
	 * Return the type with a code.
	 * @param code a number of four bits
	 * @return the type
	 * @throws ProtocolException if the code is unknown
	 */
	static ValueType ofCode(int code) throws ProtocolException {
		ValueType type = BY_CODE[code];
		if (type == null) {
			throw new ProtocolException("a row has a value of the unknown type " + code);
		}
		return type;
	}

}
