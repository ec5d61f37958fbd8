package io.github.dqlite4j.hibernate.json;

import java.util.List;
import java.util.stream.IntStream;

import org.hibernate.dialect.function.json.JsonObjectFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.JsonNullBehavior;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code json_object(keys and values)}. NULL becomes a JSON null unless
 * {@code absent on null} is given.
 */
final class SqliteJsonObjectFunction extends JsonObjectFunction {

	SqliteJsonObjectFunction(TypeConfiguration typeConfiguration) {
		super(typeConfiguration, false);
	}

	@Override
	public void render(SqlAppender sqlAppender, List<? extends SqlAstNode> sqlAstArguments,
			ReturnableType<?> returnType, SqlAstTranslator<?> walker) {
		if (sqlAstArguments.contains(JsonNullBehavior.ABSENT)) {
			int pairs = sqlAstArguments.size() / 2;
			JsonArguments.appendWithoutNulls(sqlAppender,
					IntStream.range(0, pairs).mapToObj((i) -> sqlAstArguments.get(2 * i)).toList(),
					IntStream.range(0, pairs).mapToObj((i) -> sqlAstArguments.get(2 * i + 1)).toList(), walker);
			return;
		}
		sqlAppender.appendSql(JsonArguments.CAST + "json_object(");
		String separator = "";
		for (int index = 0; index + 1 < sqlAstArguments.size(); index += 2) {
			sqlAppender.appendSql(separator);
			sqlAstArguments.get(index).accept(walker);
			sqlAppender.appendSql(',');
			JsonArguments.appendValue(sqlAppender, sqlAstArguments.get(index + 1), walker);
			separator = ",";
		}
		sqlAppender.appendSql(")" + JsonArguments.AS_JSONB);
	}

}
