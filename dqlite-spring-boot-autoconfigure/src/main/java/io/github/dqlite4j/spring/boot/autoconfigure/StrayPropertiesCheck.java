package io.github.dqlite4j.spring.boot.autoconfigure;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.internal.SettingText;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.PropertyNames;
import io.github.dqlite4j.spring.boot.autoconfigure.internal.StrayProperty;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Warns of every {@link StrayProperty}, and stops the application if ignoring one would
 * found a cluster or put data elsewhere. A node that already has data always starts: its
 * cluster exists, and its data is where it is.
 */
final class StrayPropertiesCheck implements InitializingBean {

	private static final Logger logger = LoggerFactory.getLogger(StrayPropertiesCheck.class);

	private static final String DATA_DIR = DatabaseSelection.NODE + ".data-dir";

	private static final List<String> PLACE_OF_DATA = List.of(DatabaseSelection.URL, DatabaseSelection.NODES,
			DatabaseSelection.DATABASE, DATA_DIR);

	private final Binder binder;

	private final List<StrayProperty> strays;

	StrayPropertiesCheck(ConfigurableEnvironment environment) {
		this.binder = Binder.get(environment);
		this.strays = StrayProperty.findAll(environment,
				PropertyNames.of(DqliteProperties.PREFIX, DqliteProperties.class));
	}

	@Override
	public void afterPropertiesSet() {
		for (StrayProperty stray : this.strays) {
			String meant = stray.meant();
			if (meant == null) {
				logger.warn("{} is ignored, because dqlite has no such property.", stray.describe());
			}
			else if (stray.belowPrefix() || !agrees(stray, meant)) {
				logger.warn("{} is ignored, because dqlite has no such property. Did you mean {}?{}", stray.describe(),
						stray.spell(meant),
						PLACE_OF_DATA.contains(meant) ? " Existing data does not move if you rename it." : "");
			}
		}
	}

	/**
	 * Check before the application connects to an existing cluster.
	 * @param options the cluster and the database that it uses
	 * @throws DqliteConfigurationException if a stray property names another one
	 */
	void beforeConnecting(ConnectionOptions options) {
		List<NodeAddress> nodes = options.nodes();
		for (StrayProperty stray : this.strays) {
			requireDatabase(stray, options.database().value());
			for (String cluster : List.of(DatabaseSelection.NODES, DatabaseSelection.URL)) {
				if (isOverruled(stray, cluster) && !names(stray, nodes)) {
					throw refusal(stray, cluster, "the application would connect to " + nodes);
				}
			}
		}
	}

	/**
	 * Check before a node starts that has no data yet.
	 * @param directory its data directory
	 * @param database the database that the application uses
	 * @throws DqliteConfigurationException if it would start with another cluster, place
	 * or address than a stray property names
	 */
	void beforeNewNode(Path directory, String database) {
		boolean joins = !entries(DatabaseSelection.NODE_ADDRESS).containsAll(entries(DatabaseSelection.NODE_JOIN));
		for (StrayProperty stray : this.strays) {
			for (String cluster : List.of(DatabaseSelection.NODE_JOIN, DatabaseSelection.NODES,
					DatabaseSelection.URL)) {
				if (!joins && isOverruled(stray, cluster)) {
					throw refusal(stray, cluster, "the application would found a cluster of its own in " + directory);
				}
			}
			if (isOverruled(stray, DATA_DIR)
					&& !EmbeddedNodeSettings.realPath(Path.of(stray.value())).equals(directory)) {
				throw refusal(stray, DATA_DIR, "the data would be stored in " + directory);
			}
			if (isOverruled(stray, DatabaseSelection.NODE_ADDRESS)) {
				throw refusal(stray, DatabaseSelection.NODE_ADDRESS,
						"the new node would store another address with its data");
			}
			requireDatabase(stray, database);
		}
	}

	private void requireDatabase(StrayProperty stray, String database) {
		if (isOverruled(stray, DatabaseSelection.DATABASE) && !stray.value().equals(database)) {
			throw refusal(stray, DatabaseSelection.DATABASE, "the application would use the database " + database);
		}
	}

	private static boolean names(StrayProperty stray, List<NodeAddress> nodes) {
		return nodes.stream().anyMatch((node) -> stray.value().toLowerCase(Locale.ROOT).contains(node.host()));
	}

	private boolean isOverruled(StrayProperty stray, String property) {
		return property.equals(stray.meant()) && !agrees(stray, property);
	}

	/**
	 * Return whether a stray property says nothing that the right one does not say, as
	 * when a placeholder refers to it.
	 */
	private boolean agrees(StrayProperty stray, String property) {
		return entries(property).containsAll(SettingText.entries(List.of(stray.value())));
	}

	private List<String> entries(String property) {
		return SettingText.entries(this.binder.bind(property, Bindable.listOf(String.class)).orElseGet(List::of));
	}

	private static DqliteConfigurationException refusal(StrayProperty stray, String meant, String consequence) {
		return new DqliteConfigurationException(stray.describe() + " is " + DqliteUrl.redact(stray.value())
				+ ", but dqlite has no such property, so " + consequence + ".",
				"Did you mean " + stray.spell(meant) + "? Rename it, or remove it.");
	}

}
