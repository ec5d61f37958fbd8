package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;

import javax.sql.DataSource;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.internal.session.Writers;
import io.github.dqlite4j.r2dbc.internal.LockHolders;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.ConnectionFactoryMetadata;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Opens connections, each on the thread that it keeps.
 */
final class DqliteConnectionFactory implements ConnectionFactory, LockHolders {

	private final FactoryOptions options;

	private final DataSource source;

	private final OuterTransactions outer = new OuterTransactions();

	DqliteConnectionFactory(FactoryOptions options) {
		this.options = options;
		this.source = new DqliteDataSource(options.connection());
	}

	@Override
	public Mono<Connection> create() {
		return Mono.defer(() -> {
			Worker worker = new Worker();
			return new Call<>(worker, new Opening(worker));
		});
	}

	@Override
	public boolean holdsWriteLock(ContextView subscriber) {
		return this.outer.runsOn(OuterTransactions.scope(subscriber), Writers::holdsLock);
	}

	@Override
	public boolean holdsWholeLock(ContextView subscriber) {
		return this.outer.runsOn(OuterTransactions.scope(subscriber), Writers::holdsWhole);
	}

	@Override
	public ConnectionFactoryMetadata getMetadata() {
		return () -> DqliteConnectionFactoryProvider.DRIVER;
	}

	@Override
	public String toString() {
		return DqliteUrl.format(this.options.connection()).replaceFirst("jdbc", "r2dbc");
	}

	private Connection open(Worker worker) throws SQLException {
		java.sql.Connection jdbc = this.source.getConnection();
		try {
			return new DqliteConnection(new Link(jdbc, worker, this.outer, this.options), this.options,
					jdbc.getMetaData().getDatabaseProductVersion());
		}
		catch (SQLException | RuntimeException ex) {
			jdbc.close();
			throw ex;
		}
	}

	/**
	 * An interrupt ends the search for a leader.
	 */
	private final class Opening implements Call.Task<Connection> {

		private final Worker worker;

		private volatile @Nullable Thread thread;

		private volatile boolean cancelled;

		Opening(Worker worker) {
			this.worker = worker;
		}

		@Override
		public @Nullable Connection run() throws SQLException {
			Connection opened = null;
			this.thread = Thread.currentThread();
			try {
				opened = this.cancelled ? null : open(this.worker);
				return opened;
			}
			finally {
				this.thread = null;
				if (opened == null) {
					this.worker.stop();
				}
			}
		}

		@Override
		public void cancel() {
			this.cancelled = true;
			Thread connecting = this.thread;
			if (connecting != null) {
				connecting.interrupt();
			}
		}

		@Override
		public void discard(Connection unwanted) {
			Mono.from(unwanted.close()).subscribe();
		}

	}

}
