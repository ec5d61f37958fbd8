#ifndef DQLITE4J_FILE_STATE_H
#define DQLITE4J_FILE_STATE_H

/* The state of a connection that the engine keeps in its database file. */

#include <sqlite3.h>
#include <stdbool.h>

/* Whether the connection waits for an entry of its own. */
bool file_awaits_own_entry(sqlite3 *conn);

/* Says whether the next statement of the connection must not write. */
void file_set_reading(sqlite3 *conn, bool reading);

#endif
