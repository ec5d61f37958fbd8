#ifndef DQLITE4J_SEGMENT_SPOOL_H
#define DQLITE4J_SEGMENT_SPOOL_H

/* Hands segments of the log to the archive before a snapshot deletes them. */

#include "src/raft/uv.h"

/*
 * Links the closed segments up to the committed entry `last_index` into the folder archive-spool/incoming, which the class
 * Spool creates and empties. Does nothing without that folder, or on a file system without hard links. After an error of the
 * disk it returns a code of Raft, and the segments must stay.
 */
int segment_spool_link(const struct uv *uv, const struct uvSegmentInfo *segments, size_t count, raft_index last_index, char *error);

#endif
