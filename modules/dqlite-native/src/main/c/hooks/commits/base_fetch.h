#ifndef DQLITE4J_BASE_FETCH_H
#define DQLITE4J_BASE_FETCH_H

/*
 * Gets the old pages for entries of changes, without letting the thread of Raft wait for the disk.
 *
 * If no cache has a page, its entry stays unapplied, and the node goes on storing entries and voting. Another thread reads the
 * pages of that entry and of the committed ones after it, all at once. So the further a node is behind, the more reads overlap.
 * They go to a buffer, since a small cache could drop them before they are used.
 */

#include <stdbool.h>
#include <stdint.h>

struct base_fetch;
struct dqlite_node;
struct page_table;

enum base_state {
	BASE_IS_READ,
	BASE_IS_AWAITED, /* Raft is told when to go on */
	BASE_IS_BAD,     /* page_mending.h takes care of it */
};

/* Reads a page for the entry that is being applied. */
enum base_state base_fetch_read(struct dqlite_node *node, const struct page_table *table, uint32_t number, void *page);

bool base_fetch_is_running(const struct base_fetch *fetch);

/* Frees the pages of a fetch that has ended. */
void base_fetch_release(struct base_fetch **fetch);

#endif
