/*
 * Preloaded into a node, this library knows which changes below the directory WRITE_CACHE_DATA are not yet synced. Before
 * each change it writes a record that can undo it to the directory WRITE_CACHE_RECORDS, and it deletes the record when the
 * change is durable. After the process is killed, the remaining records are what a power failure may take: WriteCache.java.
 *
 * - Content and size are durable after fsync or fdatasync of the file, or when a write with O_DSYNC has completed.
 * - Names are durable after fsync of a directory.
 *
 * A record is named by its number. It has a line, and then the old bytes without zeros at their end:
 *     write|resize INODE OFFSET LENGTH OLD_SIZE
 *     create|remove|rename <tab> PATH <tab> NEW_PATH         NUMBER.file is a link to the file that lost its name
 *
 * If the records have a file fail-write, fail-file or fail-directory, the process kills itself when the next such sync is due.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <signal.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(name)                                          \
	({                                                  \
		static __typeof__(name) *real;              \
		if (real == NULL) {                         \
			real = dlsym(RTLD_NEXT, #name);     \
		}                                           \
		real;                                       \
	})

/* The inode of changes of names. */
enum { NAMES = 0 };

struct change {
	long number;
	ino_t inode;
	bool synchronous;
	/* A sync only covers changes that had been made when it began. 0 while this one is being made. */
	long made_at;
	struct iocb *request;
	struct change *next;
};

static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;
static struct change *changes;
static long counter;

static long tick(void)
{
	return __atomic_add_fetch(&counter, 1, __ATOMIC_SEQ_CST);
}

static void require(bool condition, const char *what)
{
	if (!condition) {
		perror(what);
		abort();
	}
}

static bool is_data(const char *path)
{
	const char *data = getenv("WRITE_CACHE_DATA");
	size_t length = data != NULL ? strlen(data) : 0;
	return length > 0 && strncmp(path, data, length) == 0 && (path[length] == '/' || path[length] == 0);
}

static bool path_of(int fd, char path[PATH_MAX])
{
	char link[32];
	snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
	ssize_t length = readlink(link, path, PATH_MAX - 1);
	path[length > 0 ? length : 0] = 0;
	return length > 0;
}

static bool is_watched(int fd, struct stat *status)
{
	char path[PATH_MAX];
	return fstat(fd, status) == 0 && (S_ISREG(status->st_mode) || S_ISDIR(status->st_mode)) && path_of(fd, path) &&
	       is_data(path);
}

static bool resolve(int directory, const char *name, char path[PATH_MAX])
{
	path[0] = 0;
	if (name[0] != '/' && directory != AT_FDCWD && path_of(directory, path)) {
		strcat(path, "/");
	}
	strncat(path, name, PATH_MAX - 1 - strlen(path));
	return is_data(path);
}

static char *record_path(char path[PATH_MAX], long number, const char *suffix)
{
	snprintf(path, PATH_MAX, "%s/%ld%s", getenv("WRITE_CACHE_RECORDS"), number, suffix);
	return path;
}

