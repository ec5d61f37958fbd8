#ifndef DQLITE4J_PAGE_COUNTS_H
#define DQLITE4J_PAGE_COUNTS_H

/* Counts the pages of all databases of a node, and stops a writer at a ceiling. Only the thread of Raft calls these functions. */

#include <sqlite3.h>
#include <stdint.h>

struct vfsMainFile;

/* In bytes */
struct page_counts {
	uint64_t data;        /* of the databases, with their free pages and with what open transactions have appended */
	uint64_t committed;   /* the same without what those have appended */
	uint64_t wal;         /* committed, but not yet checkpointed */
	uint64_t uncommitted; /* changed by open transactions */
};

struct page_counts page_counts_update(sqlite3_vfs *vfs);

/* Lets the writer of a database append pages until all databases together have so many bytes. 0 is no limit. */
void page_counts_set_ceiling(struct vfsMainFile *file, uint64_t bytes);

/* The bytes of one database, or 0 if it does not exist */
uint64_t page_counts_size_of(sqlite3_vfs *vfs, const char *name);

/* Those of them that are on its freelist */
uint64_t page_counts_free_in(sqlite3_vfs *vfs, const char *name);

#endif
