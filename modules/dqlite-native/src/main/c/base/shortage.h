#ifndef DQLITE4J_SHORTAGE_H
#define DQLITE4J_SHORTAGE_H

/*
 * What the engine does when the system refuses memory or a file descriptor.
 *
 * Raft can't undo half of a step, such as a log file that is cut but not renamed, but it is safe under any pause. So the node's
 * own work waits and tries again. Only what a client or another node has asked for fails, since that may never fit.
 */

#include <stdbool.h>
#include <stddef.h>

#include "src/lib/queue.h"

struct notices;

enum shortage_policy {
	SHORTAGE_FAILS,       /* outside of a running node */
	SHORTAGE_FAILS_LARGE, /* allocations of more than a page fail, and everything else waits */
	SHORTAGE_HOLDS_LOG,   /* waits, and the node takes no commits meanwhile */
	SHORTAGE_HOLDS_NODE,  /* waits on the thread of Raft, so the node is silent meanwhile */
};

/* Sets the policy of this thread until the end of the enclosing block. */
#define SHORTAGE_POLICY(policy) \
	__attribute__((cleanup(shortage_restore_policy))) const enum shortage_policy outer_policy = shortage_set_policy(policy)

enum shortage_policy shortage_set_policy(enum shortage_policy next);
void shortage_restore_policy(const enum shortage_policy *outer);

struct shortage_node {
	queue queue;
	const char *address;
	struct notices *notices;
};

/* In between, a node gets warnings, and the process keeps spare descriptors. */
void shortage_add_node(struct shortage_node *node);
void shortage_remove_node(struct shortage_node *node);

/* After a call has failed with this errno: if it means a shortage, frees a spare descriptor or pauses, and says to try again. */
bool shortage_retries(int error);

/* Like the functions of the C library, under the policy of this thread */
void *shortage_malloc(size_t size);
void *shortage_calloc(size_t count, size_t size);
void *shortage_realloc(void *memory, size_t size);
void *shortage_aligned_alloc(size_t alignment, size_t size);

/* The policy of this thread if it waits, and otherwise one that does */
enum shortage_policy shortage_waiting_policy(void);

/* These two wait until they succeed, on any thread. They are for small blocks of work that can't be undone. */
void *awaited_calloc(size_t size);
void *awaited_realloc(void *memory, size_t size);

/* For the buffer of a connection. Only adding much at once can fail: the engine takes room for short responses for granted. */
void *shortage_grow_buffer(void *memory, size_t size, size_t added);

/* Whether work on the files of a log waits at the moment, in any node of this process */
bool shortage_holds_log(void);

#endif
