#ifndef DQLITE4J_FOLLOWER_H
#define DQLITE4J_FOLLOWER_H

/* The connection with which a node applies the entries that other nodes have written. */

#include <sqlite3.h>

#include "src/db.h"
#include "src/vfs.h"

/* Returns the connection, which stays open. Opens it on the first call. */
int follower_open(struct db *db, sqlite3 **conn);

/* Closes the connection, if there is one. This must happen before the content of the database is replaced. */
void follower_close(struct db *db);

/* Removes the pages beyond the new size of the database from an entry. Earlier releases send those of a commit before a VACUUM. */
void follower_drop_cut_pages(const struct db *db, struct vfsTransaction *entry);

/* Closes the connection if an entry has deleted the database, which would stay as long as it is open. This may free db. */
void follower_close_if_deleted(struct db *db, const struct vfsTransaction *applied);

#endif
