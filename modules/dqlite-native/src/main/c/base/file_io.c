#include "file_io.h"

#include <errno.h>
#include <unistd.h>

enum { WRITTEN_PART = 8 << 20 };

int file_write_all(int fd, const void *buffer, size_t size, off_t offset)
{
	for (size_t at = 0; at < size;) {
		const size_t part = size - at < WRITTEN_PART ? size - at : WRITTEN_PART;
		const ssize_t written = pwrite(fd, (const char *)buffer + at, part, offset + (off_t)at);
		if (written < 0 && errno == EINTR) {
			continue;
		}
		if (written <= 0) {
			return written < 0 ? errno : ENOSPC;
		}
		/* If a full disk has made the write short, the next one says so. */
		at += (size_t)written;
	}
	return 0;
}

int file_read_all(int fd, void *buffer, size_t size, off_t offset)
{
	for (size_t at = 0; at < size;) {
		const ssize_t count = pread(fd, (char *)buffer + at, size - at, offset + (off_t)at);
		if (count > 0) {
			at += (size_t)count;
		} else if (count == 0 || errno != EINTR) {
			return count == 0 ? ENODATA : errno;
		}
	}
	return 0;
}
