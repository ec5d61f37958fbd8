package io.github.dqlite4j.hibernate.function;

import org.hibernate.internal.util.IndexedConsumer;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.SqlTypedMapping;
import org.hibernate.query.sqm.CastType;
import org.hibernate.query.sqm.SqmBindableType;
import org.hibernate.query.sqm.SqmExpressible;
import org.hibernate.query.sqm.produce.function.FunctionReturnTypeResolver;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.domain.SqmDomainType;
import org.hibernate.type.BasicType;
import org.hibernate.type.BindingContext;
import org.hibernate.type.JavaObjectType;
import org.hibernate.type.descriptor.ValueExtractor;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.ObjectJavaType;
import org.jspecify.annotations.Nullable;

/**
 * The type that a call passes on to what surrounds it: the SQL type of its result, with
 * {@code Object} as the class.
 * <p>
 * Hibernate checks comparisons, arguments and assignments by the SQL type. It converts
 * values by the class, which parameters, subqueries, CASE and {@code coalesce} inherit.
 * With the class of the result, {@code :end < (select now())} would refuse a
 * {@code LocalDateTime}, and {@code coalesce(strpos(a, b), 1.5)} would lose its fraction.
 * Both work on PostgreSQL, whose dialect takes these calls for an {@code Object}.
 */
final class OperandType extends JavaObjectType implements SqlTypedMapping {

	private static final long serialVersionUID = 1L;

	private final BasicType<?> result;

	private final OperandType inherited;

	private OperandType(BasicType<?> result, @Nullable OperandType inherited) {
		super(result.getJdbcType(), ObjectJavaType.INSTANCE);
		this.result = result;
		this.inherited = (inherited != null) ? inherited : this;
	}

	/**
	 * Return the type of the call itself, which names the class of the result for a
	 * constructor, but does not pass it on. {@code Boolean} is not named: Hibernate would
	 * take the call for a condition, and then assert that it passes that class on.
	 */
	static OperandType ofCall(BasicType<?> result) {
		OperandType inherited = new OperandType(result, null);
		return (result.getJavaType() == Boolean.class) ? inherited : new OperandType(result, inherited);
	}

	/**
	 * Return the plain type of the call from which a value has its type, if there is one.
	 */
	static @Nullable BasicType<?> resultBehind(SqmTypedNode<?> value) {
		SqmExpressible<?> type = value.getExpressible();
		return (type != null && type.getSqmType() instanceof OperandType operand) ? operand.result : null;
	}

	/**
	 * Return the type for a function that computes a time from a value. Its SQL gives a
	 * text, which only a plain type reads as a time.
	 */
	static FunctionReturnTypeResolver ofComputedTime(SqmTypedNode<?> value, FunctionReturnTypeResolver usual) {
		BasicType<?> result = resultBehind(value);
		return (result != null) ? StandardFunctionReturnTypeResolvers.invariant(result) : usual;
	}

	BasicType<?> result() {
		return this.result;
	}

	@Override
	@SuppressWarnings("unchecked")
	public JavaType<Object> getExpressibleJavaType() {
		return (this.inherited != this) ? (JavaType<Object>) this.result.getExpressibleJavaType()
				: ObjectJavaType.INSTANCE;
	}

	@Override
	public JavaType<?> getRelationalJavaType() {
		return ObjectJavaType.INSTANCE;
	}

	@Override
	public Class<Object> getJavaType() {
		return Object.class;
	}

	@Override
	public String getTypeName() {
		return Object.class.getName();
	}

	@Override
	public SqmDomainType<Object> getSqmType() {
		return this.inherited;
	}

	@Override
	public SqmBindableType<Object> resolveExpressible(BindingContext context) {
		return this.inherited;
	}

	@Override
	public JdbcMapping getSingleJdbcMapping() {
		return this.inherited;
	}

	/**
	 * Hide a time from arithmetic, or the parameter in {@code to_date(a, b) - :days}
	 * would count as a date. The column of a subquery in FROM also gets this mapping,
	 * because the type is a {@link SqlTypedMapping}.
	 */
	@Override
	public JdbcMapping getJdbcMapping() {
		return getJdbcType().isTemporal() ? JavaObjectType.INSTANCE : this.inherited;
	}

	@Override
	public int forEachJdbcType(IndexedConsumer<JdbcMapping> action) {
		action.accept(0, getJdbcMapping());
		return 1;
	}

	@Override
	public ValueExtractor<Object> getJdbcValueExtractor() {
		return JavaObjectType.INSTANCE.getJdbcValueExtractor();
	}

	/**
	 * Leave casts to the driver, which knows the type of all branches of a CASE.
	 */
	@Override
	public CastType getCastType() {
		return CastType.OTHER;
	}

	// Hibernate 7.2 requires it
	public @Nullable String getColumnDefinition() {
		return null;
	}

	@Override
	public @Nullable Long getLength() {
		return null;
	}

	@Override
	public @Nullable Integer getArrayLength() {
		return null;
	}

	@Override
	public @Nullable Integer getPrecision() {
		return null;
	}

	@Override
	public @Nullable Integer getScale() {
		return null;
	}

	@Override
	public @Nullable Integer getTemporalPrecision() {
		return null;
	}

}
