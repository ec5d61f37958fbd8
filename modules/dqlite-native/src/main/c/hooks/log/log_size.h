#ifndef DQLITE4J_LOG_SIZE_H
#define DQLITE4J_LOG_SIZE_H

/* Limits the bytes of the entries that a node keeps although a snapshot contains them. */

#include "src/raft.h"
#include "src/raft/uv.h"

/* How many of the `trailing` entries up to the snapshot at `last_index` stay in memory. */
unsigned log_size_trailing(const struct raft *r, raft_index last_index, unsigned trailing);

/* Deletes the files that uvSegmentKeepTrailing deletes, and as many more as the limit demands. */
int log_size_delete_files(struct uv *uv, struct uvSegmentInfo *files, size_t count, raft_index last_index,
			  size_t trailing, char *error);

#endif
