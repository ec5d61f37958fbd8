package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.dialect.function.json.JsonArrayFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.JsonNullBehavior;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code json_array(values)}. NULL becomes a JSON null unless {@code absent on null} is
 * given.
 */
final class SqliteJsonArrayFunction extends JsonArrayFunction {

	SqliteJsonArrayFunction(TypeConfiguration typeConfiguration) {
		super(typeConfiguration);
	}

	@Override
	public void render(SqlAppender sqlAppender, List<? extends SqlAstNode> sqlAstArguments,
			ReturnableType<?> returnType, SqlAstTranslator<?> walker) {
		List<? extends SqlAstNode> values = sqlAstArguments.stream()
			.filter((argument) -> !(argument instanceof JsonNullBehavior))
			.toList();
		if (sqlAstArguments.contains(JsonNullBehavior.ABSENT)) {
			JsonArguments.appendWithoutNulls(sqlAppender, null, values, walker);
			return;
		}
		sqlAppender.appendSql(JsonArguments.CAST + "json_array(");
		String separator = "";
		for (SqlAstNode value : values) {
			sqlAppender.appendSql(separator);
			JsonArguments.appendValue(sqlAppender, value, walker);
			separator = ",";
		}
		sqlAppender.appendSql(")" + JsonArguments.AS_JSONB);
	}

}
