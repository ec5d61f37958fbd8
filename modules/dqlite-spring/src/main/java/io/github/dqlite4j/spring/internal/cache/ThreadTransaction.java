package io.github.dqlite4j.spring.internal.cache;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.hook.TransactionState;
import org.hibernate.Session;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** What the JDBC or JPA transaction of this thread has done so far. */
final class ThreadTransaction {

	private static final boolean ORM = isPresent("org.springframework.orm.jpa.EntityManagerHolder")
			&& isPresent("jakarta.persistence.EntityManager");

	private static final boolean HIBERNATE = isPresent("org.hibernate.Session");

	private ThreadTransaction() {
	}

	private static boolean isPresent(String name) {
		return ClassUtils.isPresent(name, ThreadTransaction.class.getClassLoader());
	}

	/** Whether it has the write lock, or its commit may need it for a flush. */
	static boolean writes() {
		return DqliteDataSource.currentThreadHoldsWriteLock() || (ORM && Jpa.mayFlush());
	}

	/** Whether it is known to have run no statement. */
	static boolean hasRunNothing() {
		List<ConnectionHolder> connections = TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.filter(ConnectionHolder.class::isInstance)
			.map(ConnectionHolder.class::cast)
			.toList();
		return !connections.isEmpty() && connections.stream().allMatch(ThreadTransaction::isUnused);
	}

	/**
	 * Whether all resources of the thread are known to have no snapshot and no entity.
	 */
	static boolean holdsNoData() {
		return TransactionSynchronizationManager.getResourceMap()
			.values()
			.stream()
			.allMatch((resource) -> (resource instanceof ConnectionHolder holder) ? isUnused(holder)
					: (ORM && Jpa.isEmptyEntityManager(resource)));
	}

	private static boolean isUnused(ConnectionHolder holder) {
		try {
			Connection connection = (holder.getConnectionHandle() != null) ? holder.getConnection() : null;
			return connection != null && !connection.getAutoCommit() && connection.isWrapperFor(DqliteConnection.class)
					&& connection.unwrap(DqliteConnection.class).transactionState() == TransactionState.NONE;
		}
		catch (SQLException ex) {
			// the load will report it
			return false;
		}
	}

	/** Only loaded if the application has JPA. */
	private static final class Jpa {

		static boolean isEmptyEntityManager(Object resource) {
			return HIBERNATE && resource instanceof EntityManagerHolder holder
					&& holder.getEntityManager().getDelegate() instanceof Session session
					&& session.getStatistics().getEntityCount() == 0;
		}

		static boolean mayFlush() {
			for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
				if (resource instanceof EntityManagerHolder holder && !(HIBERNATE
						&& holder.getEntityManager().getDelegate() instanceof Session session && !session.isDirty())) {
					return true;
				}
			}
			return false;
		}

	}

}
