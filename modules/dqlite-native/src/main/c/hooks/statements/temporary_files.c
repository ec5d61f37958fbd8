#include "temporary_files.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/freed_pages.h"
#include "base/shortage.h"
#include "base/spare_descriptors.h"
#include "cold_reads.h"
#include "hooks/clients/responses.h"
#include "src/gateway.h"
#include "src/server.h"
#include "storage/checked_file.h"
#include "storage/page_file.h"

/* The disk gets a file, and gets its space back, in portions. A burst of gigabytes would hold up the writes of the log. */
enum { BLOCK = 64 << 10, PORTION = 16 << 20 };

struct temporary_file {
	struct temporary_room *room;
	enum temporary_use use;
	uint64_t size;

	uint8_t **blocks; /* its beginning, which grows only until there is a file on the disk */
	size_t block_count;

	struct checked_file *rest; /* NULL until it is needed. It has a hole in place of the blocks. */
	uint64_t on_disk;
	uint64_t dropped;
	uint64_t unflushed;
};

static uint64_t smaller(uint64_t a, uint64_t b)
{
	return a < b ? a : b;
}

static uint64_t in_memory(const struct temporary_file *file)
{
	return (uint64_t)file->block_count * BLOCK;
}

struct temporary_file *temporary_file_create(struct temporary_room *room, enum temporary_use use)
{
	struct temporary_file *file = awaited_calloc(sizeof *file);
	*file = (struct temporary_file){ .room = room, .use = use };
	return file;
}

static void *close_descriptor(void *fd)
{
	close((int)(intptr_t)fd);
	spare_descriptors_refill();
	return NULL;
}

/* The system frees the space within close(), which can take seconds, and the caller may be the thread of Raft. */
static void close_on_disk(struct checked_file *rest)
{
	void *fd = (void *)(intptr_t)rest->fd;
	checked_file_free(rest);
	pthread_t closer;
	if (pthread_create(&closer, NULL, close_descriptor, fd) == 0) {
		pthread_detach(closer);
	} else {
		close_descriptor(fd);
	}
}

static void empty(struct temporary_file *file)
{
	for (size_t i = 0; i < file->block_count; i++) {
		free(file->blocks[i]);
		freed_pages_return((unsigned)(i + 1) * (BLOCK / SLOT_SIZE));
	}
	free(file->blocks);
	freed_pages_add(in_memory(file));
	file->room->in_memory -= in_memory(file);
	file->room->on_disk -= file->on_disk;
	if (file->rest != NULL) {
		close_on_disk(file->rest);
	}
	*file = (struct temporary_file){ .room = file->room, .use = file->use };
}

void temporary_file_close(struct temporary_file *file)
{
	if (file != NULL) {
		empty(file);
		free(file);
	}
}

/* A statement on the thread of Raft is short, so it gets memory beyond the limit, and the next ones run on other threads. */
static bool add_block(struct temporary_file *file)
{
	if (file->rest != NULL || file->use == FOR_TRANSACTION) {
		return false;
	}
	if (file->room->in_memory + BLOCK > file->room->memory_limit) {
		if (!statement_run_is_on_loop()) {
			return false;
		}
		cold_reads_note();
	}
	uint8_t *block = calloc(1, BLOCK);
	if (block == NULL) {
		return false;
	}
	file->blocks = awaited_realloc(file->blocks, (file->block_count + 1) * sizeof *file->blocks);
	file->blocks[file->block_count++] = block;
	file->room->in_memory += BLOCK;
	return true;
}

/* If the node crashes between the two calls, its next start deletes the file. */
static int open_on_disk(struct temporary_file *file)
{
	char path[PATH_MAX];
	int fd;
	do {
		snprintf(path, sizeof path, "%s/tmp-statement-XXXXXX", file->room->directory);
		fd = mkostemp(path, O_CLOEXEC);
	} while (fd < 0 && shortage_retries(errno));
	if (fd < 0) {
		return errno;
	}
	file->rest = checked_file_create(fd);
	return unlink(path) != 0 ? errno : 0;
}

