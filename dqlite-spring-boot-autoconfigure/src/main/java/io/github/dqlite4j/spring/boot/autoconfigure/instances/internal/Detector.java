package io.github.dqlite4j.spring.boot.autoconfigure.instances.internal;

import java.util.stream.Stream;

/**
 * Finds one kind of {@link PerInstanceItem}. It runs repeatedly, so it only looks at
 * objects in memory.
 */
interface Detector {

	Stream<PerInstanceItem> find(Singletons beans);

}
