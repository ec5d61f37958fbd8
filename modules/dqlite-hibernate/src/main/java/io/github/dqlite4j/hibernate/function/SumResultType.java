package io.github.dqlite4j.hibernate.function;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.Supplier;

import org.hibernate.metamodel.mapping.BasicValuedMapping;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.produce.function.FunctionReturnTypeResolver;
import org.hibernate.query.sqm.sql.SqmToSqlAstConverter;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Makes {@code sum(date_part('hour', made))} a {@code BigDecimal}. Applications from
 * PostgreSQL expect that, because Hibernate does not know the argument's type there.
 *
 * @param standard the rule for other arguments
 */
record SumResultType(FunctionReturnTypeResolver standard) implements FunctionReturnTypeResolver {

	@Override
	public @Nullable ReturnableType<?> resolveFunctionReturnType(@Nullable ReturnableType<?> named,
			@Nullable SqmToSqlAstConverter converter, List<? extends SqmTypedNode<?>> arguments,
			TypeConfiguration types) {
		return (named == null && OperandType.resultBehind(arguments.get(0)) != null)
				? types.getBasicTypeForJavaType(BigDecimal.class)
				: this.standard.resolveFunctionReturnType(named, converter, arguments, types);
	}

	@Override
	public BasicValuedMapping resolveFunctionReturnType(Supplier<BasicValuedMapping> named,
			List<? extends SqlAstNode> arguments) {
		return this.standard.resolveFunctionReturnType(named, arguments);
	}

}
