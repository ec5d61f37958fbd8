package io.github.dqlite4j.spring.internal.pool.spare;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import io.github.dqlite4j.spring.internal.pool.ConnectionPool;
import io.github.dqlite4j.spring.internal.pool.spare.PoolQueue.Place;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Copy;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Loan;
import io.github.dqlite4j.spring.internal.pool.spare.SpareLoans.Part;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.AopUtils;

/**
 * Serves a thread that holds a connection or a write lock from copies of the
 * application's pool, among which {@link SpareLoans} chooses.
 * <p>
 * Take a pool of ten. While the cluster elects a leader, ten threads each get a
 * connection. If each then needs another for {@code REQUIRES_NEW}, they are in a
 * deadlock. Threads that wait for their first connection never get into their copies, so
 * these have room.
 * <p>
 * A copy is used even if the pool has an idle connection, because another thread could
 * take that one first.
 * <p>
 * A thread without a connection only gets into the overflow, if {@link PoolQueue} sends
 * it there.
 */
final class SparePool implements MethodInterceptor {

	private static final Logger logger = LoggerFactory.getLogger(SparePool.class);

	/**
	 * How many copies form the overflow of a pool that connects one by one. In a single
	 * copy of HikariCP, a read behind 50 writers would wait for 1.5 s.
	 */
	private static final int OVERFLOW_COPIES = 8;

	private final ConnectionPool.Bounded pool;

	private final HeldConnections held;

	private final SpareLoans loans;

	private final PoolQueue queue;

	private final Lock lock = new ReentrantLock();

	private final Map<Copy, ConnectionPool.Bounded> copies = new ConcurrentHashMap<>();

	/**
	 * HikariCP loses a connection that is evicted from a pool that did not lend it.
	 */
	private final Map<Object, Copy> lenders = Collections.synchronizedMap(new WeakHashMap<>());

	private volatile boolean prepared;

	private boolean closed;

	SparePool(String name, ConnectionPool.Bounded pool, HeldConnections held) {
		this.pool = pool;
		this.held = held;
		this.loans = new SpareLoans(name, pool.maxSize(), pool.connectsOneByOne() ? OVERFLOW_COPIES : 1);
		this.queue = new PoolQueue(this.loans, pool.maxSize(), pool::active);
	}

	@Override
	public @Nullable Object invoke(MethodInvocation call) throws Throwable {
		return switch (call.getMethod().getName()) {
			case "getConnection" -> borrow(call);
			case "evictConnection" -> {
				Copy lender = this.lenders.get(call.getArguments()[0]);
				yield (lender != null) ? invokeOnCopy(lender, call) : call.proceed();
			}
			case "close" -> {
				close();
				yield call.proceed();
			}
			default -> call.proceed();
		};
	}

	private Connection borrow(MethodInvocation call) throws Throwable {
		Thread thread = Thread.currentThread();
		boolean holdsWriteLock = DqliteDataSource.currentThreadHoldsWriteLock();
		Connection connection = (this.held.any() || holdsWriteLock)
				? borrowSpare(call,
						this.loans.begin(thread, Writers.holdsWhole(thread), this.queue.room(holdsWriteLock)))
				: borrowFirst(call);
		this.held.add(connection);
		if (!this.prepared && !holdsWriteLock) {
			prepare();
		}
		return connection;
	}

	private Connection borrowFirst(MethodInvocation call) throws Throwable {
		Thread thread = Thread.currentThread();
		Place place = this.queue.enter(thread, () -> interrupt(thread));
		Connection connection = place.asksPool() ? awaitPool(call, place) : null;
		if (connection != null) {
			return connection;
		}
		try {
			return borrowSpare(call, Objects.requireNonNull(place.leave()));
		}
		catch (SQLException ex) {
			if (thread.isInterrupted() || ex.getCause() instanceof InterruptedException) {
				throw ex;
			}
			// the leader may be at its limit of connections
			logger.debug("The overflow of a pool could not connect", ex);
			return borrowFromPool(call);
		}
	}

