#ifndef DQLITE4J_SNAPSHOT_CHECK_H
#define DQLITE4J_SNAPSHOT_CHECK_H

#include <sqlite3.h>
#include <stdbool.h>

#include "base/notices.h"

/*
 * Checks the pages of a database that was loaded from a snapshot, and not the rules for its rows. Damage is reported as a
 * notice. The connection must be closed afterwards, because it no longer knows virtual tables.
 */
int snapshot_check_pages(sqlite3 *conn, const char *database, struct notices *notices);

/* Reports why a database of a snapshot can't be loaded. */
void snapshot_check_report(struct notices *notices, const char *database, const char *finding);

struct registry;

/* Whether a lock on any database keeps a snapshot from being loaded now. The first time, this is logged. */
bool snapshot_check_must_wait(struct registry *registry);

#endif
