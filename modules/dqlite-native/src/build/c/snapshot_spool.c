#include "snapshot_spool.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "../raft/uv.h"
#include "../server.h"
#include "large_buffers.h"

enum {
	LARGEST_IN_MEMORY = 1 << 20,
	BUFFER = 256 << 10,
	/* The disk needs room for the spool, for the stored snapshot, and for what a node keeps free (disk-reserve). */
	COPIES_ON_DISK = 3,
	LEFT_ON_DISK = 64 << 20,
};

struct spool {
	struct spool *next;
	int file;
	char *data;
	size_t size;
	char buffer[BUFFER];
};

/* Of all nodes in this process. The mutex guards the list, and each spool has one user at a time. */
static struct spool *spools;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

/* The errno of the last spool's failed write, or 0. Each node has its own thread. */
static _Thread_local int write_error;

static size_t offset_in(const struct spool *spool, const void *place)
{
	return (uintptr_t)place - (uintptr_t)spool->data;
}

static struct spool **link_to(const void *place)
{
	struct spool **link = &spools;
	while (*link != NULL && offset_in(*link, place) >= (*link)->size) {
		link = &(*link)->next;
	}
	return link;
}

static struct spool *spool_of(const void *place)
{
	pthread_mutex_lock(&mutex);
	struct spool *spool = *link_to(place);
	pthread_mutex_unlock(&mutex);
	return spool;
}

/* Returns an errno, or 0. */
static int create(struct spool *spool, const char *directory, size_t size)
{
	struct statvfs disk;
	if (statvfs(directory, &disk) == 0 && disk.f_bavail * disk.f_frsize < COPIES_ON_DISK * size + LEFT_ON_DISK) {
		return ENOSPC;
	}
	char path[UV__PATH_SZ];
	if (UvOsJoin(directory, TMP_FILE_PREFIX "XXXXXX", path) != 0) {
		return ENAMETOOLONG;
	}
	spool->file = mkostemp(path, O_CLOEXEC);
	if (spool->file < 0) {
		return errno;
	}
	spool->size = size;
	spool->data = unlink(path) == 0 ? mmap(NULL, size, PROT_READ, MAP_SHARED, spool->file, 0) : MAP_FAILED;
	if (spool->data == MAP_FAILED) {
		const int error = errno;
		UvOsClose(spool->file);
		return error;
	}
	return 0;
}

static void warn(struct uv *uv, size_t size, int error)
{
	struct dqlite_node *node = ((struct raft *)uv->io->data)->data;
	notices_add(&node->config.notices, NOTICE_WARNING,
		    "The dqlite node at %s receives a snapshot of %zu MB in memory, because it can't keep it in %s (%s). Check that"
		    " disk, and keep %zu MB free on it.",
		    node->config.address, size >> 20, uv->dir, strerror(error), (COPIES_ON_DISK * size + LEFT_ON_DISK) >> 20);
}

void *snapshot_spool_allocate(struct uv *uv, size_t size)
{
	if (size <= LARGEST_IN_MEMORY || !uv->snapshot_compression) {
		return raft_malloc(size);
	}
	struct spool *spool = raft_malloc(sizeof *spool);
	if (spool == NULL) {
		return NULL;
	}
	const int error = write_error != 0 ? write_error : create(spool, uv->dir, size);
	write_error = 0;
	if (error != 0) {
		raft_free(spool);
		warn(uv, size, error);
		return raft_malloc(size);
	}
	pthread_mutex_lock(&mutex);
	spool->next = spools;
	spools = spool;
	pthread_mutex_unlock(&mutex);
	return spool->data;
}

uv_buf_t snapshot_spool_buffer(uv_buf_t rest)
{
	struct spool *spool = spool_of(rest.base);
	return spool == NULL ? rest : (uv_buf_t){ .base = spool->buffer, .len = rest.len < BUFFER ? rest.len : BUFFER };
}

bool snapshot_spool_write(const void *place, size_t size)
{
	const struct spool *spool = spool_of(place);
	if (spool == NULL) {
		return true;
	}
	char text[RAFT_ERRMSG_BUF_SIZE];
	const int rv = large_buffer_write(spool->file, spool->buffer, size, (off_t)offset_in(spool, place), text);
	if (rv != RAFT_OK) {
		write_error = rv == RAFT_NOSPACE ? ENOSPC : EIO;
	}
	return rv == RAFT_OK;
}

bool snapshot_spool_contains(const void *place)
{
	return spool_of(place) != NULL;
}

bool snapshot_spool_sync(const void *data)
{
	const struct spool *spool = spool_of(data);
	return spool == NULL || fdatasync(spool->file) == 0;
}

bool snapshot_spool_copy(void *target, const void *place, size_t size)
{
	const struct spool *spool = spool_of(place);
	if (spool == NULL) {
		memcpy(target, place, size);
		return true;
	}
	for (size_t at = 0; at < size;) {
		const ssize_t count = pread(spool->file, (char *)target + at, size - at, (off_t)(offset_in(spool, place) + at));
		if (count > 0) {
			at += (size_t)count;
		} else if (count == 0 || errno != EINTR) {
			return false;
		}
	}
	return true;
}

void snapshot_spool_free(void *data)
{
	pthread_mutex_lock(&mutex);
	struct spool **link = link_to(data);
	struct spool *spool = *link;
	if (spool != NULL) {
		*link = spool->next;
	}
	pthread_mutex_unlock(&mutex);
	if (spool == NULL) {
		raft_free(data);
		return;
	}
	munmap(spool->data, spool->size);
	UvOsClose(spool->file);
	raft_free(spool);
}
