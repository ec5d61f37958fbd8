#ifndef DQLITE4J_CHECKED_FILE_H
#define DQLITE4J_CHECKED_FILE_H

/*
 * A file that only this process reads, and that gives back what was written or an error. The checksum of each block is in memory,
 * where it takes 1 MB for each GB. One beside the block would accept the older version that a lost write has left.
 *
 * What was never written reads as zeros. One thread at a time uses a file. The functions return 0 or an errno, which is EBADMSG
 * for a wrong checksum.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { CHECKED_BLOCK = 4096 };

struct checked_file {
	int fd;
	uint32_t *sums; /* 0 for a block that was never written */
	uint64_t capacity;

	/* The last block of which only a part was read or written. A run of small writes costs one call. */
	enum { BUFFER_EMPTY, BUFFER_CLEAN, BUFFER_DIRTY } state;
	uint64_t buffered;
	uint8_t buffer[CHECKED_BLOCK];
};

/* For an empty file, which the caller closes */
struct checked_file *checked_file_create(int fd);
void checked_file_free(struct checked_file *file);

/* After a failure, each block in the range gives its old bytes, its new ones, or an error. */
int checked_file_write(struct checked_file *file, const void *bytes, size_t size, uint64_t offset);

int checked_file_read(struct checked_file *file, void *bytes, size_t size, uint64_t offset);

#endif
