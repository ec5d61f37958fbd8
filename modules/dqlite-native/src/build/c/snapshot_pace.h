#ifndef DQLITE4J_SNAPSHOT_PACE_H
#define DQLITE4J_SNAPSHOT_PACE_H

/* Takes snapshots less often the larger they are. */

#include <stdbool.h>
#include <stdint.h>

struct raft_snapshot;

struct snapshot_pace {
	uint64_t size;    /* of the last snapshot, in bytes */
	uint64_t applied; /* bytes of the entries since then */
};

/* Whether the log has grown by enough for the next snapshot. */
bool snapshot_pace_is_due(const struct snapshot_pace *pace);

/* Starts to count again after a snapshot was taken. */
void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot);

#endif
