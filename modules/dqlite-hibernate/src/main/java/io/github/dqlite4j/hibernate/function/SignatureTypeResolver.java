package io.github.dqlite4j.hibernate.function;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

import io.github.dqlite4j.jdbc.internal.functions.Operand;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.hibernate.metamodel.mapping.BasicValuedMapping;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.SqmExpressible;
import org.hibernate.query.sqm.produce.function.FunctionReturnTypeResolver;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Gives a call in HQL the type that the driver's {@link Signatures} have for it, as the
 * class in which the driver returns its value. A type that the query names takes
 * precedence. Criteria queries always name one, and {@code function('f', x)} names
 * {@code Object}.
 *
 * @param name the name of the function, in upper case
 * @param function its entry
 */
record SignatureTypeResolver(String name, SqlFunction function) implements FunctionReturnTypeResolver {

	@Override
	public ReturnableType<?> resolveFunctionReturnType(@Nullable ReturnableType<?> named,
			@Nullable SqmToSqlAstConverter converter, List<? extends SqmTypedNode<?>> arguments,
			TypeConfiguration types) {
		if (named != null) {
			return named;
		}
		SqlType type = Signatures
			.call(this.name, arguments.stream().map((argument) -> Operand.of(sqlType(argument))).toList())
			.type();
		if (type.kind() == Kind.UNKNOWN) {
			type = this.function.usualResult();
		}
		return OperandType.ofCall(Objects.requireNonNull(types.getBasicTypeForJavaType(javaType(type))));
	}

	@Override
	public BasicValuedMapping resolveFunctionReturnType(Supplier<BasicValuedMapping> named,
			List<? extends SqlAstNode> arguments) {
		return named.get();
	}

	private static SqlType sqlType(SqmTypedNode<?> argument) {
		SqmExpressible<?> expressible = argument.getExpressible();
		if (expressible == null || !(expressible.getSqmType() instanceof JdbcMapping mapping)) {
			return SqlType.UNKNOWN;
		}
		JdbcMapping result = OperandType.resultBehind(argument);
		return switch (((result != null) ? result : mapping).getCastType()) {
			case STRING -> SqlType.of(Kind.TEXT);
			case BOOLEAN -> SqlType.of(Kind.BOOLEAN);
			case INTEGER -> SqlType.INTEGER;
			case LONG -> SqlType.BIGINT;
			case FLOAT, DOUBLE -> SqlType.of(Kind.DOUBLE);
			case FIXED -> SqlType.of(Kind.DECIMAL);
			case DATE -> SqlType.of(Kind.DATE);
			case TIME -> SqlType.of(Kind.TIME);
			case TIMESTAMP -> SqlType.of(Kind.TIMESTAMP);
			case OFFSET_TIMESTAMP, ZONE_TIMESTAMP -> SqlType.of(Kind.INSTANT);
			default -> mapping.getJdbcType().isBinary() ? SqlType.of(Kind.BYTEA) : SqlType.UNKNOWN;
		};
	}

	private static Class<?> javaType(SqlType type) {
		return switch (type.kind()) {
			case TEXT, JSON -> String.class;
			case BOOLEAN -> Boolean.class;
			case INTEGER -> (type.size() == Integer.SIZE) ? Integer.class : Long.class;
			case DECIMAL -> BigDecimal.class;
			case DOUBLE -> Double.class;
			case UUID -> UUID.class;
			case BYTEA -> byte[].class;
			case DATE -> LocalDate.class;
			case TIME -> LocalTime.class;
			case TIMESTAMP -> LocalDateTime.class;
			case INSTANT -> Instant.class;
			default -> Object.class;
		};
	}

}
