#ifndef DQLITE4J_LOG_PROGRESS_H
#define DQLITE4J_LOG_PROGRESS_H

/*
 * The file dqlite-node.progress, which says how far the log has come. The node compares it with the other files before
 * the engine starts, and so notices what they have lost.
 *
 * The file never claims more than the disk has: it is raised after a write, and lowered and synced before entries are
 * removed. So a commit need not sync it. After a power failure it may claim less.
 *
 * It consists of little-endian words: the format, the fields of struct log_marks, and a checksum of them all.
 */

#include <pthread.h>
#include <stdbool.h>
#include <stdint.h>

#define LOG_PROGRESS_NAME "dqlite-node.progress"

struct uv;

struct log_marks {
	uint64_t node;
	uint64_t stopped;       /* 1 after an orderly stop without a fault */
	uint64_t last;          /* the entries up to this one were written */
	uint64_t closed;        /* those up to this one are in closed segments or a snapshot */
	uint64_t open_counter;  /* the open segment that was written last, or 0 */
	uint64_t open_first;    /* its first entry */
	uint64_t vote_version;  /* a copy of the newer metadata file, which has no checksum */
	uint64_t term;
	uint64_t vote;
};

struct log_progress {
	bool is_open;
	int fd;
	pthread_mutex_t mutex;
	struct log_marks marks;
};

/* Begins the record, when the log has been loaded. Returns a code of Raft. */
int log_progress_open(struct uv *uv);

/* A write to an open segment is on the disk. */
void log_progress_written(struct uv *uv, uint64_t counter, uint64_t first, uint64_t last);

/* Term and vote are on the disk. */
void log_progress_voted(struct uv *uv);

/* A segment has got its final name. Waits for the disk. */
void log_progress_closed(struct uv *uv, uint64_t last);

/* The log is about to end at this entry, and no segment is being written. Waits for the disk, and returns a code of Raft. */
int log_progress_ends_at(struct uv *uv, uint64_t last);

void log_progress_close(struct uv *uv);

/*
 * Notes in the header of a batch whether it goes to the disk in one write with the batch before it. A power failure can
 * keep the end of a write and lose its beginning, so only a later write proves that a bad batch was once complete.
 */
void log_progress_mark_batch(void *header, bool continues_write);

#endif
