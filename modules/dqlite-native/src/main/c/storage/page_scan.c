#include "page_scan.h"

#include <stdlib.h>

enum {
	/* A scan skips the pages of other tables and indexes that have grown along with its own. */
	LARGEST_STEP = 16,
	STEPS_OF_A_SCAN = 4,
	/* that are read ahead at once */
	FEWEST_PAGES = 32,
	MOST_PAGES = CHUNK_PAGES,
	PART_OF_CACHE = 4,
};

static bool ascends(struct page_scan *scan, uint32_t number)
{
	if (number - scan->last > LARGEST_STEP) {
		scan->steps = 0;
		scan->requested = scan->requested - number <= 3 * MOST_PAGES ? scan->requested : 0;
	}
	scan->steps += number != scan->last;
	scan->last = number;
	return scan->steps > STEPS_OF_A_SCAN;
}

/* Two portions stay ahead. They grow with the scan, so a short one reads little in vain. */
static void read_ahead(struct page_scan *scan, const struct page_table *table, uint32_t number)
{
	const uint32_t portion = scan->ascents < FEWEST_PAGES ? FEWEST_PAGES : scan->ascents < MOST_PAGES ? (uint32_t)scan->ascents : MOST_PAGES;
	if (number + 2 * portion > scan->requested) {
		const uint32_t first = scan->requested > number ? scan->requested + 1 : number;
		page_table_read_ahead(table, first, portion);
		scan->requested = first + portion - 1;
	}
}

int page_scan_read(struct page_scan *scan, const struct page_table *table, uint32_t number, void *content, enum page_read how,
		   bool reads_ahead)
{
	const bool is_scan = ascends(scan, number);
	scan->ascents += is_scan;
	if (is_scan && reads_ahead) {
		read_ahead(scan, table, number);
	}
	/* Without the memory, it reads page by page. */
	if (is_scan && scan->window == NULL && (scan->window = malloc(sizeof *scan->window)) != NULL) {
		scan->window->first = scan->window->count = 0;
	}
	if (++scan->pages > table->file->room / SLOT_SIZE / PART_OF_CACHE) {
		how |= READ_IN_PASSING;
	}
	return page_table_read_through(table, number, content, how, is_scan ? scan->window : NULL);
}

void page_scan_pause(struct page_scan *scan)
{
	free(scan->window);
	scan->window = NULL;
}
