package io.github.dqlite4j.hibernate;

import java.sql.Blob;
import java.sql.CallableStatement;
import java.sql.Clob;
import java.sql.NClob;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import org.hibernate.HibernateException;
import org.hibernate.dialect.LobMergeStrategy;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.BasicBinder;
import org.hibernate.type.descriptor.jdbc.ClobJdbcType;

/**
 * A large text that is sent and read whole. A {@code Clob} can be written again after its
 * reader was closed, as happens in the second update of an entity.
 */
final class TextClobJdbcType extends ClobJdbcType {

	static final TextClobJdbcType INSTANCE = new TextClobJdbcType();

	/**
	 * Large objects can't be changed, so {@code merge} shares them. Hibernate's copy
	 * would share only the stream, and use it up.
	 */
	static final LobMergeStrategy SHARING = new LobMergeStrategy() {

		@Override
		public Blob mergeBlob(Blob original, Blob target, SharedSessionContractImplementor session) {
			return original;
		}

		@Override
		public Clob mergeClob(Clob original, Clob target, SharedSessionContractImplementor session) {
			return original;
		}

		@Override
		public NClob mergeNClob(NClob original, NClob target, SharedSessionContractImplementor session) {
			return original;
		}

	};

	private static final long serialVersionUID = 1L;

	private TextClobJdbcType() {
	}

	@Override
	public Class<?> getPreferredJavaTypeClass(WrapperOptions options) {
		return String.class;
	}

	@Override
	public <X> ValueExtractor<X> getExtractor(JavaType<X> javaType) {
		return MATERIALIZED.getExtractor(javaType);
	}

	@Override
	protected <X> BasicBinder<X> getClobBinder(JavaType<X> javaType) {
		return new BasicBinder<>(javaType, this) {

			@Override
			protected void doBind(PreparedStatement statement, X value, int index, WrapperOptions options)
					throws SQLException {
				statement.setString(index, text(javaType, value, options));
			}

			@Override
			protected void doBind(CallableStatement call, X value, String name, WrapperOptions options)
					throws SQLException {
				call.setString(name, text(javaType, value, options));
			}

		};
	}

	private static <X> String text(JavaType<X> javaType, X value, WrapperOptions options) throws SQLException {
		try {
			return javaType.unwrap(value, String.class, options);
		}
		catch (HibernateException ex) {
			// the reader can't be rewound, but the Clob may have kept its text
			if (value instanceof Clob clob) {
				String kept = clob.getSubString(1, Math.toIntExact(clob.length()));
				if (kept.length() == clob.length()) {
					return kept;
				}
			}
			throw ex;
		}
	}

}
