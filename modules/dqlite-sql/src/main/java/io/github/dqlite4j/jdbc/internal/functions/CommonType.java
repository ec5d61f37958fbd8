package io.github.dqlite4j.jdbc.internal.functions;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.functions.Resolution.Match;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Finds the type to which several values are converted: {@code coalesce(qty, price, '0')}
 * is a decimal.
 */
final class CommonType {

	private CommonType() {
	}

	static Resolution of(List<Operand> operands) {
		SqlType common = null;
		boolean unknown = false;
		for (Operand operand : operands) {
			if (operand.kind() == Kind.UNKNOWN) {
				unknown = true;
			}
			else if (!operand.isUntyped()) {
				common = wider((common != null) ? common : operand.type(), operand.type());
				if (common == null) {
					return Resolution.of(SqlType.UNKNOWN, Match.NONE);
				}
			}
		}
		Kind untyped = Kind.NULL;
		for (Operand operand : operands) {
			if (operand.isUntyped() && operand.kind() == Kind.TEXT) {
				untyped = Kind.TEXT;
				if (common != null && !operand.adaptsTo(common.kind())) {
					return Resolution.of(SqlType.UNKNOWN, Match.NONE);
				}
			}
		}
		return unknown ? Resolution.of(SqlType.UNKNOWN, Match.UNKNOWN)
				: Resolution.of((common != null) ? common : SqlType.of(untyped), Match.POSTGRESQL);
	}

	private static @Nullable SqlType wider(SqlType first, SqlType second) {
		Kind kind = wider(first.kind(), second.kind());
		if (kind == Kind.INTEGER) {
			// the size of a parameter is not known
			return (Math.max(first.size(), second.size()) == Long.SIZE) ? SqlType.BIGINT
					: (Math.min(first.size(), second.size()) > 0) ? SqlType.INTEGER : SqlType.of(kind);
		}
		if (kind == Kind.ARRAY) {
			return (first.array() != null) ? first : second;
		}
		return (kind != null) ? SqlType.of(kind) : null;
	}

	/**
	 * Return the kind to which both are converted without a cast, or {@code null}. In
	 * each family, {@link Kind} lists the wider ones later.
	 */
	static @Nullable Kind wider(Kind first, Kind second) {
		Kind one = (first == Kind.MOMENT) ? Kind.TIMESTAMP : first;
		Kind other = (second == Kind.MOMENT) ? Kind.TIMESTAMP : second;
		return (widest(one) != widest(other)) ? null : (one.compareTo(other) > 0) ? one : other;
	}

	private static Kind widest(Kind kind) {
		return switch (kind) {
			case INTEGER, DECIMAL -> Kind.DOUBLE;
			case DATE, TIMESTAMP -> Kind.INSTANT;
			case BINARY -> Kind.BYTEA;
			default -> kind;
		};
	}

}
