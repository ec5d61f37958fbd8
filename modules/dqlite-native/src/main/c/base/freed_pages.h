#ifndef DQLITE4J_FREED_PAGES_H
#define DQLITE4J_FREED_PAGES_H

/* Returns freed memory to the system. The C library keeps it for the thread that allocated it, and a container counts it. */

#include <stdint.h>

/* Makes the whole process keep less, if a workspace of so many bytes is small. 0 is no limit. */
void freed_pages_fit(uint64_t workspace);

/* Returns what is free now. musl has no call for this: its free() unmaps a group of blocks when the last one is freed. */
void freed_pages_return_all(void);

/* Called by a loop that frees pages, with the number that it has freed so far. Only a long loop returns memory to the system. */
void freed_pages_return(unsigned count);

/* Called when so many bytes were freed. With a small workspace, they are returned once they add up. */
void freed_pages_add(uint64_t bytes);

#endif
