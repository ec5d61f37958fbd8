package io.github.dqlite4j.hibernate.function;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.common.TemporalUnit;
import org.hibernate.query.spi.QueryEngine;
import org.hibernate.query.sqm.function.AbstractSqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SelfRenderingSqmFunction;
import org.hibernate.query.sqm.function.SqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.StandardArgumentsValidators;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.expression.SqmExtractUnit;
import org.hibernate.query.sqm.tree.expression.SqmLiteral;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL's {@code date_trunc('month', made)}, which becomes HQL's
 * {@code trunc(made, month)}, because only the mapping knows whether a column holds
 * instants. Other units are left to the driver. The arguments of {@code trunc} work too.
 */
final class DateTruncFunction extends AbstractSqmFunctionDescriptor {

	private static final Pattern UNITS = Pattern.compile("(?i)year|quarter|month|week|day|hour|minute|second");

	private final SqmFunctionDescriptor ofHql;

	private final SqmFunctionDescriptor ofDriver;

	DateTruncFunction(SqmFunctionRegistry registry) {
		super("date_trunc", StandardArgumentsValidators.between(1, 2));
		this.ofHql = Objects.requireNonNull(registry.findFunctionDescriptor("trunc"));
		this.ofDriver = Objects.requireNonNull(registry.findFunctionDescriptor("date_trunc"));
	}

	@Override
	protected <T> SelfRenderingSqmFunction<T> generateSqmFunctionExpression(List<? extends SqmTypedNode<?>> arguments,
			@Nullable ReturnableType<T> type, QueryEngine engine) {
		if (arguments.size() == 1 || arguments.get(1) instanceof SqmExtractUnit<?>) {
			return this.ofHql.generateSqmExpression(arguments, type, engine);
		}
		if (arguments.get(0) instanceof SqmLiteral<?> literal && literal.getLiteralValue() instanceof String name
				&& UNITS.matcher(name).matches()) {
			SqmExtractUnit<Integer> unit = new SqmExtractUnit<>(TemporalUnit.valueOf(name.toUpperCase(Locale.ROOT)),
					engine.getCriteriaBuilder().getIntegerType(), engine.getCriteriaBuilder());
			return this.ofHql.generateSqmExpression(List.of(arguments.get(1), unit), type, engine);
		}
		return this.ofDriver.generateSqmExpression(arguments, type, engine);
	}

}
