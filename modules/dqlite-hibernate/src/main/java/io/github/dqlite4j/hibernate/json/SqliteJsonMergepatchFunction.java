package io.github.dqlite4j.hibernate.json;

import java.util.List;

import org.hibernate.dialect.function.json.AbstractJsonMergepatchFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * {@code json_mergepatch(document, patches)}, with one {@code json_patch} for each patch.
 */
final class SqliteJsonMergepatchFunction extends AbstractJsonMergepatchFunction {

	SqliteJsonMergepatchFunction(TypeConfiguration types) {
		super(types);
	}

	@Override
	public void render(SqlAppender sql, List<? extends SqlAstNode> arguments, ReturnableType<?> type,
			SqlAstTranslator<?> walker) {
		sql.appendSql(JsonArguments.CAST + "json_patch(".repeat(arguments.size() - 1));
		// as on PostgreSQL, NULL is an empty document
		sql.appendSql("coalesce(");
		arguments.get(0).accept(walker);
		sql.appendSql(",'{}')");
		for (SqlAstNode patch : arguments.subList(1, arguments.size())) {
			sql.appendSql(',');
			patch.accept(walker);
			sql.appendSql(')');
		}
		sql.appendSql(JsonArguments.AS_JSONB);
	}

}