/* A record appears whole or not at all, and before its change. */
static struct change *record(long number, ino_t inode, const char *line, const char *old, size_t length)
{
	char draft[PATH_MAX], path[PATH_MAX];
	struct iovec parts[] = { { (void *)line, strlen(line) }, { (void *)old, length } };
	int fd = REAL(open)(record_path(draft, number, ".draft"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
	require(REAL(writev)(fd, parts, 2) == (ssize_t)(parts[0].iov_len + length), draft);
	close(fd);
	require(REAL(rename)(draft, record_path(path, number, "")) == 0, path);
	struct change *change = calloc(1, sizeof *change);
	require(change != NULL, "write cache");
	pthread_mutex_lock(&mutex);
	*change = (struct change){ .number = number, .inode = inode, .next = changes };
	changes = change;
	pthread_mutex_unlock(&mutex);
	return change;
}

/* Deletes one record, or those of an inode that were made before a time. The oldest goes first. */
static void forget(struct change *one, ino_t inode, long before)
{
	char path[PATH_MAX];
	struct change *gone = NULL;
	pthread_mutex_lock(&mutex);
	for (struct change **at = &changes, *each; (each = *at) != NULL;) {
		if (each == one || (each->inode == inode && each->made_at != 0 && each->made_at < before)) {
			*at = each->next;
			each->next = gone;
			gone = each;
		} else {
			at = &each->next;
		}
	}
	for (struct change *each; (each = gone) != NULL; free(each)) {
		gone = each->next;
		REAL(unlink)(record_path(path, each->number, ""));
		if (each->inode == NAMES) {
			REAL(unlink)(record_path(path, each->number, ".file"));
		}
	}
	pthread_mutex_unlock(&mutex);
}

static void fail_if_due(const char *kind)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/fail-%s", getenv("WRITE_CACHE_RECORDS"), kind);
	if (access(path, F_OK) == 0) {
		kill(getpid(), SIGKILL);
		pause();
	}
}

/* The length of this file is the number of syncs of files and directories up to the one that is not made. */
static void count_down(void)
{
	char path[PATH_MAX];
	struct stat status;
	snprintf(path, sizeof path, "%s.countdown", getenv("WRITE_CACHE_RECORDS"));
	pthread_mutex_lock(&mutex);
	if (stat(path, &status) == 0 && status.st_size > 0 && truncate(path, status.st_size - 1) == 0 && status.st_size == 1) {
		kill(getpid(), SIGKILL);
		pause();
	}
	pthread_mutex_unlock(&mutex);
}

static long made(struct change *change, long result)
{
	int error = errno;
	if (change != NULL && result < 0) {
		forget(change, NAMES, 0);
	} else if (change != NULL && change->synchronous) {
		fail_if_due("write");
		forget(change, change->inode, change->number);
	} else if (change != NULL) {
		pthread_mutex_lock(&mutex);
		change->made_at = tick();
		pthread_mutex_unlock(&mutex);
	}
	errno = error;
	return result;
}

static struct change *content(const char *kind, int fd, const struct stat *status, off_t offset, size_t length)
{
	char line[128];
	size_t kept = offset >= status->st_size ? 0 : (size_t)(status->st_size - offset);
	kept = kept < length ? kept : length;
	char *old = malloc(kept + 1);
	require(old != NULL, "write cache");
	if (kept > 0) {
		/* the node's descriptor may be direct, or only for writing */
		snprintf(line, sizeof line, "/proc/self/fd/%d", fd);
		int reader = REAL(open)(line, O_RDONLY | O_CLOEXEC);
		posix_fadvise(reader, 0, 0, POSIX_FADV_RANDOM);
		require(pread(reader, old, kept, offset) == (ssize_t)kept, line);
		posix_fadvise(reader, offset, (off_t)kept, POSIX_FADV_DONTNEED);
		close(reader);
	}
	while (kept > 0 && old[kept - 1] == 0) {
		kept--;
	}
	snprintf(line, sizeof line, "%s %lu %ld %zu %ld\n", kind, status->st_ino, offset, length, status->st_size);
	struct change *change = record(tick(), status->st_ino, line, old, kept);
	free(old);
	return change;
}

/* A negative offset is the position of the descriptor. */
static struct change *writing(int fd, off_t offset, const struct iovec *parts, long count)
{
	struct stat status;
	if (!is_watched(fd, &status)) {
		return NULL;
	}
	size_t length = 0;
	for (long i = 0; i < count; i++) {
		length += parts[i].iov_len;
	}
	int flags = fcntl(fd, F_GETFL);
	offset = (flags & O_APPEND) ? status.st_size : offset < 0 ? lseek(fd, 0, SEEK_CUR) : offset;
	struct change *change = content("write", fd, &status, offset, length);
	change->synchronous = (flags & O_DSYNC) != 0;
	return change;
}

static struct change *resizing(int fd, off_t size, bool may_shrink)
{
	struct stat status;
	if (!is_watched(fd, &status) || size == status.st_size || (size < status.st_size && !may_shrink)) {
		return NULL;
	}
	return content("resize", fd, &status, size, size < status.st_size ? (size_t)(status.st_size - size) : 0);
}

static struct change *naming(const char *kind, const char *path, const char *new_path, const char *lost)
{
	char line[2 * PATH_MAX + 16], kept[PATH_MAX];
	long number = tick();
	if (lost != NULL && link(lost, record_path(kept, number, ".file")) != 0) {
		require(errno == ENOENT || errno == EPERM, lost); /* no file, or a directory */
	}
	snprintf(line, sizeof line, "%s\t%s\t%s\n", kind, path, new_path);
	return record(number, NAMES, line, "", 0);
}

/* The number of the inode may have been that of a deleted file. */
static int created(int fd)
{
	struct stat status;
	if (fd >= 0 && fstat(fd, &status) == 0) {
		forget(NULL, status.st_ino, tick());
	}
	return fd;
}

static int synced(int fd, int (*sync)(int))
{
	struct stat status;
	if (!is_watched(fd, &status)) {
		return sync(fd);
	}
	fail_if_due(S_ISDIR(status.st_mode) ? "directory" : "file");
	count_down();
	long began = tick();
	int result = sync(fd);
	if (result == 0) {
		forget(NULL, S_ISDIR(status.st_mode) ? NAMES : status.st_ino, began);
	}
	return result;
}

static int opening(int directory, const char *name, int flags, mode_t mode)
{
	char path[PATH_MAX];
	if (!(flags & (O_CREAT | O_TRUNC)) || !resolve(directory, name, path)) {
		return REAL(openat)(directory, name, flags, mode);
	}
	if (access(path, F_OK) != 0) {
		struct change *change = naming("create", path, "", NULL);
		return made(change, created(REAL(openat)(directory, name, flags, mode)));
	}
	int fd = REAL(openat)(directory, name, flags & ~O_TRUNC, mode);
	require(fd < 0 || !(flags & O_TRUNC) || ftruncate(fd, 0) == 0, path);
	return fd;
}

#define MODE(flags)                                             \
	({                                                      \
		va_list more;                                   \
		va_start(more, flags);                          \
		mode_t mode = va_arg(more, mode_t);             \
		va_end(more);                                   \
		mode;                                           \
	})

#define ALSO(name, other) extern __typeof__(other) other __attribute__((alias(#name)))

int open(const char *name, int flags, ...)
{
	return opening(AT_FDCWD, name, flags, MODE(flags));
}
ALSO(open, open64);

int openat(int directory, const char *name, int flags, ...)
{
	return opening(directory, name, flags, MODE(flags));
}
ALSO(openat, openat64);

int mkostemp(char *name, int flags)
{
	int fd = REAL(mkostemp)(name, flags);
	return fd >= 0 && is_data(name) ? made(naming("create", name, "", NULL), created(fd)) : fd;
}

ssize_t write(int fd, const void *bytes, size_t length)
{
	struct change *change = writing(fd, -1, &(struct iovec){ NULL, length }, 1);
	return made(change, REAL(write)(fd, bytes, length));
}

ssize_t pwrite(int fd, const void *bytes, size_t length, off_t offset)
{
	struct change *change = writing(fd, offset, &(struct iovec){ NULL, length }, 1);
	return made(change, REAL(pwrite)(fd, bytes, length, offset));
}
ALSO(pwrite, pwrite64);

ssize_t writev(int fd, const struct iovec *parts, int count)
{
	struct change *change = writing(fd, -1, parts, count);
	return made(change, REAL(writev)(fd, parts, count));
}

int ftruncate(int fd, off_t size)
{
	struct change *change = resizing(fd, size, true);
	return made(change, REAL(ftruncate)(fd, size));
}
ALSO(ftruncate, ftruncate64);

int posix_fallocate(int fd, off_t offset, off_t length)
{
	struct change *change = resizing(fd, offset + length, false);
	return -made(change, -REAL(posix_fallocate)(fd, offset, length));
}

int fsync(int fd)
{
	return synced(fd, REAL(fsync));
}

int fdatasync(int fd)
{
	return synced(fd, REAL(fdatasync));
}

int renameat(int directory, const char *name, int new_directory, const char *new_name)
{
	char path[PATH_MAX], new_path[PATH_MAX];
	bool watched = resolve(directory, name, path) & resolve(new_directory, new_name, new_path);
	struct change *change = watched ? naming("rename", path, new_path, new_path) : NULL;
	return made(change, REAL(renameat)(directory, name, new_directory, new_name));
}

int rename(const char *name, const char *new_name)
{
	return renameat(AT_FDCWD, name, AT_FDCWD, new_name);
}

int unlinkat(int directory, const char *name, int flags)
{
	char path[PATH_MAX];
	struct change *change = flags == 0 && resolve(directory, name, path) ? naming("remove", path, "", path) : NULL;
	return made(change, REAL(unlinkat)(directory, name, flags));
}

int unlink(const char *name)
{
	return unlinkat(AT_FDCWD, name, 0);
}

/* The engine submits one asynchronous write at a time. */
static long submit(long context, long count, struct iocb **requests)
{
	struct iocb *request = requests[0];
	struct iovec single = { NULL, request->aio_nbytes };
	bool several = request->aio_lio_opcode == IOCB_CMD_PWRITEV;
	require(count == 1 && (several || request->aio_lio_opcode == IOCB_CMD_PWRITE), "write cache: unknown io_submit");
	struct change *change = writing((int)request->aio_fildes, request->aio_offset,
					several ? (struct iovec *)request->aio_buf : &single, several ? request->aio_nbytes : 1);
	if (change != NULL) {
		change->request = request;
	}
	long result = REAL(syscall)(SYS_io_submit, context, count, requests);
	return result < 0 ? made(change, result) : result;
}

static void complete(const struct io_event *event)
{
	pthread_mutex_lock(&mutex);
	struct change *change = changes;
	while (change != NULL && (change->request != (struct iocb *)event->obj || change->made_at != 0)) {
		change = change->next;
	}
	pthread_mutex_unlock(&mutex);
	made(change, event->res);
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
	struct change *change = number == SYS_pwritev ? writing((int)a[0], a[3], (struct iovec *)a[1], a[2]) : NULL;
	long result = made(change, REAL(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]));
	for (long i = 0; number == SYS_io_getevents && i < result; i++) {
		complete((struct io_event *)a[3] + i);
	}
	return result;
}
