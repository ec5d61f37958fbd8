package io.github.dqlite4j.benchmarks;

/**
 * The contenders of the benchmarks of row locks.
 */
enum Locking {

	ONE_LOCK, ROW_LOCKS, POSTGRESQL;

	/**
	 * Return the URL for a client. It has the default busy timeout, so that a long wait
	 * fails as in an application.
	 * @param process the index of the process that it stands for
	 */
	String url(Servers dqlite, Servers postgresql, Route route, int process) {
		String url = ((this == POSTGRESQL) ? postgresql : dqlite).url(route, process)
			.replaceFirst("busyTimeout=\\w+&", "");
		return (this == ONE_LOCK) ? url + "&rowLocks=false" : url;
	}

}