static int grow_on_disk(struct temporary_file *file, uint64_t bytes)
{
	if (file->room->on_disk + bytes > file->room->disk_limit) {
		return ENOSPC;
	}
	const int error = file->rest == NULL ? open_on_disk(file) : 0;
	if (error != 0) {
		return error;
	}
	file->on_disk += bytes;
	file->room->on_disk += bytes;
	if ((file->unflushed += bytes) < PORTION) {
		return 0;
	}
	file->unflushed = 0;
	/* This waits for the portion before, and tells if the disk has lost that. Some sandboxes lack the call. */
	return sync_file_range(file->rest->fd, 0, 0, SYNC_FILE_RANGE_WAIT_BEFORE | SYNC_FILE_RANGE_WRITE) != 0 && (errno == EIO || errno == ENOSPC)
		   ? errno
		   : 0;
}

static int grow(struct temporary_file *file, uint64_t size)
{
	const uint64_t limit = file->room->file_limit / (statement_run_is_of_reader() ? 2 : 1);
	if (file->use == FOR_ROWS && limit != 0 && size > limit) {
		return EFBIG;
	}
	while (in_memory(file) < size && add_block(file)) {
	}
	const uint64_t extent = in_memory(file) + file->dropped + file->on_disk;
	const int error = size > extent ? grow_on_disk(file, size - extent) : 0;
	file->size = error == 0 ? size : file->size;
	return error;
}

int temporary_file_write(struct temporary_file *file, const void *bytes, size_t size, uint64_t offset)
{
	const int error = offset + size > file->size ? grow(file, offset + size) : 0;
	if (error != 0) {
		return error;
	}
	size_t at = 0;
	for (size_t part; at < size && offset + at < in_memory(file); at += part) {
		part = smaller(size - at, BLOCK - (offset + at) % BLOCK);
		memcpy(file->blocks[(offset + at) / BLOCK] + (offset + at) % BLOCK, (const uint8_t *)bytes + at, part);
	}
	if (at == size) {
		return 0;
	}
	cold_reads_note();
	return checked_file_write(file->rest, (const uint8_t *)bytes + at, size - at, offset + at);
}

int temporary_file_read(struct temporary_file *file, void *bytes, size_t size, uint64_t offset)
{
	size_t at = 0;
	for (size_t part; at < size && offset + at < in_memory(file); at += part) {
		part = smaller(size - at, BLOCK - (offset + at) % BLOCK);
		memcpy((uint8_t *)bytes + at, file->blocks[(offset + at) / BLOCK] + (offset + at) % BLOCK, part);
	}
	if (at == size) {
		return 0;
	}
	cold_reads_note();
	return statement_run_breaks_off() ? EAGAIN : checked_file_read(file->rest, (uint8_t *)bytes + at, size - at, offset + at);
}

void temporary_file_drop_before(struct temporary_file *file, uint64_t offset)
{
	if (offset >= file->dropped + PORTION &&
	    fallocate(file->rest->fd, FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, (off_t)file->dropped, PORTION) == 0) {
		file->dropped += PORTION;
		file->on_disk -= PORTION;
		file->room->on_disk -= PORTION;
	}
}

/* An error of SQLite's kind IOERR would leave a client in doubt about its commit. */
int temporary_file_result(int error)
{
	if (error == 0 || error == EAGAIN) {
		return error == 0 ? SQLITE_OK : SQLITE_INTERRUPT;
	}
	statement_run_note_file_error(error);
	return FAILURE_STATEMENT_MEMORY;
}

struct file_for_sqlite {
	sqlite3_file base;
	struct temporary_file *file;
};

static struct temporary_file *file_in(sqlite3_file *handle)
{
	return ((struct file_for_sqlite *)handle)->file;
}

static int on_close(sqlite3_file *handle)
{
	temporary_file_close(file_in(handle));
	return SQLITE_OK;
}

static int on_read(sqlite3_file *handle, void *bytes, int size, sqlite3_int64 offset)
{
	struct temporary_file *file = file_in(handle);
	const size_t present = smaller((uint64_t)size, file->size - smaller(file->size, (uint64_t)offset));
	memset((uint8_t *)bytes + present, 0, (size_t)size - present);
	const int rv = temporary_file_result(temporary_file_read(file, bytes, present, (uint64_t)offset));
	return rv == SQLITE_OK && present < (size_t)size ? SQLITE_IOERR_SHORT_READ : rv;
}

