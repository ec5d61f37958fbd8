#ifndef DQLITE4J_SNAPSHOT_STREAM_H
#define DQLITE4J_SNAPSHOT_STREAM_H

/*
 * Reads the content of a compressed snapshot in pieces, so that a leader can send it without a copy in memory. The file stays
 * open, so a newer snapshot may delete it meanwhile. One thread at a time uses a stream.
 */

#include <stdbool.h>
#include <stddef.h>
#include <uv.h>

struct snapshot_stream;

/*
 * Opens a snapshot, and reads it once to verify its checksum. That takes too long for the thread of Raft. Returns a status of Raft.
 * The stream is NULL after a failure, and for a snapshot that is no larger than one piece.
 */
int snapshot_stream_open(const char *directory, const char *name, struct snapshot_stream **stream, char *error);

/* The bytes of the content that have not been read */
size_t snapshot_stream_left(const struct snapshot_stream *stream);

/*
 * Reads the next piece, which is valid until the next call. The last one fails unless the checksum of the whole content is right,
 * so a follower never gets all of a damaged snapshot.
 */
bool snapshot_stream_read(struct snapshot_stream *stream, uv_buf_t *piece);

/* The stream may be NULL. */
void snapshot_stream_close(struct snapshot_stream *stream);

#endif
