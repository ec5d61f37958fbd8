#ifndef DQLITE4J_DISK_ROOM_H
#define DQLITE4J_DISK_ROOM_H

/*
 * How much data the disk of a node has room for: a third of what is free or already holds its pages and its log. The rest is for a
 * second copy, as when the leader's snapshot arrives or a transaction changes every page, and for the log or the archive's next base.
 * Temporary files may use that rest too, except for what the commits of others need.
 *
 * The log may grow by a sixth of what is free before a snapshot is due. Its entries, the pages that they have changed, and those of
 * two snapshots then all fit.
 */

#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

struct dqlite_node;
struct raft;

struct disk_room {
	uint64_t file_bytes; /* that the page file takes */
	uint64_t free_bytes;
	uint64_t for_data; /* 0 on tmpfs */
	uint64_t for_temporary_files;
	atomic_uint_fast64_t for_log; /* 0 if the size of the disk is unknown */
	atomic_bool is_tight; /* so the node keeps one snapshot, and no free slots when it stops */
	bool is_short; /* the node is about to stop for a full disk */
};

/* Whether the directory is on tmpfs or ramfs, where the page file takes memory too */
bool disk_room_is_memory(const char *directory);

/* Measures the disk. A local file system has these numbers in memory, so the thread of Raft may do that. */
void disk_room_watch(struct dqlite_node *node);

/*
 * How much a commit in parts may change, by the smallest disk among the members, or 0 for no limit. Its pages lie beside the
 * committed data until its end, and it leaves a quarter of that room to the log.
 */
uint64_t disk_room_for_commit(const struct raft *r, uint64_t committed);

/* How much of that may be one entry, which is in the log as a whole. */
uint64_t disk_room_for_entry(uint64_t for_commit);

#endif
