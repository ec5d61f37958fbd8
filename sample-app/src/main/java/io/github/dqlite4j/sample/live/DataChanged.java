package io.github.dqlite4j.sample.live;

import io.github.dqlite4j.spring.boot.autoconfigure.events.ClusterWide;

/**
 * Reaches every instance after a change. It has no content, because a page reads again
 * what it shows.
 */
@ClusterWide
record DataChanged() {

}
