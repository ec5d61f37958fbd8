#ifndef DQLITE4J_DATABASE_PAGES_H
#define DQLITE4J_DATABASE_PAGES_H

/* The pages of the databases in the VFS. Only the thread of Raft calls these functions. */

#include <sqlite3.h>

#include "storage/page_table.h"

struct vfsTransaction;

struct page_file *database_pages_file(sqlite3_vfs *vfs);

/* Returns a copy of what is committed, in the WAL too. It has no pages if the database does not exist. */
struct page_table database_pages_copy(sqlite3_vfs *vfs, const char *name);

bool database_pages_are_in_wal(sqlite3_vfs *vfs, const char *name);

/* The pages without those in the WAL, or NULL if the database does not exist */
const struct page_table *database_pages_table(sqlite3_vfs *vfs, const char *name);

/* Gives a page of that table a content that no reader can tell from its old one. Returns false if memory is short. */
bool database_pages_replace(sqlite3_vfs *vfs, const char *name, uint32_t number, const void *content);

/* These two leave out pending commits. The second gives the newest content of each page, or NULL if the WAL does not have it. */
uint32_t database_pages_count(sqlite3_vfs *vfs, const char *name);
void database_pages_find_in_wal(sqlite3_vfs *vfs, const char *name, const uint64_t numbers[], uint32_t count, const void *found[]);

/* The number of pages that a database will have after an entry, which is 1 if that deletes it */
uint32_t database_pages_count_after(sqlite3_vfs *vfs, const char *name, const struct vfsTransaction *entry);

/* What PRAGMA user_version gives, or 0 if the database does not exist */
uint32_t database_pages_user_version(sqlite3_vfs *vfs, const char *name);

#endif
