package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.io.IOException;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Refuses to start with an empty database beside its backups from another cluster. It
 * hooks into the connection details, so that it runs before migrations fill the database.
 * A cluster that was recovered, upgraded or restored has tables, and passes.
 *
 * @param properties the properties
 * @param temporary whether the cluster only lives for a test
 */
record LostClusterCheck(ObjectProvider<DqliteProperties> properties, boolean temporary) implements BeanPostProcessor {

	private static final Logger logger = LoggerFactory.getLogger(LostClusterCheck.class);

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof DqliteConnectionDetails details && !this.temporary) {
			BackupDirectory directory = DqliteBackupAutoConfiguration
				.directory(this.properties.getObject().getBackup());
			try {
				check(directory, Cluster.shared(details.getConnectionOptions()));
			}
			catch (IOException ex) {
				// the first instance must be able to start before the others
				logger.warn("Could not check whether the backups in {} are those of a lost cluster. The health"
						+ " indicator dqliteBackup will tell: {}", directory.path(), ex.getMessage());
			}
		}
		return bean;
	}

	private static void check(BackupDirectory directory, Cluster cluster) throws IOException {
		String database = cluster.options().database().value();
		List<StoredBackup> backups = directory.backups(database);
		LeaderBackupSource source = new LeaderBackupSource(cluster, () -> true, BackupListener.NONE);
		if (backups.isEmpty() || source.hasTables(database)) {
			return;
		}
		String identity = source.survey().cluster();
		if (identity != null && backups.stream().anyMatch((backup) -> identity.equals(backup.cluster()))) {
			return;
		}
		throw new DqliteConfigurationException(
				"The database '" + database + "' is empty, but " + directory.path() + " has " + backups.size()
						+ " backups of it that this cluster is not known to have written. The data directories may"
						+ " have been lost, so the application does not start. No backup was changed.",
				"If the data directories still exist, put them back or mount their volumes. To restore, run"
						+ " 'dqlite server' with the data directory and address of this node, then 'dqlite restore -n"
						+ " ADDRESS -d " + database + " " + backups.get(0).file() + "', stop the server and start the"
						+ " application. To begin with an empty database, move the backups away, or set "
						+ DqliteBackupAutoConfiguration.PREFIX + ".directory to another directory.");
	}

}
