#include "large_buffers.h"

#include <errno.h>
#include <malloc.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>

#include "base/file_io.h"
#include "hooks/members/pulse.h"
#include "src/raft.h"
#include "src/raft/byte.h"

/* PART is a multiple of every size of a page and of a disk block. */
enum { PART = 2 << 20 };

static size_t part_of(size_t rest)
{
	return rest < PART ? rest : PART;
}

void large_buffer_copy(void *target, const void *source, size_t size)
{
	for (size_t at = 0; at < size; at += PART) {
		memcpy((char *)target + at, (const char *)source + at, part_of(size - at));
		pulse_after(part_of(size - at));
	}
}

void large_buffer_clear(void *buffer, size_t size)
{
	large_buffer_prepare(buffer, size);
	for (size_t at = 0; at < size; at += PART) {
		memset((char *)buffer + at, 0, part_of(size - at));
		pulse_after(part_of(size - at));
	}
}

unsigned large_buffer_checksum(const void *buffer, size_t size, unsigned crc)
{
	for (size_t at = 0; at < size; at += PART) {
		crc = byteCrc32((const char *)buffer + at, part_of(size - at), crc);
		pulse_after(part_of(size - at));
	}
	return crc;
}

/* The distance from the start of a buffer to its first aligned part */
static size_t first_part(const void *buffer)
{
	return (PART - (uintptr_t)buffer % PART) % PART;
}

void *large_buffer_prepare(void *buffer, size_t size)
{
	if (buffer != NULL && size >= LARGE_BUFFER) {
		const size_t first = first_part(buffer);
		madvise((char *)buffer + first, (size - first) / PART * PART, MADV_HUGEPAGE);
	}
	return buffer;
}

void large_buffer_discard(void *buffer, size_t size)
{
	if (size < LARGE_BUFFER) {
		return;
	}
	for (size_t at = first_part(buffer); at + PART <= size; at += PART) {
		madvise((char *)buffer + at, PART, MADV_DONTNEED);
		pulse_after(PART);
	}
}

void large_buffer_free(void *buffer)
{
	large_buffer_discard(buffer, malloc_usable_size(buffer));
	free(buffer);
}

int large_buffer_write(int fd, const void *buffer, size_t size, off_t offset, char *error)
{
	const int cause = file_write_all(fd, buffer, size, offset);
	if (cause == 0) {
		return RAFT_OK;
	}
	snprintf(error, RAFT_ERRMSG_BUF_SIZE, "write: %s", strerror(cause));
	return cause == ENOSPC ? RAFT_NOSPACE : RAFT_IOERR;
}
