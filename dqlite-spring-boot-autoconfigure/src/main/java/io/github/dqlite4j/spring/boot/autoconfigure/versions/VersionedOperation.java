package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.sql.SQLException;
import java.util.function.Supplier;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.internal.replay.RepeatableAction;
import io.github.dqlite4j.jdbc.internal.transaction.TransactionActions;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Versions;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * One call of a method with {@link VersionCommit}. What is uncommitted when it gets the
 * write lock becomes a commit of its own. Nobody else writes from then on, so the commit
 * at its end has only its rows.
 */
final class VersionedOperation implements AutoCloseable {

	private static final String EARLIER_CHANGES = "Changes outside of a versioned operation";

	private static final ThreadLocal<@Nullable VersionedOperation> current = new ThreadLocal<>();

	private final VersionsTemplate template;

	private final TransactionStatus status;

	private final Supplier<String> message;

	private final Versions versions;

	private final TransactionActions actions;

	private final @Nullable VersionedOperation caller = current.get();

	private @Nullable RepeatableAction separation;

	VersionedOperation(VersionsTemplate template, TransactionStatus status, Supplier<String> message) {
		this.template = template;
		this.status = status;
		this.message = message;
		this.versions = template.execute((present) -> present);
		this.actions = template.withConnection((connection) -> connection.unwrap(DqliteConnection.class).actions());
	}

	/**
	 * Separate the rows of the operation from earlier ones.
	 * @param defaultAuthor the author of rows that no operation has written
	 */
	void begin(Author defaultAuthor) {
		current.set(this);
		if (this.caller != null && this.caller.actions == this.actions) {
			this.caller.commit();
			return;
		}
		if (!this.status.isNewTransaction()) {
			this.status.flush();
		}
		RepeatableAction action = () -> {
			if (!this.versions.status().isEmpty()) {
				this.versions.commit(defaultAuthor, EARLIER_CHANGES);
			}
		};
		this.separation = action;
		this.template.withConnection((connection) -> {
			this.actions.beforeNextWrite(action);
			return true;
		});
	}

	/**
	 * Commit what the operation has written so far.
	 */
	void commit() {
		TransactionSynchronizationManager.registerSynchronization(commitNow());
	}

	/**
	 * Commit what a failed operation has written, if its transaction is committed all the
	 * same.
	 */
	void commitWithTransaction() {
		TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

			@Override
			public void beforeCommit(boolean readOnly) {
				if (!VersionedOperation.this.status.isRollbackOnly()) {
					commit();
				}
			}

		});
	}

	private OwnCommit commitNow() {
		this.status.flush();
		OwnCommit commit = new OwnCommit(this.template.author(), this.message.get());
		this.template.withConnection((connection) -> {
			this.actions.afterWrites(commit);
			return true;
		});
		return commit;
	}

	@Override
	public void close() {
		if (this.separation != null) {
			this.actions.cancel(this.separation);
		}
		if (this.caller != null) {
			current.set(this.caller);
		}
		else {
			current.remove();
		}
	}

	/**
	 * Makes the commit, again if the transaction is repeated, and announces the last one.
	 */
	private final class OwnCommit implements RepeatableAction, TransactionSynchronization {

		private final Author author;

		private final String text;

		private @Nullable Commit made;

		OwnCommit(Author author, String text) {
			this.author = author;
			this.text = text;
		}

		@Override
		public void run() throws SQLException {
			this.made = VersionedOperation.this.versions.commit(this.author, this.text).orElse(null);
		}

		@Override
		public void afterCommit() {
			if (this.made != null) {
				VersionedOperation.this.template
					.publish(new VersionCommittedEvent(VersionedOperation.this.versions.branch(), this.made));
			}
		}

	}

}
