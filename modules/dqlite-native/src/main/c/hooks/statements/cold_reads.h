#ifndef DQLITE4J_COLD_READS_H
#define DQLITE4J_COLD_READS_H

/*
 * Reads pages for SQLite. A read is cold if neither our cache nor that of the system has the page.
 *
 * Quick statements run on the thread of Raft, which must not wait for the disk. A query is broken off at a cold read, and repeated
 * on a thread. A write can't be, so all writes run on threads for a second after any cold read.
 */

#include "storage/page_table.h"

/* Returns a code of SQLite, which is SQLITE_IOERR_DATA for a damaged page. */
int cold_reads_read(const struct page_table *table, uint32_t number, void *content);

/* Counts other work with the disk, as on a temporary file, as a cold read. */
void cold_reads_note(void);

bool cold_reads_are_recent(void);

#endif
