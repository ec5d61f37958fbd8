#ifndef DQLITE4J_CONTAINER_ROOM_H
#define DQLITE4J_CONTAINER_ROOM_H

/*
 * Lets the cache give way when the process needs more of its container than the budget has planned.
 *
 * The budget only estimates what Java takes, and the spare part of the workspace must stay free for the largest transaction. Take a
 * process that has 440 of 512 MB, with 40 MB in its cache and 60 MB spare. With the margin, 20 MB are missing, so the cache shrinks
 * to 20 MB. The system caches pages in what is free meanwhile, and gives that back when it is needed.
 */

#include <stdint.h>

struct dqlite_node;

/* Returns the bytes that the cache may have, which has `cached` now. Only for the thread of Raft. */
uint64_t container_room_for_cache(struct dqlite_node *node, uint64_t cached);

#endif
