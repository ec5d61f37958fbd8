#ifndef DQLITE4J_DATABASE_LOCKS_H
#define DQLITE4J_DATABASE_LOCKS_H

#include <sqlite3.h>
#include <stdbool.h>

/* Whether a connection has a lock on the database, or a commit of it is pending. */
bool database_is_locked(sqlite3_vfs *vfs, const char *name);

#endif
