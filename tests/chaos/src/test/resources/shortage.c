/* Refuses memory and threads to the engine, but not to the JVM. ShortageTests changes the orders in the file $SHORTAGE. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

static struct {
	_Atomic uint64_t refusals;
	_Atomic uint64_t refuses_threads;
	_Atomic uint64_t least_size; /* of the allocations that are all refused, or 0 */
	_Atomic uint64_t refuses_each_site;
	_Atomic uint64_t code_start;
	_Atomic uint64_t code_end;
} *orders;

void *__libc_malloc(size_t);
void *__libc_calloc(size_t, size_t);
void *__libc_realloc(void *, size_t);
void *__libc_memalign(size_t, size_t);

__attribute__((constructor)) static void map_orders(void)
{
	const int fd = open(getenv("SHORTAGE"), O_RDWR);
	orders = mmap(NULL, sizeof *orders, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	close(fd);
}

/* All allocations pass the same few functions, so the depth of the stack and the magnitude of the size stand for the site. */
static int is_new_site(size_t size)
{
	static _Atomic char seen[1 << 20];
	const uintptr_t depth = (uintptr_t)pthread_self() - (uintptr_t)__builtin_frame_address(0);
	return !__atomic_exchange_n(&seen[(depth * 4 + __builtin_clzl(size | 1)) % sizeof seen], 1, __ATOMIC_RELAXED);
}

static int refuses(void *caller, size_t size)
{
	if (orders == NULL || (uintptr_t)caller < orders->code_start || (uintptr_t)caller >= orders->code_end) {
		return 0;
	}
	const uint64_t least_size = orders->least_size;
	if ((least_size != 0 && size >= least_size) || (orders->refuses_each_site && is_new_site(size))) {
		orders->refusals++;
		errno = ENOMEM;
		return 1;
	}
	return 0;
}

void *malloc(size_t size)
{
	return refuses(__builtin_return_address(0), size) ? NULL : __libc_malloc(size);
}

void *calloc(size_t count, size_t size)
{
	return refuses(__builtin_return_address(0), count * size) ? NULL : __libc_calloc(count, size);
}

void *realloc(void *memory, size_t size)
{
	return refuses(__builtin_return_address(0), size) ? NULL : __libc_realloc(memory, size);
}

void *aligned_alloc(size_t alignment, size_t size)
{
	return refuses(__builtin_return_address(0), size) ? NULL : __libc_memalign(alignment, size);
}

/* The engine's first thread is let through, so that a start gets as far as the pool. */
int pthread_create(pthread_t *thread, const pthread_attr_t *attributes, void *(*run)(void *), void *argument)
{
	static _Atomic int threads;
	Dl_info code;
	if (dladdr(run, &code) && strstr(code.dli_fname, "libdqlite") && threads++ > 0 && orders->refuses_threads) {
		orders->refusals++;
		return EAGAIN;
	}
	return ((typeof(pthread_create) *)dlsym(RTLD_NEXT, "pthread_create"))(thread, attributes, run, argument);
}
