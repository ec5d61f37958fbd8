#ifndef DQLITE4J_SNAPSHOT_PACE_H
#define DQLITE4J_SNAPSHOT_PACE_H

/* Decides when to take a snapshot: after log-size, or after an eighth of the data if that is less. */

#include <stdbool.h>
#include <stdint.h>

struct raft;
struct raft_snapshot;

struct snapshot_pace {
	uint64_t size;    /* of the last snapshot, in bytes */
	uint64_t applied; /* bytes of the entries since then */
	uint64_t pending; /* those of them that are in the snapshot that is being written */
	bool is_wanted;   /* however short the log is */
};

/* The bytes of entries after which a snapshot is due however few they are, or UINT64_MAX. */
uint64_t snapshot_pace_limit(const struct raft *r);

/* Whether the log has grown by enough for the next snapshot. */
bool snapshot_pace_is_due(const struct raft *r);

/* Whether the difference in disk space is worth a snapshot */
bool snapshot_pace_is_much_more(uint64_t bytes, uint64_t than);

/* Whether the log has outgrown its share of the memory, so that further entries should wait for the snapshot */
bool snapshot_pace_is_overdue(const struct raft *r);

/*
 * Takes a snapshot that is due also while nothing is committed. One is wanted when the data has shrunk to so many bytes, to free
 * the slots, and after a large whole one, which each start would copy again.
 */
void snapshot_pace_watch(struct raft *r, uint64_t data);

/* Starts to count from a snapshot that was written. */
void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot);

#endif
