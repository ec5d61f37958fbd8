package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.util.concurrent.atomic.LongAdder;

/**
 * What has happened to events on this instance.
 */
final class EventCounts {

	final LongAdder published = new LongAdder();

	final LongAdder delivered = new LongAdder();

	final LongAdder failed = new LongAdder();

	final LongAdder missed = new LongAdder();

}
