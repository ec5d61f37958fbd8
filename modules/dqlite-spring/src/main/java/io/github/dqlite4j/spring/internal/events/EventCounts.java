package io.github.dqlite4j.spring.internal.events;

import java.util.concurrent.atomic.LongAdder;

/**
 * What has happened to events on this instance.
 */
public final class EventCounts {

	public final LongAdder published = new LongAdder();

	public final LongAdder delivered = new LongAdder();

	public final LongAdder failed = new LongAdder();

	public final LongAdder missed = new LongAdder();

}
