package io.github.dqlite4j.spring.boot.autoconfigure.batch;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteConnection;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.Advised;
import org.springframework.batch.core.repository.JobRepository;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Makes the job repository acquire the write lock of the database before it updates an
 * execution. Spring Batch acquires a Java lock first and then writes. With parallel
 * steps, this could cause a deadlock: one step holds the Java lock and waits for the
 * write lock, while another one, whose chunk has already written, does the opposite.
 * <p>
 * With row locks, it takes a shared advisory lock, which keeps no other step out. That
 * still waits before the Java lock if somebody has or awaits the whole lock, and it is
 * the write lock where the leader has no row locks.
 * <p>
 * With row locks, those who create an execution take turns. Spring's incrementer for
 * SQLite inserts a row and reads {@code max(rowid)}, which could be the ID of another's
 * commit.
 */
final class WriteLockBeanPostProcessor implements BeanPostProcessor, MethodInterceptor {

	private static final String WRITE_LOCK = "SELECT 1 FOR UPDATE";

	private static final String SHARED_LOCK = "SELECT pg_advisory_xact_lock_shared(hashtext('dqlite4j.batch'))";

	private static final String ID_LOCK = "SELECT pg_advisory_xact_lock(hashtext('dqlite4j.batch.ids'))";

	private final ObjectProvider<DataSource> dataSource;

	WriteLockBeanPostProcessor(ObjectProvider<DataSource> dataSource) {
		this.dataSource = dataSource;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean instanceof JobRepository && bean instanceof Advised repository) {
			// inside the transaction advice
			repository.addAdvice(this);
		}
		return bean;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
		String method = invocation.getMethod().getName();
		if (method.startsWith("update")) {
			withConnection((connection) -> execute(connection, hasRowLocks(connection) ? SHARED_LOCK : WRITE_LOCK));
		}
		else if (method.startsWith("create")) {
			withConnection((connection) -> hasRowLocks(connection)
					&& connection.getTransactionIsolation() <= Connection.TRANSACTION_READ_COMMITTED
					&& execute(connection, ID_LOCK));
		}
		return invocation.proceed();
	}

	private void withConnection(ConnectionCallback<Boolean> work) {
		new JdbcTemplate(this.dataSource.getObject()).execute(work);
	}

	private static boolean hasRowLocks(Connection connection) throws SQLException {
		return connection.isWrapperFor(DqliteConnection.class)
				&& connection.unwrap(DqliteConnection.class).options().rowLocks();
	}

	private static boolean execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			return statement.execute(sql);
		}
	}

}
