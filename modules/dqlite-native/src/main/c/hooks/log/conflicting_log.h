#ifndef DQLITE4J_CONFLICTING_LOG_H
#define DQLITE4J_CONFLICTING_LOG_H

#include <stdint.h>

struct uv;

/*
 * Removes the entries from the last index of the leader's snapshot on. A follower only takes a snapshot whose last entry it lacks,
 * so these were never committed. Earlier ones may be, and must stay until the snapshot is on the disk.
 *
 * All segments with entries must be closed. Waits for the disk, and returns a code of Raft.
 */
int conflicting_log_remove(struct uv *uv, uint64_t snapshot_index, char *error);

#endif
