package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.Result;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A new database on the shared node, with the table {@code item}. No time limit of the
 * driver ends what a test expects to be cancelled.
 */
final class Database implements AutoCloseable {

	static final String NUMBERS = "with recursive n (i) as (select 1 union all select i + 1 from n) ";

	static final String ENDLESS_ROWS = NUMBERS + "select i from n";

	static final String ENDLESS_QUERY = NUMBERS + "select count(*) from n";

	static final String ENDLESS_WRITE = NUMBERS + "insert into item (id) select i from n where i < 0";

	private final String url = SharedNode.createDatabase();

	private final List<Connection> connections = new ArrayList<>();

	Database() {
		try {
			Sql.execute(this.url + "?busyTimeout=4m",
					"create table item (id integer primary key autoincrement, name text unique)");
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	String jdbcUrl() {
		return this.url;
	}

	String url() {
		return this.url.replace("jdbc:", "r2dbc:") + "?readTimeout=0&busyTimeout=1h&leaderTimeout=4m";
	}

	Connection connect() {
		return connect(url());
	}

	Connection connect(String r2dbcUrl) {
		Connection connection = await(ConnectionFactories.get(r2dbcUrl).create());
		this.connections.add(connection);
		return connection;
	}

	/**
	 * Return the committed IDs.
	 */
	List<Long> ids() throws SQLException {
		return Sql.rows(this.url, "select id from item order by id").stream().map(Long::valueOf).toList();
	}

	boolean isLocked() throws SQLException {
		try {
			Sql.execute(this.url + "?busyTimeout=0", "begin immediate", "rollback");
			return false;
		}
		catch (SQLTransactionRollbackException ex) {
			return true;
		}
	}

	void awaitLocked() {
		Awaiting.until("the write lock is held", this::isLocked);
	}

	void awaitUnlocked() {
		Awaiting.until("the write lock is free", () -> !isLocked());
	}

	static <T> T await(Publisher<T> publisher) {
		return Flux.from(publisher).blockLast(Awaiting.DEADLINE);
	}

	static Flux<Long> update(Connection connection, String sql) {
		return counts(connection.createStatement(sql).execute());
	}

	static Flux<Long> counts(Publisher<? extends Result> results) {
		return Flux.from(results).concatMap(Result::getRowsUpdated);
	}

	static Flux<Object> query(Connection connection, String sql) {
		return values(connection.createStatement(sql).execute());
	}

	static Flux<Object> values(Publisher<? extends Result> results) {
		return Flux.from(results).concatMap((result) -> result.map((row) -> row.get(0)));
	}

	static <T> List<T> all(Flux<T> flux) {
		return await(flux.collectList());
	}

	static void assertFails(Publisher<?> publisher, Class<? extends R2dbcException> type, String state) {
		assertThatExceptionOfType(type).isThrownBy(() -> await(publisher))
			.extracting(R2dbcException::getSqlState)
			.isEqualTo(state);
	}

	@Override
	public void close() {
		this.connections.forEach((connection) -> await(connection.close()));
	}

}
