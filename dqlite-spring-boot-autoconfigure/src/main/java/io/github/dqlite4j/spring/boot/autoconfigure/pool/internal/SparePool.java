package io.github.dqlite4j.spring.boot.autoconfigure.pool.internal;

import java.sql.SQLException;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.spring.boot.autoconfigure.pool.ConnectionPool;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;
import org.springframework.util.ConcurrentReferenceHashMap;
import org.springframework.util.ConcurrentReferenceHashMap.ReferenceType;

/**
 * Serves a thread that holds a write lock from a copy of the application's pool.
 * <p>
 * Take a pool of ten. One thread has written, and nine others wait for its lock, each
 * with a connection. If the first now needs a connection for {@code REQUIRES_NEW}, they
 * are in a deadlock. Waiting writers never get into the copy, so it has room.
 * <p>
 * The copy is used even if the pool has an idle connection, because another writer could
 * take that one first.
 */
final class SparePool implements MethodInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(SparePool.class);

	private final ConnectionPool.Bounded pool;

	private final Lock lock = new ReentrantLock();

	/**
	 * HikariCP loses a connection that is evicted from a pool that did not lend it.
	 */
	private final Set<Object> lent = Collections
		.newSetFromMap(new ConcurrentReferenceHashMap<>(16, ReferenceType.WEAK));

	private volatile ConnectionPool.@Nullable Bounded copy;

	private volatile boolean prepared;

	private boolean closed;

	SparePool(ConnectionPool.Bounded pool) {
		this.pool = pool;
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		return switch (call.getMethod().getName()) {
			case "getConnection" -> borrow(call);
			case "evictConnection" -> this.lent.contains(call.getArguments()[0]) ? invokeOnCopy(call) : call.proceed();
			case "close" -> {
				close();
				yield call.proceed();
			}
			default -> call.proceed();
		};
	}

	private @Nullable Object borrow(MethodInvocation call) throws Throwable {
		if (DqliteDataSource.currentThreadHoldsWriteLock()) {
			Object connection = invokeOnCopy(call);
			this.lent.add(connection);
			return connection;
		}
		try {
			Object connection = call.proceed();
			if (!this.prepared) {
				prepare();
			}
			return connection;
		}
		finally {
			this.pool.shareState(((ProxyMethodInvocation) call).getProxy());
		}
	}

	/**
	 * Init SQL such as {@code CREATE TEMP TABLE} needs the write lock, and HikariCP runs
	 * it on a thread of its own, which would wait for the holder. So with init SQL, the
	 * copy connects before the first borrowers can write.
	 */
	private void prepare() {
		try {
			ConnectionPool.Bounded open = this.pool.hasInitSql() ? open() : null;
			if (open != null) {
				open.pool().getConnection().close();
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.warn("A spare pool could not connect. It tries again when it is needed", ex);
		}
		this.prepared = true;
	}

	private @Nullable Object invokeOnCopy(MethodInvocation call) throws Throwable {
		ConnectionPool.Bounded open = open();
		return (open != null)
				? AopUtils.invokeJoinpointUsingReflection(open.pool(), call.getMethod(), call.getArguments())
				: call.proceed();
	}

	private ConnectionPool.@Nullable Bounded open() throws SQLException {
		this.lock.lock();
		try {
			if (this.copy == null && !this.closed) {
				this.copy = this.pool.copy();
			}
			return this.copy;
		}
		finally {
			this.lock.unlock();
		}
	}

	void evict() {
		ConnectionPool open = this.copy;
		if (open != null) {
			open.evict();
		}
	}

	void close() {
		this.lock.lock();
		try {
			ConnectionPool.Bounded open = this.copy;
			this.closed = true;
			this.copy = null;
			if (open != null) {
				open.close();
			}
		}
		catch (SQLException ex) {
			logger.warn("Could not close a spare pool", ex);
		}
		finally {
			this.lock.unlock();
		}
	}

}
