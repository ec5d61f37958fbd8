package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.schema.DefiningRows;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;

/**
 * The schema of a connection without its rows, on another node. What runs there neither
 * changes nor locks the original.
 */
final class EmptyCopy implements AutoCloseable {

	private final Runner original;

	private final Runner runner;

	EmptyCopy(Runner original, String node) {
		this.original = original;
		ConnectionOptions options = original.options();
		this.runner = new Runner(new Cluster(ConnectionOptions.builder()
			.nodes(NodeAddress.parseList(node))
			.database("copy")
			.verbatim(options.verbatim())
			.maxMessageSize(options.maxMessageSize())
			.build()), new ReentrantLock());
	}

	Runner runner() {
		return this.runner;
	}

	/**
	 * Copy the schema, and the settings that steps depend on.
	 * @param hooked whether a hook removes the triggers of versions before a change
	 */
	void fill(boolean hooked) throws SQLException {
		List<String> script = new ArrayList<>();
		script.add("PRAGMA foreign_keys = " + rows("SELECT * FROM pragma_foreign_keys").get(0).get(0));
		for (String schema : List.of("main", "temp")) {
			for (List<String> object : rows(ObjectQueries.inOrderOfCreation(schema))) {
				String type = object.get(0);
				String name = object.get(1);
				if (schema.equals("temp")) {
					script.add(object.get(2).replaceFirst("^CREATE (?=TABLE|VIEW|TRIGGER)", "CREATE TEMP "));
				}
				else if (!(hooked && type.equals("trigger") && name.startsWith("vc_"))) {
					script.add(object.get(2));
				}
				if (schema.equals("main")) {
					script.addAll(DefiningRows.inserts(name, this::rows));
				}
			}
		}
		this.runner.sessions().session(Deadline.NEVER);
		new SchemaStatements(this.runner, Deadline.NEVER).executeStored(script);
		this.runner.executor().setAutoCommit(Atomically.isAlone(this.original.executor()));
	}

	private List<List<String>> rows(String query) throws SQLException {
		return SchemaStatements.rows(this.original.executor(), Deadline.NEVER, query);
	}

	/**
	 * Run a statement.
	 * @return the statements that it has sent, without its queries
	 */
	List<String> run(SqlStatement statement) throws SQLException {
		List<String> sent = new ArrayList<>();
		this.runner.watch((step) -> {
			if (step.kind() != StatementKind.QUERY && step.kind() != StatementKind.CATALOG_QUERY) {
				sent.add(step.sql());
			}
		});
		this.runner.dispatch(statement, Call.ofStep(Deadline.NEVER).with(new Object[statement.parameterCount()]));
		return sent;
	}

	@Override
	public void close() {
		this.runner.sessions().end();
		this.runner.executor().transaction().ended();
		this.runner.closed();
	}

}
