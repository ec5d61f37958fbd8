package io.github.dqlite4j.hibernate.internal;

import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.github.dqlite4j.hibernate.id.DqliteSequenceSupport;
import org.hibernate.SessionFactory;
import org.hibernate.SessionFactoryObserver;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.query.internal.ResultSetMappingResolutionContext;
import org.hibernate.query.named.NamedObjectRepository;
import org.hibernate.query.named.NamedResultSetMappingMemento;
import org.hibernate.query.results.ResultBuilder;
import org.hibernate.query.results.ResultBuilderInstantiationValued;
import org.hibernate.query.results.ResultSetMapping;
import org.hibernate.sql.results.graph.DomainResult;
import org.hibernate.sql.results.graph.DomainResultCreationState;
import org.hibernate.sql.results.jdbc.spi.JdbcValuesMetadata;
import org.hibernate.type.BasicType;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Lets a {@code @ConstructorResult} that was written for PostgreSQL find its constructor.
 * <p>
 * The keys of older tables have 64 bits whatever was declared, so a native query reads
 * them as a {@code Long}. A column gets a narrower class where all constructors ask for
 * it.
 */
public final class ConstructorResults implements Integrator {

	private static final Set<Class<?>> NARROWER = Set.of(Integer.class, Short.class);

	@Override
	public void integrate(Metadata metadata, BootstrapContext bootstrap, SessionFactoryImplementor factory) {
		if (metadata.getDatabase().getDialect().getSequenceSupport() == DqliteSequenceSupport.INSTANCE) {
			factory.addObserver(new Replacement());
		}
	}

	private record Replacement() implements SessionFactoryObserver {

		@Override
		public void sessionFactoryCreated(SessionFactory factory) {
			NamedObjectRepository named = factory.unwrap(SessionFactoryImplementor.class)
				.getQueryEngine()
				.getNamedObjectRepository();
			List<NamedResultSetMappingMemento> mappings = new ArrayList<>();
			named.visitResultSetMappingMementos(mappings::add);
			mappings
				.forEach((mapping) -> named.registerResultSetMappingMemento(mapping.getName(), new Mapping(mapping)));
		}

	}

	private record Mapping(NamedResultSetMappingMemento declared) implements NamedResultSetMappingMemento {

		@Override
		public String getName() {
			return this.declared.getName();
		}

		@Override
		public void resolve(ResultSetMapping target, Consumer<String> querySpaces,
				ResultSetMappingResolutionContext context) {
			ResultSetMapping resolved = ResultSetMapping.resolveResultSetMapping(getName(),
					context.getSessionFactory());
			this.declared.resolve(resolved, querySpaces, context);
			resolved.visitResultBuilders((index, result) -> target.addResultBuilder(
					(result instanceof ResultBuilderInstantiationValued) ? new Instantiation(result) : result));
			resolved.visitLegacyFetchBuilders(target::addLegacyFetchBuilder);
		}

	}

	private record Instantiation(ResultBuilder declared) implements ResultBuilderInstantiationValued {

		@Override
		public DomainResult<?> buildResult(JdbcValuesMetadata columns, int position, DomainResultCreationState state) {
			return this.declared.buildResult(new Arguments(columns, getJavaType()), position, state);
		}

		@Override
		public Class<?> getJavaType() {
			return this.declared.getJavaType();
		}

		@Override
		public ResultBuilder cacheKeyInstance() {
			return new Instantiation(this.declared.cacheKeyInstance());
		}

	}

	/**
	 * Hibernate looks each argument up by its name, in their order, and then asks for its
	 * type unless the mapping has one.
	 */
	private static final class Arguments implements JdbcValuesMetadata {

		private final JdbcValuesMetadata columns;

		private final Class<?> target;

		private int count;

		Arguments(JdbcValuesMetadata columns, Class<?> target) {
			this.columns = columns;
			this.target = target;
		}

		@Override
		public int getColumnCount() {
			return this.columns.getColumnCount();
		}

		@Override
		public int resolveColumnPosition(String name) {
			this.count++;
			return this.columns.resolveColumnPosition(name);
		}

		@Override
		public String resolveColumnName(int position) {
			return this.columns.resolveColumnName(position);
		}

		@Override
		@SuppressWarnings("unchecked")
		public <J> BasicType<J> resolveType(int position, @Nullable JavaType<J> explicit, TypeConfiguration types) {
			BasicType<J> usual = this.columns.resolveType(position, explicit, types);
			List<Class<?>> wanted = Stream.of(this.target.getDeclaredConstructors())
				.filter((constructor) -> this.count > 0 && constructor.getParameterCount() >= this.count)
				.<Class<?>>map((constructor) -> MethodType.methodType(constructor.getParameterTypes()[this.count - 1])
					.wrap()
					.returnType())
				.distinct()
				.toList();
			return (explicit == null && wanted.size() == 1 && NARROWER.contains(wanted.get(0))
					&& usual.getJavaType() == Long.class)
							? (BasicType<J>) Objects.requireNonNull(types.getBasicTypeForJavaType(wanted.get(0)))
							: usual;
		}

	}

}
