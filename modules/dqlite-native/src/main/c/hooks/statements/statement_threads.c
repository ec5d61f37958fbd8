#include "statement_threads.h"

#include <errno.h>
#include <linux/futex.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "src/server.h"
#include "src/utils.h"

enum { IDLE_SECONDS = 60, STACK_BYTES = 8 << 20 };

struct job {
	queue queue;
	uv_work_t *work;
	uv_work_cb run;
	uv_after_work_cb done;
	struct finished_work *finished;
};

struct idle_thread {
	queue queue;
	struct job *job;
	atomic_int has_job;
};

/* The nodes of a process share the threads. The mutex also guards their finished jobs. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static queue idle_threads = { &idle_threads, &idle_threads };

/*
 * Returns NULL if the thread has been idle for long enough to end. It waits on a futex, because the semaphores of musl and of
 * glibc 2.28 can only time out by the wall clock.
 */
static struct job *await_job(struct idle_thread *self)
{
	const struct timespec timeout = { .tv_sec = IDLE_SECONDS };
	while (!atomic_exchange(&self->has_job, 0)) {
		if (syscall(SYS_futex, &self->has_job, FUTEX_WAIT_PRIVATE, 0, &timeout) == 0 || errno != ETIMEDOUT) {
			continue;
		}
		pthread_mutex_lock(&mutex);
		const bool unused = self->job == NULL;
		if (unused) {
			queue_remove(&self->queue);
		}
		pthread_mutex_unlock(&mutex);
		if (unused) {
			return NULL;
		}
	}
	return self->job;
}

static void *serve(void *first)
{
	pthread_setname_np(pthread_self(), "dqlite-sql");
	struct idle_thread self;
	atomic_init(&self.has_job, 0);
	for (struct job *job = first; job != NULL; job = await_job(&self)) {
		job->run(job->work);
		pthread_mutex_lock(&mutex);
		/* The thread that was used last is used next, so that the others can end. */
		self.job = NULL;
		queue_insert_head(&idle_threads, &self.queue);
		queue_insert_tail(&job->finished->jobs, &job->queue);
		/* With the mutex, because the node may stop as soon as it has seen the job. */
		uv_async_send(&job->finished->signal);
		pthread_mutex_unlock(&mutex);
	}
	return NULL;
}

int thread_start_for_sql(pthread_t *thread, void *(*run)(void *), void *argument)
{
	pthread_attr_t attributes;
	pthread_attr_init(&attributes);
	pthread_attr_setstacksize(&attributes, STACK_BYTES);
	const int rv = pthread_create(thread, &attributes, run, argument);
	pthread_attr_destroy(&attributes);
	return rv;
}

static bool start_thread(struct job *job)
{
	pthread_t thread;
	if (thread_start_for_sql(&thread, serve, job) != 0) {
		return false;
	}
	pthread_detach(thread);
	return true;
}

static bool give_to_idle_thread(struct job *job)
{
	struct idle_thread *thread = NULL;
	pthread_mutex_lock(&mutex);
	if (!queue_empty(&idle_threads)) {
		thread = QUEUE_DATA(queue_head(&idle_threads), struct idle_thread, queue);
		queue_remove(&thread->queue);
		thread->job = job;
	}
	pthread_mutex_unlock(&mutex);
	if (thread != NULL) {
		atomic_store(&thread->has_job, 1);
		syscall(SYS_futex, &thread->has_job, FUTEX_WAKE_PRIVATE, 1);
	}
	return thread != NULL;
}

int statement_threads_run(uv_loop_t *loop, uv_work_t *work, uv_work_cb run, uv_after_work_cb done)
{
	struct dqlite_node *node = CONTAINER_OF(loop, struct dqlite_node, loop);
	struct job *job = malloc(sizeof *job);
	if (job != NULL) {
		*job = (struct job){ .work = work, .run = run, .done = done, .finished = &node->finished_work };
		if (give_to_idle_thread(job) || start_thread(job)) {
			return 0;
		}
		free(job);
	}
	/* The system allows no more threads. */
	return uv_queue_work(loop, work, run, done);
}

static void complete_jobs(uv_async_t *signal)
{
	struct finished_work *finished = CONTAINER_OF(signal, struct finished_work, signal);
	/* Only those that are there now, so that the loop gets to its other work. */
	queue jobs;
	pthread_mutex_lock(&mutex);
	queue_move(&finished->jobs, &jobs);
	pthread_mutex_unlock(&mutex);
	while (!queue_empty(&jobs)) {
		struct job *job = QUEUE_DATA(queue_head(&jobs), struct job, queue);
		queue_remove(&job->queue);
		job->done(job->work, 0);
		free(job);
	}
}

void finished_work_init(struct finished_work *finished, uv_loop_t *loop)
{
	queue_init(&finished->jobs);
	int rv = uv_async_init(loop, &finished->signal, complete_jobs);
	dqlite_assert(rv == 0);
}

void finished_work_close(struct finished_work *finished)
{
	uv_close((uv_handle_t *)&finished->signal, NULL);
}
