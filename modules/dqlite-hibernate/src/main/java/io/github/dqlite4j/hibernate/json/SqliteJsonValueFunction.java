package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.dialect.function.json.JsonValueFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.expression.CastTarget;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * {@code json_value(document, path [returning type])}: extracts a number or text from a
 * document.
 */
final class SqliteJsonValueFunction extends JsonValueFunction {

	SqliteJsonValueFunction(TypeConfiguration typeConfiguration) {
		super(typeConfiguration, true, false);
	}

	@Override
	protected void render(SqlAppender sqlAppender, JsonValueArguments arguments, ReturnableType<?> returnType,
			SqlAstTranslator<?> walker) {
		JsonArguments.reject(arguments.passingClause(), getName());
		JsonArguments.reject(arguments.errorBehavior(), getName());
		JsonArguments.reject(arguments.emptyBehavior(), getName());
		new PatternRenderer(pattern(arguments.returningType())).render(sqlAppender,
				List.of(arguments.jsonDocument(), arguments.jsonPath()), walker);
	}

	private static String pattern(@Nullable CastTarget target) {
		String value = "json_extract(?1,?2)";
		JdbcType type = (target != null) ? target.getJdbcMapping().getJdbcType() : null;
		if (type == null || type.isString()) {
			// json_extract gives 1 for true, and 1.5 for 1.50
			return "case json_type(?1,?2) when 'null' then null when 'text' then " + value
					+ " when 'integer' then trim(?1->?2) else cast(" + JsonArguments.asJsonb("?1->?2")
					+ " as text) end";
		}
		return type.isInteger() ? "cast(" + value + " as integer)"
				: JsonComponents.read(value, type.getDefaultSqlTypeCode());
	}

}
