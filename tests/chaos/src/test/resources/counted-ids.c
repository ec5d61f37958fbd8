/*
 * Preloaded into a node, this library counts how often the engine asks for the ID of its process and for that of a thread. The
 * file COUNTED_IDS holds the two counts.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

static long *counts;

__attribute__((constructor)) static void map_counts(void)
{
	int fd = open(getenv("COUNTED_IDS"), O_RDWR | O_CLOEXEC);
	counts = mmap(NULL, 2 * sizeof *counts, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (counts == MAP_FAILED) {
		perror("counted IDs");
		abort();
	}
	close(fd);
}

/* The JVM asks too, so a call only counts if it comes from the engine. */
static void count(int which, void *caller)
{
	Dl_info library;
	if (counts != NULL && dladdr(caller, &library) != 0 && strstr(basename(library.dli_fname), "dqlite") != NULL) {
		__atomic_add_fetch(&counts[which], 1, __ATOMIC_RELAXED);
	}
}

long syscall(long number, ...)
{
	static long (*real)(long, ...);
	if (real == NULL) {
		real = dlsym(RTLD_NEXT, "syscall");
	}
	long a[6];
	va_list more;
	va_start(more, number);
	for (int i = 0; i < 6; i++) {
		a[i] = va_arg(more, long);
	}
	va_end(more);
	if (number == SYS_gettid) {
		count(1, __builtin_return_address(0));
	}
	return real(number, a[0], a[1], a[2], a[3], a[4], a[5]);
}

pid_t getpid(void)
{
	count(0, __builtin_return_address(0));
	return (pid_t)syscall(SYS_getpid);
}
