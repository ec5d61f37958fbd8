package io.github.dqlite4j.versions.sql;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.hook.Execution;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.storage.Database;

/**
 * Decides who runs a statement that has to do with versions.
 */
final class Interpreter {

	private static final int MAX_CACHED = 500;

	private static final int MAX_CACHED_LENGTH = 20_000;

	private final VersionedConnection connection;

	/**
	 * Whether texts have to be interpreted.
	 */
	private final Map<String, Boolean> known = new HashMap<>();

	Interpreter(VersionedConnection connection) {
		this.connection = connection;
	}

	static boolean returnsRows(SqlStatement statement) {
		return begins(statement, "CALL") || begins(statement, "SHOW");
	}

	private static boolean begins(SqlStatement statement, String word) {
		List<String> words = statement.words();
		return !words.isEmpty() && words.get(0).equals(word);
	}

	/**
	 * Return whether a statement has to be interpreted.
	 */
	boolean concerns(SqlStatement statement) {
		Boolean concerned = this.known.get(statement.sql());
		if (concerned == null) {
			concerned = returnsRows(statement) || TableChanges.concern(statement)
					|| statement.kind() != StatementKind.SEQUENCE_QUERY && Rewriter.concerns(statement.sql());
			if (this.known.size() == MAX_CACHED) {
				this.known.clear();
			}
			if (statement.sql().length() <= MAX_CACHED_LENGTH) {
				this.known.put(statement.sql(), concerned);
			}
		}
		return concerned || insertsOnBranch(statement);
	}

	private boolean insertsOnBranch(SqlStatement statement) {
		return !this.connection.versions().branch().equals(Versions.MAIN) && Inserts.concern(statement);
	}

	void execute(Execution execution) throws SQLException {
		SqlText text = SqlText.parse(execution.statement().sql()).numbered();
		Rewriter rewriter = new Rewriter(this.connection, execution);
		Calls calls = Calls.parse(text, rewriter);
		if (calls != null) {
			calls.run(new Procedures(this.connection, execution), execution);
		}
		else if (text.has(0, "show")) {
			new Catalog(this.connection).show(text, execution);
		}
		else if (BranchRows.areWritten(text)) {
			execution.returnCount(new BranchRows(this.connection, rewriter).write(text));
		}
		else if (TableChanges.concern(execution.statement())) {
			rewriter.rewrite(text);
			new TableChanges(this.connection.connection(), this.connection::altered).run(text, execution);
		}
		else {
			new CallsInValues(rewriter).run(text, (rest) -> proceed(rest, rewriter, rest != text));
		}
	}

	private void proceed(SqlText text, Rewriter rewriter, boolean changed) throws SQLException {
		Execution execution = rewriter.execution();
		String sql = rewriter.rewrite(text);
		Database.Work<Boolean> proceed = () -> {
			if (!changed && sql.equals(text.sql())) {
				execution.proceed();
			}
			else {
				execution.proceed(sql);
			}
			return true;
		};
		if (insertsOnBranch(execution.statement()) && this.connection.past().isEmpty()) {
			new Inserts(this.connection.idRanges()).run(text.sql(), execution, proceed);
		}
		else {
			proceed.run();
		}
	}

}
