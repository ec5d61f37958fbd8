package io.github.dqlite4j.hibernate.function;

import java.util.List;

import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.ExtractFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.ExtractUnit;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code extract}, which returns the fields of an instant in the JVM's time zone.
 */
// a method of the superclass returns a raw type
@SuppressWarnings("unchecked")
final class ZoneAwareExtract extends ExtractFunction {

	ZoneAwareExtract(Dialect dialect, TypeConfiguration typeConfiguration) {
		super(dialect, typeConfiguration);
	}

	@Override
	public void render(SqlAppender sqlAppender, List<? extends SqlAstNode> arguments, ReturnableType<?> returnType,
			SqlAstTranslator<?> walker) {
		new PatternRenderer(TemporalExtraction.pattern(((ExtractUnit) arguments.get(0)).getUnit(),
				TemporalKind.typed((Expression) arguments.get(1), "?2")))
			.render(sqlAppender, arguments, walker);
	}

}
