/*
 * Preloaded into a node, this library delays syncs and synchronous writes. The file SLOW_DISK holds the longest delay in
 * milliseconds, as an int that may change at any time: SlowDisk.java. Each call waits for at least half of it.
 *
 * The delay comes before the call, so a process that is killed meanwhile has written nothing.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

#define REAL(name)                                          \
	({                                                  \
		static __typeof__(name) *real;              \
		if (real == NULL) {                         \
			real = dlsym(RTLD_NEXT, #name);     \
		}                                           \
		real;                                       \
	})

#define ALSO(name, other) extern __typeof__(other) other __attribute__((alias(#name)))

static const volatile int *longest;

__attribute__((constructor)) static void map_setting(void)
{
	int fd = open(getenv("SLOW_DISK"), O_RDONLY | O_CLOEXEC);
	longest = mmap(NULL, sizeof *longest, PROT_READ, MAP_SHARED, fd, 0);
	if (longest == MAP_FAILED) {
		perror("slow disk");
		abort();
	}
	close(fd);
}

static bool is_slow(void)
{
	return longest != NULL && *longest > 0;
}

static void delay(void)
{
	if (is_slow()) {
		long half = *longest * 500000L;
		long nanos = half + random() % (half + 1);
		struct timespec left = { nanos / 1000000000, nanos % 1000000000 };
		while (nanosleep(&left, &left) != 0 && errno == EINTR) {
		}
	}
}

static void delay_write(int fd)
{
	int flags = is_slow() ? fcntl(fd, F_GETFL) : 0;
	if (flags > 0 && (flags & O_DSYNC) != 0) {
		delay();
	}
}

ssize_t write(int fd, const void *bytes, size_t length)
{
	delay_write(fd);
	return REAL(write)(fd, bytes, length);
}

ssize_t pwrite(int fd, const void *bytes, size_t length, off_t offset)
{
	delay_write(fd);
	return REAL(pwrite)(fd, bytes, length, offset);
}
ALSO(pwrite, pwrite64);

ssize_t writev(int fd, const struct iovec *parts, int count)
{
	delay_write(fd);
	return REAL(writev)(fd, parts, count);
}

int fsync(int fd)
{
	delay();
	return REAL(fsync)(fd);
}

int fdatasync(int fd)
{
	delay();
	return REAL(fdatasync)(fd);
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
	if (number == SYS_io_submit && is_slow()) {
		const struct iocb *request = *(struct iocb **)a[2];
		/* Raft's thread must not wait. After this refusal, the engine submits from another thread. */
		if (request->aio_flags & IOCB_FLAG_RESFD) {
			errno = EAGAIN;
			return -1;
		}
		delay_write((int)request->aio_fildes);
	} else if (number == SYS_pwritev) {
		delay_write((int)a[0]);
	}
	return REAL(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}
