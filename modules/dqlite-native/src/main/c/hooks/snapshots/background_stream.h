#ifndef DQLITE4J_BACKGROUND_STREAM_H
#define DQLITE4J_BACKGROUND_STREAM_H

/* A snapshot_stream for the thread of Raft, which must not wait for the disk. Another thread reads each piece. */

#include <stdbool.h>
#include <stdint.h>
#include <uv.h>

struct background_stream;
struct page_image;
struct raft_io;

/* Like the functions of snapshot_stream.h. The second is not for the time of a fetch. */
struct background_stream *background_stream_open(struct page_image *image, bool has_headers);
uint64_t background_stream_left(const struct background_stream *stream);

typedef void (*background_stream_cb)(void *data, int error, uv_buf_t piece);

/* Passes on the next piece later. Returns false if that can't begin. */
bool background_stream_fetch(struct background_stream *stream, struct raft_io *io, background_stream_cb fetched, void *data);

/* The stream may be NULL. A piece that is being fetched is not passed on. */
void background_stream_close(struct background_stream *stream);

#endif
