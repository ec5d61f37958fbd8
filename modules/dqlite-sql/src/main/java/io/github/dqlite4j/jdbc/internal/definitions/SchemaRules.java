package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.definitions.alter.AlterTable;
import io.github.dqlite4j.jdbc.internal.definitions.alter.IndexActions;
import io.github.dqlite4j.jdbc.internal.definitions.alter.Renaming;
import io.github.dqlite4j.jdbc.internal.definitions.commands.OtherCommands;
import io.github.dqlite4j.jdbc.internal.definitions.commands.Settings;
import io.github.dqlite4j.jdbc.internal.definitions.create.CreateTable;
import io.github.dqlite4j.jdbc.internal.definitions.create.CreatedCollations;
import io.github.dqlite4j.jdbc.internal.definitions.create.Views;
import io.github.dqlite4j.jdbc.internal.definitions.drop.DropTables;
import io.github.dqlite4j.jdbc.internal.definitions.drop.Truncate;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.CreateIndex;
import io.github.dqlite4j.jdbc.internal.definitions.indexes.SortIndexes;
import io.github.dqlite4j.jdbc.internal.definitions.model.ObjectName;
import io.github.dqlite4j.jdbc.internal.definitions.model.StoredSchema;
import io.github.dqlite4j.jdbc.internal.definitions.routines.DoBlock;
import io.github.dqlite4j.jdbc.internal.definitions.routines.Triggers;
import io.github.dqlite4j.jdbc.internal.definitions.sequences.OwnedSequences;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import io.github.dqlite4j.jdbc.internal.definitions.types.EnumTypes;
import io.github.dqlite4j.jdbc.internal.definitions.types.Extensions;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.SequenceCommand;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import org.jspecify.annotations.Nullable;

/**
 * Finds the steps for the tree of a statement about the schema.
 */
public final class SchemaRules {

	private SchemaRules() {
	}

	/**
	 * Return the steps of a statement. This reads no schema.
	 * @param tree the tree
	 * @param statement the statement that it was read from
	 * @return {@code null} if the statement is translated and sent as one
	 * @throws SQLException if the statement is refused
	 */
	public static @Nullable SchemaChange plan(Statement tree, SqlStatement statement) throws SQLException {
		String sql = statement.sql();
		// steps have no parameters. What looks like one in a view is the host of its user
		if (statement.parameterCount() > 0 && !(tree instanceof Definition)
				&& !(tree instanceof Statement.Derived derived && derived.view())) {
			return null;
		}
		if ((tree instanceof TableDefinition || tree instanceof Statement.Index
				|| tree instanceof Definition.AlterTable) && CreatedCollations.mayOccurIn(sql)) {
			return (session) -> run(statement.withSql(CreatedCollations.resolve(sql, session)), session);
		}
		return steps(tree, statement);
	}

	private static void run(SqlStatement statement, SchemaSession session) throws SQLException {
		SchemaChange change = steps(StatementParser.read(statement.sql()).tree(), statement);
		if (change != null) {
			change.run(session);
		}
		else {
			session.executeWithoutRules(statement.sql());
		}
	}

	private static @Nullable SchemaChange steps(Statement tree, SqlStatement statement) throws SQLException {
		String sql = statement.sql();
		if (tree instanceof TableDefinition table) {
			return CreateTable.plan(table);
		}
		if (tree instanceof Statement.Index index) {
			return CreateIndex.plan(index, sql);
		}
		if (tree instanceof Statement.Derived derived) {
			return Views.planCreate(derived, sql);
		}
		if (tree instanceof Statement.Command && statement.words().indexOf("REINDEX") == 0) {
			return (session) -> SortIndexes.reindex(sql, session);
		}
		if (tree instanceof SequenceCommand sequence) {
			return OwnedSequences.plan(sequence, sql);
		}
		return (tree instanceof Definition definition) ? plan(definition, sql) : null;
	}

	private static @Nullable SchemaChange plan(Definition tree, String sql) throws SQLException {
		if (tree instanceof Definition.OfSchemas) {
			// the connection runs it, because it has the search path
			return (session) -> session.execute(sql);
		}
		if (tree instanceof Definition.AlterTable alter) {
			return AlterTable.plan(alter, sql);
		}
		if (tree instanceof Definition.RenameTables rename) {
			return (session) -> Renaming.tables(rename, session);
		}
		if (tree instanceof Definition.Truncate truncate) {
			return new Truncate(ObjectName.of(truncate.tables()), truncate.restarts(), truncate.cascades());
		}
		if (tree instanceof Definition.RenameIndex rename) {
			return (session) -> IndexActions.rename(rename, new StoredSchema(session));
		}
		if (tree instanceof Definition.Drop drop) {
			return drop(drop);
		}
		if (tree instanceof Definition.CreateFunction function) {
			return Triggers.planFunction(function);
		}
		if (tree instanceof Definition.Trigger trigger) {
			return Triggers.planCreate(trigger);
		}
		if (tree instanceof Definition.Settings settings) {
			return Settings.plan(settings);
		}
		if (tree instanceof Definition.SetConstraints constraints) {
			return (session) -> session.setConstraints(constraints);
		}
		if (tree instanceof Definition.CreateExtension extension) {
			return Extensions.planCreate(extension.name());
		}
		if (tree instanceof Definition.CreateCollation collation) {
			return CreatedCollations.planCreate(collation);
		}
		if (tree instanceof Definition.Do block) {
			return DoBlock.plan(block);
		}
		return (tree instanceof Definition.Other other) ? OtherCommands.plan(other.command(), sql)
				: EnumTypes.plan(tree);
	}

	private static @Nullable SchemaChange drop(Definition.Drop drop) {
		return switch (drop.object()) {
			case "TABLE" -> DropTables.of(drop);
			case "INDEX" -> (session) -> IndexActions.drop(drop, new StoredSchema(session));
			case "VIEW" -> Views.planDrop(drop);
			case "TRIGGER" -> Triggers.planDrop(drop);
			case "EXTENSION" -> (session) -> Extensions.drop(drop, session);
			case "COLLATION" -> (session) -> CreatedCollations.drop(drop, session);
			case "SEQUENCE" -> OwnedSequences.planDrop(drop);
			case "TYPE", "DOMAIN" -> (session) -> new EnumTypes(session).drop(drop);
			default -> (session) -> new Triggers(session).dropFunctions(drop);
		};
	}

}
