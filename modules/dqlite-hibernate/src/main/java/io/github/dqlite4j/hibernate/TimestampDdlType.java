package io.github.dqlite4j.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.jspecify.annotations.Nullable;

/**
 * The column type of timestamps. It has a precision, such as {@code timestamp(3)}, only
 * if the mapping asks for less than microseconds.
 */
final class TimestampDdlType extends DdlTypeImpl {

	private static final long serialVersionUID = 1L;

	private final int allDigits;

	TimestampDdlType(int typeCode, Dialect dialect) {
		super(typeCode, ColumnTypes.columnType(typeCode), ColumnTypes.castType(typeCode), dialect);
		this.allDigits = dialect.getDefaultTimestampPrecision();
	}

	@Override
	public String getTypeName(@Nullable Long size, @Nullable Integer precision, @Nullable Integer scale) {
		String name = ColumnTypes.columnType(getSqlTypeCode());
		return (precision == null || precision >= this.allDigits) ? name
				: name.replace(ColumnTypes.TIMESTAMP, ColumnTypes.TIMESTAMP + "(" + precision + ")");
	}

}
