package io.github.dqlite4j.spring.internal.instances;

import java.util.stream.Stream;

/**
 * Finds one kind of {@link PerInstanceItem}. It runs repeatedly, so it only looks at
 * objects in memory.
 */
public interface Detector {

	/**
	 * Return the items among the beans that exist.
	 */
	Stream<PerInstanceItem> find(Singletons beans);

}
