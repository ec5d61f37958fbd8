#ifndef DQLITE4J_KEPT_SEGMENTS_H
#define DQLITE4J_KEPT_SEGMENTS_H

/*
 * Keeps segments that a snapshot has replaced, for followers that are behind (catch_up.h).
 *
 * They may take a quarter of the size of the data. Those that a follower is waiting for may take that size and 1 GiB: a follower
 * that falls further behind during one snapshot is slower than the writes. They never take more of the disk than they leave free.
 *
 * They have the names of temporary files, so a start deletes them, and they need no sync.
 */

#include <pthread.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct uv;
struct uvSegmentInfo;

struct kept_segment {
	uint64_t first;
	uint64_t last;
	uint64_t bytes;
};

struct kept_segments {
	atomic_uint_fast64_t needed; /* the oldest entry that a follower is waiting for, or 0 */
	atomic_uint_fast64_t bytes;
	pthread_mutex_t mutex;     /* is held during calls to the disk, so the thread of Raft never takes it */
	struct kept_segment *list; /* the oldest first */
	size_t count;
};

/* Takes a segment out of the log. Only one with committed entries may be kept. Returns a code of Raft. */
int kept_segments_take(struct uv *uv, const struct uvSegmentInfo *segment, bool is_committed, char *error);

/* Opens the closed segment with an entry, whether it is kept or still in the log. Returns -1 if there is none. */
int kept_segments_open(struct uv *uv, uint64_t index, struct kept_segment *found);

/* Deletes them all, when the node has stopped. */
void kept_segments_close(struct kept_segments *kept, const char *directory);

#endif
