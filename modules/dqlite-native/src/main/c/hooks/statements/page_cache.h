#ifndef DQLITE4J_PAGE_CACHE_H
#define DQLITE4J_PAGE_CACHE_H

#include <stdint.h>

/*
 * Makes the page caches of new connections fit a workspace of so many bytes, 0 for no limit. SQLite gives each connection 2 MB,
 * so three default pools would keep 60 MB of pages that are in memory anyway. It holds for all nodes of the process.
 *
 * A table that a statement makes for itself, as for DISTINCT or an automatic index, gets a larger cache, which counts as its memory.
 */
void page_cache_fit(uint64_t workspace);

#endif
