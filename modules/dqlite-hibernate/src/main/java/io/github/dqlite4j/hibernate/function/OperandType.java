package io.github.dqlite4j.hibernate.function;

import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.query.sqm.SqmBindableType;
import org.hibernate.query.sqm.tree.domain.SqmDomainType;
import org.hibernate.type.BindingContext;
import org.hibernate.type.JavaObjectType;
import org.hibernate.type.QueryParameterJavaObjectType;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.ObjectJavaType;
import org.jspecify.annotations.Nullable;

/**
 * The type of a call as an operand, which leaves comparisons to the driver.
 * <p>
 * Hibernate's dialect for PostgreSQL knows few of that database's functions, and takes
 * the others for an {@code Object}. So applications bind a {@code LocalDateTime}, an
 * {@code Instant} or a {@code Date} in {@code :end < now()}, and compare such a call with
 * any other. With a plain type, the parameter would inherit it and refuse all other
 * classes.
 * <p>
 * This type therefore answers as that of the result where Hibernate checks arguments,
 * arithmetic, assignments and constructors. But it binds values as {@code Object} does,
 * and its superclass is the one that Hibernate compares with everything.
 */
final class OperandType extends QueryParameterJavaObjectType {

	private static final long serialVersionUID = 1L;

	// Hibernate's basic types are serializable
	@SuppressWarnings("serial")
	private final SqmBindableType<Object> result;

	private OperandType(SqmBindableType<Object> result) {
		this.result = result;
	}

	@SuppressWarnings("unchecked")
	static <T> SqmBindableType<T> of(SqmBindableType<T> result) {
		return (SqmBindableType<T>) new OperandType((SqmBindableType<Object>) result);
	}

	@Override
	public JavaType<Object> getExpressibleJavaType() {
		return this.result.getExpressibleJavaType();
	}

	@Override
	public JavaType<?> getRelationalJavaType() {
		return this.result.getRelationalJavaType();
	}

	@Override
	public @Nullable SqmDomainType<Object> getSqmType() {
		return this.result.getSqmType();
	}

	/**
	 * {@code now() + 1 day} inherits this type too, and must be a time in further
	 * arithmetic. The Java type stays {@code Object}, or a parameter would be converted.
	 */
	@Override
	public JdbcMapping getJdbcMapping() {
		return (this.result instanceof JdbcMapping mapping)
				? new JavaObjectType(mapping.getJdbcType(), ObjectJavaType.INSTANCE) : this;
	}

	@Override
	public Class<Object> getJavaType() {
		return Object.class;
	}

	@Override
	public SqmBindableType<Object> resolveExpressible(BindingContext context) {
		return JavaObjectType.INSTANCE;
	}

}
