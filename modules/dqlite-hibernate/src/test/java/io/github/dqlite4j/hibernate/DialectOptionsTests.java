package io.github.dqlite4j.hibernate;

import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;

import org.hibernate.engine.jdbc.dialect.spi.DatabaseMetaDataDialectResolutionInfoAdapter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for how {@link DqliteDialect} learns the options of its connections.
 */
@ExtendWith(DqliteExtension.class)
class DialectOptionsTests {

	@Test
	void rowLocksAreFoundThoughAWrapperReportsAnotherUrl(TestDatabase database) throws SQLException {
		assertThat(dialect(database.url(false) + "&rowLocks=true", database.url()).getLockingSupport())
			.isSameAs(SqliteCapabilities.ROW_LOCKS);
		assertThat(dialect(database.url(false) + "&rowLocks=false", database.url(false) + "&rowLocks=true")
			.getLockingSupport()).isSameAs(SqliteCapabilities.ONE_LOCK);
	}

	private static DqliteDialect dialect(String url, String reported) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			DatabaseMetaData real = connection.getMetaData();
			DatabaseMetaData wrapper = (DatabaseMetaData) Proxy.newProxyInstance(real.getClass().getClassLoader(),
					new Class<?>[] { DatabaseMetaData.class },
					(proxy, method, arguments) -> method.getName().equals("getURL") ? reported
							: method.invoke(real, arguments));
			return new DqliteDialect(new DatabaseMetaDataDialectResolutionInfoAdapter(wrapper));
		}
	}

}
