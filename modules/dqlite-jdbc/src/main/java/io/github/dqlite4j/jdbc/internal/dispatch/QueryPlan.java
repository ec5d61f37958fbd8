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
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.RowsEncoder;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a translated statement. A plain {@code EXPLAIN} gives it as PostgreSQL
 * does, in one column with a row for each step. The {@link MissingIndexes} are the
 * warning of its statement.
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
			if (!plain) {
				return call.open(null, rows);
			}
			List<List<String>> steps = runner.executor().reading(() -> steps(rows));
			List<String> indexes = MissingIndexes.of(statement.sql().substring(EXPLAIN.length()), steps,
					runner.translations()::knownTable);
			return new Result(call.open(null, inOneColumn(steps)).rows(), -1,
					indexes.isEmpty() ? null : "Proposed index: " + String.join("; ", indexes) + ";");
		});
	}

	private static List<List<String>> steps(RowStream rows) throws IOException, EngineException {
		List<List<String>> steps = new ArrayList<>();
		while (rows.next()) {
			RowBatch row = rows.row();
			steps.add(List.of(Long.toString(row.getLong(0)), Long.toString(row.getLong(1)), "", row.getText(3)));
		}
		return steps;
	}

	private static RowStream inOneColumn(List<List<String>> steps) {
		Map<String, String> indents = new HashMap<>();
		List<@Nullable Object[]> lines = new ArrayList<>();
		for (List<String> step : steps) {
			String indent = indents.getOrDefault(step.get(1), "");
			indents.put(step.get(0), indent + "  ");
			lines.add(new Object[] { indent + step.get(3) });
		}
		return RowStream.of(RowsEncoder.encode(List.of("QUERY PLAN"), lines));
	}

}
