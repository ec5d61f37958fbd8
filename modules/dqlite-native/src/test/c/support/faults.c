#include "faults.h"

#include <assert.h>
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdarg.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

#include "disk.h"

_Thread_local struct faults faults;

void *__real_malloc(size_t size);
void *__real_calloc(size_t count, size_t size);
void *__real_realloc(void *memory, size_t size);
void *__real_mmap(void *address, size_t size, int access, int flags, int fd, off_t offset);
ssize_t __real_pwrite(int fd, const void *buffer, size_t size, off_t offset);
ssize_t __real_pread(int fd, void *buffer, size_t size, off_t offset);
int __real_fallocate(int fd, int mode, off_t offset, off_t size);
long __real_syscall(long number, ...);

static bool happens(uint32_t times)
{
	return one_in(&faults.random, times);
}

static int fail_with(int error)
{
	errno = error;
	return -1;
}

static int disk_error(int error)
{
	faults.disk_errors++;
	return fail_with(error);
}

static bool lacks_memory(size_t size)
{
	faults.allocated += size;
	assert(faults.most_allocated == 0 || faults.allocated <= faults.most_allocated);
	if (!happens(faults.allocations)) {
		return false;
	}
	faults.memory_errors++;
	errno = ENOMEM;
	return true;
}

void *__wrap_malloc(size_t size)
{
	return lacks_memory(size) ? NULL : __real_malloc(size);
}

void *__wrap_calloc(size_t count, size_t size)
{
	return lacks_memory(count * size) ? NULL : __real_calloc(count, size);
}

/* A list that grows by one element has not allocated its whole size again. */
void *__wrap_realloc(void *memory, size_t size)
{
	return lacks_memory(memory == NULL ? size : 0) ? NULL : __real_realloc(memory, size);
}

void *__wrap_mmap(void *address, size_t size, int access, int flags, int fd, off_t offset)
{
	return lacks_memory(size) ? MAP_FAILED : __real_mmap(address, size, access, flags, fd, offset);
}

/* The pause after a shortage */
void __wrap_uv_sleep(unsigned milliseconds)
{
	(void)milliseconds;
	sched_yield();
}

/* A write that fails may have written a part. */
ssize_t __wrap_pwrite(int fd, const void *buffer, size_t size, off_t offset)
{
	if (happens(faults.hiccups)) {
		return fail_with(EINTR);
	}
	const bool fails = happens(faults.writes);
	size = fails || happens(faults.hiccups) ? 1 + random_below(&faults.random, size) : size;
	disk_note_change(fd, offset, (off_t)size);
	const ssize_t written = __real_pwrite(fd, buffer, size, offset);
	return fails ? disk_error(happens(2) ? ENOSPC : EIO) : written;
}

/* A read that fails may also give other bytes, and no error. */
ssize_t __wrap_pread(int fd, void *buffer, size_t size, off_t offset)
{
	if (happens(faults.hiccups)) {
		return fail_with(EINTR);
	}
	const ssize_t count = __real_pread(fd, buffer, happens(faults.hiccups) ? (size + 1) / 2 : size, offset);
	if (count <= 0 || !happens(faults.reads)) {
		return count;
	}
	((char *)buffer)[random_below(&faults.random, (size_t)count)] ^= 0x10;
	const int failed = disk_error(EIO);
	return happens(2) ? failed : count;
}

/* The storage reads with preadv2 where it may not wait. Whether the system has a page in its cache is up to the seed. */
long __wrap_syscall(long number, ...)
{
	long arguments[6];
	va_list list;
	va_start(list, number);
	for (int i = 0; i < 6; i++) {
		arguments[i] = va_arg(list, long);
	}
	va_end(list);
	if (number != SYS_preadv2) {
		return __real_syscall(number, arguments[0], arguments[1], arguments[2], arguments[3], arguments[4], arguments[5]);
	}
	const struct iovec *target = (const struct iovec *)arguments[1];
	return happens(3) ? fail_with(EAGAIN) : __wrap_pread((int)arguments[0], target->iov_base, target->iov_len, arguments[3]);
}

int __wrap_fallocate(int fd, int mode, off_t offset, off_t size)
{
	if (happens(faults.hiccups)) {
		return fail_with(EOPNOTSUPP);
	}
	disk_note_hole(fd, offset, size);
	return __real_fallocate(fd, mode, offset, size);
}

/* No test waits for a real disk. */
int __wrap_fdatasync(int fd)
{
	const bool fails = happens(faults.syncs);
	disk_note_sync(fd, fails ? &faults.random : NULL);
	return fails ? disk_error(EIO) : 0;
}
