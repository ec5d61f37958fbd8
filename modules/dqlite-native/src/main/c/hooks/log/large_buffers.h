#ifndef DQLITE4J_LARGE_BUFFERS_H
#define DQLITE4J_LARGE_BUFFERS_H

/* Work on buffers of any size. Large ones are done in parts, with pulses between them. */

#include <stddef.h>
#include <sys/types.h>

/* More than a file of the log holds, unless one write is that large. */
enum { LARGE_BUFFER = 16 << 20 };

void large_buffer_copy(void *target, const void *source, size_t size);

void large_buffer_clear(void *buffer, size_t size);

unsigned large_buffer_checksum(const void *buffer, size_t size, unsigned crc);

/* Asks for large pages for a new buffer, which may be NULL, and returns it. Small pages take longer to get than to fill. */
void *large_buffer_prepare(void *buffer, size_t size);

/* Returns the memory of a large buffer to the system. The buffer remains valid, and loses its content. */
void large_buffer_discard(void *buffer, size_t size);

/* Frees what malloc has returned. */
void large_buffer_free(void *buffer);

/* Writes all of a buffer to a file of the log, and blocks meanwhile. Returns a status of Raft, and its text in `error`. */
int large_buffer_write(int fd, const void *buffer, size_t size, off_t offset, char *error);

#endif
