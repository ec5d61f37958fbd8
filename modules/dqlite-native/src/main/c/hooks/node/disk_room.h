#ifndef DQLITE4J_DISK_ROOM_H
#define DQLITE4J_DISK_ROOM_H

/*
 * How much data the disk of a node has room for: a third of what is free or already holds its pages and its log. The rest is for a
 * second copy, as when the leader's snapshot arrives or a transaction changes every page, and for the log or the archive's next base.
 * Temporary files may use that rest too, except for what the commits of others need.
 */

#include <stdbool.h>
#include <stdint.h>

struct dqlite_node;

struct disk_room {
	uint64_t file_bytes; /* that the page file takes */
	uint64_t free_bytes;
	uint64_t for_data; /* 0 on tmpfs */
	uint64_t for_temporary_files;
	bool is_short; /* the node is about to stop for a full disk */
};

/* Whether the directory is on tmpfs or ramfs, where the page file takes memory too */
bool disk_room_is_memory(const char *directory);

/* Measures the disk. A local file system has these numbers in memory, so the thread of Raft may do that. */
void disk_room_watch(struct dqlite_node *node);

#endif
