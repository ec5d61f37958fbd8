package io.github.dqlite4j.hibernate.json;

import org.hibernate.dialect.function.json.JsonQueryFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code json_query(document, path)}: extracts JSON from a document.
 */
final class SqliteJsonQueryFunction extends JsonQueryFunction {

	SqliteJsonQueryFunction(TypeConfiguration typeConfiguration) {
		super(typeConfiguration, true, false);
	}

	@Override
	protected void render(SqlAppender sqlAppender, JsonQueryArguments arguments, ReturnableType<?> returnType,
			SqlAstTranslator<?> walker) {
		JsonArguments.reject(arguments.passingClause(), getName());
		JsonArguments.reject(arguments.wrapMode(), getName());
		JsonArguments.reject(arguments.errorBehavior(), getName());
		JsonArguments.reject(arguments.emptyBehavior(), getName());
		sqlAppender.appendSql(JsonArguments.CAST);
		arguments.jsonDocument().accept(walker);
		sqlAppender.appendSql("->");
		arguments.jsonPath().accept(walker);
		sqlAppender.appendSql(JsonArguments.AS_JSONB);
	}

}