	/**
	 * No pool has another way to end the wait of a borrower.
	 */
	private static boolean interrupt(Thread thread) {
		if (thread.isInterrupted()) {
			return false;
		}
		thread.interrupt();
		return true;
	}

	/**
	 * Return a connection of the pool, or {@code null} if the thread was sent to the
	 * overflow meanwhile.
	 */
	private @Nullable Connection awaitPool(MethodInvocation call, Place place) throws Throwable {
		boolean diverted = false;
		try {
			return borrowFromPool(call);
		}
		catch (SQLException ex) {
			diverted = place.leave() != null;
			if (!diverted) {
				throw ex;
			}
			return null;
		}
		finally {
			Loan overflow = place.leave();
			if (overflow != null) {
				// the interrupt was ours
				Thread.interrupted();
				if (!diverted) {
					overflow.stopWaiting();
				}
			}
		}
	}

	private Connection borrowFromPool(MethodInvocation call) throws Throwable {
		try {
			// a call can proceed only once
			return (Connection) Objects.requireNonNull(((ProxyMethodInvocation) call).invocableClone().proceed());
		}
		finally {
			this.pool.shareState(((ProxyMethodInvocation) call).getProxy());
		}
	}

	private Connection borrowSpare(MethodInvocation call, Loan loan) throws Throwable {
		try {
			Connection connection = (Connection) Objects.requireNonNull(invokeOnCopy(loan.copy(), call));
			loan.lent(() -> HeldConnections.isReturned(connection));
			this.lenders.put(connection, loan.copy());
			return connection;
		}
		catch (SQLException ex) {
			String exhaustion = this.loans.describeExhaustion(loan);
			throw (exhaustion == null || ex.getCause() instanceof InterruptedException) ? ex
					: new SQLTransientConnectionException(exhaustion,
							SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, ex);
		}
		finally {
			loan.stopWaiting();
		}
	}

	/**
	 * Init SQL such as {@code CREATE TEMP TABLE} needs the write lock, and HikariCP runs
	 * it on a thread of its own, which would wait for the holder. So with init SQL, the
	 * holder's copy connects before the first borrowers can write.
	 */
	private void prepare() {
		try {
			ConnectionPool.Bounded open = this.pool.hasInitSql() ? open(new Copy(Part.WRITER, 0)) : null;
			if (open != null) {
				open.pool().getConnection().close();
			}
		}
		catch (SQLException | RuntimeException ex) {
			logger.warn("A spare pool could not connect. It tries again when it is needed", ex);
		}
		this.prepared = true;
	}

	private @Nullable Object invokeOnCopy(Copy copy, MethodInvocation call) throws Throwable {
		ConnectionPool.Bounded open = open(copy);
		return (open != null)
				? AopUtils.invokeJoinpointUsingReflection(open.pool(), call.getMethod(), call.getArguments())
				: call.proceed();
	}

	private ConnectionPool.@Nullable Bounded open(Copy copy) throws SQLException {
		ConnectionPool.Bounded open = this.copies.get(copy);
		if (open != null) {
			return open;
		}
		this.lock.lock();
		try {
			if (!this.copies.containsKey(copy) && !this.closed) {
				Part part = copy.part();
				this.copies.put(copy,
						this.pool.copy(new ConnectionPool.CopySettings(copy.suffix(), this.loans.size(part),
								part == Part.WRITER && this.pool.hasInitSql(), SpareLoans.LONGEST_WAIT,
								part.longestIdle())));
			}
			return this.copies.get(copy);
		}
		finally {
			this.lock.unlock();
		}
	}

	void evict() {
		this.copies.values().forEach(ConnectionPool::evict);
	}

	void close() {
		this.queue.close();
		this.lock.lock();
		try {
			this.closed = true;
			this.copies.values().forEach(SparePool::close);
			this.copies.clear();
		}
		finally {
			this.lock.unlock();
		}
	}

	private static void close(ConnectionPool.Bounded copy) {
		try {
			copy.close();
		}
		catch (SQLException ex) {
			logger.warn("Could not close a spare pool", ex);
		}
	}

}
