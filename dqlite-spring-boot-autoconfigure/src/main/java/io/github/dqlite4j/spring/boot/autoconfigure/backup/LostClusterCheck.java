package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.NewNodeCheck;
import io.github.dqlite4j.spring.internal.backup.BackupDirectory;
import io.github.dqlite4j.spring.internal.backup.BackupScheduler;
import io.github.dqlite4j.spring.internal.backup.LeaderBackupSource;
import io.github.dqlite4j.spring.internal.backup.StoredBackup;
import io.github.dqlite4j.spring.internal.node.QuorumWait;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Refuses to start with an empty database beside its backups from another cluster. A new
 * embedded node is refused before it can found a cluster. A cluster that exists is
 * checked through the connection details, so before migrations fill the database. One
 * that was recovered, upgraded or restored has tables, and passes.
 *
 * @param properties the properties
 * @param quorum the wait for the cluster, if the application has a node
 * @param temporary whether the cluster only lives for a test
 */
record LostClusterCheck(ObjectProvider<DqliteProperties> properties, ObjectProvider<QuorumWait> quorum,
		boolean temporary) implements BeanPostProcessor, NewNodeCheck {

	private static final Logger logger = LoggerFactory.getLogger(LostClusterCheck.class);

	/**
	 * Where a node runs for a restore. It is not the node's own address, so that no other
	 * instance joins it too early and it needs no TLS. A node that is alone can move.
	 */
	private static final String RESTORE_ADDRESS = "127.0.0.1:9099";

	private static final String BEGIN_EMPTY = "To begin with an empty database, move the backups away, or set "
			+ DqliteBackupAutoConfiguration.PREFIX + ".directory to another directory.";

	@Override
	public void beforeNewNode(Path dataDirectory, String database, BooleanSupplier findsCluster) {
		check((directory) -> {
			if (directory.backups(database).isEmpty() || findsCluster.getAsBoolean()) {
				return;
			}
			Map<String, Path> files = directory.toRestore();
			throw new DqliteConfigurationException(
					"The data directory " + dataDirectory + " has no data, and no cluster was found to join, but "
							+ directory.path() + " has backups of the databases " + files.keySet()
							+ ". The data directories may have been lost,"
							+ " so the application does not start. No cluster was founded, and no backup was changed.",
					"""
							If a data directory still exists, put it back or mount its volume, and start that instance first.
							To restore, start all instances with this setting, or with the value latest if the cluster had an archive:
							  %s.node.restore=%s
							For backups without checksums, do this instead on one instance only, as the user of the application:
							  1. dqlite server --data-dir %s --address %s
							  2. When it is ready, in another shell:
							%s
							  3. Stop the server and start this instance. When it runs, start the others with empty data directories.
							%s"""
						.formatted(DqliteProperties.PREFIX,
								files.entrySet()
									.stream()
									.map((each) -> each.getKey() + "=" + each.getValue())
									.collect(Collectors.joining(",")),
								quoted(dataDirectory), RESTORE_ADDRESS, commands(RESTORE_ADDRESS, files), BEGIN_EMPTY));
		});
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String name) {
		if (bean instanceof DqliteConnectionDetails details) {
			Runnable check = () -> check(
					(directory) -> checkCluster(directory, Cluster.shared(details.getConnectionOptions())));
			QuorumWait wait = this.quorum.getIfAvailable();
			if (wait != null) {
				wait.beforeFirstConnection(check);
			}
			else {
				check.run();
			}
		}
		return bean;
	}

	private void check(Check check) {
		if (this.temporary) {
			return;
		}
		BackupDirectory directory = DqliteBackupAutoConfiguration.directory(this.properties.getObject().getBackup());
		try {
			check.run(directory);
		}
		catch (IOException ex) {
			// the first instance must be able to start before the others
			logger.warn("Could not check whether the backups in {} are those of a lost cluster. The health"
					+ " indicator dqliteBackup will tell: {}", directory.path(), ex.getMessage());
		}
	}

	private static void checkCluster(BackupDirectory directory, Cluster cluster) throws IOException {
		String database = cluster.options().database().value();
		List<StoredBackup> backups = directory.backups(database);
		LeaderBackupSource source = new LeaderBackupSource(cluster, () -> true, BackupListener.NONE);
		if (backups.isEmpty() || source.hasTables(database)) {
			return;
		}
		BackupScheduler.Survey survey = source.survey();
		String identity = survey.cluster();
		if (identity != null && backups.stream().anyMatch((backup) -> identity.equals(backup.cluster()))) {
			return;
		}
		Map<String, Path> files = directory.toRestore();
		files.keySet().removeIf((other) -> !other.equals(database) && isFilled(source, survey, other));
		String nodes = cluster.options().nodes().stream().map(String::valueOf).collect(Collectors.joining(","));
		throw new DqliteConfigurationException(
				"The database '" + database + "' is empty, but " + directory.path() + " has " + backups.size()
						+ " backups of it that this cluster is not known to have written. The data directories may"
						+ " have been lost, so the application does not start. No backup was changed.",
				"""
						If the data directories still exist, put them back or mount their volumes.
						To restore, more than half of the voters must run:
						  1. For each member that is embedded in a stopped application, run 'dqlite server --data-dir DIRECTORY --address ADDRESS' with its own directory, address and TLS files.
						  2. When they are ready, in another shell:
						%s
						  3. Stop these servers, and start the applications.
						%s"""
					.formatted(commands(nodes, files), BEGIN_EMPTY));
	}

	private static boolean isFilled(LeaderBackupSource source, BackupScheduler.Survey survey, String database) {
		try {
			return survey.databases().contains(database) && source.hasTables(database);
		}
		catch (IOException ex) {
			// the refusal must not get lost, and a restore replaces nothing without
			// --force
			return false;
		}
	}

	private static String commands(String nodes, Map<String, Path> files) {
		return files.entrySet()
			.stream()
			.map((each) -> "     dqlite restore -n " + nodes + " -d " + each.getKey() + " " + quoted(each.getValue()))
			.collect(Collectors.joining("\n"));
	}

	private static String quoted(Path path) {
		String text = path.toString();
		return text.matches("[\\w/.:-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
	}

	@FunctionalInterface
	private interface Check {

		void run(BackupDirectory directory) throws IOException;

	}

}
