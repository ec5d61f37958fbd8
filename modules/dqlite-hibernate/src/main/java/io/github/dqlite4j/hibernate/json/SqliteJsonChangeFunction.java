package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.function.AbstractSqmSelfRenderingFunctionDescriptor;
import org.hibernate.query.sqm.produce.function.StandardArgumentsValidators;
import org.hibernate.query.sqm.produce.function.StandardFunctionReturnTypeResolvers;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * A function such as {@code json_set(document, path, value)}. It converts the value, of
 * which SQLite would store {@code true} as 1, and a document as a text.
 */
final class SqliteJsonChangeFunction extends AbstractSqmSelfRenderingFunctionDescriptor {

	private final String pattern;

	SqliteJsonChangeFunction(String name, String pattern, TypeConfiguration types) {
		super(name, StandardArgumentsValidators.exactly(3), StandardFunctionReturnTypeResolvers
			.invariant(types.getBasicTypeRegistry().resolve(String.class, SqlTypes.JSON)), null);
		this.pattern = JsonArguments.asJsonb(pattern);
	}

	@Override
	public void render(SqlAppender sql, List<? extends SqlAstNode> arguments, ReturnableType<?> type,
			SqlAstTranslator<?> walker) {
		String value = JsonComponents.write("?3", JsonArguments.typeCode(arguments.get(2)));
		new PatternRenderer(this.pattern.replace("?3", value)).render(sql, arguments, walker);
	}

}
