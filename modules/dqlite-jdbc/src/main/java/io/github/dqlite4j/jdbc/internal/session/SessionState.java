package io.github.dqlite4j.jdbc.internal.session;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.jdbc.sql.Pragma;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * What the statements of a connection have left in its session. Settings are made again
 * in a new session, but temporary tables are lost.
 */
public final class SessionState {

	/**
	 * The last PRAGMA for each setting.
	 */
	private final Map<String, SqlStatement> settings = new LinkedHashMap<>();

	/**
	 * The settings with which a pool lends the connection, once it has done so.
	 */
	private @Nullable Map<String, SqlStatement> initialSettings;

	private boolean temporary;

	private boolean initiallyTemporary;

	/**
	 * Whether foreign keys may be deferred in a transaction that has not begun yet.
	 */
	private boolean deferred;

	private long schemaChanges;

	private boolean definedInTransaction;

	/**
	 * Whether the session may have temporary tables, also scratch tables.
	 */
	private boolean definedTemporary;

	/**
	 * Record a statement that has succeeded.
	 * @param statement any statement
	 * @param inTransaction whether a transaction is open, in which the engine ignores the
	 * foreign key setting
	 */
	public void ran(SqlStatement statement, boolean inTransaction) {
		if (statement.kind() == StatementKind.DEFINITION
				|| statement.kind() == StatementKind.SAVEPOINT && this.definedInTransaction) {
			defined(inTransaction);
			this.definedTemporary |= statement.changesSession();
		}
		Pragma pragma = statement.pragma();
		if (pragma == null) {
			this.temporary |= statement.changesSession()
					&& !(inTransaction && statement.sql().startsWith(SqlStatement.CREATE_SCRATCH_TABLE));
		}
		else if (pragma.name().equals("DEFER_FOREIGN_KEYS")) {
			this.deferred |= pragma.hasValue() && !inTransaction;
		}
		else if (pragma.isSetting() && !(inTransaction && pragma.name().equals("FOREIGN_KEYS"))) {
			String setting = pragma.name() + (statement.words().indexOf("TEMP") == 1 ? " TEMP" : "");
			this.settings.remove(setting);
			if (!statement.enforcesForeignKeys()) {
				this.settings.put(setting, statement);
			}
		}
	}

	/**
	 * Record that the schema has changed, or may have been changed back.
	 */
	public void defined(boolean inTransaction) {
		this.definedInTransaction = inTransaction;
		this.schemaChanges++;
		SchemaChanges.add();
	}

	public void transactionEnded() {
		if (this.definedInTransaction) {
			defined(false);
		}
	}

	void sessionOpened() {
		if (this.definedTemporary) {
			this.definedTemporary = false;
			this.schemaChanges++;
		}
	}

	boolean hasOwnTables() {
		return this.definedTemporary || this.definedInTransaction;
	}

	long schemaChanges() {
		return this.schemaChanges;
	}

	public boolean mayDeferForeignKeys() {
		return this.deferred;
	}

	public boolean hasTemporaryTables() {
		return this.temporary;
	}

	/**
	 * Return whether a pool has created temporary tables, which all borrowers expect.
	 */
	boolean needsTemporaryTables() {
		return this.initiallyTemporary;
	}

	/**
	 * Go on without the temporary tables, unless all borrowers expect them.
	 */
	void forgetTemporaryTables() {
		this.temporary = this.initiallyTemporary;
	}

	/**
	 * Make the settings in a new session.
	 */
	void applyTo(Session session, Deadline deadline) throws IOException, EngineException {
		this.deferred = false;
		for (SqlStatement setting : this.settings.values()) {
			if (setting.kind().returnsRows()) {
				session.query(setting.sql(), Parameters.NONE, () -> deadline).close();
			}
			else {
				session.execute(setting.sql(), Parameters.NONE, deadline);
			}
		}
	}

	/**
	 * Take the present state as the one that each borrower gets.
	 */
	void keep() {
		this.initialSettings = new LinkedHashMap<>(this.settings);
		this.initiallyTemporary = this.temporary;
	}

	/**
	 * Return to the settings of {@link #keep()}.
	 * @return whether the session has others and must be replaced
	 */
	boolean reset() {
		Map<String, SqlStatement> initial = this.initialSettings;
		if (initial == null || !this.deferred && this.settings.equals(initial)) {
			return false;
		}
		this.settings.clear();
		this.settings.putAll(initial);
		this.deferred = false;
		forgetTemporaryTables();
		return true;
	}

}
