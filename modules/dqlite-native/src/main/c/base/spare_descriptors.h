#ifndef DQLITE4J_SPARE_DESCRIPTORS_H
#define DQLITE4J_SPARE_DESCRIPTORS_H

/* File descriptors that are held back, so that the log can be written after a leak has taken all others. For any thread. */

#include <stdbool.h>

/* Opens them, or closes them for good. */
void spare_descriptors_keep(bool keeps);

/* Replaces those that were taken, and returns whether none is missing. */
bool spare_descriptors_refill(void);

/*
 * Returns one for the caller to close, or -1. The last few are only for the thread of Raft: while that waits, it closes no
 * connections.
 */
int spare_descriptors_take(bool is_for_raft);

#endif
