#ifndef DQLITE4J_SNAPSHOT_STREAM_H
#define DQLITE4J_SNAPSHOT_STREAM_H

/*
 * Reads an image in pieces, for a follower, a backup or the archive. A damaged page ends it, so nobody gets all of a damaged
 * snapshot. One thread at a time uses a stream.
 */

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

struct page_image;
struct snapshot_stream;

/* Takes over the caller's use of the image. With headers the bytes are a WHOLE_SNAPSHOT, and otherwise only the pages. */
struct snapshot_stream *snapshot_stream_open(struct page_image *image, bool has_headers);

/* The bytes that have not been read */
uint64_t snapshot_stream_left(const struct snapshot_stream *stream);

/* Reads the next piece, which is valid until the next call. Waits for the disk, and returns 0 or an errno. */
int snapshot_stream_read(struct snapshot_stream *stream, uv_buf_t *piece);

void snapshot_stream_close(struct snapshot_stream *stream);

#endif
