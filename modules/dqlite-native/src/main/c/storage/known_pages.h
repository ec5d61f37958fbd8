#ifndef DQLITE4J_KNOWN_PAGES_H
#define DQLITE4J_KNOWN_PAGES_H

/*
 * The checksums of the pages that recent entries of changes have written. Only such a page can be the base of a change, because
 * others may differ between sound nodes. For example, a database shrinks and grows again, and SQLite leaves a free page unwritten.
 * That has its old content on one node, and zeros on another that made a checkpoint in between.
 *
 * The table has about as many places as the cache, so the followers mostly have a known page in memory. A page pushes out
 * the one that had its place.
 */

#include <stddef.h>
#include <stdint.h>

struct known_page {
	uint64_t key;
	uint64_t index; /* of the entry that wrote it */
	uint32_t checksum;
};

struct known_pages {
	struct known_page *places; /* NULL while it knows none */
	size_t size;
};

/* Returns NULL if the page is not known. */
const struct known_page *known_pages_find(const struct known_pages *known, const char *database, uint32_t number);

/* Returns the place of a page, for the caller to fill. Its index is 0 if the page was not known. */
struct known_page *known_pages_add(struct known_pages *known, const char *database, uint32_t number, uint64_t cache_bytes);

/* For whatever else changes a database. This frees the memory. */
void known_pages_forget(struct known_pages *known);

#endif
