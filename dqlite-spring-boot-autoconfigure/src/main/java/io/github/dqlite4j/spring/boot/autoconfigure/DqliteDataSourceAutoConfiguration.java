package io.github.dqlite4j.spring.boot.autoconfigure;

import java.nio.file.Files;
import java.nio.file.Path;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteDriver;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.spring.boot.autoconfigure.BundleTls.Use;
import io.github.dqlite4j.spring.boot.autoconfigure.DatabaseSelection.Kind;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.JpaProviders;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.NewNodeCheck;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.R2dbcUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.TypedValuesBindHandler;
import io.github.dqlite4j.spring.internal.data.TransientBeginFailures;
import io.github.dqlite4j.spring.internal.node.LocalNode;
import io.github.dqlite4j.spring.internal.node.QuorumWait;
import io.github.dqlite4j.spring.internal.pool.spare.SparePools;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.jdbc.autoconfigure.JndiDataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.XADataSourceAutoConfiguration;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.orm.jpa.AbstractEntityManagerFactoryBean;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for connections to dqlite.
 * Contributes {@link DqliteConnectionDetails}, which Boot uses to create the
 * {@link DataSource}, and starts an embedded node if no other database is configured.
 * <p>
 * The details are primary because an application that imports Boot's configuration also
 * has Boot's details. The beans are lazy, so that no node starts if a test replaces the
 * data source. The pool depends on the details, and the details depend on the node, so
 * the node starts first and stops last.
 */
@AutoConfiguration(after = { JndiDataSourceAutoConfiguration.class, XADataSourceAutoConfiguration.class },
		before = DataSourceAutoConfiguration.class)
@ConditionalOnClass({ DqliteDriver.class, DataSource.class, JdbcConnectionDetails.class })
@EnableConfigurationProperties(DqliteProperties.class)
public final class DqliteDataSourceAutoConfiguration {

	@Bean
	@Role(BeanDefinition.ROLE_INFRASTRUCTURE)
	static ConfigurationPropertiesBindHandlerAdvisor dqliteTypedValuesAdvisor() {
		return (handler) -> new StrayPropertiesCheck(
				new RemovedPropertiesBindHandler(new TypedValuesBindHandler(handler, DqliteProperties.PREFIX)));
	}

	@Bean
	static DatabaseReport dqliteDatabaseReport() {
		return new DatabaseReport();
	}

	@Bean
	static DriverClassBeanPostProcessor dqliteDriverClassBeanPostProcessor(ConfigurableListableBeanFactory beans) {
		return new DriverClassBeanPostProcessor(beans);
	}

	@Bean
	static PoolValidationBeanPostProcessor dqlitePoolValidationBeanPostProcessor(
			ObjectProvider<DqliteConnectionDetails> connectionDetails) {
		return new PoolValidationBeanPostProcessor(connectionDetails);
	}

	@Bean
	static PoolConnectionsBeanPostProcessor dqlitePoolConnectionsBeanPostProcessor(
			ObjectProvider<DqliteConnectionDetails> connectionDetails, ConfigurableBeanFactory beans) {
		return new PoolConnectionsBeanPostProcessor(connectionDetails, beans);
	}

	@Bean
	static SparePools dqliteSparePools() {
		return new SparePools();
	}

	private static DataSourceProperties uniqueOrBound(ObjectProvider<DataSourceProperties> beans,
			Environment environment) {
		return beans
			.getIfUnique(() -> Binder.get(environment).bindOrCreate("spring.datasource", DataSourceProperties.class));
	}

