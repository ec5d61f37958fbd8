package io.github.dqlite4j.hibernate.internal;

import java.util.List;
import java.util.stream.Stream;

import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.function.AbstractSqmSelfRenderingFunctionDescriptor;
import org.hibernate.query.sqm.function.FunctionKind;
import org.hibernate.query.sqm.produce.function.ArgumentTypesValidator;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardArgumentsValidators;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Distinct;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.hibernate.type.StandardBasicTypes;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Variance and standard deviation, from the count, the sum and the sum of squares. These
 * are exact decimals: the squares of 52.520001 and 52.520002 agree in so many digits that
 * doubles would lose their difference.
 */
public final class VarianceFunction extends AbstractSqmSelfRenderingFunctionDescriptor {

	/** A direct cast would keep only 15 digits of a double. */
	private static final String EXACT = "cast(cast(?1 as text) as numeric)";

	/** Follows each aggregate in the pattern, in the place of its filter and window. */
	private static final String CLAUSES = "#";

	private final List<PatternRenderer> parts;

	/**
	 * Create the function with a name such as {@code var_pop} or {@code stddev_samp}.
	 */
	public VarianceFunction(String name, TypeConfiguration types) {
		super(name, FunctionKind.AGGREGATE,
				new ArgumentTypesValidator(StandardArgumentsValidators.exactly(1), FunctionParameterType.NUMERIC),
				StandardFunctionReturnTypeResolvers
					.invariant(types.getBasicTypeRegistry().resolve(StandardBasicTypes.DOUBLE)),
				null);
		// abs is for other builds of the engine, whose rounding can make zero negative
		String pattern = "%s(abs(cast(count(?1)#*sum(%2$s*%2$s)#-sum(%2$s)#*sum(%2$s)# as double precision))/nullif(count(?1)#*(count(?1)#-%3$s),0))"
			.formatted(name.startsWith("stddev") ? "sqrt" : "", EXACT, name.endsWith("_pop") ? "0" : "1");
		this.parts = Stream.of(pattern.split(CLAUSES)).map(PatternRenderer::new).toList();
	}

	@Override
	public void render(SqlAppender sql, List<? extends SqlAstNode> arguments, ReturnableType<?> type,
			SqlAstTranslator<?> walker) {
		render(sql, arguments, null, type, walker);
	}

	@Override
	public void render(SqlAppender sql, List<? extends SqlAstNode> arguments, @Nullable Predicate filter,
			ReturnableType<?> type, SqlAstTranslator<?> walker) {
		renderAggregates(sql, arguments, filter, walker, () -> {
		});
	}

	/**
	 * Render the formula, with the filter and the window after each of its aggregates.
	 */
	public void renderAggregates(SqlAppender sql, List<? extends SqlAstNode> arguments, @Nullable Predicate filter,
			SqlAstTranslator<?> walker, Runnable window) {
		if (arguments.get(0) instanceof Distinct) {
			// the squares of 2 and -2 would count once, so this needs the driver's
			// function
			new PatternRenderer(getName() + "(?1)").render(sql, arguments, filter, walker);
			window.run();
			return;
		}
		int last = this.parts.size() - 1;
		for (PatternRenderer aggregate : this.parts.subList(0, last)) {
			aggregate.render(sql, arguments, filter, walker);
			window.run();
		}
		this.parts.get(last).render(sql, arguments, walker);
	}

}
