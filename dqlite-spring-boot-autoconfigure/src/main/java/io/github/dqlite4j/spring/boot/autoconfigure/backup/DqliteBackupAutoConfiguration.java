package io.github.dqlite4j.spring.boot.autoconfigure.backup;

import java.nio.file.Path;
import java.time.Clock;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteBackupProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConfigurationException;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteProperties;
import io.github.dqlite4j.spring.boot.autoconfigure.cluster.DqliteClusterAutoConfiguration;
import io.github.dqlite4j.spring.internal.backup.BackupDirectory;
import io.github.dqlite4j.spring.internal.backup.BackupHealthIndicator;
import io.github.dqlite4j.spring.internal.backup.BackupMetrics;
import io.github.dqlite4j.spring.internal.backup.BackupSchedule;
import io.github.dqlite4j.spring.internal.backup.BackupScheduler;
import io.github.dqlite4j.spring.internal.backup.IntegrityCheck;
import io.github.dqlite4j.spring.internal.backup.LeaderBackupSource;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.spring.internal.node.QuorumWait;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthContributor;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.ResourceLoader;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} of {@link BackupScheduler}.
 */
@AutoConfiguration(after = DqliteClusterAutoConfiguration.class)
@ConditionalOnBean(ClusterObserver.class)
@ConditionalOnProperty(DqliteBackupAutoConfiguration.PREFIX + ".directory")
public final class DqliteBackupAutoConfiguration {

	static final String PREFIX = DqliteProperties.PREFIX + ".backup";

	/**
	 * A single letter before the colon is a drive of Windows.
	 */
	private static final Pattern URL = Pattern.compile("\\s*[A-Za-z][A-Za-z0-9+.-]+:");

	@Bean
	@Lazy(false)
	BackupScheduler dqliteScheduledBackup(DqliteProperties properties, ClusterObserver observer,
			ObjectProvider<LocalNode> localNode, ResourceLoader resources, ConfigurableEnvironment environment) {
		DqliteBackupProperties backup = properties.getBackup();
		if (backup.getKeep() < 0) {
			throw new InvalidConfigurationPropertyValueException(PREFIX + ".keep", backup.getKeep(),
					"Must not be negative; zero keeps all backups.");
		}
		LocalNode node = localNode.getIfAvailable();
		LeaderBackupSource source = new LeaderBackupSource(Cluster.shared(observer.options()),
				() -> node == null || observer.isLeader(node), listener(backup.isCheck(), resources, node));
		return new BackupScheduler(schedule(backup.getSchedule()), directory(backup), backup.getKeep(), source,
				Clock.systemUTC(), isTemporary(environment));
	}

	@Bean
	static LostClusterCheck dqliteLostClusterCheck(ObjectProvider<DqliteProperties> properties,
			ObjectProvider<QuorumWait> quorum, ConfigurableEnvironment environment) {
		return new LostClusterCheck(properties, quorum, isTemporary(environment));
	}

	/**
	 * The node of a test has a new data directory in each run.
	 */
	private static boolean isTemporary(ConfigurableEnvironment environment) {
		return environment.getPropertySources().contains("dqliteTestDatabase");
	}

	static BackupDirectory directory(DqliteBackupProperties backup) {
		String directory = String.valueOf(backup.getDirectory());
		if (URL.matcher(directory).lookingAt()) {
			// the rest of a URL may hold a password
			throw new DqliteConfigurationException(
					PREFIX + ".directory is a URL with the scheme '" + directory.substring(0, directory.indexOf(':'))
							+ "', but backups can only be written to a directory of this machine.",
					"Set it to a path, such as /var/backups/app. Mount the remote storage there, or copy the files"
							+ " to it.");
		}
		return new BackupDirectory(Path.of(directory));
	}

	private static BackupSchedule schedule(String text) {
		try {
			return BackupSchedule.parse(text);
		}
		catch (IllegalArgumentException ex) {
			throw new InvalidConfigurationPropertyValueException(PREFIX + ".schedule", text,
					StringUtils.capitalize(String.valueOf(ex.getMessage())) + ".");
		}
	}

	private static BackupListener listener(boolean check, ResourceLoader resources, @Nullable LocalNode node) {
		if (!check) {
			return BackupListener.NONE;
		}
		if (!ClassUtils.isPresent("org.sqlite.SQLiteConfig", resources.getClassLoader())) {
			throw new DqliteConfigurationException(
					"Backups are configured in " + PREFIX
							+ ".directory, but SQLite, which checks them, is not on the class" + " path.",
					"Add the dependency org.xerial:sqlite-jdbc, or set " + PREFIX + ".check to false.");
		}
		return new IntegrityCheck((node != null) ? node.dataDirectory() : null);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class MetricsConfiguration {

		@Bean
		MeterBinder dqliteBackupMetrics(BackupScheduler backup) {
			return new BackupMetrics(backup);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ HealthContributor.class, ConditionalOnEnabledHealthIndicator.class })
	@ConditionalOnEnabledHealthIndicator("dqlite-backup")
	static class HealthConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = { "dqliteBackupHealthIndicator", "dqliteBackupHealthContributor" })
		HealthContributor dqliteBackupHealthContributor(BackupScheduler backup) {
			return new BackupHealthIndicator(backup);
		}

	}

}
