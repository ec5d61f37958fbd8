package io.github.dqlite4j.spring.boot.autoconfigure;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.store.NodeStore;
import io.github.dqlite4j.s3.internal.S3StoreProvider;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.s3.S3Client;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.NamedBeanHolder;
import org.springframework.util.ClassUtils;
import org.springframework.util.ObjectUtils;
import org.springframework.util.StringUtils;

/**
 * How the embedded node reaches its archive. The keys stay here, apart from the options
 * of the node, which are printed and passed to a separate process.
 *
 * @param settings the settings of S3 that are set
 * @param client the application's {@code S3Client}, whose class may be absent; or
 * {@code null}
 */
record StoreAccess(Map<String, String> settings, @Nullable Object client) {

	static final StoreAccess NONE = new StoreAccess(Map.of(), null);

	private static final String S3 = DatabaseSelection.NODE + ".s3";

	private static final String REMEDY = "Set endpoint (or region), access-key and secret-key under " + S3
			+ ", or none of them to use the application's primary S3Client bean.";

	static StoreAccess of(DqliteNodeProperties node, ConfigurableListableBeanFactory beans) {
		if (!isS3(node.getArchive()) || !ClassUtils.isPresent("io.github.dqlite4j.s3.internal.S3StoreProvider",
				StoreAccess.class.getClassLoader())) {
			return NONE;
		}
		DqliteS3Properties s3 = node.getS3();
		Map<String, String> settings = new TreeMap<>(Map.of("endpoint", Objects.toString(s3.getEndpoint(), ""),
				"region", Objects.toString(s3.getRegion(), ""), "access-key", Objects.toString(s3.getAccessKey(), ""),
				"secret-key", Objects.toString(s3.getSecretKey(), ""), "default-credentials",
				s3.isDefaultCredentials() ? "true" : ""));
		settings.values().removeIf(String::isBlank);
		return new StoreAccess(settings, settings.isEmpty() ? ClientBean.find(beans) : null);
	}

	/**
	 * Refuse the settings of an archive in an application that only connects to a
	 * cluster.
	 */
	static void requireNone(DqliteNodeProperties node) {
		if (StringUtils.hasText(node.getArchive()) || StringUtils.hasText(node.getRestore())) {
			throw new DqliteConfigurationException(
					DatabaseSelection.NODE + (StringUtils.hasText(node.getArchive()) ? ".archive" : ".restore")
							+ " is set, but the application has no embedded node: it connects to a cluster.",
					"Remove the setting, and give it to the nodes of the cluster, as with 'dqlite server --archive URL'.");
		}
	}

	private static boolean isS3(@Nullable String url) {
		return StringUtils.startsWithIgnoreCase(url, "s3:");
	}

	/**
	 * Open the store of a URL, or none for an empty text.
	 */
	NodeStore open(String url) {
		if (url.isEmpty()) {
			return new NodeStore(null, false);
		}
		try {
			return new NodeStore(
					(this.client != null) ? ClientBean.open(url, this.client) : ArchiveStore.open(url, this.settings),
					true);
		}
		catch (IllegalArgumentException ex) {
			throw new DqliteConfigurationException(
					DatabaseSelection.NODE + ".archive can't be used. " + ex.getMessage() + ".",
					this.settings.isEmpty() ? "Correct this, or remove the setting." : REMEDY, ex);
		}
	}

	@Override
	public String toString() {
		return (this.client != null) ? ObjectUtils.identityToString(this.client) : this.settings.keySet().toString();
	}

	/**
	 * Only loaded if the SDK is on the class path.
	 */
	private static final class ClientBean {

		static Object find(ConfigurableListableBeanFactory beans) {
			try {
				NamedBeanHolder<S3Client> bean = beans.resolveNamedBean(S3Client.class);
				// the node sends its last commits while it stops, so the client must
				// outlive it
				beans.registerDependentBean(bean.getBeanName(), "dqliteEmbeddedNode");
				return bean.getBeanInstance();
			}
			catch (NoSuchBeanDefinitionException ex) {
				throw new DqliteConfigurationException("The archive is in S3, but nothing is set under " + S3
						+ ", and the application has " + ((ex instanceof NoUniqueBeanDefinitionException)
								? "several S3Client beans." : "no S3Client bean."),
						REMEDY);
			}
		}

		static ArchiveStore open(String url, Object client) {
			return S3StoreProvider.open(url, (S3Client) client);
		}

	}

}
