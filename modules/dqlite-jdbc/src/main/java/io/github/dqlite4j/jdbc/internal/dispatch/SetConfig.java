package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Placeholders;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code SELECT set_config('lock_timeout', '5s', true)} as
 * {@code SET LOCAL lock_timeout = '5s'}, followed by {@code SELECT '5s' AS set_config}.
 */
final class SetConfig {

	private SetConfig() {
	}

	/**
	 * Run a statement that only calls {@code set_config} with literals or parameters.
	 * @return {@code null} for any other statement
	 */
	static @Nullable Result run(Runner runner, SqlStatement statement, Call call) throws SQLException {
		Query.Item item = (statement.words().indexOf("SET_CONFIG") == 1) ? onlyItem(statement) : null;
		if (item == null || !(item.expression() instanceof Expression.Call function)
				|| function.arguments().size() != 3) {
			return null;
		}
		List<Expression> arguments = function.arguments();
		String name = constant(arguments.get(0), call);
		String value = constant(arguments.get(1), call);
		String local = constant(arguments.get(2), call);
		if (name == null || !name.matches("\\w++(\\.\\w++)?") || value == null || local == null
				|| !local.matches("(?i)true|false|1|0")) {
			return null;
		}
		set(runner, name, value, local.matches("(?i)true|1"), call);
		String label = (item.name() != null) ? Quoting.identifier(item.name()) : "set_config";
		return runner.translateAndSend(statement.withSql("SELECT " + arguments.get(1).place().text() + " AS " + label),
				call);
	}

	private static Query.@Nullable Item onlyItem(SqlStatement statement) throws SQLException {
		String sql = Placeholders.numbered(statement.sql(), false);
		return (StatementParser.read(sql).tree() instanceof Query query
				&& query.parts().get(0) instanceof Query.Select select
				&& select.items().get(0).place().end() == sql.length()) ? select.items().get(0) : null;
	}

	private static @Nullable String constant(Expression argument, Call call) {
		if (argument instanceof Expression.Parameter parameter) {
			int index = parameter.number() - 1;
			Object value = (index >= 0 && index < call.arguments().length) ? call.arguments()[index] : null;
			if (value instanceof TypedText truth && truth.kind() == Kind.BOOLEAN) {
				return truth.text();
			}
			return (value instanceof String || value instanceof Long) ? value.toString() : null;
		}
		if (argument instanceof Expression.Cast cast) {
			return constant(cast.operand(), call);
		}
		if (argument instanceof DialectExpression.Typed cast) {
			return constant(cast.operand(), call);
		}
		if (argument instanceof Expression.Name word && (word.isWord("TRUE") || word.isWord("FALSE"))) {
			return word.name();
		}
		return (argument instanceof Expression.Literal literal && literal.kind() != Expression.Literal.Kind.NULL)
				? literal.value() : null;
	}

	private static void set(Runner runner, String name, String value, boolean local, Call call) throws SQLException {
		if (name.equalsIgnoreCase("search_path")) {
			List<String> path = Stream.of(value.split(",")).map((schema) -> schema.strip().replace("\"", "")).toList();
			runner.schemas().set(path, local, call.deadline());
		}
		else {
			String sql = (local ? "SET LOCAL " : "SET ") + name + " = " + Quoting.literal(value);
			runner.dispatch(SqlParser.parse(sql).get(0), call, null);
		}
	}

}
