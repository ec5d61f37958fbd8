#ifndef DQLITE4J_SNAPSHOT_PACE_H
#define DQLITE4J_SNAPSHOT_PACE_H

/* Decides when to take a snapshot: less often the larger it is, and sooner the larger the entries are. */

#include <stdbool.h>
#include <stdint.h>

struct raft;
struct raft_snapshot;

struct snapshot_pace {
	uint64_t size;    /* of the last snapshot, in bytes */
	uint64_t applied; /* bytes of the entries since then */
	uint64_t pending; /* those of them that are in the snapshot that is being written */
};

/* The bytes of entries after which a snapshot is due however few they are, or UINT64_MAX. */
uint64_t snapshot_pace_limit(const struct raft *r);

/* Whether the log has grown by enough for the next snapshot. */
bool snapshot_pace_is_due(const struct raft *r);

/* Starts to count from a snapshot that was written. */
void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot);

#endif
