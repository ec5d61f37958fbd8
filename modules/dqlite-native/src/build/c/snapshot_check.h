#ifndef DQLITE4J_SNAPSHOT_CHECK_H
#define DQLITE4J_SNAPSHOT_CHECK_H

#include <sqlite3.h>

/*
 * Checks the pages of a database that was loaded from a snapshot, and not the rules for its rows. Damage is reported on
 * the standard error. The connection must be closed afterwards, because it no longer knows virtual tables.
 */
int snapshot_check_pages(sqlite3 *conn, const char *database);

#endif
