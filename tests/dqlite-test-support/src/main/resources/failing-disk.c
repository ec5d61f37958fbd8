/*
 * Preloaded into a process, this library lets calls fail that read or change files below the directory FAILING_DISK_ROOT. It knows
 * no particular file. FailingDisk.java sets the rules at any time, in the file FAILING_DISK, which is mapped as a struct control.
 *
 * A call can also fail silently: a write stores nothing, or a read gives wrong bytes, and both report success.
 *
 * It also notes what a failed sync has lost. Linux then marks the pages as clean: they can still be read, and the next sync
 * succeeds, but they are not on the disk until they are written again.
 *
 * The file FAILING_DISK.log gets a line for each failed call, and for all others but reads while is_tracing is set:
 *     failed|passed <tab> CALL <tab> PATH below the root
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(name)                                      \
	({                                              \
		static __typeof__(name) *real;          \
		if (real == NULL) {                     \
			real = dlsym(RTLD_NEXT, #name); \
		}                                       \
		real;                                   \
	})

#define ALSO(name, other) extern __typeof__(other) other __attribute__((alias(#name)))

/* These are in the order of the enums in FailingDisk.java. */
enum call { CREATE, ALLOCATE, WRITE, TRUNCATE, SYNC, RENAME, LINK, DELETE, READ };
enum effect { NOTHING, HALF, ALL, /* enum Corruption: */ LOST_WRITE, FLIPPED_BIT, ZEROS };

enum { RULES = 4, RANGES = 64, SECTOR = 512 };

struct rule {
	int32_t calls; /* a bit for each enum call */
	int32_t error; /* 0 if the effect is a corruption */
	int32_t effect;
	int32_t skipped; /* so many more calls pass first */
	int32_t failing; /* then so many fail */
	char pattern[236];
};

/* Bytes of a file that are not on the disk. The entry is free if from == to. */
struct range {
	int64_t inode;
	int64_t from;
	int64_t to;
	int64_t is_lost; /* otherwise the next sync writes them */
};

struct control {
	struct rule rules[RULES];
	struct range ranges[RANGES];
	int32_t is_tracing;
};

/* What happens to one call */
struct fate {
	int error;
	enum effect effect;
};

static const struct fate PASSES = { 0, ALL };

static struct control *control;
static const char *root;
static int log_file;
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

/* The engine has one asynchronous write under way at a time. */
static struct iocb *failing_request;
static long request_result;

