package io.github.dqlite4j.hibernate.function;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction.Trait;
import io.github.dqlite4j.jdbc.internal.functions.TypePattern;
import io.github.dqlite4j.jdbc.internal.translation.calls.DialectCalls;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.spi.QueryEngine;
import org.hibernate.query.sqm.SqmBindableType;
import org.hibernate.query.sqm.function.FunctionKind;
import org.hibernate.query.sqm.function.NamedSqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SelfRenderingSqmFunction;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.sql.ast.SqlAstNodeRenderingMode;
import org.jspecify.annotations.Nullable;

/**
 * A function that HQL passes on as it is written. The driver checks its arguments.
 */
final class DriverFunction extends NamedSqmFunctionDescriptor {

	DriverFunction(String name, SqlFunction function, SignatureTypeResolver result) {
		super(name, true, null, result, null, name, kind(function), null, SqlAstNodeRenderingMode.DEFAULT);
	}

	/**
	 * Return whether a function can have a type. Those that only SQLite has return what
	 * their values decide. An aggregate must not depend on the order of its rows, because
	 * Hibernate silently drops {@code within group (order by x)} from one that it knows.
	 */
	static boolean canType(String name, SqlFunction function) {
		if (function.is(Trait.AGGREGATE)) {
			return function.signatures()
				.stream()
				.allMatch((form) -> form.result() == TypePattern.BOOL || form.result() == TypePattern.WHOLE);
		}
		return !function.is(Trait.SQLITE) && (!function.is(Trait.EXTENSION) || DialectCalls.names().contains(name));
	}

	private static FunctionKind kind(SqlFunction function) {
		if (function.is(Trait.WINDOW)) {
			return FunctionKind.WINDOW;
		}
		return function.is(Trait.AGGREGATE) ? FunctionKind.AGGREGATE : FunctionKind.NORMAL;
	}

	@Override
	protected <T> SelfRenderingSqmFunction<T> generateSqmFunctionExpression(List<? extends SqmTypedNode<?>> arguments,
			@Nullable ReturnableType<T> named, QueryEngine engine) {
		return (getFunctionKind() != FunctionKind.NORMAL)
				? super.generateSqmFunctionExpression(arguments, named, engine)
				: new Call<>(this, arguments, named, engine);
	}

	/**
	 * A call that shows the class of its result to a constructor.
	 */
	private static final class Call<T> extends SelfRenderingSqmFunction<T> {

		private static final long serialVersionUID = 1L;

		Call(DriverFunction function, List<? extends SqmTypedNode<?>> arguments, @Nullable ReturnableType<T> named,
				QueryEngine engine) {
			super(function, function, arguments, named, null, function.getReturnTypeResolver(),
					engine.getCriteriaBuilder(), function.getName());
		}

		@Override
		@SuppressWarnings("unchecked")
		public @Nullable SqmBindableType<T> getExpressible() {
			SqmBindableType<T> type = getNodeType();
			return (type instanceof OperandType operand) ? (SqmBindableType<T>) OperandType.ofCall(operand.result())
					: type;
		}

	}

}
