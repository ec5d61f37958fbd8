package io.github.dqlite4j.hibernate.function;

import java.util.List;

import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.TimestampdiffFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.DurationUnit;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code timestampdiff}, which takes a local time beside an instant for one of the JVM's
 * time zone.
 */
final class ZoneAwareTimestampdiff extends TimestampdiffFunction {

	ZoneAwareTimestampdiff(Dialect dialect, TypeConfiguration typeConfiguration) {
		super(dialect, typeConfiguration);
	}

	@Override
	public void render(SqlAppender sqlAppender, List<? extends SqlAstNode> arguments, ReturnableType<?> returnType,
			SqlAstTranslator<?> walker) {
		Expression from = (Expression) arguments.get(1);
		Expression to = (Expression) arguments.get(2);
		if (arguments.get(0) instanceof DurationUnit unit
				&& (TemporalKind.isInstant(from) || TemporalKind.isInstant(to))) {
			new PatternRenderer(TemporalArithmetic.difference(unit.getUnit(), utc(from, "?2"), utc(to, "?3")))
				.render(sqlAppender, arguments, walker);
		}
		else {
			super.render(sqlAppender, arguments, returnType, walker);
		}
	}

	private static String utc(Expression value, String sql) {
		return TemporalKind.isInstant(value) ? TemporalSql.utc(sql) : TemporalSql.toInstant(sql);
	}

}
