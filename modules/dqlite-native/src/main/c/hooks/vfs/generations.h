#ifndef DQLITE4J_GENERATIONS_H
#define DQLITE4J_GENERATIONS_H

/*
 * Lets a database move on while it is read. A generation is its table of pages, its WAL and the index of that.
 *
 * SQLite can only empty the WAL while nobody reads. If a report is in the way, the database gets a new generation instead, whose table
 * has the pages of the WAL. The report keeps the old one, which no longer changes: a WAL of a few megabytes, and a table that holds
 * on to its slots on the disk. A connection follows as soon as it has no lock, and the last one frees the old generation.
 *
 * Only the thread of Raft calls these functions.
 */

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

struct page_table;
struct vfsMainFile;

/*
 * Gives a database that exists a new generation, in which so many pages have changed. That takes over the table, unless this returns
 * false for lack of memory.
 */
bool generation_begin(sqlite3_vfs *vfs, const char *name, struct page_table table, uint64_t changed_pages);

/* Moves a connection to the newest generation unless it has a lock. No other thread may be using the connection. */
void generation_follow(sqlite3 *conn);

bool generation_is_old(const struct vfsMainFile *file);

/* Returns the bytes of memory that the old generations of all databases keep. */
uint64_t generations_measure(sqlite3_vfs *vfs);

/* Those of them that were in later generations than that of a connection */
uint64_t generations_after(const struct vfsMainFile *file);

#endif