	/**
	 * An application that does without Boot's data source may have its own properties,
	 * and inject them by their type. A second bean would stop its start.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnMissingBean(DataSourceProperties.class)
	@EnableConfigurationProperties(DataSourceProperties.class)
	static class DataSourcePropertiesConfiguration {

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(value = AbstractEntityManagerFactoryBean.class, name = JpaProviders.ECLIPSELINK)
	static class EclipseLinkConfiguration {

		@Bean
		static EclipseLinkPlatform dqliteEclipseLinkPlatform() {
			return new EclipseLinkPlatform();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(TransactionExecutionListener.class)
	@ConditionalOnDatabase({ Kind.CLUSTER, Kind.CONFIGURED_NODE, Kind.DEFAULT_NODE })
	static class TransactionConfiguration {

		/**
		 * It throws, so it comes after the application's listeners.
		 */
		@Bean
		@Order(Ordered.LOWEST_PRECEDENCE)
		TransientBeginFailures dqliteTransientBeginFailures() {
			return new TransientBeginFailures();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnDatabase({ Kind.CLUSTER, Kind.CONFIGURED_NODE, Kind.DEFAULT_NODE })
	static class LazyInitializationConfiguration {

		/**
		 * Starts the node with the application even if
		 * {@code spring.main.lazy-initialization} is on, because the other members rely
		 * on its vote. The pool starts the node and connects later.
		 */
		@Bean
		static LazyInitializationExcludeFilter dqliteLazyInitializationExcludeFilter() {
			return (name, definition, type) -> name.equals(PoolConnectionsBeanPostProcessor.DATA_SOURCE)
					&& DataSource.class.isAssignableFrom(type);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnDatabase(Kind.CLUSTER)
	@Conditional(OnNoOtherDataSource.class)
	static class ClusterConfiguration {

		@Bean
		@Lazy
		@Primary
		DqliteConnectionDetails dqliteConnectionDetails(DqliteProperties properties,
				ObjectProvider<DataSourceProperties> dataSourceProperties, ObjectProvider<SslBundles> sslBundles,
				Environment environment) {
			CompiledSelection.require(environment, Kind.CLUSTER);
			BundleTls tls = BundleTls.of(Use.CONNECTIONS, properties.getSsl(), sslBundles);
			DataSourceProperties dataSource = uniqueOrBound(dataSourceProperties, environment);
			String url = R2dbcUrl.selectsCluster(environment) ? R2dbcUrl.asJdbcUrl(environment) : dataSource.getUrl();
			ConnectionOptions options = new ConnectionOptionsFactory(properties).forCluster(url, tls);
			StoreAccess.requireNone(properties.getNode());
			options = options.withSecret(SecretSetting.read(properties, environment, options.tls()));
			return PropertiesDqliteConnectionDetails.of(options, dataSource);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnDatabase({ Kind.CONFIGURED_NODE, Kind.DEFAULT_NODE })
	@ConditionalOnClass(DqliteNode.class)
	@Conditional(OnNoOtherDataSource.class)
	static class EmbeddedNodeConfiguration {

		@Bean
		QuorumWait dqliteQuorumWait(ConfigurableApplicationContext context, DqliteProperties properties) {
			return new QuorumWait(context, properties.getNode().getQuorumTimeout());
		}

		@Bean
		@Lazy
		EmbeddedNode dqliteEmbeddedNode(DqliteProperties properties, ObjectProvider<SslBundles> sslBundles,
				Environment environment, ObjectProvider<NewNodeCheck> checks, ConfigurableListableBeanFactory beans,
				QuorumWait quorum) throws NodeStartException {
			CompiledSelection.require(environment, Kind.CONFIGURED_NODE, Kind.DEFAULT_NODE);
			ConnectionOptionsFactory options = new ConnectionOptionsFactory(properties);
			options.validateForEmbeddedNode();
			BundleTls tls = BundleTls.of(Use.NODE, properties.getNode().getSsl(), sslBundles);
			EmbeddedNodeSettings settings = NodeSecret.addTo(
					EmbeddedNodeSettings.of(properties.getNode(), tls)
						.with(StoreAccess.of(properties.getNode(), beans), options.database()),
					properties, environment);
			Path directory = settings.node().dataDirectory();
			if (!DataDirectory.holdsNode(directory)) {
				// a node that has begun to join may be a member already, and must finish
				if (!Files.exists(directory.resolve(IdentityFile.NAME))
						&& settings.node().get(NodeKey.RESTORE).isEmpty()) {
					ClusterSearch search = new ClusterSearch(options.join(), properties.getNode().getJoinTimeout(),
							settings.tlsOptions());
					checks.forEach((check) -> check.beforeNewNode(directory, options.database(), search::finds));
				}
			}
			String storageWarning = new DataPlacement(environment, beans).check(properties.getNode(), directory);
			EmbeddedNode node = EmbeddedNodeRegistry.SHARED.acquire(settings);
			node.warnOfStorage(storageWarning);
			ConnectionOptions connections = options.forEmbeddedNode(node.address(), node.tls())
				.withSecret(node.secret());
			node.holdBackWritersOf(connections.database().value());
			node.keepInCluster(connections);
			quorum.guard(Cluster.shared(connections));
			return node;
		}

		@Bean
		@Lazy
		LocalNode dqliteLocalNode(EmbeddedNode node) {
			return node.local();
		}

		@Bean
		@Lazy
		@Primary
		DqliteConnectionDetails dqliteConnectionDetails(DqliteProperties properties,
				ObjectProvider<DataSourceProperties> dataSourceProperties, EmbeddedNode node, Environment environment) {
			DqliteConnectionDetails details = PropertiesDqliteConnectionDetails
				.of(new ConnectionOptionsFactory(properties).forEmbeddedNode(node.address(), node.tls())
					.withSecret(node.secret()), uniqueOrBound(dataSourceProperties, environment));
			return new EmbeddedNodeConnectionDetails(details, node);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnDatabase(Kind.CONFIGURED_NODE)
	@ConditionalOnBean(DataSource.class)
	@ConditionalOnMissingBean(type = OnNoOtherDataSource.DETAILS_OF_BOOT)
	static class UnusedNodeConfiguration {

		@Bean
		static UnusedNodeWarning dqliteUnusedNodeWarning(ListableBeanFactory beans) {
			return new UnusedNodeWarning(beans);
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnDatabase(Kind.CONFIGURED_NODE)
	@ConditionalOnMissingClass("io.github.dqlite4j.node.DqliteNode")
	@Conditional(OnNoOtherDataSource.class)
	static class MissingNodeConfiguration {

		@Bean
		@Lazy
		@Primary
		DqliteConnectionDetails dqliteConnectionDetails() {
			throw new DqliteConfigurationException(
					"The settings under " + DqliteProperties.PREFIX
							+ " require an embedded dqlite node, but dqlite-node is not on the class path.",
					"Add the dependency io.github.dqlite4j:dqlite-node, or set the nodes of a cluster with "
							+ DatabaseSelection.NODES + ".");
		}

	}

	/**
	 * Hides secrets from Actuator, even where it is told to show values.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(SanitizingFunction.class)
	static class HiddenSecretConfiguration {

		@Bean
		SanitizingFunction dqliteSecretSanitizingFunction() {
			return (data) -> ClusterSecret.isIn(String.valueOf(data.getValue())) ? data.withSanitizedValue() : data;
		}

	}

}
