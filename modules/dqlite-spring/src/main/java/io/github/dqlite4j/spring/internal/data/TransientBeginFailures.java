package io.github.dqlite4j.spring.internal.data;

import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.TransientDataAccessResourceException;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Lets {@code @Retryable} repeat a transaction that could not begin because the leader is
 * gone. Spring does not translate such a failure, but {@code @Retryable} also looks at
 * the causes of an exception, so it gets a transient one.
 */
public final class TransientBeginFailures implements TransactionExecutionListener {

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure instanceof CannotCreateTransactionException && failure.getCause() != null && isTransient(failure)) {
			String message = String.valueOf(failure.getMessage());
			throw new CannotCreateTransactionException(message,
					new TransientDataAccessResourceException(message, failure.getCause()));
		}
	}

	/**
	 * A pool that is still looking for the leader only reports its own timeout. A nested
	 * transaction begins with a savepoint, which is lost with the outer one.
	 */
	private static boolean isTransient(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			if (cause instanceof SQLTransientConnectionException || cause instanceof SQLTransactionRollbackException) {
				return true;
			}
		}
		return false;
	}

}
