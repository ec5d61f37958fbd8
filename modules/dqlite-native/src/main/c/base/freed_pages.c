#include "freed_pages.h"

#include <malloc.h>
#include <stdatomic.h>

enum {
	PAGE = 4096,
	/* 32 MiB: an ordinary checkpoint frees an eighth of this, and the next commits need that memory again. */
	MOST_PAGES_AT_ONCE = 8192,
	FEWEST_PAGES_AT_ONCE = 2048,
	PART_OF_WORKSPACE = 32,
	LARGE_BLOCK = 1 << 20,
};

static atomic_uint pages_at_once = MOST_PAGES_AT_ONCE;

static atomic_uint_fast64_t unreturned;

void freed_pages_fit(uint64_t workspace)
{
	const uint64_t pages = workspace / PART_OF_WORKSPACE / PAGE;
	if (workspace != 0 && pages < MOST_PAGES_AT_ONCE) {
		atomic_store(&pages_at_once, pages > FEWEST_PAGES_AT_ONCE ? (unsigned)pages : FEWEST_PAGES_AT_ONCE);
#ifdef __GLIBC__
		/* Left alone, glibc raises both as large blocks are freed, until each arena keeps 64 MB that malloc_trim can't reach. */
		mallopt(M_MMAP_THRESHOLD, LARGE_BLOCK);
		mallopt(M_TRIM_THRESHOLD, LARGE_BLOCK);
#endif
	}
}

void freed_pages_return_all(void)
{
#ifdef __GLIBC__
	malloc_trim(0);
#endif
}

void freed_pages_return(unsigned count)
{
	if (count % atomic_load(&pages_at_once) == 0) {
		freed_pages_return_all();
	}
}

void freed_pages_add(uint64_t bytes)
{
	const uint64_t pages = atomic_load(&pages_at_once);
	if (pages < MOST_PAGES_AT_ONCE && atomic_fetch_add(&unreturned, bytes) + bytes >= pages * PAGE) {
		atomic_store(&unreturned, 0);
		freed_pages_return_all();
	}
}
