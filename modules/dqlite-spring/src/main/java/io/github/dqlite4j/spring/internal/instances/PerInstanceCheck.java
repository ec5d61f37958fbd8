package io.github.dqlite4j.spring.internal.instances;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.spring.internal.cluster.ClusterMonitor;
import io.github.dqlite4j.spring.internal.cluster.ClusterObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Warns of each {@link PerInstanceItem} once, when the application has several instances.
 * It follows the rounds of the cluster monitor and sends no request of its own. That way
 * it is no part of the start, and finds lazy beans and sessions that appear later.
 */
public final class PerInstanceCheck implements ApplicationListener<ApplicationStartedEvent> {

	/**
	 * The name of Hibernate's second-level and query cache.
	 */
	public static final String HIBERNATE_CACHE = "hibernate-cache";

	/**
	 * The name of the triggers in the memory of Quartz.
	 */
	public static final String QUARTZ = "quartz";

	static final String SESSIONS = "http-sessions";

	private static final String PROPERTY = "spring.datasource.dqlite.per-instance";

	private static final Logger logger = LoggerFactory.getLogger(PerInstanceCheck.class);

	private final ConfigurableListableBeanFactory beans;

	private final List<Detector> detectors;

	private final List<String> intended;

	private final boolean hasNode;

	private final Set<PerInstanceItem> logged = ConcurrentHashMap.newKeySet();

	private final Set<Detector> failed = ConcurrentHashMap.newKeySet();

	private volatile List<PerInstanceItem> items = List.of();

	/**
	 * Create the check.
	 * @param intended the names of the items that need no warning
	 * @param hasNode whether the application has an embedded node
	 */
	public PerInstanceCheck(ConfigurableListableBeanFactory beans, List<Detector> detectors, List<String> intended,
			boolean hasNode) {
		this.beans = beans;
		this.detectors = detectors;
		this.intended = intended;
		this.hasNode = hasNode;
	}

	/**
	 * Return what the last check has found.
	 * @return the items that are not intended; none for a single instance
	 */
	public List<PerInstanceItem> items() {
		return this.items;
	}

	/**
	 * The monitor starts earlier, before Spring has registered the scheduled tasks.
	 */
	@Override
	public void onApplicationEvent(ApplicationStartedEvent event) {
		if (event.getApplicationContext().getBeanFactory() == this.beans) {
			this.beans.getBeanProvider(ClusterMonitor.class).ifUnique((monitor) -> {
				if (monitor.isRunning()) {
					this.beans.getBeanProvider(ClusterObserver.class)
						.ifUnique((cluster) -> follow(monitor, cluster.options()));
				}
			});
		}
	}

	private void follow(ClusterMonitor monitor, ConnectionOptions options) {
		monitor.afterEachCheck((condition, connections) -> {
			// zero if the leader has not answered
			long instances = this.hasNode ? condition.members().size()
					: InstanceCount.processes(connections, options).size();
			if (instances > 0) {
				List<PerInstanceItem> found = (instances > 1) ? find() : List.of();
				// during the shutdown, beans vanish and marks would seem to match nothing
				if (monitor.isRunning()) {
					log(found.stream().filter(this.logged::add).toList());
					this.items = found;
				}
			}
		});
	}

	private List<PerInstanceItem> find() {
		Singletons singletons = Singletons.of(this.beans);
		Map<String, PerInstanceItem> found = new TreeMap<>();
		for (Detector detector : this.detectors) {
			try {
				detector.find(singletons).forEach((item) -> found.putIfAbsent(item.name(), item));
			}
			catch (RuntimeException | LinkageError ex) {
				if (this.failed.add(detector)) {
					logger.warn(
							"The list of what assumes a single instance may be incomplete, because {} failed. See docs/three-instances.md for what to check.",
							detector.getClass().getSimpleName(), ex);
				}
			}
		}
		for (String name : Set.copyOf(this.intended)) {
			if (found.remove(name) == null && !isValidWithoutItem(name)) {
				found.put(name, new PerInstanceItem(name, "It is marked as intended, but no such item was found.",
						"Correct or remove it in " + PROPERTY + "."));
			}
		}
		return List.copyOf(found.values());
	}

	/**
	 * Some items appear later, and some marks are for the checks of the start.
	 */
	private boolean isValidWithoutItem(String name) {
		return List.of(SESSIONS, HIBERNATE_CACHE, QUARTZ).contains(name)
				|| List.of(this.beans.getBeanNamesForType(CacheManager.class, true, false)).contains(name)
				|| Stream.of(this.beans.getBeanDefinitionNames())
					.anyMatch((bean) -> !this.beans.containsSingleton(bean) && mayBeMethodOf(bean, name));
	}

	private boolean mayBeMethodOf(String bean, String name) {
		Class<?> type = this.beans.getType(bean, false);
		return type != null && name.startsWith(ClassUtils.getUserClass(type).getName().replace('$', '.') + ".");
	}

	private static void log(List<PerInstanceItem> items) {
		if (!items.isEmpty()) {
			logger.warn(
					"This application has several instances, but parts of it assume a single one:\n{}If one is intended, add its name to {}. See docs/three-instances.md.",
					items.stream()
						.map((item) -> "  " + item.name() + ": " + item.problem() + " " + item.fix() + "\n")
						.collect(Collectors.joining()),
					PROPERTY);
		}
	}

}
