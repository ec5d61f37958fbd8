#include "log_files.h"

#include <fcntl.h>
#include <unistd.h>

#include "large_buffers.h"
#include "src/raft/uv_os.h"

/* So many files are not filled, so that a node starts quickly. */
enum { UNFILLED_FILES = 3 };

static aio_context_t spare_context;

aio_context_t log_file_take_context(void)
{
	return __atomic_exchange_n(&spare_context, 0, __ATOMIC_ACQ_REL);
}

void log_file_keep_context(aio_context_t context)
{
	if (context == 0) {
		return;
	}
	aio_context_t previous = __atomic_exchange_n(&spare_context, context, __ATOMIC_ACQ_REL);
	if (previous != 0) {
		UvOsIoDestroy(previous);
	}
}

int log_file_fill(int fd, size_t size, unsigned long long counter, char *error)
{
	/* small parts, so that commits are not blocked */
	static char zeros[256 * 1024];
	if (counter <= UNFILLED_FILES) {
		return 0;
	}
	int rv = 0;
	for (size_t at = 0; rv == 0 && at + sizeof zeros <= size; at += sizeof zeros) {
		rv = large_buffer_write(fd, zeros, sizeof zeros, (off_t)at, error);
	}
	posix_fadvise(fd, 0, 0, POSIX_FADV_DONTNEED);
	return rv;
}
