package io.github.dqlite4j.hibernate.internal;

import java.sql.Array;
import java.sql.CallableStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.LocalTime;

import org.hibernate.dialect.Dialect;
import org.hibernate.tool.schema.extract.spi.ColumnTypeInformation;
import org.hibernate.type.BasicType;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.BasicPluralJavaType;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.BasicExtractor;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcTypeConstructor;
import org.hibernate.type.descriptor.jdbc.JsonArrayJdbcType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * A collection of basic values, in a column of JSON or of an array type. Both take the
 * JSON that Hibernate writes, but an array is read as one.
 */
public final class ArrayColumnJdbcType extends JsonArrayJdbcType {

	private static final long serialVersionUID = 1L;

	private ArrayColumnJdbcType(JdbcType element) {
		super(element);
	}

	@Override
	public <X> ValueExtractor<X> getExtractor(JavaType<X> javaType) {
		return new BasicExtractor<>(javaType, this) {

			@Override
			protected @Nullable X doExtract(ResultSet rows, int index, WrapperOptions options) throws SQLException {
				String text = rows.getString(index);
				if (text == null || !text.startsWith("{") || !(rows.getObject(index) instanceof Array array)) {
					return fromString(text, javaType, options);
				}
				// Timestamp lacks the times that a zone skips, and Time lacks
				// microseconds
				Class<?> element = ((BasicPluralJavaType<?>) javaType).getElementJavaType().getJavaTypeClass();
				return javaType.wrap(
						(element == LocalDateTime.class) ? rows.getObject(index, LocalDateTime[].class)
								: (element == LocalTime.class) ? rows.getObject(index, LocalTime[].class) : array,
						options);
			}

			@Override
			protected @Nullable X doExtract(CallableStatement call, int index, WrapperOptions options)
					throws SQLException {
				return fromString(call.getString(index), javaType, options);
			}

			@Override
			protected @Nullable X doExtract(CallableStatement call, String name, WrapperOptions options)
					throws SQLException {
				return fromString(call.getString(name), javaType, options);
			}

		};
	}

	/**
	 * Creates this type for each collection.
	 */
	public static final class Constructor implements JdbcTypeConstructor {

		@Override
		public JdbcType resolveType(TypeConfiguration types, Dialect dialect, BasicType<?> element,
				ColumnTypeInformation column) {
			return new ArrayColumnJdbcType(element.getJdbcType());
		}

		@Override
		public JdbcType resolveType(TypeConfiguration types, Dialect dialect, JdbcType element,
				ColumnTypeInformation column) {
			return new ArrayColumnJdbcType(element);
		}

		@Override
		public int getDefaultSqlTypeCode() {
			return SqlTypes.JSON_ARRAY;
		}

	}

}
