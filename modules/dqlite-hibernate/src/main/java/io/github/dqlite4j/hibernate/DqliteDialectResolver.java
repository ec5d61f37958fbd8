package io.github.dqlite4j.hibernate;

import org.hibernate.dialect.Dialect;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolutionInfo;
import org.hibernate.engine.jdbc.dialect.spi.DialectResolver;
import org.jspecify.annotations.Nullable;

/**
 * Detects connections of the dqlite JDBC driver, so that {@code hibernate.dialect} is not
 * required.
 * <p>
 * It checks the name of the driver, because the product name is {@code SQLite}, as for
 * other SQLite drivers. Hibernate uses the first resolver on the class path that returns
 * a dialect. If {@code hibernate-community-dialects} is on the class path as well, its
 * resolver accepts every SQLite database, so set {@code hibernate.dialect} explicitly.
 */
public class DqliteDialectResolver implements DialectResolver {

	private static final long serialVersionUID = 1L;

	private static final String DRIVER_NAME = "dqlite-jdbc";

	@Override
	public @Nullable Dialect resolveDialect(DialectResolutionInfo info) {
		return DRIVER_NAME.equals(info.getDriverName()) ? new DqliteDialect(info) : null;
	}

}
