package io.github.dqlite4j.spring.boot.autoconfigure.batch;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcOperations;

/**
 * The advisory locks that the job repository takes in its transactions. Without row
 * locks, each of them is the whole lock.
 * <p>
 * Those who create an execution take turns, for which Spring Batch would use
 * {@code SERIALIZABLE}. Besides, its incrementer for SQLite inserts a row and reads
 * {@code max(rowid)}, which could be the ID of another's commit.
 * <p>
 * To update an execution, Spring Batch acquires a Java lock and then writes. With
 * parallel steps, this could cause a deadlock: one step holds the Java lock and waits for
 * the database, while another one, which has the whole lock, does the opposite. So an
 * update first takes a shared lock. That keeps no other step out, but waits before the
 * Java lock if somebody has or awaits the whole lock.
 */
final class JobRepositoryLocks implements MethodInterceptor {

	private static final String UPDATE_LOCK = "SELECT pg_advisory_xact_lock_shared(hashtext('dqlite4j.batch'))";

	private static final String CREATE_LOCK = "SELECT pg_advisory_xact_lock(hashtext('dqlite4j.batch.ids'))";

	private final JdbcOperations jdbc;

	JobRepositoryLocks(JdbcOperations jdbc) {
		this.jdbc = jdbc;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		String method = invocation.getMethod().getName();
		if (method.startsWith("update")) {
			this.jdbc.execute(UPDATE_LOCK);
		}
		else if (method.startsWith("create")) {
			this.jdbc.execute(CREATE_LOCK);
		}
		return invocation.proceed();
	}

}
