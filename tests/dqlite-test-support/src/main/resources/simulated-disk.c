/*
 * Preloaded into a node, this library changes what its disk seems to be. Files in the directory SIMULATED_DISK say how:
 *
 *     tmpfs         every file system has the type of tmpfs
 *     size          its length is the size of the disk, on which only the files in SIMULATED_DISK_DATA take space
 *     uncached      the system has no page of the page file in its cache
 *     hold-reads    the same, and reading one waits. That creates the file "held".
 *     fail-reads    the same, but reading fails
 */
#define _GNU_SOURCE
#include <dirent.h>
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <linux/magic.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/syscall.h>
#include <sys/vfs.h>
#include <unistd.h>

#define REAL(name)                                      \
	({                                              \
		static __typeof__(name) *real;          \
		if (real == NULL) {                     \
			real = dlsym(RTLD_NEXT, #name); \
		}                                       \
		real;                                   \
	})

static char *control(char path[PATH_MAX], const char *name)
{
	snprintf(path, PATH_MAX, "%s/%s", getenv("SIMULATED_DISK"), name);
	return path;
}

/* Returns -1 if there is no such file. */
static long length_of(const char *name)
{
	char path[PATH_MAX];
	struct stat status;
	return stat(control(path, name), &status) == 0 ? status.st_size : -1;
}

int statfs(const char *path, struct statfs *disk)
{
	const int result = REAL(statfs)(path, disk);
	disk->f_type = length_of("tmpfs") >= 0 ? TMPFS_MAGIC : disk->f_type == TMPFS_MAGIC ? EXT4_SUPER_MAGIC : disk->f_type;
	return result;
}

static int resized(int result, struct statvfs *disk)
{
	long left = length_of("size");
	DIR *data = result == 0 && left >= 0 ? opendir(getenv("SIMULATED_DISK_DATA")) : NULL;
	if (data != NULL) {
		disk->f_blocks = left / disk->f_frsize;
		struct stat status;
		for (struct dirent *file; (file = readdir(data)) != NULL;) {
			left -= fstatat(dirfd(data), file->d_name, &status, 0) == 0 ? status.st_blocks * 512 : 0;
		}
		closedir(data);
		disk->f_bfree = disk->f_bavail = left > 0 ? left / disk->f_frsize : 0;
	}
	return result;
}

int statvfs(const char *path, struct statvfs *disk)
{
	return resized(REAL(statvfs)(path, disk), disk);
}

int statvfs64(const char *path, struct statvfs64 *disk)
{
	return resized(REAL(statvfs64)(path, disk), (struct statvfs *)disk);
}

int fstatvfs(int fd, struct statvfs *disk)
{
	return resized(REAL(fstatvfs)(fd, disk), disk);
}

/* The scrub reads past the cache, and is left alone. */
static bool reads_pages(int fd)
{
	char link[32], path[PATH_MAX] = "";
	snprintf(link, sizeof link, "/proc/self/fd/%d", fd);
	const ssize_t length = readlink(link, path, sizeof path - 1);
	return length > 6 && strcmp(path + length - 6, "/pages") == 0 && (fcntl(fd, F_GETFL) & O_DIRECT) == 0;
}

ssize_t pread(int fd, void *bytes, size_t length, off_t offset)
{
	char path[PATH_MAX];
	while (length_of("hold-reads") >= 0 && reads_pages(fd)) {
		close(creat(control(path, "held"), 0600));
		usleep(5000);
	}
	if (length_of("fail-reads") >= 0 && reads_pages(fd)) {
		errno = EIO;
		return -1;
	}
	return REAL(pread)(fd, bytes, length, offset);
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
	if (number == SYS_preadv2 && (length_of("uncached") >= 0 || length_of("hold-reads") >= 0 || length_of("fail-reads") >= 0)) {
		errno = EAGAIN;
		return -1;
	}
	return REAL(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}
