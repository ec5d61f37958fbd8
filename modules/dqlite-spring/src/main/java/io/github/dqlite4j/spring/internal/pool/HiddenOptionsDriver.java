package io.github.dqlite4j.spring.internal.pool;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Properties;

import io.github.dqlite4j.jdbc.DqliteDataSource;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * The driver for pools that do not accept a data source. Adds the hidden options to the
 * URL.
 */
final class HiddenOptionsDriver extends DelegatingDriver {

	private final HiddenOptions options;

	HiddenOptionsDriver(HiddenOptions options) {
		super(new DqliteDriver());
		this.options = options;
	}

	@Override
	public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
		if (!acceptsURL(url)) {
			return null;
		}
		try {
			return new DqliteDataSource(this.options.complete(url, info)).getConnection();
		}
		catch (IllegalArgumentException ex) {
			throw new SQLNonTransientConnectionException(ex.getMessage(),
					SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, ex);
		}
	}

}