__attribute__((constructor)) static void map_control(void)
{
	char log_path[PATH_MAX];
	snprintf(log_path, sizeof log_path, "%s.log", getenv("FAILING_DISK"));
	log_file = REAL(open)(log_path, O_WRONLY | O_APPEND | O_CLOEXEC);
	const int fd = REAL(open)(getenv("FAILING_DISK"), O_RDWR | O_CLOEXEC);
	control = mmap(NULL, sizeof *control, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (control == MAP_FAILED || log_file < 0) {
		perror("failing disk");
		abort();
	}
	close(fd);
	root = getenv("FAILING_DISK_ROOT");
}

static bool fails(struct fate fate)
{
	return fate.error != 0 || fate.effect != ALL;
}

static const char *below_root(const char *path)
{
	const size_t length = root != NULL ? strlen(root) : 0;
	return length > 0 && strncmp(path, root, length) == 0 && path[length] == '/' ? path + length + 1 : NULL;
}

static struct fate decide(enum call call, const char *path)
{
	static const char *const names[] = { "CREATE", "ALLOCATE", "WRITE", "TRUNCATE", "SYNC", "RENAME", "LINK", "DELETE", "READ" };
	const char *name = below_root(path);
	struct fate fate = PASSES;
	if (name == NULL) {
		return fate;
	}
	pthread_mutex_lock(&mutex);
	for (struct rule *rule = control->rules; rule < control->rules + RULES && !fails(fate); rule++) {
		if ((rule->calls & 1 << call) == 0 || rule->failing == 0 || fnmatch(rule->pattern, name, 0) != 0) {
			continue;
		}
		if (rule->skipped > 0) {
			rule->skipped--;
		} else {
			rule->failing--;
			fate = (struct fate){ rule->error, rule->effect };
		}
	}
	pthread_mutex_unlock(&mutex);
	if (fails(fate) || (control->is_tracing && call != READ)) {
		char line[PATH_MAX + 32];
		const int length = snprintf(line, sizeof line, "%s\t%s\t%s\n", fails(fate) ? "failed" : "passed", names[call], name);
		REAL(write)(log_file, line, (size_t)length);
	}
	return fate;
}

static void path_of(int fd, char path[PATH_MAX])
{
	char link[32];
	snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
	const ssize_t length = readlink(link, path, PATH_MAX - 1);
	path[length > 0 ? length : 0] = 0;
	char *remark = strstr(path, " (deleted)");
	if (remark != NULL) {
		*remark = 0;
	}
}

/* Sets the inode of a file below the root, and otherwise 0. */
static struct fate decide_for_descriptor(enum call call, int fd, int64_t *inode)
{
	char path[PATH_MAX] = "";
	struct stat status;
	/* The output of the process may go to a file below the root. */
	if (fd > STDERR_FILENO && fstat(fd, &status) == 0 && (S_ISREG(status.st_mode) || S_ISDIR(status.st_mode))) {
		path_of(fd, path);
	}
	*inode = below_root(path) != NULL ? (int64_t)status.st_ino : 0;
	return decide(call, path);
}

static struct fate decide_for_name(enum call call, int directory, const char *name)
{
	char path[PATH_MAX] = "";
	if (name[0] != '/' && directory != AT_FDCWD) {
		path_of(directory, path);
		strcat(path, "/");
	}
	strncat(path, name, PATH_MAX - 1 - strlen(path));
	return decide(call, path);
}

static long finish(struct fate fate, long result)
{
	if (fate.error != 0) {
		errno = fate.error;
		return -1;
	}
	return result;
}

#define CALL(fate, call) finish(fate, (fate).effect == ALL ? (call) : -1)

#define EACH_RANGE(range, of)                                                                \
	for (struct range *range = control->ranges; range < control->ranges + RANGES; range++) \
		if (range->inode == (of) && range->from < range->to)

/* These bytes have been written again or cut off, so what they were is no longer lost. */
static void replace_bytes(int64_t inode, int64_t from, int64_t to)
{
	pthread_mutex_lock(&mutex);
	EACH_RANGE(range, inode)
	{
		if (from <= range->from && to > range->from) {
			range->from = to < range->to ? to : range->to;
		} else if (from < range->to && to >= range->to) {
			range->to = from;
		}
	}
	pthread_mutex_unlock(&mutex);
}

static void add_range(struct range added)
{
	pthread_mutex_lock(&mutex);
	struct range *place = NULL;
	for (struct range *range = control->ranges; range < control->ranges + RANGES; range++) {
		if (range->from == range->to) {
			place = range;
		} else if (range->inode == added.inode && range->is_lost == added.is_lost && range->from <= added.to &&
			   added.from <= range->to) {
			added.from = range->from < added.from ? range->from : added.from;
			added.to = range->to > added.to ? range->to : added.to;
			place = range;
			break;
		}
	}
	/* Files that are never synced fill the table, and give way. */
	for (struct range *range = control->ranges; place == NULL && range < control->ranges + RANGES; range++) {
		place = range->is_lost ? NULL : range;
	}
	if (place != NULL) {
		*place = added;
	}
	pthread_mutex_unlock(&mutex);
}

static void note_write(int fd, int64_t inode, int64_t offset, int64_t length, bool has_failed)
{
	if (inode == 0 || length <= 0) {
		return;
	}
	replace_bytes(inode, offset, offset + length);
	const bool is_synchronous = (fcntl(fd, F_GETFL) & O_DSYNC) != 0;
	if (!is_synchronous || has_failed) {
		add_range((struct range){ inode, offset, offset + length, is_synchronous });
	}
}

/* As after a write-back that got lost, the file has its new length, but its old bytes, or zeros where it had none. */
static ssize_t lose_write(int fd, const struct iovec *parts, int count, off_t offset)
{
	off_t length = 0;
	for (int i = 0; i < count; i++) {
		length += (off_t)parts[i].iov_len;
	}
	const off_t at = offset >= 0 ? offset : lseek(fd, 0, (fcntl(fd, F_GETFL) & O_APPEND) != 0 ? SEEK_END : SEEK_CUR);
	struct stat status;
	/* Allocating can't cut off what another thread has written meanwhile, but not every file system has it. */
	if (fstat(fd, &status) == 0 && status.st_size < at + length && fallocate(fd, 0, at, length) != 0 &&
	    REAL(ftruncate)(fd, at + length) != 0) {
		return -1;
	}
	if (offset < 0) {
		lseek(fd, at + length, SEEK_SET);
	}
	return length;
}

/* A negative offset is the position of the descriptor. Half of a write is half of the sectors of its first part. */
static ssize_t write_parts(int fd, const struct iovec *parts, int count, off_t offset)
{
	int64_t inode;
	const struct fate fate = decide_for_descriptor(WRITE, fd, &inode);
	if (fate.effect == LOST_WRITE) {
		return lose_write(fd, parts, count, offset);
	}
	const struct iovec half = { count > 0 ? parts[0].iov_base : NULL, count > 0 ? parts[0].iov_len / SECTOR / 2 * SECTOR : 0 };
	if (fate.effect != ALL) {
		parts = &half;
		count = fate.effect == HALF ? 1 : 0;
	}
	const off_t at = offset < 0 && inode != 0 ? lseek(fd, 0, SEEK_CUR) : offset;
	const ssize_t written = offset < 0 ? REAL(writev)(fd, parts, count) : REAL(pwritev)(fd, parts, count, offset);
	const int error = errno;
	note_write(fd, inode, at, written, fate.error != 0);
	errno = error;
	return finish(fate, written);
}

ssize_t write(int fd, const void *bytes, size_t length)
{
	return write_parts(fd, &(struct iovec){ (void *)bytes, length }, 1, -1);
}

ssize_t pwrite(int fd, const void *bytes, size_t length, off_t offset)
{
	return write_parts(fd, &(struct iovec){ (void *)bytes, length }, 1, offset);
}
ALSO(pwrite, pwrite64);

ssize_t writev(int fd, const struct iovec *parts, int count)
{
	return write_parts(fd, parts, count, -1);
}

ssize_t pwritev(int fd, const struct iovec *parts, int count, off_t offset)
{
	return write_parts(fd, parts, count, offset);
}
ALSO(pwritev, pwritev64);

/* Looking up the path of a descriptor is slow, and a process reads its sockets all the time. */
static bool has_rule_for_reads(void)
{
	for (int i = 0; root != NULL && i < RULES; i++) {
		if ((control->rules[i].calls & 1 << READ) != 0) {
			return true;
		}
	}
	return false;
}

/* The place of a flipped bit follows from the offset and the length, so the same read gives the same wrong bytes again. */
static void corrupt(enum effect effect, const struct iovec *parts, size_t length, off_t offset)
{
	const uint64_t bit = (((uint64_t)offset + length) * 0x9E3779B97F4A7C15u >> 24) % (8 * (uint64_t)length);
	for (size_t at = 0; at < length; at += parts->iov_len, parts++) {
		const size_t filled = parts->iov_len < length - at ? parts->iov_len : length - at;
		if (effect == ZEROS) {
			memset(parts->iov_base, 0, filled);
		} else if (bit / 8 >= at && bit / 8 < at + filled) {
			((uint8_t *)parts->iov_base)[bit / 8 - at] ^= (uint8_t)(1 << bit % 8);
		}
	}
}

/*
 * Decides about a read that has returned this length. One that gave no bytes does not count: it was at the end of its file, or
 * was not allowed to wait for the disk. A negative offset is the position of the descriptor.
 */
static ssize_t finish_read(int fd, const struct iovec *parts, off_t offset, ssize_t length)
{
	if (length <= 0 || !has_rule_for_reads()) {
		return length;
	}
	int64_t inode;
	const struct fate fate = decide_for_descriptor(READ, fd, &inode);
	if (!fails(fate)) {
		return length;
	}
	const off_t at = offset < 0 ? lseek(fd, 0, SEEK_CUR) - length : offset;
	/* After an error, the caller must not find the right bytes in its buffer. */
	corrupt(fate.error != 0 ? ZEROS : fate.effect, parts, (size_t)length, at);
	if (fate.error != 0 && offset < 0) {
		lseek(fd, at, SEEK_SET);
	}
	return finish(fate, length);
}

ssize_t read(int fd, void *bytes, size_t length)
{
	return finish_read(fd, &(struct iovec){ bytes, length }, -1, REAL(read)(fd, bytes, length));
}

ssize_t pread(int fd, void *bytes, size_t length, off_t offset)
{
	return finish_read(fd, &(struct iovec){ bytes, length }, offset, REAL(pread)(fd, bytes, length, offset));
}
ALSO(pread, pread64);

ssize_t readv(int fd, const struct iovec *parts, int count)
{
	return finish_read(fd, parts, -1, REAL(readv)(fd, parts, count));
}

ssize_t preadv(int fd, const struct iovec *parts, int count, off_t offset)
{
	return finish_read(fd, parts, offset, REAL(preadv)(fd, parts, count, offset));
}
ALSO(preadv, preadv64);

static int sync_file(int fd, int (*sync)(int))
{
	int64_t inode;
	const struct fate fate = decide_for_descriptor(SYNC, fd, &inode);
	if (inode != 0) {
		pthread_mutex_lock(&mutex);
		EACH_RANGE(range, inode)
		{
			range->is_lost |= fate.error != 0;
			range->from = range->is_lost ? range->from : range->to;
		}
		pthread_mutex_unlock(&mutex);
	}
	return (int)CALL(fate, sync(fd));
}

int fsync(int fd)
{
	return sync_file(fd, REAL(fsync));
}

int fdatasync(int fd)
{
	return sync_file(fd, REAL(fdatasync));
}

int ftruncate(int fd, off_t size)
{
	int64_t inode;
	const struct fate fate = decide_for_descriptor(TRUNCATE, fd, &inode);
	if (inode != 0 && fate.effect == ALL) {
		replace_bytes(inode, size, INT64_MAX);
	}
	return (int)CALL(fate, REAL(ftruncate)(fd, size));
}
ALSO(ftruncate, ftruncate64);

int posix_fallocate(int fd, off_t offset, off_t length)
{
	int64_t inode;
	const struct fate fate = decide_for_descriptor(ALLOCATE, fd, &inode);
	return fate.error != 0 ? fate.error : REAL(posix_fallocate)(fd, offset, length);
}

/* An empty file has lost nothing, whichever file had its inode before. */
static int opened(struct fate fate, int fd)
{
	struct stat status;
	if (fd >= 0 && root != NULL && fstat(fd, &status) == 0 && status.st_size == 0) {
		replace_bytes((int64_t)status.st_ino, 0, INT64_MAX);
	}
	if (fd >= 0 && fate.error != 0) {
		close(fd);
	}
	return (int)finish(fate, fd);
}

static int open_file(int directory, const char *name, int flags, mode_t mode)
{
	if ((flags & O_CREAT) == 0) {
		return REAL(openat)(directory, name, flags, mode);
	}
	const struct fate fate = decide_for_name(CREATE, directory, name);
	return opened(fate, fate.effect == ALL ? REAL(openat)(directory, name, flags, mode) : -1);
}

#define MODE(flags)                                       \
	({                                                \
		va_list more;                             \
		va_start(more, flags);                    \
		const mode_t mode = va_arg(more, mode_t); \
		va_end(more);                             \
		mode;                                     \
	})

int open(const char *name, int flags, ...)
{
	return open_file(AT_FDCWD, name, flags, MODE(flags));
}
ALSO(open, open64);

int openat(int directory, const char *name, int flags, ...)
{
	return open_file(directory, name, flags, MODE(flags));
}
ALSO(openat, openat64);

int mkostemp(char *name, int flags)
{
	const struct fate fate = decide(CREATE, name);
	return opened(fate, fate.effect == ALL ? REAL(mkostemp)(name, flags) : -1);
}
ALSO(mkostemp, mkostemp64);

int mkdir(const char *name, mode_t mode)
{
	const struct fate fate = decide(CREATE, name);
	return (int)CALL(fate, REAL(mkdir)(name, mode));
}

int renameat(int directory, const char *name, int new_directory, const char *new_name)
{
	const struct fate fate = decide_for_name(RENAME, directory, name);
	return (int)CALL(fate, REAL(renameat)(directory, name, new_directory, new_name));
}

int rename(const char *name, const char *new_name)
{
	return renameat(AT_FDCWD, name, AT_FDCWD, new_name);
}

int link(const char *name, const char *new_name)
{
	const struct fate fate = decide(LINK, new_name);
	return (int)CALL(fate, REAL(link)(name, new_name));
}

int unlinkat(int directory, const char *name, int flags)
{
	const struct fate fate = decide_for_name(DELETE, directory, name);
	return (int)CALL(fate, REAL(unlinkat)(directory, name, flags));
}

int unlink(const char *name)
{
	return unlinkat(AT_FDCWD, name, 0);
}

int rmdir(const char *name)
{
	return unlinkat(AT_FDCWD, name, AT_REMOVEDIR);
}

/* A failing request is written at once, as far as its effect says. The kernel gets an empty one, whose event tells the result. */
static long submit(long context, long count, struct iocb **requests)
{
	struct iocb *request = requests[0];
	const struct iovec single = { (void *)request->aio_buf, request->aio_nbytes };
	const struct iovec *part = request->aio_lio_opcode == IOCB_CMD_PWRITEV ? (struct iovec *)request->aio_buf : &single;
	const int fd = (int)request->aio_fildes;
	int64_t inode;
	const struct fate fate = decide_for_descriptor(WRITE, fd, &inode);
	if (!fails(fate)) {
		note_write(fd, inode, request->aio_offset, (int64_t)part->iov_len, false);
	} else if (fate.effect == LOST_WRITE) {
		request_result = lose_write(fd, part, part == &single ? 1 : (int)request->aio_nbytes, request->aio_offset);
	} else {
		const size_t length = fate.effect == ALL ? part->iov_len : fate.effect == HALF ? part->iov_len / 8192 * 4096 : 0;
		note_write(fd, inode, request->aio_offset, REAL(pwrite)(fd, part->iov_base, length, request->aio_offset), true);
		request_result = -fate.error;
	}
	if (fails(fate)) {
		request->aio_nbytes = 0;
		failing_request = request;
	}
	return REAL(syscall)(SYS_io_submit, context, count, requests);
}

long syscall(long number, ...)
{
	long a[6];
	va_list more;
	va_start(more, number);
	for (int i = 0; i < 6; i++) {
		a[i] = va_arg(more, long);
	}
	va_end(more);
	if (number == SYS_io_submit) {
		return submit(a[0], a[1], (struct iocb **)a[2]);
	}
	if (number == SYS_pwritev) {
		return write_parts((int)a[0], (struct iovec *)a[1], (int)a[2], a[3]);
	}
	const long result = REAL(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
	if (number == SYS_preadv2) {
		return finish_read((int)a[0], (struct iovec *)a[1], a[3], result);
	}
	for (long i = 0; number == SYS_io_getevents && i < result; i++) {
		struct io_event *event = (struct io_event *)a[3] + i;
		if ((struct iocb *)event->obj == failing_request) {
			event->res = request_result;
			failing_request = NULL;
		}
	}
	return result;
}
