package io.github.dqlite4j.hibernate.function;

import java.util.List;

import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.spi.QueryEngine;
import org.hibernate.query.sqm.function.AbstractSqmFunctionDescriptor;
import org.hibernate.query.sqm.function.SelfRenderingSqmFunction;
import org.hibernate.query.sqm.function.SqmFunctionRegistry;
import org.hibernate.query.sqm.produce.function.FunctionArgumentException;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a function behind HQL's syntax for arrays, such as {@code 'a' in tags}, whose
 * absence Hibernate does not check. A collection may be in a column of an array type or
 * of JSON. These need different SQL, and the mapping does not tell which it is.
 */
final class UnsupportedArrayFunction extends AbstractSqmFunctionDescriptor {

	private static final List<String> NAMES = List.of("array", "array_concat", "array_contains", "array_get",
			"array_includes", "array_intersects", "array_slice");

	private UnsupportedArrayFunction(String name) {
		super(name);
	}

	/**
	 * Register those that the application has not contributed.
	 */
	static void register(SqmFunctionRegistry registry) {
		for (String name : NAMES) {
			if (registry.findFunctionDescriptor(name) == null) {
				registry.register(name, new UnsupportedArrayFunction(name));
			}
		}
	}

	@Override
	protected <T> SelfRenderingSqmFunction<T> generateSqmFunctionExpression(List<? extends SqmTypedNode<?>> arguments,
			@Nullable ReturnableType<T> type, QueryEngine engine) {
		throw new FunctionArgumentException(
				"HQL's operations on arrays, here " + getName() + ", are not supported on dqlite. "
						+ "Use a native query, with :tag = any (tags) for a column of an array type, "
						+ "or jsonb_exists(tags, :tag) for texts in a column of JSON, as Hibernate creates it");
	}

}
