package io.github.dqlite4j.jdbc.internal.dispatch;

import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.internal.sequences.SequenceValues;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowsEncoder;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a translated statement. A plain {@code EXPLAIN} gives it as PostgreSQL
 * does, in one column with a row for each step.
 */
final class QueryPlan {

	static final String PREFIX = "EXPLAIN QUERY PLAN ";

	private static final String EXPLAIN = "EXPLAIN";

	private QueryPlan() {
	}

	static boolean isAskedBy(SqlStatement statement) {
		return statement.kind() == StatementKind.QUERY && !statement.words().isEmpty()
				&& statement.words().get(0).equals(EXPLAIN) && !statement.has(SqlStatement.Trait.VERBATIM);
	}

	/**
	 * Run an EXPLAIN. It takes no value of a sequence and locks no rows.
	 */
	static Result run(Runner runner, SqlStatement statement, Call call) throws SQLException {
		runner.translations().checkSchema(call.deadline());
		return runner.translations().run(statement, call.arguments(), call.deadline(), (translated) -> {
			SqlStatement sent = translated.statement();
			boolean plain = statement.words().indexOf("QUERY") != 1;
			SqlStatement query = new SqlStatement(plain ? PREFIX + sent.sql().substring(EXPLAIN.length()) : sent.sql(),
					sent.kind(), sent.words(), null, sent.parameterCount(), Set.of());
			runner.sending(query);
			Parameters parameters = translated.bind(SequenceValues.withStandIns(translated, call.arguments()),
					(ofStatement) -> null);
			RowStream rows = runner.executor().query(query, parameters, call.deadline());
			return call.open(null, plain ? runner.executor().reading(() -> inOneColumn(rows)) : rows);
		});
	}

	private static RowStream inOneColumn(RowStream steps) throws IOException, EngineException {
		Map<Long, String> indents = new HashMap<>();
		List<@Nullable Object[]> lines = new ArrayList<>();
		while (steps.next()) {
			String indent = indents.getOrDefault(steps.row().getLong(1), "");
			indents.put(steps.row().getLong(0), indent + "  ");
			lines.add(new Object[] { indent + steps.row().getText(3) });
		}
		return RowStream.of(RowsEncoder.encode(List.of("QUERY PLAN"), lines));
	}

}
