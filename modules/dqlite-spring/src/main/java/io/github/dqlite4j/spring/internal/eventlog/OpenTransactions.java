package io.github.dqlite4j.spring.internal.eventlog;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

/**
 * Tells which of a thread's transactions a publisher is in.
 * <p>
 * Take a transaction of an audit database inside one of the main database. Spring
 * suspends the synchronizations of the outer one, but leaves its connection bound. So
 * both connections are bound, just as if the order were the reverse. This listener
 * therefore gives each transaction a synchronization that knows its connection.
 */
public final class OpenTransactions implements TransactionExecutionListener {

	/**
	 * The innermost of the thread's suspended transactions.
	 */
	private static final ThreadLocal<@Nullable Marker> suspended = new ThreadLocal<>();

	private final EventLog log;

	/**
	 * Create a listener for a transaction manager. It does nothing until the log is used.
	 */
	public OpenTransactions(EventLog log) {
		this.log = log;
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure == null && this.log.isActive() && transaction instanceof DefaultTransactionStatus status
				&& status.isNewSynchronization()) {
			TransactionSynchronizationManager.registerSynchronization(new Marker(status));
		}
	}

	/**
	 * Return what the transaction of a bound connection is to the caller, which must be
	 * in a transaction.
	 */
	static Role roleOf(ConnectionHolder holder) {
		Marker current = current();
		if (current != null && uses(current.status, holder)) {
			return Role.CURRENT;
		}
		Marker innermost = suspended.get();
		if (innermost != null && innermost.isOrIsInside(holder)) {
			// no listener hears of it when a method joins an outer transaction
			TransactionExecution method = TransactionalMethod.current();
			return (method != innermost.methodAtSuspension && uses(method, holder)) ? Role.JOINED : Role.OUTER;
		}
		// The manager is no bean. In doubt, follow the synchronizations: the entry
		// is then a commit of its own, but never has the wrong outcome.
		boolean alone = current == null && TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.noneMatch((other) -> other != holder && isInTransaction(other));
		return alone ? Role.CURRENT : Role.OUTER;
	}

	private static @Nullable Marker current() {
		for (TransactionSynchronization synchronization : TransactionSynchronizationManager.getSynchronizations()) {
			if (synchronization instanceof Marker marker) {
				return marker;
			}
		}
		return null;
	}

	private static boolean isInTransaction(Object resource) {
		try {
			return resource instanceof ConnectionHolder holder && holder.getConnectionHandle() != null
					&& !holder.getConnection().getAutoCommit();
		}
		catch (SQLException ex) {
			return true;
		}
	}

	private static boolean uses(@Nullable TransactionExecution transaction, ConnectionHolder holder) {
		return transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()
				&& jdbc.getConnectionHolder() == holder;
	}

	/**
	 * Run an action when the innermost suspended transaction has ended in any way.
	 * @return whether there is such a transaction
	 */
	static boolean afterOuter(Runnable action) {
		Marker outer = suspended.get();
		return outer != null && outer.afterEnd.add(new TransactionSynchronization() {

			@Override
			public void afterCompletion(int status) {
				action.run();
			}

		});
	}

	/**
	 * What a transaction is to a caller.
	 */
	enum Role {

		/** The innermost transaction, which gets the caller's synchronizations. */
		CURRENT,

		/** One that the caller has joined, but that does not get its synchronizations. */
		JOINED,

		/** One around the caller's transaction. */
		OUTER

	}

	private static final class Marker implements TransactionSynchronization {

		private final DefaultTransactionStatus status;

		private final List<TransactionSynchronization> afterEnd = new ArrayList<>();

		private @Nullable Marker outer;

		private @Nullable TransactionExecution methodAtSuspension;

		Marker(DefaultTransactionStatus status) {
			this.status = status;
		}

		boolean isOrIsInside(ConnectionHolder holder) {
			return uses(this.status, holder) || this.outer != null && this.outer.isOrIsInside(holder);
		}

		@Override
		public int getOrder() {
			return HIGHEST_PRECEDENCE;
		}

		@Override
		public void suspend() {
			this.outer = suspended.get();
			this.methodAtSuspension = TransactionalMethod.current();
			suspended.set(this);
		}

		@Override
		public void resume() {
			suspended.set(this.outer);
		}

		@Override
		public void afterCompletion(int status) {
			TransactionSynchronizationUtils.invokeAfterCompletion(this.afterEnd, status);
		}

	}

	/**
	 * Reaches the protected method that, unlike the public one, does not throw outside a
	 * {@code @Transactional} method.
	 */
	private abstract static class TransactionalMethod extends TransactionAspectSupport {

		static @Nullable TransactionExecution current() {
			TransactionInfo method = currentTransactionInfo();
			return (method != null) ? method.getTransactionStatus() : null;
		}

	}

}
