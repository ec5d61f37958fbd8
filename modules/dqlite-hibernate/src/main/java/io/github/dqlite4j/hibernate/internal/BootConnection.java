package io.github.dqlite4j.hibernate.internal;

import java.sql.Connection;
import java.sql.SQLException;

import org.hibernate.cfg.JdbcSettings;
import org.hibernate.engine.config.spi.ConfigurationService;
import org.hibernate.engine.config.spi.StandardConverters;
import org.hibernate.engine.jdbc.connections.spi.JdbcConnectionAccess;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.jdbc.Work;
import org.hibernate.service.ServiceRegistry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lends integrators a connection while Hibernate starts.
 */
final class BootConnection {

	private static final Logger logger = LoggerFactory.getLogger(BootConnection.class);

	private BootConnection() {
	}

	/**
	 * Do some work, unless the settings forbid it. Hibernate starts without a database
	 * too, so a failure is only logged.
	 * @param purpose what the work does, for the log
	 */
	static void use(SessionFactoryImplementor factory, String purpose, Work work) {
		ServiceRegistry services = factory.getServiceRegistry();
		if (!services.requireService(ConfigurationService.class)
			.getSetting(JdbcSettings.ALLOW_METADATA_ON_BOOT, StandardConverters.BOOLEAN, true)) {
			return;
		}
		JdbcConnectionAccess access = services.requireService(JdbcServices.class).getBootstrapJdbcConnectionAccess();
		try {
			Connection connection = access.obtainConnection();
			try {
				work.execute(connection);
			}
			finally {
				access.releaseConnection(connection);
			}
		}
		catch (SQLException | UnsupportedOperationException ex) {
			logger.warn("Could not {}: {}", purpose, ex.getMessage());
		}
	}

}
