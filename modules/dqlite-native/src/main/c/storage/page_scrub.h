#ifndef DQLITE4J_PAGE_SCRUB_H
#define DQLITE4J_PAGE_SCRUB_H

/*
 * Reads all slots of the newest snapshot from the disk, a chunk at a time, so that damage is found while other copies exist. A
 * damaged slot whose content is still in memory is written again. Sound pages fill the cache as far as it has room.
 */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct page_image;

/* A pass goes on in whichever snapshot is the newest. */
struct page_scrub {
	unsigned passes; /* that have ended */
	size_t database;
	uint32_t chunk;
	uint64_t verified; /* slots, in all passes */
	uint64_t repaired;
};

/* Verifies the next chunk of a stored image, and waits for the disk. Returns false at the end of a pass. */
bool page_scrub_step(struct page_scrub *scrub, const struct page_image *image);

#endif
