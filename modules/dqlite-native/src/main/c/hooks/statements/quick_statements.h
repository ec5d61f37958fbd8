#ifndef DQLITE4J_QUICK_STATEMENTS_H
#define DQLITE4J_QUICK_STATEMENTS_H

/*
 * Runs a simple prepared statement that was fast the last time on the thread that receives its request.
 *
 * This only happens while a request of the same connection is handled (gateway.handling). At other times the caller
 * may be a callback of Raft, and Raft must not be called from there.
 */

#include <stdbool.h>

#include "src/gateway.h"

/* exec_work and query_work for another thread. They record how the prepared statement has run. */
int timed_exec_work(struct raft_io_async_work *work);
int timed_query_work(struct raft_io_async_work *work);

/* Runs a statement without rows on this thread if it is quick. Returns false if it is to be run by another. */
bool try_quick_exec(struct gateway *g, struct exec *exec);

/* Runs a query, or a write that returns rows, on this thread if it is quick. Returns false if it is to be run by another. */
bool try_quick_query(struct gateway *g, struct exec *exec, int *result);

/* The engine's functions that run a statement. The edit makes them visible. */
int exec_work(struct raft_io_async_work *work);
int query_work(struct raft_io_async_work *work);

/* Resumes a statement that has waited, and lets it run on this thread if it is quick. Raft must not be the caller. */
void resume_as_if_new(struct exec *exec, void (*resume)(struct exec *exec));

#endif
