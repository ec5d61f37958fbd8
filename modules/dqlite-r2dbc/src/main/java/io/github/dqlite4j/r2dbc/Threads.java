package io.github.dqlite4j.r2dbc;

/**
 * Creates virtual threads, which may block.
 */
final class Threads {

	private Threads() {
	}

	static Thread create(String name, Runnable task) {
		return Thread.ofVirtual().name(name).inheritInheritableThreadLocals(false).unstarted(task);
	}

}
