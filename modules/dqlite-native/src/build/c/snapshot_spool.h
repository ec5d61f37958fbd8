#ifndef DQLITE4J_SNAPSHOT_SPOOL_H
#define DQLITE4J_SNAPSHOT_SPOOL_H

/*
 * Keeps a large snapshot from the leader in a temporary file until it is stored and loaded. The file has no name, so it is gone
 * when the process ends. The databases stay as they are until the whole snapshot is stored.
 *
 * Raft passes a snapshot around as a pointer, so it gets a read-only mapping of the file. Only the headers of the databases are
 * read through that. The pages go through snapshot_spool_copy: they do not become resident, and an error of the disk is no SIGBUS.
 *
 * All functions also take ordinary memory of Raft.
 */

#include <stdbool.h>
#include <stddef.h>
#include <uv.h>

struct uv;

/* Returns the place for a snapshot that is arriving, or NULL. It is ordinary memory if the snapshot is small or the disk is full. */
void *snapshot_spool_allocate(struct uv *uv, size_t size);

/* Returns the buffer for the next bytes from the socket, which belong at the start of `rest`. */
uv_buf_t snapshot_spool_buffer(uv_buf_t rest);

/* Stores so many bytes of that buffer at their place. After a failure, the node keeps the next snapshot in memory. */
bool snapshot_spool_write(const void *place, size_t size);

bool snapshot_spool_contains(const void *place);

/* Waits for the disk. A write that fails in the background would otherwise be read back as zeros. */
bool snapshot_spool_sync(const void *data);

/* Like memcpy. Returns false if the file can't be read. */
bool snapshot_spool_copy(void *target, const void *place, size_t size);

/* Like raft_free */
void snapshot_spool_free(void *data);

#endif
