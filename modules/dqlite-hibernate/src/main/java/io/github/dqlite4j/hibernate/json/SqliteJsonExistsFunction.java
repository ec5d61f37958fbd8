package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.dialect.function.json.JsonExistsFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code json_exists(document, path)}. Also true for a JSON null.
 */
final class SqliteJsonExistsFunction extends JsonExistsFunction {

	SqliteJsonExistsFunction(TypeConfiguration typeConfiguration) {
		super(typeConfiguration, true, false);
	}

	@Override
	protected void render(SqlAppender sqlAppender, JsonExistsArguments arguments, ReturnableType<?> returnType,
			SqlAstTranslator<?> walker) {
		JsonArguments.reject(arguments.passingClause(), getName());
		JsonArguments.reject(arguments.errorBehavior(), getName());
		new PatternRenderer("(json_type(?1,?2) is not null or ?1 is null and null)").render(sqlAppender,
				List.of(arguments.jsonDocument(), arguments.jsonPath()), walker);
	}

}
