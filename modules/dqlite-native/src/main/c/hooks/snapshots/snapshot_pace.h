#ifndef DQLITE4J_SNAPSHOT_PACE_H
#define DQLITE4J_SNAPSHOT_PACE_H

/* Decides when to take a snapshot: after log-size, or after an eighth of the data or what the disk allows if that is less. */

#include <stdbool.h>
#include <stdint.h>

#include "include/dqlite.h"

struct raft;
struct raft_snapshot;

struct snapshot_pace {
	uint64_t size;    /* of the last snapshot, in bytes */
	uint64_t applied; /* bytes of the entries since then */
	int64_t surplus;  /* by how much the pages that they have changed are larger; 0 for entries with whole pages */
	uint64_t pending; /* the parts of these two that are in the snapshot that is being written */
	int64_t pending_surplus;
	bool is_wanted;   /* however short the log is */
};

/* The bytes of entries after which a snapshot is due however few they are, or UINT64_MAX. */
uint64_t snapshot_pace_limit(const struct raft *r);

/* The bytes of the entries since the last snapshot, or of their changed pages if that is more. The memory holds both. */
uint64_t snapshot_pace_growth(const struct raft *r);

/* Counts an entry of changes, with the bytes of the pages that it is the first to change after snapshot_pace_last_index. */
void snapshot_pace_add_changes(struct snapshot_pace *pace, uint64_t entry, uint64_t pages);

/* The last entry of the newest snapshot, also while that is being written */
uint64_t snapshot_pace_last_index(const struct raft *r);

/* Whether the log has grown by enough for the next snapshot. */
bool snapshot_pace_is_due(const struct raft *r);

/* Whether the difference in disk space is worth a snapshot */
bool snapshot_pace_is_much_more(uint64_t bytes, uint64_t than);

/* Whether the log has outgrown its share of the memory or disk, so that further entries should wait for the snapshot */
bool snapshot_pace_is_overdue(const struct raft *r);

/* Whether a node that is behind should apply no more changes until a snapshot is written. A short log can change many pages. */
bool snapshot_pace_holds_backlog(struct raft *r);

/*
 * Takes a snapshot that is due also while nothing is committed. One is wanted when the data has shrunk to so many bytes, to free
 * the slots, and after a large whole one, which each start would copy again.
 */
void snapshot_pace_watch(struct raft *r, uint64_t data);

/* Notes that a snapshot of all applied entries is being written. */
void snapshot_pace_begin(struct snapshot_pace *pace);

/* Starts to count from a snapshot that was written. */
void snapshot_pace_restart(struct snapshot_pace *pace, const struct raft_snapshot *snapshot);

/* Asks for a snapshot of the entries that have none, as for a base of the archive. Any thread may call this until the node is destroyed. */
DQLITE_API void dqlite_node_request_snapshot(dqlite_node *node);

#endif
