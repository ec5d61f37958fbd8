package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.internal.catalog.WriteEffectQueries;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaChange;
import io.github.dqlite4j.jdbc.internal.definitions.steps.SchemaSession;
import org.jspecify.annotations.Nullable;

/**
 * How the engine checks the foreign keys of a connection.
 *
 * @param session the connection
 * @param enforced whether it checks them at all
 * @param deferred whether it defers all of them to the commit
 */
public record ForeignKeyChecks(SchemaSession session, boolean enforced, boolean deferred) {

	/**
	 * Lets the engine check all keys at the commit, and none before.
	 */
	public static final String DEFER = "PRAGMA defer_foreign_keys = ON";

	/**
	 * Also forgets the violations that the engine has counted.
	 */
	public static final String RESET = "PRAGMA defer_foreign_keys = OFF";

	public static ForeignKeyChecks of(SchemaSession session) throws SQLException {
		List<String> row = session.rows("SELECT * FROM pragma_foreign_keys, pragma_defer_foreign_keys").get(0);
		return new ForeignKeyChecks(session, row.get(0).equals("1"), row.get(1).equals("1"));
	}

	/**
	 * Return whether the application has turned all keys off or deferred them, as a dump
	 * does that drops and creates its tables in any order. SET CONSTRAINTS does not.
	 */
	public boolean areSuspended() {
		return !this.enforced || this.deferred && !this.session.checksKeys();
	}

	/**
	 * Run steps whose violations do not count. SQLite can't turn foreign keys off in a
	 * transaction, and still performs their ON DELETE.
	 */
	public void suspend(SchemaChange steps) throws SQLException {
		if (!this.enforced) {
			steps.run(this.session);
			return;
		}
		String pending = pending();
		if (pending != null) {
			throw SqlErrors.state(
					"This change must wait for a deferred foreign key: " + pending
							+ ". Mend them first, or make the change in a transaction of its own",
					SqlState.OBJECT_IN_USE);
		}
		List<String> restore = this.deferred ? List.of(RESET, DEFER) : List.of(RESET);
		this.session.executeStored(List.of(DEFER));
		try {
			steps.run(this.session);
		}
		catch (SQLException ex) {
			try {
				this.session.executeStored(restore);
			}
			catch (SQLException ended) {
				// the setting has ended with the transaction
				ex.addSuppressed(ended);
			}
			throw ex;
		}
		this.session.executeStored(restore);
	}

	/**
	 * Forget the violations so far, within {@link #suspend}. While there are any, each
	 * new row of a parent makes the engine search for its children.
	 */
	public void forget() throws SQLException {
		if (this.enforced) {
			this.session.executeStored(List.of(RESET, DEFER));
		}
	}

	/**
	 * Describe a violation that the transaction may have put off until its commit. It
	 * would be forgotten too, and then committed.
	 * @return a clause, or {@code null} if there is none
	 */
	public @Nullable String pending() throws SQLException {
		for (String schema : this.session.isAlone() ? List.<String>of() : List.of("main", "temp")) {
			List<String> violations = this.session.texts(WriteEffectQueries.firstViolation(schema),
					this.deferred ? "%REFERENCES%" : "%INITIALLY%DEFERRED%");
			if (!violations.isEmpty()) {
				return violations.get(0);
			}
		}
		return null;
	}

}
