#ifndef DQLITE4J_PAGE_SCAN_H
#define DQLITE4J_PAGE_SCAN_H

/*
 * Follows the reads of one statement. While their pages ascend, it has the system read ahead, and takes many slots with each call.
 * The system can't do that by itself, because only the table knows where the next pages are.
 *
 * A statement may replace a quarter of the cache. Its further pages pass by, so that those in use stay however long it reads.
 */

#include "page_table.h"

/* Begins as zeros. One thread at a time uses it. */
struct page_scan {
	uint64_t pages;   /* that it has read */
	uint64_t ascents; /* those of them that went on with a scan */
	uint32_t last;
	uint32_t steps;             /* in a row that ascend */
	uint32_t requested;         /* the last page that was read ahead */
	struct slot_window *window; /* or NULL */
};

/* Like page_table_read. Reading ahead takes time, and is only worth that if the disk was needed lately. */
int page_scan_read(struct page_scan *scan, const struct page_table *table, uint32_t number, void *content, enum page_read how,
		   bool reads_ahead);

/* Frees its memory. It can go on afterwards. */
void page_scan_pause(struct page_scan *scan);

#endif
