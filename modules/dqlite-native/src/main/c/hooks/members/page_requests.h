#ifndef DQLITE4J_PAGE_REQUESTS_H
#define DQLITE4J_PAGE_REQUESTS_H

/*
 * Gives a member with a bad page (page_mending.h) this node's version of it: one row with the last applied entry and the content.
 *
 * The thread of Raft does not wait for the disk. If no cache has the page, another thread puts it there, and the answer is
 * SQLITE_BUSY. It is SQLITE_NOTFOUND if this node lacks the page too.
 */

#include "src/raft.h"
#include "storage/slot_cache.h"

struct gateway;
struct handle;

struct page_loading {
	struct raft_io_async_work work;
	slot_ref ref; /* borrowed while it runs, and otherwise 0 */
};

int handle_page(struct gateway *g, struct handle *req);

#endif
