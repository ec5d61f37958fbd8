#ifndef DQLITE4J_BTREE_IDS_H
#define DQLITE4J_BTREE_IDS_H

/* Reports what a connection does to the counters of AUTOINCREMENT in its main database. This is all of given_ids.h that needs SQLite's private headers. */

#include <stdint.h>

struct sqlite3;

/* For `rolls_back_to`. The others are the numbers of savepoints, from 0 on. */
enum { IDS_TRANSACTION = -2, IDS_OPENING_SAVEPOINT = -1 };

/* Anything but SQLITE_OK fails the statement. */
struct id_watcher {
	/* A new row is about to get this ID, which the watcher may raise. SQLITE_FULL says that none is left. */
	int (*generates)(struct id_watcher *watcher, const char *table, int64_t *id);
	/* An UPDATE of sqlite_sequence raises the counter. */
	int (*raises)(struct id_watcher *watcher, const char *table, int64_t id);
	/* The table is created or dropped, or its row in sqlite_sequence is deleted, or updated and not raised. NULL is all tables. */
	int (*restarts)(struct id_watcher *watcher, const char *table);
	int (*renames)(struct id_watcher *watcher, const char *table, const char *name);
	void (*rolls_back_to)(struct id_watcher *watcher, int savepoint);
};

/* No statement may be running. NULL removes the watcher. */
void btree_ids_watch(struct sqlite3 *db, struct id_watcher *watcher);

#endif
