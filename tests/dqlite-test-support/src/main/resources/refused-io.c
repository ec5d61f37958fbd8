/*
 * Preloaded into a node, this library refuses asynchronous or direct I/O, or to name the owners of sockets, as a
 * seccomp profile or a file system does.
 * The file REFUSED_IO holds an errno for each kind of call, or 0, and may change at any time: RefusedIo.java.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/netlink.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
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

enum call { IO_SETUP, IO_SUBMIT, IO_GETEVENTS, DIRECT_IO, SYNCHRONOUS_WRITE, SOCKET_OWNER, CALLS };

enum { BLOCK = 4096 };

static const volatile unsigned char *errors;

__attribute__((constructor)) static void map_errors(void)
{
	int fd = open(getenv("REFUSED_IO"), O_RDONLY | O_CLOEXEC);
	errors = mmap(NULL, CALLS, PROT_READ, MAP_SHARED, fd, 0);
	if (errors == MAP_FAILED) {
		perror("refused I/O");
		abort();
	}
	close(fd);
}

static bool refuses(enum call call)
{
	int error = errors != NULL ? errors[call] : 0;
	if (error != 0) {
		errno = error;
	}
	return error != 0;
}

int fcntl(int fd, int command, ...)
{
	va_list more;
	va_start(more, command);
	long argument = va_arg(more, long);
	va_end(more);
	return command == F_SETFL && (argument & O_DIRECT) && refuses(DIRECT_IO) ? -1 : REAL(fcntl)(fd, command, argument);
}
ALSO(fcntl, fcntl64);

/* A disturbed write stores its first block, and the thread's next write fails. */
ssize_t pwrite(int fd, const void *bytes, size_t length, off_t offset)
{
	static _Thread_local bool fails_next;
	if (refuses(SYNCHRONOUS_WRITE) && (fcntl(fd, F_GETFL) & O_DSYNC)) {
		fails_next = !fails_next;
		if (!fails_next) {
			return -1;
		}
		length = length < BLOCK ? length : BLOCK;
	}
	return REAL(pwrite)(fd, bytes, length, offset);
}
ALSO(pwrite, pwrite64);

int socket(int family, int type, int protocol)
{
	return family == AF_NETLINK && protocol == NETLINK_SOCK_DIAG && refuses(SOCKET_OWNER) ? -1 : REAL(socket)(family, type, protocol);
}

/* Java opens files by this name. */
int open64(const char *path, int flags, ...)
{
	va_list more;
	va_start(more, flags);
	int mode = va_arg(more, int);
	va_end(more);
	return strncmp(path, "/proc/net/tcp", strlen("/proc/net/tcp")) == 0 && refuses(SOCKET_OWNER) ? -1 : REAL(open64)(path, flags, mode);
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
	if ((number == SYS_io_setup && refuses(IO_SETUP)) || (number == SYS_io_submit && refuses(IO_SUBMIT)) ||
	    (number == SYS_io_getevents && refuses(IO_GETEVENTS))) {
		return -1;
	}
	return REAL(syscall)(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}
