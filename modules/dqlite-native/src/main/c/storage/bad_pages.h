#ifndef DQLITE4J_BAD_PAGES_H
#define DQLITE4J_BAD_PAGES_H

/* Finds the pages that are in damaged slots, and mends them. The functions wait for the disk. */

#include "page_image.h"

struct bad_page {
	char *database;
	uint32_t number;
	struct damage damage;
	bool is_free; /* a leaf of SQLite's free list, whose content means nothing */
};

struct bad_pages {
	size_t count;
	struct bad_page *list;
};

/*
 * Reads the slots in a list again, and has the file forget those that are sound now. Returns where the image has the others, up to
 * a few thousand places. The list keeps those that the image does not have.
 */
struct bad_pages bad_pages_find(const struct page_image *image, struct damage_list *noted);

void bad_pages_free(struct bad_pages *pages);

enum mending {
	NOT_THAT_PAGE, /* it is sound, or the content is that of another version */
	MENDED,
	NEEDS_NEW_SLOT, /* its slot can't be written, or other tables want another version in it */
};

/* Writes the content of a bad page into its slot. */
enum mending bad_page_mend(const struct page_table *table, uint32_t number, const void *content);

#endif
