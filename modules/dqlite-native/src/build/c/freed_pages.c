#include "freed_pages.h"

#include <malloc.h>

/* 32 MiB: an ordinary checkpoint frees an eighth of this, and the next commits need that memory again. */
enum { PAGES_AT_ONCE = 8192 };

void freed_pages_return(unsigned count)
{
	if (count % PAGES_AT_ONCE == 0) {
		malloc_trim(0);
	}
}
