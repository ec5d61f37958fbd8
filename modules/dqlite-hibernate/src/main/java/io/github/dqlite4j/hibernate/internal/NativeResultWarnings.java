package io.github.dqlite4j.hibernate.internal;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Map;
import java.util.regex.Pattern;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.engine.spi.LoadQueryInfluencers;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.results.ResultSetMapping;
import org.hibernate.query.results.internal.ResultSetMappingImpl;
import org.hibernate.service.spi.ServiceContributor;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.results.jdbc.internal.JdbcValuesMappingProducerProviderInitiator;
import org.hibernate.sql.results.jdbc.internal.JdbcValuesMappingProducerProviderStandard;
import org.hibernate.sql.results.jdbc.internal.ResultSetAccess;
import org.hibernate.sql.results.jdbc.spi.JdbcValuesMapping;
import org.hibernate.sql.results.jdbc.spi.JdbcValuesMappingProducerProvider;
import org.hibernate.sql.results.jdbc.spi.JdbcValuesMetadata;
import org.hibernate.type.BasicType;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Warns when a native query chooses another class for a column than on PostgreSQL. The
 * dialect can't do that, because it gets the same type for a serial key as for
 * {@code count(*)}.
 */
public final class NativeResultWarnings implements ServiceContributor {

	private static final Pattern SINGLE_PRECISION = Pattern.compile("(?i)real|float4");

	@Override
	public void contribute(StandardServiceRegistryBuilder services) {
		services.addInitiator(new Initiator());
	}

	private static final class Initiator extends JdbcValuesMappingProducerProviderInitiator {

		@Override
		public JdbcValuesMappingProducerProvider initiateService(Map<String, Object> settings,
				ServiceRegistryImplementor registry) {
			return new Provider();
		}

	}

	private static final class Provider extends JdbcValuesMappingProducerProviderStandard {

		private static final long serialVersionUID = 1L;

		@Override
		public ResultSetMapping buildResultSetMapping(String name, boolean dynamic, SessionFactoryImplementor factory) {
			return (factory.getJdbcServices().getDialect().getSequenceSupport() == DqliteSequenceSupport.INSTANCE)
					? new Mapping(name, dynamic) : super.buildResultSetMapping(name, dynamic, factory);
		}

	}

	private static final class Mapping extends ResultSetMappingImpl {

		Mapping(String name, boolean dynamic) {
			super(name, dynamic);
		}

		@Override
		public JdbcValuesMapping resolve(JdbcValuesMetadata columns, LoadQueryInfluencers influencers,
				SessionFactoryImplementor factory) {
			return super.resolve((columns instanceof ResultSetAccess result) ? new Columns(result, factory) : columns,
					influencers, factory);
		}

		/**
		 * Hibernate 7.2 compares mappings by their class too, and caches its plans by
		 * plain copies.
		 */
		@Override
		public boolean equals(@Nullable Object other) {
			return cacheKeyInstance().equals((other instanceof Mapping mapping) ? mapping.cacheKeyInstance() : other);
		}

		@Override
		public int hashCode() {
			return super.hashCode();
		}

	}

	private record Columns(ResultSetAccess result, SessionFactoryImplementor factory) implements JdbcValuesMetadata {

		@Override
		public int getColumnCount() {
			return this.result.getColumnCount();
		}

		@Override
		public int resolveColumnPosition(String name) {
			return this.result.resolveColumnPosition(name);
		}

		@Override
		public String resolveColumnName(int position) {
			return this.result.resolveColumnName(position);
		}

		@Override
		public <J> BasicType<J> resolveType(int position, @Nullable JavaType<J> explicit, TypeConfiguration types) {
			try {
				ResultSetMetaData columns = this.result.getResultSet().getMetaData();
				if (explicit == null && !columns.getTableName(position).isEmpty()
						&& (columns.isAutoIncrement(position) || columns.getColumnType(position) == Types.BLOB
								|| SINGLE_PRECISION.matcher(columns.getColumnTypeName(position)).matches())) {
					Difference.NATIVE_CLASS
						.appliesTo(columns.getTableName(position) + "." + columns.getColumnName(position));
				}
			}
			catch (SQLException ex) {
				throw this.factory.getJdbcServices()
					.getSqlExceptionHelper()
					.convert(ex, "Could not read the type of a column");
			}
			return this.result.resolveType(position, explicit, types);
		}

	}

}
