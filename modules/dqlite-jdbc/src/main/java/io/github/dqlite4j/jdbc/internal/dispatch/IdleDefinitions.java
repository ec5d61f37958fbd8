package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.schemas.DdlTarget;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.TableAction;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;

/**
 * Finds the definitions that IF EXISTS or IF NOT EXISTS leaves without an effect.
 * Libraries run those at each start, and must not stop all writers for them. The
 * statement still runs, and the node lets it wait for the whole lock if the schema has
 * changed in between.
 *
 * @param executor reads the schema
 * @param deadline when to give up
 */
record IdleDefinitions(StatementExecutor executor, Deadline deadline) {

	/**
	 * Return whether a statement will change nothing in the present schema.
	 */
	boolean include(Statement tree) throws SQLException {
		if (tree instanceof Statement.Index index) {
			return index.written().conditional()
					&& finds(ObjectQueries.PART_OF_TABLE, "index", index.name(), index.table());
		}
		if (tree instanceof Definition.Trigger trigger) {
			return trigger.head().conditional() && finds(ObjectQueries.PART_OF_TABLE, "trigger",
					trigger.head().name().text(), trigger.table().text());
		}
		if (tree instanceof Definition.Drop drop && drop.object().matches("INDEX|TRIGGER")) {
			return drop.conditional() && areUnknown(drop.texts());
		}
		if (tree instanceof Definition.CreateSchema create) {
			return create.name().equals(Schemas.PUBLIC) || schemas().isCreated(create.name());
		}
		if (tree instanceof Definition.CreateExtension create) {
			return finds(ObjectQueries.SCHEMAS_WITH_NAME, "dqlite_definition")
					&& finds(ObjectQueries.EXTENSION_WITH_NAME, create.name());
		}
		return tree instanceof Definition.AlterTable alter && changesNothing(alter) || subjectsStay(tree);
	}

	private boolean subjectsStay(Statement tree) throws SQLException {
		List<DdlTarget> subjects = DdlTarget.of(tree);
		// OR REPLACE also succeeds with and without its object
		boolean replaces = tree instanceof Definition.CreateFunction
				|| tree instanceof Statement.Derived derived && derived.written().head().replaces()
				|| tree instanceof TableDefinition table && table.head().replaces()
				|| tree instanceof Definition.CreateType type && type.head().replaces();
		if (replaces || subjects.isEmpty()
				|| !subjects.stream().allMatch((subject) -> subject.conditional() && subject.newName() == null)) {
			return false;
		}
		Schemas schemas = schemas();
		for (DdlTarget subject : subjects) {
			// the tables of the driver and of versions are in no schema
			boolean stays = subject.creates() ? schemas.of(subject.object()) != null
					: schemas.of(subject.object()) == null
							&& !finds(ObjectQueries.SCHEMAS_WITH_NAME, subject.object().name());
			if (!stays) {
				return false;
			}
		}
		return true;
	}

	private boolean changesNothing(Definition.AlterTable alter) throws SQLException {
		String table = alter.table().text();
		for (TableAction action : alter.actions()) {
			TableDefinition.Column added = (action instanceof TableAction.AddColumn add && add.conditional())
					? add.item().column() : null;
			boolean idle = added != null && finds(ObjectQueries.COLUMN_WITH_NAME, table, added.name())
					|| action instanceof TableAction.OfColumn of && of.conditional()
							&& of.change() instanceof TableAction.Drop
							&& !finds(ObjectQueries.COLUMN_WITH_NAME, table, of.column())
					|| action instanceof TableAction.DropConstraint drop && drop.conditional()
							&& areUnknown(List.of(drop.name()));
			if (!idle) {
				return false;
			}
		}
		return true;
	}

	/**
	 * An index, a trigger or a constraint may be stored under a longer name, or have a
	 * generated one that is not stored.
	 */
	private boolean areUnknown(List<String> names) throws SQLException {
		for (String name : names) {
			if (!name.matches("\\w+") || name.matches("(?i)PRIMARY|.*_(pkey|f?key|check|excl|not_null|ibfk_)\\d*")
					|| finds(ObjectQueries.DEFINITION_WITH_WORD, name)) {
				return false;
			}
		}
		return true;
	}

	private Schemas schemas() throws SQLException {
		return Schemas.read((query) -> SchemaStatements.rows(this.executor, this.deadline, query));
	}

	private boolean finds(String query, Object... parameters) throws SQLException {
		return !SchemaStatements.rows(this.executor, this.deadline, query, parameters).isEmpty();
	}

}
