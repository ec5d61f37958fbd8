package io.github.dqlite4j.hibernate;

import java.util.Locale;
import java.util.UUID;

import io.github.dqlite4j.hibernate.internal.ArrayColumnJdbcType;
import io.github.dqlite4j.hibernate.internal.InetJdbcType;
import io.github.dqlite4j.hibernate.type.DecimalDdlType;
import io.github.dqlite4j.hibernate.type.DurationJdbcType;
import io.github.dqlite4j.hibernate.type.ExactDecimalJdbcType;
import io.github.dqlite4j.hibernate.type.TextDateJdbcType;
import io.github.dqlite4j.hibernate.type.TextInstantJdbcType;
import io.github.dqlite4j.hibernate.type.TextOffsetTimeJdbcType;
import io.github.dqlite4j.hibernate.type.TextTimeJdbcType;
import io.github.dqlite4j.hibernate.type.TextTimestampJdbcType;
import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import org.hibernate.boot.model.TypeContributions;
import org.hibernate.dialect.Dialect;
import org.hibernate.tool.schema.extract.spi.ColumnTypeInformation;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.jdbc.BlobJdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.JsonJdbcType;
import org.hibernate.type.descriptor.jdbc.UUIDJdbcType;
import org.hibernate.type.descriptor.jdbc.VarcharJdbcType;
import org.hibernate.type.descriptor.jdbc.spi.JdbcTypeRegistry;
import org.hibernate.type.descriptor.sql.internal.DdlTypeImpl;
import org.hibernate.type.descriptor.sql.spi.DdlTypeRegistry;

/**
 * Registers the types that differ from Hibernate's standard ones.
 */
final class DqliteTypes {

	private DqliteTypes() {
	}

	static void registerJdbcTypes(TypeContributions contributions) {
		JdbcTypeRegistry registry = contributions.getTypeConfiguration().getJdbcTypeRegistry();
		registry.addDescriptor(TextDateJdbcType.INSTANCE);
		registry.addDescriptor(TextTimeJdbcType.INSTANCE);
		registry.addDescriptor(TextTimestampJdbcType.INSTANCE);
		registry.addDescriptor(TextInstantJdbcType.INSTANCE);
		registry.addDescriptor(TextOffsetTimeJdbcType.INSTANCE);
		registry.addDescriptor(DurationJdbcType.INSTANCE);
		registry.addDescriptor(SqlTypes.INTERVAL_SECOND, DurationJdbcType.INSTANCE);
		registry.addDescriptor(SqlTypes.INET, InetJdbcType.INSTANCE);
		registry.addDescriptor(new ExactDecimalJdbcType(SqlTypes.NUMERIC));
		registry.addDescriptor(new ExactDecimalJdbcType(SqlTypes.DECIMAL));
		registry.addDescriptor(UUIDJdbcType.INSTANCE);
		// rows are sent completely, so locators have no advantage
		registry.addDescriptor(BlobJdbcType.MATERIALIZED);
		registry.addDescriptor(TextClobJdbcType.INSTANCE);
		registry.addDescriptor(SqlTypes.NCLOB, TextClobJdbcType.INSTANCE);
		registry.addDescriptor(SqlTypes.MATERIALIZED_NCLOB, TextClobJdbcType.INSTANCE);
		// an enum of CREATE TYPE is a text
		registry.addDescriptor(SqlTypes.NAMED_ENUM, VarcharJdbcType.INSTANCE);
		registry.addDescriptor(JsonJdbcType.INSTANCE);
		registry.addTypeConstructor(new ArrayColumnJdbcType.Constructor());
	}

	static void registerColumnTypes(TypeContributions contributions, Dialect dialect) {
		DdlTypeRegistry registry = contributions.getTypeConfiguration().getDdlTypeRegistry();
		registry.addDescriptor(new DecimalDdlType(SqlTypes.NUMERIC, dialect));
		registry.addDescriptor(new DecimalDdlType(SqlTypes.DECIMAL, dialect));
		registry.addDescriptor(new TimestampDdlType(SqlTypes.TIMESTAMP, dialect));
		registry.addDescriptor(new TimestampDdlType(SqlTypes.TIMESTAMP_UTC, dialect));
		registry.addDescriptor(new TimestampDdlType(SqlTypes.TIMESTAMP_WITH_TIMEZONE, dialect));
		registry.addDescriptor(text(SqlTypes.UUID, ColumnTypes.UUID, dialect));
		registry.addDescriptor(new DdlTypeImpl(SqlTypes.INET, "inet", dialect));
		registry.addDescriptor(text(SqlTypes.NAMED_ENUM, ColumnTypes.TEXT, dialect));
		registry.addDescriptor(text(SqlTypes.JSON, ColumnTypes.JSON, dialect));
		registry.addDescriptor(text(SqlTypes.JSON_ARRAY, ColumnTypes.JSON, dialect));
	}

	/**
	 * Return the type of an array column, which has a name such as {@code _int4}.
	 */
	static JdbcType array(String name, JdbcTypeRegistry registry) {
		ElementType element = ElementType.valueOf(name.substring(1).toUpperCase(Locale.ROOT));
		int code = switch (element) {
			case BOOL -> SqlTypes.BOOLEAN;
			case UUID -> SqlTypes.UUID;
			case TIMESTAMPTZ -> SqlTypes.TIMESTAMP_UTC;
			default -> element.jdbcType();
		};
		return registry.resolveTypeConstructorDescriptor(SqlTypes.JSON_ARRAY, registry.getDescriptor(code),
				ColumnTypeInformation.EMPTY);
	}

	private static DdlTypeImpl text(int typeCode, String name, Dialect dialect) {
		return new DdlTypeImpl(typeCode, name, ColumnTypes.TEXT, dialect);
	}

}
