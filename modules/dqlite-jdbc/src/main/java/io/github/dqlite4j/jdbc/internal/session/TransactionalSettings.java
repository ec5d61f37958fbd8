package io.github.dqlite4j.jdbc.internal.session;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * The values that SET has given to one connection. As in PostgreSQL, a rollback undoes a
 * SET, also one to a savepoint, and a commit ends SET LOCAL.
 */
public final class TransactionalSettings {

	/**
	 * The changes of the open transaction, in their order.
	 */
	private final List<Change<?>> changes = new ArrayList<>();

	private final List<Savepoint> savepoints = new ArrayList<>();

	/**
	 * Create a setting of this connection.
	 */
	public <T> Setting<T> add(T initial) {
		return new Setting<>(initial);
	}

	/**
	 * Follow a SAVEPOINT, RELEASE or ROLLBACK TO that has succeeded.
	 */
	public void follow(SqlStatement statement) {
		String name = statement.savepointName();
		String verb = statement.words().get(0);
		if (verb.equals("SAVEPOINT")) {
			this.savepoints.add(new Savepoint(name, this.changes.size()));
			return;
		}
		while (!this.savepoints.isEmpty() && !this.savepoints.getLast().name().equalsIgnoreCase(name)) {
			this.savepoints.removeLast();
		}
		if (this.savepoints.isEmpty()) {
			return;
		}
		if (verb.equals("RELEASE")) {
			this.savepoints.removeLast();
		}
		else {
			undoFrom(this.savepoints.getLast().changes());
		}
	}

	/**
	 * End the transaction, or a SET that had none.
	 */
	public void transactionEnded(boolean committed) {
		this.savepoints.clear();
		if (!committed) {
			undoFrom(0);
		}
		endLocal();
		this.changes.clear();
	}

	/**
	 * End SET LOCAL, although the transaction goes on.
	 */
	public void endLocal() {
		this.changes.forEach((change) -> change.setting().endLocal());
	}

	private void undoFrom(int index) {
		while (this.changes.size() > index) {
			this.changes.removeLast().undo();
		}
	}

	/**
	 * One setting.
	 *
	 * @param <T> the type of its value
	 */
	public final class Setting<T> {

		private volatile T value;

		/**
		 * The value after the next commit.
		 */
		private T lasting;

		private Setting(T initial) {
			this.value = initial;
			this.lasting = initial;
		}

		public T get() {
			return this.value;
		}

		/**
		 * Return the value without what SET LOCAL has done.
		 */
		T lasting() {
			return this.lasting;
		}

		/**
		 * Set the value in the open transaction.
		 * @param local whether a commit undoes that too
		 */
		public void set(T newValue, boolean local) {
			TransactionalSettings.this.changes.add(new Change<>(this, this.value, this.lasting));
			this.value = newValue;
			this.lasting = local ? this.lasting : newValue;
		}

		/**
		 * Set a value that no rollback undoes.
		 */
		public void reset(T newValue) {
			TransactionalSettings.this.changes
				.replaceAll((change) -> (change.setting() == this) ? new Change<>(this, newValue, newValue) : change);
			this.value = newValue;
			this.lasting = newValue;
		}

		private void endLocal() {
			this.value = this.lasting;
		}

	}

	/**
	 * A SET, with the values before it.
	 */
	private record Change<T>(Setting<T> setting, T value, T lasting) {

		void undo() {
			this.setting.value = this.value;
			this.setting.lasting = this.lasting;
		}

	}

	/**
	 * A savepoint, with the number of changes before it.
	 */
	private record Savepoint(String name, int changes) {
	}

}
