#include "pool_start.h"

#include <stdio.h>
#include <stdlib.h>

#include "src/server.h"

/* The first two are libuv's. The margin is for the node's own thread, and for those that others start in the meantime. */
enum { DEFAULT_SIZE = 4, LARGEST_SIZE = 1024, MARGIN = 4 };

static unsigned pool_size(void)
{
	const char *setting = getenv("UV_THREADPOOL_SIZE");
	const unsigned size = setting != NULL ? (unsigned)atoi(setting) : DEFAULT_SIZE;
	return size < LARGEST_SIZE ? size : LARGEST_SIZE;
}

static void pass(void *gate)
{
	pthread_mutex_lock(gate);
	pthread_mutex_unlock(gate);
}

static int try_threads(unsigned count)
{
	uv_thread_t threads[LARGEST_SIZE + MARGIN];
	pthread_mutex_t gate = PTHREAD_MUTEX_INITIALIZER;
	unsigned started = 0;
	int rv = 0;
	pthread_mutex_lock(&gate);
	while (started < count && (rv = uv_thread_create(&threads[started], pass, &gate)) == 0) {
		started++;
	}
	pthread_mutex_unlock(&gate);
	while (started > 0) {
		uv_thread_join(&threads[--started]);
	}
	return rv;
}

static void do_nothing(uv_work_t *work)
{
	(void)work;
}

static int use_pool(void)
{
	uv_loop_t loop = { 0 };
	uv_work_t work;
	const int rv = uv_loop_init(&loop);
	if (rv == 0) {
		uv_queue_work(&loop, &work, do_nothing, NULL);
		uv_run(&loop, UV_RUN_DEFAULT);
		uv_loop_close(&loop);
	}
	return rv;
}

bool pool_start(struct dqlite_node *node)
{
	static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
	static bool has_started;
	const unsigned count = pool_size() + MARGIN;
	int rv = 0;
	pthread_mutex_lock(&mutex);
	if (!has_started) {
		rv = try_threads(count);
		rv = rv != 0 ? rv : use_pool();
		has_started = rv == 0;
	}
	pthread_mutex_unlock(&mutex);
	if (rv != 0) {
		snprintf(node->errmsg, sizeof node->errmsg,
			 "the engine can't start %u threads (%s). Raise ulimit -u, or the container's limit of processes", count,
			 uv_strerror(rv));
	}
	return rv == 0;
}
