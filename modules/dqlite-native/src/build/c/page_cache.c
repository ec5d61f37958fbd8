#include "page_cache.h"

#include <limits.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdbool.h>

enum { PAGE = 4096, PART_OF_WORKSPACE = 768, FEWEST_PAGES = 32, PAGES_OF_SQLITE = 500 };

static sqlite3_pcache_methods2 system_cache;

static atomic_int most_pages = INT_MAX;

static void set_size(sqlite3_pcache *cache, int pages)
{
	const int most = atomic_load(&most_pages);
	system_cache.xCachesize(cache, pages < most ? pages : most);
}

/* PRAGMA cache_size would read the schema, on the thread of Raft, whenever a connection opens. */
__attribute__((constructor)) static void limit_caches(void)
{
	sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &system_cache);
	sqlite3_pcache_methods2 limited = system_cache;
	limited.xCachesize = set_size;
	sqlite3_config(SQLITE_CONFIG_PCACHE2, &limited);
}

void page_cache_fit(uint64_t workspace)
{
	const uint64_t pages = workspace / PART_OF_WORKSPACE / PAGE;
	const bool is_ample = workspace == 0 || pages >= PAGES_OF_SQLITE;
	atomic_store(&most_pages, is_ample ? INT_MAX : pages > FEWEST_PAGES ? (int)pages : FEWEST_PAGES);
}
