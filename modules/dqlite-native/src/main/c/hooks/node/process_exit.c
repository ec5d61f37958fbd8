#include <uv.h>

/*
 * When the process exits, libuv's destructor joins its worker threads. A worker that dials a peer runs Java code, which the
 * exiting JVM has stopped for good, so the process would hang and keep its ports and its data directory.
 *
 * libuv runs this function only once. Before its first use there is nothing to clean up, and the destructor then does nothing.
 */
__attribute__((constructor)) static void disarm_libuv_destructor(void)
{
	uv_library_shutdown();
}
