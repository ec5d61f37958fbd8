#ifndef DQLITE4J_PAGE_MENDING_H
#define DQLITE4J_PAGE_MENDING_H

/*
 * Gets rid of the bad pages of a running node. Another thread reviews them from time to time, and each goes in one of four ways:
 *
 *   Its slot can be read again.
 *   Another member has it. The class PageMender asks these (page_requests.h), and offers their answers here. The checksum decides.
 *   It is on SQLite's free list, and becomes zeros.
 *   An entry replaces it. One that only has its changed bytes waits, until an offer shows that a member has a later version.
 *
 * If only snapshots still have the slot, a new one replaces them. A slot of a draft stays noted until that is committed or dropped.
 * Only the thread of Raft calls the functions without DQLITE_API.
 */

#include <pthread.h>
#include <stdatomic.h>

#include "include/dqlite.h"
#include "storage/bad_pages.h"

struct offer;
struct review;

struct page_mending {
	struct review *review; /* while it runs */
	uint64_t next_review_at;
	unsigned seen_additions; /* to the file's list, at the last review */
	struct offer *later;     /* versions that this node has not reached yet */
	uint64_t fetched;        /* pages, since the node has started */
	uint64_t dropped;
	atomic_bool drops_older_snapshot;

	pthread_mutex_t mutex; /* guards the next two, which the thread of Raft may read without it */
	struct bad_pages pages;
	struct offer *_Atomic offers;
};

void page_mending_init(struct page_mending *mending);
void page_mending_close(struct page_mending *mending);

/* Begins a review if one is due. The damage has lasted for `age` milliseconds. */
void page_mending_watch(dqlite_node *node, uint64_t age);

/* Returns the page as it is after the next entry or a later one, if a member has offered that, or NULL. */
const void *page_mending_later_version(dqlite_node *node, const char *database, uint32_t number);

/*
 * Returns the number of the bad page at a place in the list and copies the name of its database, or 0 at the end. The list seems
 * empty while offers wait. Any thread may call these two until the node is destroyed.
 */
DQLITE_API uint32_t dqlite_node_bad_page(dqlite_node *node, uint32_t place, char *database, size_t size);

/* Gives the node a page as another member has it after an entry. */
DQLITE_API void dqlite_node_offer_page(dqlite_node *node, const char *database, uint32_t number, uint64_t applied, const void *content);

#endif
