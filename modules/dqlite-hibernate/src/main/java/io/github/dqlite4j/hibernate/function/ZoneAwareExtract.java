package io.github.dqlite4j.hibernate.function;

import java.util.List;

import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.ExtractFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.common.TemporalUnit;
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
		if (TemporalKind.needsZone((Expression) arguments.get(1))) {
			new PatternRenderer(pattern(((ExtractUnit) arguments.get(0)).getUnit())).render(sqlAppender, arguments,
					walker);
		}
		else {
			super.render(sqlAppender, arguments, returnType, walker);
		}
	}

	private static String pattern(TemporalUnit unit) {
		return switch (unit) {
			case EPOCH -> TemporalSql.epochSecond(TemporalSql.utc("?2"));
			case TIMEZONE_HOUR -> "(" + TemporalSql.offset("?2") + "/3600)";
			case TIMEZONE_MINUTE -> "(" + TemporalSql.offset("?2") + "/60%60)";
			default -> TemporalExtraction.pattern(unit, TemporalSql.toLocal("?2"));
		};
	}

}
