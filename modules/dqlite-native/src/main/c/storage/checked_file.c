#include "checked_file.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "base/file_io.h"
#include "base/shortage.h"

enum { SUMS_AT_ONCE = 4096 };

struct checked_file *checked_file_create(int fd)
{
	struct checked_file *file = awaited_calloc(sizeof *file);
	file->fd = fd;
	return file;
}

void checked_file_free(struct checked_file *file)
{
	free(file->sums);
	free(file);
}

static uint32_t sum_of(const uint8_t *block)
{
	const uint32_t sum = (uint32_t)XXH64(block, CHECKED_BLOCK, 0);
	return sum != 0 ? sum : 1;
}

static int write_blocks(struct checked_file *file, const uint8_t *bytes, uint64_t first, size_t count)
{
	if (first + count > file->capacity) {
		const uint64_t capacity = first + count + SUMS_AT_ONCE;
		file->sums = awaited_realloc(file->sums, capacity * sizeof *file->sums);
		memset(file->sums + file->capacity, 0, (capacity - file->capacity) * sizeof *file->sums);
		file->capacity = capacity;
	}
	for (size_t i = 0; i < count; i++) {
		file->sums[first + i] = sum_of(bytes + i * CHECKED_BLOCK);
	}
	return file_write_all(file->fd, bytes, count * CHECKED_BLOCK, (off_t)(first * CHECKED_BLOCK));
}

static int read_block(struct checked_file *file, uint8_t *bytes, uint64_t block)
{
	if (block >= file->capacity || file->sums[block] == 0) {
		memset(bytes, 0, CHECKED_BLOCK);
		return 0;
	}
	const int error = file_read_all(file->fd, bytes, CHECKED_BLOCK, (off_t)(block * CHECKED_BLOCK));
	return error == 0 && sum_of(bytes) != file->sums[block] ? EBADMSG : error;
}

static bool is_buffered(const struct checked_file *file, uint64_t block)
{
	return file->state != BUFFER_EMPTY && file->buffered == block;
}

/* If the buffer can't be written, it keeps its block. */
static int buffer_block(struct checked_file *file, uint64_t block)
{
	if (is_buffered(file, block)) {
		return 0;
	}
	int error = file->state == BUFFER_DIRTY ? write_blocks(file, file->buffer, file->buffered, 1) : 0;
	if (error == 0) {
		error = read_block(file, file->buffer, block);
		file->state = error == 0 ? BUFFER_CLEAN : BUFFER_EMPTY;
		file->buffered = block;
	}
	return error;
}

/* How many of the bytes from an offset on are in its block */
static size_t part_of(size_t size, uint64_t offset)
{
	const size_t rest = CHECKED_BLOCK - offset % CHECKED_BLOCK;
	return size < rest ? size : rest;
}

int checked_file_write(struct checked_file *file, const void *bytes, size_t size, uint64_t offset)
{
	int error = 0;
	for (size_t at = 0, part; error == 0 && at < size; at += part) {
		const uint8_t *source = (const uint8_t *)bytes + at;
		const uint64_t block = (offset + at) / CHECKED_BLOCK;
		part = part_of(size - at, offset + at);
		if (part == CHECKED_BLOCK) {
			const size_t count = (size - at) / CHECKED_BLOCK;
			file->state = file->buffered - block < count ? BUFFER_EMPTY : file->state;
			error = write_blocks(file, source, block, count);
			part = count * CHECKED_BLOCK;
		} else if ((error = buffer_block(file, block)) == 0) {
			memcpy(file->buffer + (offset + at) % CHECKED_BLOCK, source, part);
			file->state = BUFFER_DIRTY;
		}
	}
	return error;
}

int checked_file_read(struct checked_file *file, void *bytes, size_t size, uint64_t offset)
{
	int error = 0;
	for (size_t at = 0, part; error == 0 && at < size; at += part) {
		uint8_t *target = (uint8_t *)bytes + at;
		const uint64_t block = (offset + at) / CHECKED_BLOCK;
		part = part_of(size - at, offset + at);
		if (part == CHECKED_BLOCK && !is_buffered(file, block)) {
			error = read_block(file, target, block);
		} else if ((error = buffer_block(file, block)) == 0) {
			memcpy(target, file->buffer + (offset + at) % CHECKED_BLOCK, part);
		}
	}
	return error;
}
