package io.github.dqlite4j.r2dbc;

import java.util.concurrent.ThreadFactory;

/**
 * Creates threads that may block: virtual ones if the JDK has them, and else daemons.
 */
final class Threads {

	private static final ThreadFactory factory = factory();

	private Threads() {
	}

	private static ThreadFactory factory() {
		try {
			Class<?> type = Class.forName("java.lang.Thread$Builder");
			Object builder = Thread.class.getMethod("ofVirtual").invoke(null);
			type.getMethod("inheritInheritableThreadLocals", boolean.class).invoke(builder, false);
			return (ThreadFactory) type.getMethod("factory").invoke(builder);
		}
		catch (ReflectiveOperationException ex) {
			return Threads::daemon;
		}
	}

	private static Thread daemon(Runnable task) {
		Thread thread = new Thread(null, task, "", 0, false);
		thread.setDaemon(true);
		return thread;
	}

	static Thread create(String name, Runnable task) {
		Thread thread = factory.newThread(task);
		thread.setName(name);
		return thread;
	}

}
