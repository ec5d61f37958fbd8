package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.jdbc.internal.definitions.routines.DoBlock;
import io.github.dqlite4j.jdbc.internal.definitions.schemas.DdlTarget;
import io.github.dqlite4j.jdbc.internal.execution.Atomically;
import io.github.dqlite4j.jdbc.internal.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.Identifier;
import io.github.dqlite4j.jdbc.internal.syntax.SchemaNames;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.jdbc.internal.transaction.RowLocks;
import io.github.dqlite4j.jdbc.sql.Pragma;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Tells from what statements write whether they must ask for the lock of the definitions.
 * Only a change of a definition of the main database does, because its steps rely on the
 * rows and definitions that they have read. A temporary table belongs to its connection,
 * and {@link IdleDefinitions} change nothing.
 * <p>
 * The statements of a text or a DO block are judged together, before the first one runs.
 * Two transactions that ask after a write would deadlock.
 */
final class DefinitionLock {

	private static final Set<String> SETTINGS = Set.of("SET", "RESET", "USE");

	private static final Set<String> MAINTENANCE = Set.of("ANALYZE", "REINDEX");

	private final StatementExecutor executor;

	private final Call call;

	/**
	 * The temporary objects that earlier statements of the text will have created.
	 */
	private final Set<String> created = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private DefinitionLock(StatementExecutor executor, Call call) {
		this.executor = executor;
		this.call = call;
	}

	/**
	 * Return whether one of some statements may change a definition of the main database.
	 * This may read the schema, but begins no transaction.
	 */
	static boolean isNeededBy(List<SqlStatement> text, StatementExecutor executor, Call call) throws SQLException {
		return text.stream().anyMatch(RowLocks::mayDefine) && (executor.transaction().rowLocks().definesAnyway()
				|| !executor.transaction().isUsable() || new DefinitionLock(executor, call).isNeededBy(text));
	}

	static boolean locksTables(SqlStatement statement) {
		return statement.words().indexOf("LOCK") == 0;
	}

	private boolean isNeededBy(List<SqlStatement> text) throws SQLException {
		for (SqlStatement statement : text) {
			if (RowLocks.mayDefine(statement) && isNeededBy(statement)) {
				return true;
			}
		}
		return false;
	}

	private boolean isNeededBy(SqlStatement statement) throws SQLException {
		Pragma pragma = statement.pragma();
		if (pragma != null) {
			return !pragma.name().equals("DEFER_FOREIGN_KEYS");
		}
		String verb = statement.words().isEmpty() ? "" : statement.words().get(0);
		if (SETTINGS.contains(verb)) {
			return false;
		}
		if (locksTables(statement)) {
			// the transaction of a text begins before this can ask for its tables
			return Atomically.isAlone(this.executor);
		}
		if (MAINTENANCE.contains(verb)) {
			return !isTemporary(maintained(statement));
		}
		Statement tree = StatementParser.read(statement.sql()).tree();
		if (tree instanceof Definition.Do block) {
			// after a write, nothing is gained by asking before a definition is reached
			return !this.executor.transaction().hasPermit() && isNeededBy(DoBlock.statementsOf(block));
		}
		if (tree instanceof Definition.Other
				|| tree instanceof Definition.AlterTable alter && alter.actions().isEmpty()) {
			return !SchemaStatements.hasNoEffect(statement);
		}
		if (changesOnlyTemporary(tree, statement) || statement.createsTemporaryTable()) {
			return false;
		}
		// a hook must see the statement if the schema changes before it runs
		return this.call.hookFor(statement) != null
				|| !new IdleDefinitions(this.executor, this.call.deadline()).include(tree);
	}

	private boolean changesOnlyTemporary(Statement tree, SqlStatement statement) throws SQLException {
		if (tree instanceof TableDefinition table) {
			return creates(table.name(), table.isTemporary());
		}
		if (tree instanceof Statement.Derived derived) {
			return creates(derived.written().head().name().text(), derived.written().head().temporary());
		}
		if (tree instanceof Statement.Index index) {
			return creates(index.name(),
					SchemaNames.in(statement).stream().noneMatch((name) -> name.schema().equals("main"))
							&& schemaOf(index.table()).equals("temp"));
		}
		if (tree instanceof Definition.Trigger trigger) {
			return creates(trigger.head().name().text(), isTemporary(trigger.table()));
		}
		if (tree instanceof Definition.AlterTable alter) {
			return creates(Objects.requireNonNullElse(DdlTarget.of(alter).get(0).newName(), alter.table().text()),
					isTemporary(alter.table()));
		}
		if (tree instanceof Definition.RenameIndex rename) {
			return creates(rename.newName(), isTemporary(rename.index()));
		}
		if (tree instanceof Definition.Truncate truncate) {
			return areTemporary(truncate.tables(), false);
		}
		if (tree instanceof Definition.Drop drop && drop.object().matches("TABLE|VIEW|INDEX|TRIGGER")) {
			// an index or a trigger may be stored under another name
			return (drop.table() != null) ? isTemporary(drop.table())
					: areTemporary(drop.names(), drop.object().matches("TABLE|VIEW"));
		}
		return false;
	}

	/**
	 * Return the last name of ANALYZE or REINDEX, unless the statement has several.
	 */
	private static Identifier maintained(SqlStatement statement) {
		List<SqlToken> tokens = SqlTokens.all(statement.sql());
		int last = tokens.size() - 1;
		int first = (last > 2 && tokens.get(last - 1).is('.')) ? last - 2 : last;
		boolean namesOne = last > 0 && tokens.stream().noneMatch((token) -> token.is(','));
		return Identifier.parse(namesOne ? statement.sql().substring(tokens.get(first).start()) : "");
	}

	private boolean creates(String name, boolean temporary) {
		if (temporary) {
			this.created.add(name);
		}
		return temporary;
	}

	private boolean areTemporary(List<Identifier> names, boolean mayBeMissing) throws SQLException {
		for (Identifier name : names) {
			if (!isTemporary(name) && !(mayBeMissing && schemaOf(name.text()).isEmpty())) {
				return false;
			}
		}
		return true;
	}

	private boolean isTemporary(Identifier name) throws SQLException {
		return !name.schema().equals("main") && schemaOf(name.text()).equals("temp");
	}

	/**
	 * Return the schema in which the engine finds a name; empty if there is none.
	 */
	private String schemaOf(String name) throws SQLException {
		if (this.created.contains(name)) {
			return "temp";
		}
		List<List<String>> schemas = SchemaStatements.rows(this.executor, this.call.deadline(),
				ObjectQueries.SCHEMAS_WITH_NAME, name);
		return schemas.isEmpty() ? "" : schemas.get(0).get(0);
	}

}
