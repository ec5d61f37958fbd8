#include "page_cache.h"

#include <limits.h>
#include <sqlite3.h>
#include <stdatomic.h>
#include <stdbool.h>

#include "statement_run.h"

enum { PAGE = 4096, PART_OF_WORKSPACE = 768, FEWEST_PAGES = 32, PAGES_OF_SQLITE = 500 };

enum { PART_FOR_STATEMENT = 32, MOST_PAGES_FOR_STATEMENT = 16384 };

static sqlite3_pcache_methods2 system_cache;

static atomic_int most_pages = INT_MAX;

static atomic_int pages_for_statement = MOST_PAGES_FOR_STATEMENT;

static sqlite3_pcache *create(int page_size, int extra_size, int is_purgeable)
{
	sqlite3_pcache *cache = system_cache.xCreate(page_size, extra_size, is_purgeable);
	statement_run_note_cache(cache);
	return cache;
}

static void set_size(sqlite3_pcache *cache, int pages)
{
	const int most = atomic_load(&most_pages);
	system_cache.xCachesize(cache, statement_run_has_made(cache) ? pages_for_statement : pages < most ? pages : most);
}

/* PRAGMA cache_size would read the schema, on the thread of Raft, whenever a connection opens. */
__attribute__((constructor)) static void limit_caches(void)
{
	sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &system_cache);
	sqlite3_pcache_methods2 limited = system_cache;
	limited.xCreate = create;
	limited.xCachesize = set_size;
	sqlite3_config(SQLITE_CONFIG_PCACHE2, &limited);
}

void page_cache_fit(uint64_t workspace)
{
	const uint64_t pages = workspace / PART_OF_WORKSPACE / PAGE;
	const bool is_ample = workspace == 0 || pages >= PAGES_OF_SQLITE;
	atomic_store(&most_pages, is_ample ? INT_MAX : pages > FEWEST_PAGES ? (int)pages : FEWEST_PAGES);
	const uint64_t share = workspace / PART_FOR_STATEMENT / PAGE;
	pages_for_statement = share == 0 || share > MOST_PAGES_FOR_STATEMENT ? MOST_PAGES_FOR_STATEMENT : (int)share;
}
