#ifndef DQLITE4J_LATE_SNAPSHOT_H
#define DQLITE4J_LATE_SNAPSHOT_H

/*
 * Keeps a snapshot that is on the disk, but can't be loaded while a statement locks a database. It is like a committed entry that
 * waits to be applied: the log goes on after it, and the last applied index stays behind.
 */

#include <stddef.h>
#include <stdint.h>

struct raft;
struct raft_snapshot;

struct late_snapshot {
	void *data; /* NULL if none waits */
	size_t size;
	uint64_t index; /* of the last one that was offered, also after it is loaded */
};

/* Loads a snapshot now or later, in place of one that waits. Unless this fails, it takes over the data. */
int late_snapshot_offer(struct raft *r, const struct raft_snapshot *snapshot);

/* Loads the snapshot that waits, if there is one. Returns RAFT_BUSY if it must wait longer. */
int late_snapshot_load(struct raft *r);

/* Stops Raft, because a snapshot that has replaced the log could not be written (`write_status` is not 0) or loaded. */
void late_snapshot_give_up(struct raft *r, const struct raft_snapshot *snapshot, int write_status);

#endif
