#include "shortage.h"

#include <errno.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <unistd.h>
#include <uv.h>

#include "notices.h"
#include "spare_descriptors.h"

enum { PAUSE_MILLISECONDS = 10, SECONDS_BETWEEN_WARNINGS = 60, PAGE = 4096, SHORT_RESPONSE = 1 << 20 };

struct resource {
	const char *name;
	const char *remedy;
	uint64_t next_warning; /* in seconds */
};

static struct resource descriptors = { .name = "file descriptors",
				       .remedy = "Close leaked connections and files, or raise ulimit -n" };
static struct resource free_memory = { .name = "memory", .remedy = "Give the process more memory, or raise ulimit -v" };

/* A shortage concerns the whole process. The mutex guards its nodes, and the times of the warnings. */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static queue nodes = { &nodes, &nodes };
static atomic_uint threads_holding_log;

static _Thread_local enum shortage_policy policy;

enum shortage_policy shortage_set_policy(enum shortage_policy next)
{
	const enum shortage_policy outer = policy;
	policy = next;
	return outer;
}

void shortage_restore_policy(const enum shortage_policy *outer)
{
	policy = *outer;
}

void shortage_add_node(struct shortage_node *node)
{
	pthread_mutex_lock(&mutex);
	queue_insert_tail(&nodes, &node->queue);
	spare_descriptors_keep(true);
	pthread_mutex_unlock(&mutex);
}

void shortage_remove_node(struct shortage_node *node)
{
	pthread_mutex_lock(&mutex);
	queue_remove(&node->queue);
	spare_descriptors_keep(!queue_empty(&nodes));
	pthread_mutex_unlock(&mutex);
}

static void warn(struct resource *lacking)
{
	const uint64_t now = uv_hrtime() / 1000000000;
	pthread_mutex_lock(&mutex);
	if (now >= lacking->next_warning) {
		lacking->next_warning = now + SECONDS_BETWEEN_WARNINGS;
		queue *item;
		QUEUE_FOREACH(item, &nodes)
		{
			const struct shortage_node *node = QUEUE_DATA(item, struct shortage_node, queue);
			notices_add(node->notices, NOTICE_WARNING,
				    "The dqlite node at %s has run out of %s. Requests may fail or wait until that is over. %s.",
				    node->address, lacking->name, lacking->remedy);
		}
	}
	pthread_mutex_unlock(&mutex);
}

static struct resource *resource_of(int error)
{
	switch (error) {
		case EMFILE:
		case ENFILE:
			return &descriptors;
		case ENOMEM:
		case ENOBUFS:
			return &free_memory;
		default:
			return NULL;
	}
}

bool shortage_retries(int error)
{
	struct resource *lacking = resource_of(error);
	if (lacking == NULL || policy == SHORTAGE_FAILS) {
		return false;
	}
	warn(lacking);
	const int spare = lacking == &descriptors ? spare_descriptors_take(policy == SHORTAGE_HOLDS_NODE) : -1;
	if (spare >= 0) {
		close(spare);
		return true;
	}
	const unsigned holds_log = policy == SHORTAGE_HOLDS_LOG;
	threads_holding_log += holds_log;
	uv_sleep(PAUSE_MILLISECONDS);
	threads_holding_log -= holds_log;
	return true;
}

/* A size beyond 4 GiB may come from a damaged message or file, and would never be had. */
static bool retries_allocation(size_t size)
{
	return size > 0 && size <= (policy == SHORTAGE_FAILS_LARGE ? PAGE : UINT32_MAX) && shortage_retries(ENOMEM);
}

#define RETURN_ALLOCATED(call, size)                          \
	void *result;                                         \
	do {                                                  \
		result = (call);                              \
	} while (result == NULL && retries_allocation(size)); \
	return result

void *shortage_malloc(size_t size)
{
	RETURN_ALLOCATED(malloc(size), size);
}

void *shortage_calloc(size_t count, size_t size)
{
	RETURN_ALLOCATED(calloc(count, size), count * size);
}

void *shortage_realloc(void *memory, size_t size)
{
	RETURN_ALLOCATED(realloc(memory, size), size);
}

void *shortage_aligned_alloc(size_t alignment, size_t size)
{
	RETURN_ALLOCATED(aligned_alloc(alignment, size), size);
}

enum shortage_policy shortage_waiting_policy(void)
{
	return policy == SHORTAGE_HOLDS_NODE ? policy : SHORTAGE_HOLDS_LOG;
}

void *awaited_calloc(size_t size)
{
	SHORTAGE_POLICY(shortage_waiting_policy());
	return shortage_calloc(1, size);
}

void *awaited_realloc(void *memory, size_t size)
{
	SHORTAGE_POLICY(shortage_waiting_policy());
	return shortage_realloc(memory, size);
}

void *shortage_grow_buffer(void *memory, size_t size, size_t added)
{
	RETURN_ALLOCATED(realloc(memory, size), added <= SHORT_RESPONSE ? PAGE : SIZE_MAX);
}

static sqlite3_mem_methods system_memory;

static void *allocate_for_sqlite(int size)
{
	RETURN_ALLOCATED(system_memory.xMalloc(size), (size_t)size);
}

static void *reallocate_for_sqlite(void *memory, int size)
{
	RETURN_ALLOCATED(system_memory.xRealloc(memory, size), (size_t)size);
}

/* The priority puts this below the allocator of statement_memory.c, whose refusals must not be tried again. */
__attribute__((constructor(101))) static void replace_allocators(void)
{
	sqlite3_config(SQLITE_CONFIG_GETMALLOC, &system_memory);
	sqlite3_mem_methods retrying = system_memory;
	retrying.xMalloc = allocate_for_sqlite;
	retrying.xRealloc = reallocate_for_sqlite;
	sqlite3_config(SQLITE_CONFIG_MALLOC, &retrying);
	uv_replace_allocator(shortage_malloc, shortage_realloc, shortage_calloc, free);
}

bool shortage_holds_log(void)
{
	return threads_holding_log > 0;
}
