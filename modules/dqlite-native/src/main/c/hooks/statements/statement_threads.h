#ifndef DQLITE4J_STATEMENT_THREADS_H
#define DQLITE4J_STATEMENT_THREADS_H

/*
 * Gives each running statement a thread, so that none waits for another and the threads of libuv stay free for the
 * log. A connection runs one statement at a time, which bounds their number.
 */

#include <pthread.h>
#include <uv.h>

#include "src/lib/queue.h"

/* Where the threads leave what they have done for one node */
struct finished_work {
	uv_async_t signal;
	queue jobs;
};

void finished_work_init(struct finished_work *finished, uv_loop_t *loop);

/* No work may be running. */
void finished_work_close(struct finished_work *finished);

/* Like pthread_create, with a stack for the deepest statement, whatever the default of the C library is. */
int thread_start_for_sql(pthread_t *thread, void *(*run)(void *), void *argument);

/* Like uv_queue_work, for the loop of a node. */
int statement_threads_run(uv_loop_t *loop, uv_work_t *work, uv_work_cb run, uv_after_work_cb done);

#endif