static int on_write(sqlite3_file *handle, const void *bytes, int size, sqlite3_int64 offset)
{
	return temporary_file_result(temporary_file_write(file_in(handle), bytes, (size_t)size, (uint64_t)offset));
}

/* A file that is not emptied keeps its space. SQLite writes what it has cut off before it reads that again. */
static int on_truncate(sqlite3_file *handle, sqlite3_int64 size)
{
	struct temporary_file *file = file_in(handle);
	if (size == 0) {
		empty(file);
	}
	file->size = smaller(file->size, (uint64_t)size);
	return SQLITE_OK;
}

static int on_size(sqlite3_file *handle, sqlite3_int64 *size)
{
	*size = (sqlite3_int64)file_in(handle)->size;
	return SQLITE_OK;
}

static int on_sync_or_lock(sqlite3_file *handle, int kind)
{
	(void)handle;
	(void)kind;
	return SQLITE_OK;
}

static int on_check_lock(sqlite3_file *handle, int *is_locked)
{
	(void)handle;
	*is_locked = 0;
	return SQLITE_OK;
}

static int on_control(sqlite3_file *handle, int operation, void *argument)
{
	(void)handle;
	(void)operation;
	(void)argument;
	return SQLITE_NOTFOUND;
}

static int on_property(sqlite3_file *handle)
{
	(void)handle;
	return 0;
}

int temporary_file_open(struct temporary_room *room, sqlite3_file *handle, int flags)
{
	static const sqlite3_io_methods methods = {
		.iVersion = 1,
		.xClose = on_close,
		.xRead = on_read,
		.xWrite = on_write,
		.xTruncate = on_truncate,
		.xSync = on_sync_or_lock,
		.xFileSize = on_size,
		.xLock = on_sync_or_lock,
		.xUnlock = on_sync_or_lock,
		.xCheckReservedLock = on_check_lock,
		.xFileControl = on_control,
		.xSectorSize = on_property,
		.xDeviceCharacteristics = on_property,
	};
	*(struct file_for_sqlite *)handle = (struct file_for_sqlite){
		.base = { &methods },
		.file = temporary_file_create(room, (flags & SQLITE_OPEN_SUBJOURNAL) != 0 ? FOR_JOURNAL : FOR_ROWS),
	};
	return SQLITE_OK;
}

bool temporary_file_report(struct gateway *g, struct handle *req, int status)
{
	const int error = g->client.run.file_error;
	if (status != RAFT_ERROR || error == 0 || sqlite3_extended_errcode(g->leader->conn) != FAILURE_STATEMENT_MEMORY) {
		return false;
	}
	const struct temporary_room *room = temporary_room_of(&node_of(g)->vfs);
	char why[CLIENT_TEXT_SIZE / 2];
	const char *remedy;
	if (error == EFBIG) {
		snprintf(why, sizeof why, "it sorted or collected more than %" PRIu64 " MB (statement-memory)",
			 (uint64_t)room->file_limit >> (is_reader(g) ? 21 : 20));
		remedy = is_reader(g) ? "Let it sort less at a time, or raise the node's statement-memory. Readers get at most half of it"
				      : "Let it sort less at a time, or raise the node's statement-memory";
	} else if (error == ENOSPC || error == EDQUOT) {
		snprintf(why, sizeof why, "temporary files found no more room in the data directory, where they may take %" PRIu64 " MB",
			 (uint64_t)room->disk_limit >> 20);
		remedy = g->raft->member_memory.is_on_disk ? "Let it sort or change less at a time, or give the node more disk space"
							   : "Let it sort less at a time, or give the node more memory";
	} else {
		snprintf(why, sizeof why, "a temporary file in the data directory has failed (%s)", page_file_error(error));
		remedy = error == EMFILE || error == ENFILE ? "Raise the node's limit of open files" : "Repeat it, and check the node's disk";
	}
	client_warn_of_stop(g, why);
	char text[CLIENT_TEXT_SIZE];
	snprintf(text, sizeof text, "the statement was stopped, because %s. %s", why, remedy);
	failure(req, FAILURE_STATEMENT_MEMORY, text);
	return true;
}
