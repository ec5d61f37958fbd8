package io.github.dqlite4j.spring.internal.cache;

import io.micrometer.context.ContextSnapshot;
import io.micrometer.context.ContextSnapshotFactory;

import org.springframework.util.ClassUtils;

/**
 * The thread-locals of a call, for another thread. Java can't list them, so these are the
 * ones that Reactor carries too: those registered with Micrometer's context propagation.
 */
interface ThreadLocals {

	boolean PROPAGATION = ClassUtils.isPresent("io.micrometer.context.ContextSnapshotFactory",
			ThreadLocals.class.getClassLoader());

	ThreadLocals NONE = () -> () -> {
	};

	static ThreadLocals ofThisThread() {
		return PROPAGATION ? Propagated.capture() : NONE;
	}

	/** Gives them to this thread, until the result is closed. */
	Scope set();

	interface Scope extends AutoCloseable {

		@Override
		void close();

	}

	/** Is only loaded if the library is there. */
	record Propagated(ContextSnapshot snapshot) implements ThreadLocals {

		private static final ContextSnapshotFactory snapshots = ContextSnapshotFactory.builder()
			.clearMissing(true)
			.build();

		static ThreadLocals capture() {
			return new Propagated(snapshots.captureAll());
		}

		@Override
		public Scope set() {
			return this.snapshot.setThreadLocals()::close;
		}

	}

}
