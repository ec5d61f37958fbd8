#ifndef DQLITE4J_POOL_START_H
#define DQLITE4J_POOL_START_H

/*
 * libuv starts its thread pool at the first use, and aborts the process if a thread can't start. So the first node tries out
 * whether there is room for the threads, and then starts the pool at once.
 */

#include <stdbool.h>

struct dqlite_node;

/* Returns false, with the reason in the node's error message, if the pool can't start now. */
bool pool_start(struct dqlite_node *node);

#endif
