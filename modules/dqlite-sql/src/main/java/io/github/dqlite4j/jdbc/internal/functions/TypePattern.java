package io.github.dqlite4j.jdbc.internal.functions;

import java.util.Locale;
import java.util.UUID;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;

/**
 * A word in a {@link Signature}: a type under PostgreSQL's name, or a family of types.
 */
public enum TypePattern {

	BOOL(Kind.BOOLEAN), INT(SqlType.INTEGER), BIGINT(SqlType.BIGINT), NUMERIC(Kind.DECIMAL), FLOAT(Kind.DOUBLE),

	TEXT(Kind.TEXT), UUID(Kind.UUID), JSON(Kind.JSON), BYTEA(Kind.BYTEA),

	DATE(Kind.DATE), TIME(Kind.TIME), TIMESTAMP(Kind.TIMESTAMP), TIMESTAMPTZ(Kind.INSTANT), INTERVAL(Kind.INTERVAL),

	/** Any value. As a result, one whose type depends on the values. */
	ANY(Kind.UNKNOWN),

	/** Values that have a common type. As a result, that type. */
	SAME(Kind.UNKNOWN),

	/** Like {@link #SAME}, but only numbers. */
	NUMBER(Kind.DOUBLE),

	/** Like {@link #SAME}, but only integers. */
	WHOLE(Kind.INTEGER),

	/** An array whose elements count as {@link #SAME}. */
	ARRAY(Kind.ARRAY),

	/** As a result, the type of the first operand. */
	FIRST(Kind.UNKNOWN);

	/** An operand that can't stand for a pattern. */
	static final int NO_FIT = -1;

	private static final int CONVERTED = 0;

	private static final int PREFERRED = 1;

	private static final int EXACT = 4;

	private final SqlType type;

	TypePattern(Kind kind) {
		this(SqlType.of(kind));
	}

	TypePattern(SqlType type) {
		this.type = type;
	}

	static TypePattern named(String word) {
		return valueOf(word.toUpperCase(Locale.ROOT));
	}

	/**
	 * Return the type, or the widest one of a family.
	 */
	public SqlType type() {
		return this.type;
	}

	/**
	 * Return how well an operand fits. As in PostgreSQL, numbers and dates widen by
	 * themselves, and a literal prefers to be a text.
	 */
	int score(Operand operand) {
		Kind wanted = this.type.kind();
		Kind given = operand.kind();
		if (wanted == Kind.UNKNOWN || given == Kind.UNKNOWN) {
			return CONVERTED;
		}
		if (operand.isUntyped()) {
			return (this == TEXT) ? PREFERRED : operand.adaptsTo(wanted) ? CONVERTED : NO_FIT;
		}
		if (given == wanted || this == NUMBER && given.isNumber()) {
			return (this == INT && operand.type().size() == Long.SIZE) ? NO_FIT : EXACT;
		}
		return (CommonType.wider(given, wanted) == wanted) ? CONVERTED : NO_FIT;
	}

}
